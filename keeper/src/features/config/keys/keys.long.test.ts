import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { limits } from '../../../base/limits.js'
import { type ApiFixture, bidi, openApi, Stream } from '../../../session/grpc/testing/api-fixture.js'

let fixture: ApiFixture
beforeEach(async () => {
  fixture = await openApi()
})
afterEach(() => fixture.close())

const struct = (fields) => ({
  kind: 'TYPE_KIND_STRUCT',
  fields: Object.entries(fields).map(([key, node]) => ({ keys: [key], node })),
})
/** `struct { max_conns int; timeout time.Duration; servers []server; regions map[string]server }` */
const roomType = {
  nodes: [
    struct({ max_conns: 1, timeout: 2, servers: 3, regions: 4 }),
    {},
    { kind: 4 }, // The Go SDK of 0.14.0 sends this kind for a duration.
    { kind: 'TYPE_KIND_LIST', element: 5 },
    { kind: 'TYPE_KIND_MAP', element: 5 },
    struct({ addr: 1, weight: 1 }),
  ],
}
const room = (value, more = {}) => ({ 'push/room.json': JSON.stringify(value), ...more })

/** A process of an SDK that knows no start-only keys. It applies each push. */
async function process(instance, types = []) {
  const call = fixture.attach()
  call.hello(instance, [])
  await call.next()
  call.write({ subscribe: { id: 1, names: ['push/room'], types: [{ name: 'push/room', types }] } })
  const acknowledge = async () => {
    const { storeEpoch, revision } = (await call.find(({ kind }) => kind === 'push')).push
    call.write({ acks: { acks: [{ storeEpoch, revision, state: 'ACK_STATE_APPLIED' }] } })
  }
  await acknowledge()
  const run = async () => {
    for (;;) await acknowledge()
  }
  run().catch(() => {})
}

async function send(service, method, files) {
  const call = bidi(fixture.client, service, method)
  const stream = new Stream(call)
  call.write({ header: { source: 'test' } })
  for (const [path, text] of Object.entries(files)) call.write({ file: { path, bytes: Buffer.from(text), last: true } })
  call.end()
  const first = await stream.next()
  while (await stream.next());
  return first.summary ?? first.result
}
const plan = (files) => send('changes', 'Plan', files)
const apply = (files) => send('configs', 'Apply', files)
const said = ({ diagnostics }) => diagnostics.map(({ file, pointer, message }) => `${file} ${pointer}: ${message}`)
const ledger = () => fixture.call('configs', 'Ledger', { name: 'push/room' })
const notTaken = 'no running process takes this key; the nearest field is'

