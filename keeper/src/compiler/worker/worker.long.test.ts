import { afterEach, expect, test } from 'vitest'
import { type Clock, delay, type MonotonicMs, systemClock } from '../../base/clock.js'
import { encodeText } from '../../base/codec.js'
import { limits } from '../../base/limits.js'
import { compileTree } from '../config/compiler.js'
import { tooLargeRule } from '../source/read-tree.js'
import { formatDiagnostic, tree } from '../testing/tree.js'
import { ResultCache } from './result-cache.js'
import { CompileWorker, type CompileWorkerOptions } from './worker.js'

const open: CompileWorker[] = []
const worker = (options: CompileWorkerOptions = {}): CompileWorker => {
  const made = new CompileWorker(options)
  open.push(made)
  return made
}
afterEach(async () => {
  for (const one of open.splice(0)) await one.close()
})

const good = tree({ 'push/room.yaml': 'a: 1', 'push/room@zone=bj.yaml': 'a: 2', 'push/common.toml': 'b = 1' })

/** Its schema needs years for the value. */
const endless = tree({
  'push/common.yaml': 'a: 1',
  'push/room.yaml': `name: ${'a'.repeat(50)}!`,
  'push/room.schema.json': JSON.stringify({ properties: { name: { pattern: '^(a+)+$' } } }),
})

test('the thread gives what compileTree gives', async () => {
  expect(await worker().compile(good)).toEqual(compileTree(good))
})

test('the next compile sends only what changed, and still gives the whole', async () => {
  const compiler = worker()
  await compiler.compile(good)
  const changed = { ...good, files: good.files.map((file) => (file.path === 'push/common.toml' ? other : file)) }
  expect(await compiler.compile(changed)).toEqual(compileTree(changed))
  expect(await compiler.compile(tree({ 'push/room.yaml': 'a: [' }))).toMatchObject({ ok: false })
  expect(await compiler.compile(changed)).toEqual(compileTree(changed))
})

test('files that come and go between compiles leave nothing and nobody behind', async () => {
  const compiler = worker()
  const among = (files: Record<string, string>) => ({
    files: [...good.files, ...tree(files).files].sort((a, b) => (a.path < b.path ? -1 : 1)),
    problems: [],
  })
  for (const more of [{}, { 'push/a.yaml': 'a: 1' }, { 'push/z.yaml': 'z: 1', 'push/n.yaml': 'n: 1' }, {}]) {
    const files = among(more as Record<string, string>)
    expect(await compiler.compile(files)).toEqual(compileTree(files))
  }
})

const other = { path: 'push/common.toml', bytes: encodeText('b = 2') }

test('a schema with a catastrophic pattern ends at the deadline, is named, and the next compile works', async () => {
  const compiler = worker({ deadlineMs: 1_000 })
  const output = await compiler.compile(endless)
  expect(output).toMatchObject({ ok: false, code: 'E_COMPILE_TIMEOUT', configs: [] })
  expect(output.diagnostics.map(formatDiagnostic)).toEqual([
    'error push/room.yaml: compiling it takes more than 1000 ms: is there a catastrophic pattern in its schema?',
  ])
  expect(await compiler.compile(good)).toMatchObject({ ok: true })
})

test('a large file gets more time than the deadline of a small one', async () => {
  // Time passes only while the large file is compiled.
  let now = 0
  const clock: Clock = {
    ...systemClock,
    monotonic: () => now as MonotonicMs,
    setTimer: (ms, fire) =>
      systemClock.setTimer(1, () => {
        if (compiler.worksOn === 'push/room.yaml') now += ms
        fire()
      }),
  }
  const compiler = worker({ deadlineMs: 4_000, clock, cpuMs: clock.monotonic })
  const files = endless.files.map(({ path, bytes }) =>
    path === 'push/room.yaml'
      ? { path, bytes: Buffer.concat([bytes, Buffer.from(`\n# ${'x'.repeat(1024 ** 2)}\n`)]) }
      : { path, bytes },
  )
  const began = clock.monotonic()
  const { diagnostics } = await compiler.compile({ files, problems: [] })
  const deadlineMs = 4_000 + limits.compileMegabyteMs
  expect(clock.monotonic() - began).toBeGreaterThanOrEqual(deadlineMs)
  expect(diagnostics[0]?.message).toContain(`more than ${deadlineMs} ms`)
})

test('time without a CPU does not count', async () => {
  const slow = tree({ 'push/list.yaml': '- {a: 1}\n'.repeat(500) })
  expect(await worker({ deadlineMs: 1, cpuMs: () => 0 }).compile(slow)).toMatchObject({ ok: true })
})

test('what takes too much memory ends, is named, and the next compile works', async () => {
  const compiler = worker({ heapMegabytes: 64, deadlineMs: 25_000 })
  const rows = Array.from({ length: 200_000 }, (_, at) => `- {id: ${at}, name: row ${at}}`).join('\n')
  const output = await compiler.compile(tree({ 'push/big.yaml': rows, 'push/common.yaml': 'a: 1' }))
  expect(output).toMatchObject({ ok: false, code: 'E_TOO_LARGE', diagnostics: [{ file: 'push/big.yaml' }] })
  expect(output.diagnostics[0]?.message).toContain('write it as JSON')
  expect(await compiler.compile(good)).toMatchObject({ ok: true })
})

test('the thread of a folder with many files stays, so that one changed file is compiled alone', async () => {
  const timers: number[] = []
  const setTimer: Clock['setTimer'] = (ms) => {
    timers.push(ms)
    return () => {}
  }
  const compiler = worker({ clock: { ...systemClock, setTimer } })
  const text = `payload: ${'x'.repeat(6_000)}\n`
  const files = Object.fromEntries(Array.from({ length: 300 }, (_, at) => [`push/c${at}.yaml`, text]))
  expect((await compiler.compile(tree(files))).ok).toBe(true)
  await compiler.compile(tree({ 'push/list.json': JSON.stringify('x'.repeat(limits.compileHeavyBytes)), ...files }))
  await delay(systemClock, 0)
  expect(timers).not.toContain(limits.compileRestMs)
})

