import { randomBytes } from 'node:crypto'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { version } from '../../base/version.js'
import { compileTree } from '../config/compiler.js'
import { cachedCompiler } from '../testing/cached.js'
import { tree } from '../testing/tree.js'
import { ResultCache } from './result-cache.js'

const folder = mkdtempSync(join(tmpdir(), 'keeper-cache-'))
afterAll(() => rmSync(folder, { recursive: true }))

const files = {
  '_shared/a.yaml': 'a: 1',
  'push/b.yaml': 'b: ${ref:_shared/a#/a}\nmode: 0644',
  'push/c.properties': 'c.d=1',
  'push/long.json': JSON.stringify({ password: 'open-sesame', text: 'x'.repeat(20_000) }, null, 2),
}

/** As one process after another. Returns the files that it had to compile. */
async function run(file, change = {}, options = {}) {
  const cache = new ResultCache({ file })
  const changed = tree({ ...files, ...change })
  const { output, begun } = await cachedCompiler(cache, options)(changed)
  await cache.save()
  expect(output).toEqual(compileTree(changed, options))
  return begun
}

let saves = 0
async function saved() {
  const file = join(folder, `cache-${saves++}`)
  await run(file)
  return file
}

test.each([
  [{}, []],
  [{ '_shared/a.yaml': 'a: 2' }, ['_shared/a.yaml', 'push/b.yaml']],
  [{ '_shared/a.yaml': 'a: 1\nother: 2' }, ['_shared/a.yaml']],
  [{ 'push/c@zone=bj.env': 'e=1' }, ['push/c.properties', 'push/c@zone=bj.env']],
  [{ '_keeper/settings.yaml': 'flatProperties: [push/c]' }, ['push/c.properties']],
  [{ '_keeper/settings.yaml': 'audiences: {push/c: everyone}' }, ['push/c.properties']],
])('the next process with the change %j compiles %j alone', async (change, wanted) => {
  expect(await run(await saved(), change)).toEqual(wanted)
})

test('a run without a change leaves the file alone', async () => {
  const file = await saved()
  const before = readFileSync(file)
  await run(file)
  expect(readFileSync(file)).toEqual(before)
})

const all = Object.keys(files)
const replaced = (bytes, from, to) => Buffer.from(bytes.toString('latin1').replace(from, to), 'latin1')

test.each([
  ['empty', () => '', all],
  ['cut', (bytes) => bytes.subarray(0, -100), ['push/long.json']],
  ['damaged', (bytes) => bytes.fill(7, bytes.length - 200, bytes.length - 100), ['push/long.json']],
  ['foreign', () => randomBytes(50_000), all],
  ['garbage after its first line', (bytes) => bytes.fill(0xff, bytes.indexOf('\n') + 1), all],
  ['of another version', (bytes) => replaced(bytes, version, '0.1.0'), all],
])('a file that is %s only costs time, once', async (_, spoil, wanted) => {
  const file = await saved()
  writeFileSync(file, spoil(readFileSync(file)))
  expect(await run(file)).toEqual(wanted)
  expect(await run(file)).toEqual([])
})

test.each([{ build: 'another' }, { labels: { env: 'prod' } }])('a compiler with %j takes nothing', async (options) => {
  expect(await run(await saved(), {}, options)).toEqual(all)
})

test('a file that cannot be read or written only costs time', async () => {
  const [lost, taken] = [join(folder, 'no-folder', 'cache'), join(folder, 'a-folder')]
  mkdirSync(taken)
  for (const file of [lost, lost, taken, taken]) expect(await run(file)).toEqual(all)
})

test('the file is private, and has no name or value in plain text', async () => {
  const file = await saved()
  expect(statSync(file).mode & 0o777).toBe(0o600)
  expect(readFileSync(file, 'latin1')).not.toMatch(/open-sesame|password|push\/|xxxxxxxx/)
})

test('a few small configs get no file', async () => {
  const file = join(folder, 'small')
  await run(file, { 'push/long.json': '{}' })
  expect(existsSync(file)).toBe(false)
})

test('1,000 sources stay within the bound, and the ones in use stay cached', async () => {
  const cache = new ResultCache({ bytesMax: 100_000 })
  const compile = cachedCompiler(cache)
  const sourceOf = (team) => tree({ 'push/room.json': `{"team": ${team}}` })
  await compile(sourceOf(0))
  for (let team = 1; team <= 1_000; team++) {
    expect((await compile(sourceOf(team))).output).toEqual(compileTree(sourceOf(team)))
    if (team % 20 === 0) expect((await compile(sourceOf(0))).begun).toEqual([])
    expect(cache.bytes).toBeLessThanOrEqual(100_000)
  }
  expect((await compile(sourceOf(1))).begun).toEqual(['push/room.json'])
})
