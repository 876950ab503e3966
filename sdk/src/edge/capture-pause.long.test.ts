import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { build } from 'esbuild'
import { expect, onTestFinished, test } from 'vitest'

const module = fileURLToPath(new URL('../../dist/edge/capture-profile.js', import.meta.url))

/** Bundles a program that has `capture(seconds, isUnasked)`, runs it, and gives what `main` returns or throws. */
async function resultOf(source, options = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-pause-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const [file, outfile] = [join(folder, 'room.js'), join(folder, 'out.cjs')]
  writeFileSync(
    file,
    `import { captureProfile } from ${JSON.stringify(module)}
    const capture = (seconds, isUnasked) => captureProfile(seconds, new AbortController().signal, undefined, isUnasked)
    const objects = (count) => Array.from({ length: count }, (_, at) => ({ id: 'user' + at, rooms: [at] }))
    ${source}
    main().catch((error) => error.message).then((result) => { console.log(JSON.stringify(result)); process.exit() })`,
  )
  await build({ entryPoints: [file], outfile, bundle: true, platform: 'node', sourcemap: true, ...options })
  const flags = ['--no-turbo-inlining', '--no-maglev', '--no-sparkplug']
  return JSON.parse((await promisify(execFile)(process.execPath, [...flags, outfile])).stdout)
}

test('a large heap refuses an unasked profile', async () => {
  const result = await resultOf('globalThis.cache = objects(1e6); const main = () => capture(1, true)')
  expect(result).toMatch(/heap of \d+ MB pauses it for about \d+ ms/)
})

test('a small service that is bundled with the whole SDK and a source map gives an unasked profile', async () => {
  const sdk = JSON.stringify(fileURLToPath(new URL('../../dist/index.js', import.meta.url)))
  const result = await resultOf(
    `import { Keeper } from ${sdk}
    globalThis.Keeper = Keeper
    setInterval(() => objects(1e4), 1)
    const main = () => capture(0.5, true)`,
    { minify: true },
  )
  expect(result).toMatchObject({ samples: expect.any(Number) })
})

test('a loop that V8 has compiled before the capture counts for its own function', async () => {
  const { frames, stacks } = await resultOf(
    `function scan() { for (const end = Date.now() + 20; Date.now() < end; ); }
    const main = async () => { for (let at = 0; at < 10; at++) await new Promise((done) => setTimeout(() => done(scan()), 1))
      setInterval(scan, 1); return await capture(0.5) }`,
  )
  const spent = (all) => all.reduce((sum, [, us]) => sum + us, 0)
  expect(spent(stacks.filter(([[leaf]]) => frames[leaf]?.[0] === 'scan')) / spent(stacks)).toBeGreaterThan(0.5)
})

test.each([
  ['a small', 0, {}],
  ['a large', 20_000, {}],
  ['a large, inline', 20_000, { sourcemap: 'inline', keepNames: true }],
])('the minified functions of %s bundle have their names from the source', async (_, padding, options) => {
  const names = await resultOf(
    `globalThis.padding = ['é中😀', ${'(x) => x + 1,'.repeat(padding)}]
    function spinFor(ms) { for (const end = Date.now() + ms; Date.now() < end; ); }
    class Room { constructor() { spinFor(50) } }
    const openRoom = async (id) => new Room(id)
    var greetAll = function () { openRoom(1) }
    const main = async () => { setInterval(greetAll, 1); return (await capture(0.5)).frames.filter(([, file]) => file.endsWith('room.js')).map(([name]) => name) }`,
    { minify: true, charset: 'utf8', ...options },
  )
  // `keepNames` wraps a function expression in a call, so V8 gives it no name.
  expect(names).toEqual(
    expect.arrayContaining(['spinFor', 'Room', ...(options.keepNames ? [] : ['openRoom', 'greetAll'])]),
  )
})