describe('keys that no process takes', () => {
  test('`plan` and `apply` name each changed one once, with its file and the nearest field', async () => {
    await apply(room({ legacy: 1 }))
    await process('room-1', [roomType])
    const files = room(
      {
        legacy: 1,
        MAX_CONNS: 1,
        maxCons: 1,
        timeout: 30,
        servers: [{ adr: 'a' }, { adr: 'b' }],
        regions: { north: {} },
      },
      { 'push/room@zone=bj.json': '{ "regions": { "west": { "wieght": 1 } } }' },
    )
    const warnings = [
      `push/room.json /maxCons: ${notTaken} /max_conns`,
      `push/room.json /servers/*/adr: ${notTaken} /servers/*/addr`,
      `push/room@zone=bj.json /regions/west/wieght: ${notTaken} /regions/west/weight`,
    ]
    expect(said(await plan(files))).toEqual(warnings)
    expect(said(await apply(files))).toEqual(warnings)
  })

  test('a key is taken if any process takes it, and a process without a type takes all', async () => {
    await apply(room({}))
    await process('room-1', [roomType])
    await process('room-2', [{ nodes: [struct({ other: 1 }), {}] }])
    expect(said(await plan(room({ other: 1, third: 1 })))).toEqual([expect.stringContaining('/third: no running')])
    await process('room-3')
    expect(said(await plan(room({ other: 1, third: 1 })))).toEqual([])
  })

  test('a key that another config refers to gets no warning', async () => {
    await apply(room({}))
    await process('room-1', [roomType])
    const files = room({ shared: 1 }, { 'push/room/more.json': '{ "a": "\u0024{ref:push/room#/shared}" }' })
    expect(said(await plan(files))).toEqual([])
  })

  test('the ledger has the ignored keys and the unset fields, once for the processes of one type', async () => {
    await apply(room({ max_conns: 1, timeout: '1s', old: 1, servers: [{ addr: 'a' }] }))
    for (const instance of ['room-1', 'room-2']) await process(instance, [roomType])
    await process('room-3')
    expect((await ledger()).keys).toEqual([
      {
        name: 'push/room',
        role: 'push/room',
        processes: 2,
        instances: ['room-1', 'room-2'],
        ignored: { first: ['/old'], count: 1 },
        unset: { first: ['/regions', '/servers/*/weight'], count: 2 },
      },
    ])
  })

  test('of 100,000 unknown keys the first are named, and the others counted', async () => {
    await apply(room({}))
    await process('room-1', [roomType])
    const many = Object.fromEntries(Array.from({ length: 100_000 }, (_, at) => [`k${at}`, 1]))
    const warnings = said(await apply(room(many)))
    expect(warnings).toHaveLength(limits.reportedKeysMax + 1)
    expect(warnings.at(-1)).toContain(`${100_000 - limits.reportedKeysMax} more changed keys`)
    expect((await ledger()).keys).toMatchObject([{ ignored: { count: 100_000 } }])
  })

  test('a type beyond the limit, or with a node that does not exist, takes every key', async () => {
    await apply(room({}))
    await process('room-1', [{ nodes: [struct({ db: 7 })] }])
    expect(said(await plan(room({ db: { a: 1 } })))).toEqual([])
    const fields = [{ keys: Array.from({ length: limits.typeFieldsMax }, (_, at) => `k${at}`) }]
    await process('room-2', [{ nodes: [{ kind: 'TYPE_KIND_STRUCT', fields }] }])
    expect(said(await plan(room({ other: 1 })))).toEqual([])
  })
})

describe('start-only keys of a process whose client does not compare values', () => {
  const marked = (key) => ({ 'push/room.schema.json': `{ "properties": { "${key}": { "onChange": "restart" } } }` })
  const rows = async () => (await ledger()).rows.map(({ standing, reason }) => `${standing} ${reason}`.trim())

  test('the keeper compares the values for it', async () => {
    await apply(room({ max_conns: 1, other: 1 }, marked('max_conns')))
    await process('room-1')
    await apply(room({ max_conns: 1, other: 2 }, marked('max_conns')))
    await expect.poll(rows).toEqual(['applied'])
    await apply(room({ max_conns: 2, other: 2 }, marked('max_conns')))
    await expect.poll(rows).toEqual(['needs restart /max_conns is read only at the start'])
    await apply(room({ max_conns: 1, other: 3 }, marked('max_conns')))
    await expect.poll(rows).toEqual(['applied'])
  })

  test('a type that decodes itself may read a key that it has no field for', async () => {
    await apply(room({ other: 1 }, marked('other')))
    await process('room-1', [{ nodes: [{ ...struct({ a: 1, otter: 1 }), inferred: true }, {}] }])
    expect(said(await apply(room({ other: 2 }, marked('other'))))).toEqual([
      `push/room.json /other: ${notTaken} /otter`,
    ])
    await expect.poll(rows).toEqual(['needs restart /other is read only at the start'])
  })

  test('a process needs no restart for a key that its type does not take', async () => {
    await apply(room({ other: 1 }, marked('other')))
    await process('room-1', [roomType])
    await process('room-2')
    await apply(room({ other: 2 }, marked('other')))
    await expect.poll(rows).toEqual(['applied', 'needs restart /other is read only at the start'])
  })
})
