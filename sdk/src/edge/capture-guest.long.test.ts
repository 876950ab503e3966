/** A capture leaves the program's own profilers, its coverage and its memory alone. */

import { execFile } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeEach, expect, test } from 'vitest'

const module = new URL('../../dist/edge/capture-profile.js', import.meta.url)

let folder
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'keeper-guest-'))
})
afterEach(() => rmSync(folder, { recursive: true }))
const jsonOf = (...path) => JSON.parse(readFileSync(join(folder, ...path), 'utf8'))

/** Runs `source`, and gives its `result`. `capture` gives the files of the profile, or the error. */
async function resultOf(source, flags = [], env = {}) {
  writeFileSync(
    join(folder, 'room.mjs'),
    `import { captureProfile } from '${module}'
    const capture = (heap, isUnasked) => captureProfile(0.3, new AbortController().signal, heap, isUnasked).then(
      ({ frames }) => frames.map(([, file]) => file).join(), (error) => error.message)
    const heap = { allowLongPause: true }
    ${source}
    console.log(JSON.stringify(result))
    process.exit()`,
  )
  const options = { cwd: folder, env: { ...process.env, ...env } }
  return JSON.parse((await promisify(execFile)(process.execPath, [...flags, 'room.mjs'], options)).stdout)
}

test('no heap profile is taken unasked, because the program may start its own sampler meanwhile', async () => {
  expect(await resultOf('const result = await capture(heap, true)')).toContain('only when you ask')
})

test("the program's heap sampler and CPU profiler run on", async () => {
  const result = await resultOf(
    `const result = [await capture(heap), await capture(undefined, true)]
    function later() { for (const end = Date.now() + 200; Date.now() < end; ) globalThis.kept = new Array(1e6).fill(1) }
    later()`,
    ['--heap-prof', '--heap-prof-name=heap', '--cpu-prof', '--cpu-prof-name=cpu'],
  )
  expect(result[0]).toContain("uses V8's only heap sampler")
  for (const file of ['heap', 'cpu']) expect(JSON.stringify(jsonOf(file))).toContain('"later"')
})

test('coverage keeps its counts across profiles of both kinds', async () => {
  const source = 'function counted() {}; counted(); await capture(undefined, true); await capture(heap); counted()'
  await resultOf(`${source}; const result = 0`, [], { NODE_V8_COVERAGE: 'coverage' })
  const { result } = jsonOf('coverage', readdirSync(join(folder, 'coverage'))[0])
  const { functions } = result.find(({ url }) => url.endsWith('room.mjs'))
  expect(functions.find(({ functionName }) => functionName === 'counted')).toMatchObject({
    isBlockCoverage: true,
    ranges: [{ count: 2 }],
  })
})

test.each([
  [40, 'its source maps would add a tenth'],
  [150, 'src/work.ts'],
])('with a map of 30 MB and %d MB of data, an unasked profile adds under a tenth', async (megabytes, text) => {
  const lines = 50_000
  const mappings = `${`AACA${',CAAC'.repeat(39)};`.repeat(lines)}AACA`
  const map = { sources: ['src/work.ts'], sourcesContent: ['"a"\n'.repeat(3e6)], names: [], mappings }
  writeFileSync(join(folder, 'work.map'), JSON.stringify(map))
  const work = 'export function work() { Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20) }'
  writeFileSync(join(folder, 'work.mjs'), `${'\n'.repeat(lines)}${work}\n//# sourceMappingURL=work.map\n`)
  const [files, growth] = await resultOf(`globalThis.data = Buffer.alloc(${megabytes}e6, 1)
    await import('${new URL('../index.js', module)}')
    setInterval((await import('./work.mjs')).work, 30)
    await new Promise((done) => setTimeout(done, 300))
    const { readFileSync } = await import('node:fs')
    const peak = () => /VmHWM:\\s+(\\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))[1]
    const before = peak()
    const result = [await capture(undefined, true), peak() / before - 1]`)
  expect(files).toContain(text)
  expect(growth).toBeLessThan(0.1)
})
