import { expect, test } from 'vitest'
import type { Keeper } from './keeper.js'
import { resolveOptions } from './options.js'
import { ScriptedKeeper } from './testing/scripted-keeper.js'
import { createTestKeeper } from './testing/test-keeper.js'

// biome-ignore lint/suspicious/noExplicitAny: what plain JavaScript lets through
type Loose = any

const key = '-----BEGIN PRIVATE KEY-----\nMC4CAQAw\n-----END PRIVATE KEY-----\n'

const calls: Record<string, (keeper: Loose) => unknown> = {
  'config(undefined)': (keeper) => keeper.config(undefined),
  "config('')": (keeper) => keeper.config(''),
  'config(7)': (keeper) => keeper.config(7),
  'config of half a character': (keeper) => keeper.config('push/\ud800'),
  'config of a megabyte': (keeper) => keeper.config('x'.repeat(1_000_000)),
  'config with options null': (keeper) => keeper.config('push/room', null),
  'config with a schema as validate': (keeper) => keeper.config('push/room', { validate: { type: 'object' } }),
  'config with a controller as signal': (keeper) => keeper.config('push/room', { signal: new AbortController() }),
  'onChange of [undefined]': (keeper) => keeper.onChange([undefined], () => {}),
  'onChange without a callback': (keeper) => keeper.onChange(['push/room']),
  'kv.get()': (keeper) => keeper.kv.get(),
  'kv.get with options null': (keeper) => keeper.kv.get('a', null),
  'kv.get at revision NaN': (keeper) => keeper.kv.get('a', { revision: Number.NaN }),
  'kv.get at revision -1': (keeper) => keeper.kv.get('a', { revision: -1 }),
  'kv.get at revision 1.5': (keeper) => keeper.kv.get('a', { revision: 1.5 }),
  'kv.range(null)': (keeper) => keeper.kv.range(null),
  'kv.range({})': (keeper) => keeper.kv.range({}),
  'kv.range({ prefix: undefined })': (keeper) => keeper.kv.range({ prefix: undefined }),
  'kv.range({ from })': (keeper) => keeper.kv.range({ from: 'a' }),
  'kv.put of a number': (keeper) => keeper.kv.put('a', 3),
  'kv.put of a list of texts': (keeper) => keeper.kv.put('a', ['x']),
  'kv.put without a value': (keeper) => keeper.kv.put('a'),
  "kv.put on lease 'abc'": (keeper) => keeper.kv.put('a', 'b', { lease: 'abc' }),
  'kv.put on a lease as granted': (keeper) => keeper.kv.put('a', 'b', { lease: { id: 7n, ttlSeconds: 5 } }),
  'kv.delete()': (keeper) => keeper.kv.delete(),
  'kv.txn()': (keeper) => keeper.kv.txn(),
  'kv.txn that compares with NaN': (keeper) =>
    keeper.kv.txn({ compare: [{ key: 'a', is: '=', modRevision: Number.NaN }] }),
  "kv.txn with '>='": (keeper) => keeper.kv.txn({ compare: [{ key: 'a', is: '>=', version: 1 }] }),
  'kv.txn of one operation': (keeper) => keeper.kv.txn({ success: { put: 'a', value: 'b' } }),
  'kv.txn of nothing known': (keeper) => keeper.kv.txn({ success: [{ get: 'a' }] }),
  'kv.txn of null': (keeper) => keeper.kv.txn({ success: [null] }),
  "kv.revokeLease('abc')": (keeper) => keeper.kv.revokeLease('abc'),
  'kv.keepLeaseAlive(undefined)': (keeper) => keeper.kv.keepLeaseAlive(undefined),
}

test.each(Object.keys(calls))('%s fails as E_INVALID_ARGUMENT, and the calls beside it are answered', async (name) => {
  const keeper = await new ScriptedKeeper().welcomed()
  const put = keeper.keeper.kv.put('a', 'b')
  const call = async () => calls[name]?.(keeper.keeper)
  await expect(call()).rejects.toMatchObject({ name: 'KeeperClientError', code: 'E_INVALID_ARGUMENT' })
  await keeper.runtime.settle()
  await keeper.send({ replies: { replies: [{ sequence: 1, revision: 5, txn: { succeeded: true } }] } })
  expect((await put).revision).toBe(5)
  expect([keeper.attempts.length, keeper.sent('subscribe')]).toEqual([1, []])
})

test('what stands for an id, a length of time or a reason is taken', async () => {
  const keeper = await new ScriptedKeeper().welcomed()
  const { kv }: { kv: Loose } = keeper.keeper
  for (const lease of [7n, 7, '7']) void kv.put('a', 'b', { lease }).catch(() => {})
  void kv.grantLease(1.5).catch(() => {})
  void kv.range('a', { limit: Number.POSITIVE_INFINITY }).catch(() => {})
  await keeper.runtime.settle()
  const requests = keeper.sent('requests').flatMap((batch) => batch.requests)
  expect(
    requests.map(({ txn, leaseGrant, range }) => txn?.success[0]?.put?.lease ?? leaseGrant ?? range?.limit),
  ).toEqual([...['7', '7', '7'], { id: '0', ttlSeconds: 2 }, 0])
  const left = (keeper.keeper as Loose).leave(new Error('out of memory'))
  await keeper.runtime.settle()
  await left
  expect(keeper.sent('leave')).toEqual([{ reason: 'out of memory' }])
})

