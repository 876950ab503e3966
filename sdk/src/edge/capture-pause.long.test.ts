import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { build } from 'esbuild'
import { expect, onTestFinished, test } from 'vitest'

const module = fileURLToPath(new URL('../../dist/edge/capture-profile.js', import.meta.url))

/** Bundles a program that has `capture(seconds, heap)`, runs it, and gives what `main` returns or throws. */
async function resultOf(source, options = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-pause-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const [file, outfile] = [join(folder, 'room.js'), join(folder, 'out.cjs')]
  writeFileSync(
    file,
    `import { captureProfile } from ${JSON.stringify(module)}
    const capture = (seconds, heap) => captureProfile(seconds, new AbortController().signal, heap, true)
    const objects = (count) => Array.from({ length: count }, (_, at) => ({ id: 'user' + at, rooms: [at] }))
    ${source}
    main().catch((error) => error.message).then((result) => { console.log(JSON.stringify(result)); process.exit() })`,
  )
  await build({ entryPoints: [file], outfile, bundle: true, platform: 'node', sourcemap: true, ...options })
  const flags = ['--no-turbo-inlining', '--no-maglev', '--no-sparkplug', '--no-use-osr']
  return JSON.parse((await promisify(execFile)(process.execPath, [...flags, outfile])).stdout)
}

test.each(['undefined', '{}'])('a large heap refuses an unasked profile, with heap %s', async (heap) => {
  const result = await resultOf(`globalThis.cache = objects(1e6); const main = () => capture(1, ${heap})`)
  expect(result).toMatch(/heap of \d+ MB pauses it for about \d+ ms/)
})

test('an unasked heap profile of a leak ends before its pause gets long', async () => {
  const { durationMs, heapUsed } = await resultOf(`const kept = []
    setInterval(() => kept.push(objects(5_000)), 40)
    const main = async () => ({ ...(await capture(60, {})), ...process.memoryUsage() })`)
  expect([durationMs < 50_000, heapUsed < 100e6]).toEqual([true, true])
})

test('an unasked heap profile is dropped if the heap jumps during it', async () => {
  const source = 'setTimeout(() => { globalThis.cache = objects(2e6) }, 50); const main = () => capture(60, {})'
  expect(await resultOf(source)).toMatch(/pauses it for about/)
})

test.each([
  ['a small', 0, {}],
  ['a large', 20_000, {}],
  ['a large, inline', 20_000, { sourcemap: 'inline', keepNames: true }],
])('the minified functions of %s bundle have their names from the source', async (_, padding, options) => {
  const names = await resultOf(
    `globalThis.padding = [${'(x) => x + 1,'.repeat(padding)}]
    function spinFor(ms) { for (const end = Date.now() + ms; Date.now() < end; ); }
    class Room { constructor() { spinFor(50) } }
    const openRoom = async (id) => new Room(id)
    var greetAll = function () { openRoom(1) }
    const main = async () => { setInterval(greetAll, 1); return (await capture(0.5)).frames.filter(([, file]) => file.endsWith('room.js')).map(([name]) => name) }`,
    { minify: true, ...options },
  )
  // `keepNames` wraps a function expression in a call, so V8 gives it no name.
  expect(names).toEqual(
    expect.arrayContaining(['spinFor', 'Room', ...(options.keepNames ? [] : ['openRoom', 'greetAll'])]),
  )
})