test('after large files and a rest the thread is given up, and the next compile begins with a fresh one', async () => {
  const timers: { ms: number; fire: () => void }[] = []
  const setTimer: Clock['setTimer'] = (ms, fire) => {
    timers.push({ ms, fire })
    return () => {}
  }
  const due = (ms: number) => timers.findLast((timer) => timer.ms === ms)
  const compiler = worker({ clock: { ...systemClock, setTimer } })
  const large = (word: string) =>
    tree({ 'push/room.json': JSON.stringify(Array.from({ length: 100_000 }, () => `${word}-of-a-hundred`)) })
  expect((await compiler.compile(large('first'))).ok).toBe(true)
  await expect.poll(() => due(limits.compileRestMs)).toBeDefined()
  due(limits.compileRestMs)?.fire()
  const { configs, blobs, ok } = await compiler.compile(large('second'))
  expect(ok).toBe(true)
  expect(blobs.has(configs[0]?.variants[0]?.hash ?? '')).toBe(true)
})

test('compiles wait for each other, and reject when the worker is closed', async () => {
  const compiler = worker()
  const outputs = await Promise.all([compiler.compile(good), compiler.compile(good)])
  expect(outputs.map(({ ok }) => ok)).toEqual([true, true])
  const late = compiler.compile(good)
  const closed = compiler.close()
  await expect(late).rejects.toMatchObject({ code: 'E_STOPPED' })
  await closed
  await expect(compiler.compile(good)).rejects.toMatchObject({ code: 'E_STOPPED' })
})

test('a directory that was read in part only is not compiled: what it refers to would seem to be missing', async () => {
  const problem = { severity: 'error', rule: tooLargeRule, file: '', message: 'more than 50000 files' } as const
  const part = { files: tree({ 'push/room.yaml': 'a: ${ref:push/common#/b}' }).files, problems: [problem] }
  expect(await worker().compile(part)).toMatchObject({ ok: false, code: 'E_TOO_LARGE', diagnostics: [problem] })
})

test('says what it works on while it works', async () => {
  const slow = worker()
  await slow.compile(good)
  expect(slow.worksOn).toBe('')
  const compiling = slow.compile(endless)
  while (slow.worksOn !== 'push/room.yaml') await delay(systemClock, 10)
  await slow.close()
  await expect(compiling).rejects.toMatchObject({ code: 'E_STOPPED' })
})

/** Compiles that never end, on a clock on which they are long at once and have no deadline. */
function crowded() {
  const clock: Clock = { ...systemClock, monotonic: () => (systemClock.monotonic() * 50) as MonotonicMs }
  const compiler = worker({ clock, cpuMs: clock.monotonic, deadlineMs: Number.MAX_SAFE_INTEGER })
  const block = (source) => compiler.compile(endless, { source }).catch(() => {})
  return { compiler, block }
}

test('long compiles of more sources than it has threads hold up no plan and no undo', async () => {
  const { compiler, block } = crowded()
  await compiler.compile(good)
  for (const source of ['a', 'a', 'b', 'c']) void block(source)
  expect(await compiler.compile(good, { source: 'd' })).toEqual(compileTree(good))
  expect(await compiler.compile(tree({ 'push/a.json': '{}' }), { isUrgent: true })).toMatchObject({ ok: true })
})

test('a compile that gave way to a long one of its source ends after that one', async () => {
  const compiler = worker({ deadlineMs: 2 * limits.compileQuickMs })
  const outputs = await Promise.all([0, 1].map(() => compiler.compile(endless, { source: 'a' })))
  expect(outputs.map(({ code }) => code)).toEqual(['E_COMPILE_TIMEOUT', 'E_COMPILE_TIMEOUT'])
})

test('after another source, and in another worker, a known config is not compiled', async () => {
  const added = []
  const cache = new ResultCache()
  const add = cache.add.bind(cache)
  cache.add = (entries) => {
    added.push(entries.size)
    add(entries)
  }
  const compiler = worker({ cache })
  const edited = { ...good, files: good.files.map((file) => (file.path === other.path ? other : file)) }
  await compiler.compile(good, { source: 'a' })
  await compiler.compile(tree({ 'push/room.yaml': 'b: 1' }), { source: 'b' })
  expect(await compiler.compile(edited, { source: 'a' })).toEqual(compileTree(edited))
  expect(await worker({ cache }).compile(good)).toEqual(compileTree(good))
  const labels = { zone: 'bj' }
  expect(await worker({ cache, labels }).compile(good)).toEqual(compileTree(good, { labels }))
  expect(added).toEqual([2, 1, 1, 0, 2])
})

test.each(['7', '-1', 'text'])('a new thread checks the referenced value %s as a first compile does', async (port) => {
  const properties = { port: { type: 'integer', minimum: 0 }, wait: { type: 'integer', unit: 'ms', default: '2s' } }
  const withPort = (value: string) =>
    tree({
      '_shared/redis.yaml': `port: ${value}`,
      'push/room.yaml': `port: "$\{ref:_shared/redis#/port}"\nname: a`,
      'push/room.schema.json': JSON.stringify({ properties: { ...properties, name: { type: 'string' } } }),
    })
  const cache = new ResultCache()
  expect(await worker({ cache }).compile(withPort('1'))).toMatchObject({ ok: true })
  expect(await worker({ cache }).compile(withPort(port))).toEqual(compileTree(withPort(port)))
})