test('a connection callback or a logger that fails, at once or later, harms nobody', async () => {
  const keepers = createTestKeeper({ configs: { 'push/room': 1 } })
  const lines: string[] = []
  const fail = async () => {
    throw new Error('no such channel')
  }
  const warn = (_fields: object, message: string) => {
    lines.push(message)
    return fail()
  }
  const keeper: Keeper = await keepers.join({ logger: { info: fail, warn } })
  keeper.onConnection(fail)
  await keepers.disconnect()
  await keepers.reconnect()
  await keepers.close()
  expect(lines).toContain('a connection callback failed: no such channel')
})

test.each<[string, unknown]>([
  ['a function', () => {}],
  ['a symbol', Symbol()],
])('the keeper for tests refuses %s as a value', async (_what, value) => {
  const keepers = createTestKeeper()
  await expect(keepers.set('push/room', value)).rejects.toMatchObject({ code: 'E_INVALID_ARGUMENT' })
  await keepers.close()
})

test.each<[string, Loose, NodeJS.ProcessEnv]>([
  ['tls: key', { tls: { cert: 'a.pem', key } }, {}],
  ['tls: key', {}, { KEEPER_CERT: 'a.pem', KEEPER_KEY: key }],
  ['KEEPER_LAST_GOOD_KEY_FILE', {}, { KEEPER_LAST_GOOD_KEY_FILE: Buffer.alloc(32, 'aB3x').toString('base64') }],
])('%s that holds a key in place of a file name is refused, and not shown', (option, given, env) => {
  const who = { cluster: 'push', role: 'room', instance: 'room-1' }
  expect(() => resolveOptions({ ...who, ...given }, env)).toThrow(
    expect.objectContaining({ message: `${option} is a file name; it holds a key itself` }),
  )
})

const hi = new Uint8Array([104, 105])
const putOfHi = { txn: { success: [{ put: { value: Buffer.from('hi') } }] } }
const compareOf = (number: string): object => ({ txn: { compares: [{ comparison: 'EQUAL', number }] } })

test.each<[string, unknown[], object]>([
  ['grantLease', ['30'], { leaseGrant: { ttlSeconds: 30 } }],
  ['grantLease', [-1], { leaseGrant: { ttlSeconds: 2 ** 32 - 1 } }],
  ['range', ['a', { limit: '5', revision: 7n, timeoutMs: '500' }], { range: { limit: 5, revision: '7' } }],
  ['range', ['a', { limit: 2.5, timeoutMs: null }], { range: { limit: 2 } }],
  ['range', ['a', { limit: -1, timeoutMs: Number.NaN }], { range: { limit: 0 } }],
  ['range', ['a', { limit: Number.MAX_SAFE_INTEGER, signal: false }], { range: { limit: 0 } }],
  ['put', ['a', hi.buffer, false], putOfHi],
  ['put', ['a', new DataView(hi.buffer)], putOfHi],
  ['put', ['a', [...hi], { lease: '' }], putOfHi],
  ['put', ['a', Buffer.from(hi).toJSON()], putOfHi],
  ['txn', [{ compare: [{ key: 'a', is: '==', version: '2' }], failure: null }], compareOf('2')],
  ['txn', [{ compare: [{ key: 'a', modRevision: undefined }] }], compareOf('0')],
])('kv.%s converts %o', async (method, given, request) => {
  const keeper = await new ScriptedKeeper().welcomed()
  const { kv }: { kv: Loose } = keeper.keeper
  void kv[method](...given).catch(() => {})
  await keeper.runtime.settle()
  expect(keeper.sent('requests').flatMap((batch) => batch.requests)).toMatchObject([request])
})

test.each<[Loose, object]>([
  [{ tls: { ca: 'ca.pem', cert: undefined, key: undefined, enabled: true } }, { tls: { ca: 'ca.pem' } }],
  [{ tls: { ca: new URL(import.meta.url) } }, { tls: { ca: import.meta.filename } }],
  [{ tls: true }, { tls: {} }],
  [
    { tls: false, labels: false, namespace: false, stateDir: true },
    { tls: undefined, labels: {}, namespace: '', stateDir: false },
  ],
  [{ endpoints: ['127.0.0.1:0', '127.0.0.1:1'] }, { endpoints: ['127.0.0.1:1'] }],
])('join takes the options %j', (given, resolved) => {
  expect(resolveOptions({ cluster: 'push', role: 'room', logger: {}, ...given }, {})).toEqual(
    expect.objectContaining(resolved),
  )
})

test.each<Loose>([null, false, { warn() {} }])(
  'a process with the logger %o and unset options gets its changes',
  async (logger) => {
    const keepers = createTestKeeper({ configs: { 'push/room': 1 } })
    const keeper: Loose = await keepers.join({ logger })
    const room = await keeper.config('push/room', { validate: null, timeoutMs: '5000' })
    const seen: unknown[] = []
    keeper.onConnection(undefined)
    keeper.onChange('push/room', () => seen.push(room.value), false)
    await keepers.set('push/room', 2)
    await keepers.close()
    expect(seen).toEqual([2])
  },
)

test('the keeper for tests gives a bigint only beyond 2^53, as a real one does', async () => {
  const keepers = createTestKeeper({ configs: { 'push/room': [7n, 1823456789012345678n] } })
  expect((await (await keepers.join()).config('push/room')).value).toEqual([7, 1823456789012345678n])
  await keepers.close()
})
