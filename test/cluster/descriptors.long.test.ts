import { readdir } from 'node:fs/promises'
import { promisify } from 'node:util'
import * as grpc from '@grpc/grpc-js'
import { Keeper } from '@keeper/sdk'
import { expect, onTestFinished, test } from 'vitest'
import { connectionShares } from '../../keeper/src/base/descriptors.js'
import { putAt, valueAt } from '../harness/asking.js'
import { KeeperProcess, withFolder } from '../harness/keeper-process.js'
import { listenFlags, newClient, newFolder } from '../zookeeper/servers.js'

const DESCRIPTORS = 400
const COMING = 145
/** The refused processes try for this long, so all the others have time to join. */
const floodMs = 15_000
const wrap = ['sh', '-c', `ulimit -n ${DESCRIPTORS}; exec "$@"`, 'sh']

test('sessions that would use up the descriptors are refused, and the keeper writes on', () =>
  withFolder(async (folder) => {
    const keeper = await KeeperProcess.start({ dataDir: folder, wrap })
    const { endpoint } = keeper
    const joins = await Promise.allSettled(
      Array.from({ length: COMING }, (_, at) =>
        Keeper.join({
          cluster: 'push',
          role: 'room',
          instance: `room-${at}`,
          endpoints: [endpoint],
          stateDir: false,
          joinTimeoutMs: floodMs,
          logger: { info() {}, warn() {} },
        }),
      ),
    )
    const joined = joins.flatMap((join) => (join.status === 'fulfilled' ? [join.value] : []))
    try {
      expect(joined.length).toBeGreaterThan(DESCRIPTORS / 4)
      const refusals = joins.flatMap((join) => (join.status === 'rejected' ? [join.reason.cause.code] : []))
      expect([joined.length + refusals.length, ...new Set(refusals)]).toEqual([COMING, 'E_TOO_MANY'])
      expect((await readdir(`/proc/${keeper.pid}/fd`)).length).toBeLessThan(DESCRIPTORS - 50)
      // Enough for new files of the log and of the state.
      const value = 'x'.repeat(1024 * 1024)
      for (let at = 0; at < 24; at++) await putAt(endpoint, `key-${at}`, value)
      expect(await valueAt(endpoint, 'key-23')).toBe(value)
    } finally {
      await Promise.all(joined.map((one) => one.leave()))
      await keeper.kill('SIGTERM')
    }
  }))

test('connections of ZooKeeper’s clients count against the descriptors of sessions', async () => {
  const keeper = await KeeperProcess.start({ dataDir: await newFolder(), wrap, extra: listenFlags })
  onTestFinished(async () => void (await keeper.kill('SIGKILL')))
  await Promise.all(Array.from({ length: connectionShares(DESCRIPTORS).sessions }, () => newClient(keeper)))
  const logger = { info() {}, warn() {} }
  const join = () =>
    Keeper.join({
      cluster: 'push',
      role: 'room',
      endpoints: [keeper.endpoint],
      stateDir: false,
      joinTimeoutMs: 1_000,
      logger,
    })
  // On a busy machine a join may give up before its refusal comes.
  await expect.poll(() => join().catch((error) => error)).toMatchObject({ cause: { code: 'E_TOO_MANY' } })
  await putAt(keeper.endpoint, 'key', 'operators still get in')
})

test('a client that leaks connections locks nobody out, and its connections work again', async () => {
  const keeper = await KeeperProcess.start({ dataDir: await newFolder(), wrap })
  onTestFinished(async () => void (await keeper.kill('SIGKILL')))
  const ownConnection = { 'grpc.use_local_subchannel_pool': 1 }
  const leaked = Array.from(
    { length: connectionShares(DESCRIPTORS).grpc + 20 },
    () => new grpc.Client(keeper.endpoint, grpc.credentials.createInsecure(), ownConnection),
  )
  onTestFinished(() => {
    for (const client of leaked) client.close()
  })
  const same = (bytes) => bytes
  const check = (client) =>
    promisify(client.makeUnaryRequest.bind(client))('/grpc.health.v1.Health/Check', same, same, Buffer.of())
  for (const client of leaked) await check(client)
  await putAt(keeper.endpoint, 'key', 'others still get in')
  const serving = Buffer.of(8, 1)
  expect(await check(leaked[0])).toEqual(serving)
})
