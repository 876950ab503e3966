import { definition, services } from '@keeper/proto'
import { expect, test, vi } from 'vitest'
import { withFolder } from '../../../../test/harness/keeper-process.js'
import { KeeperClient, type ServiceName } from '../../client/client.js'
import { startKeeper } from '../../main.js'
import { operationOf } from '../../session/grpc/calls.js'
import { SessionHub } from '../../session/hub/hub.js'
import { table } from './table.js'

const anyPort = { host: '127.0.0.1', port: 0 }
const methods = Object.entries(services)
  .filter(([service]) => service !== 'sessions')
  .flatMap(([service, all]) =>
    Object.entries(all).map(([method, codec]) => ({ service: service as ServiceName, method, ...codec })),
  )

async function answerOf(
  client: KeeperClient,
  { service, method, requestStream, responseStream }: (typeof methods)[number],
) {
  if (!responseStream) return client.call(service, method, {})
  for await (const first of await (requestStream ? client.stream(service, method) : client.watch(service, method, {})))
    return first
  return undefined
}

test('every method, frame, call and path has a row, and a closed keeper refuses it', () =>
  withFolder(async (dataDir) => {
    const added = vi.spyOn(SessionHub.prototype, 'add')
    const keeper = await startKeeper({
      name: 'n1',
      dataDir,
      closed: true,
      listenClient: anyPort,
      listenPeer: anyPort,
      listenHttp: anyPort,
    })
    const client = new KeeperClient([keeper.addresses.client])
    try {
      await keeper.ready()
      const get = (path: string) => fetch(`http://${keeper.addresses.http}${path}`)
      const paths = (await (await get('/nothing')).text()).match(/\/[^,\s]*/g) ?? []
      const frames = (definition['keeper.v1.ClientFrame'] as { type: { field: { name: string }[] } }).type.field
      const operations = [
        ...methods.map(({ path }) => operationOf(path)),
        ...frames.map(({ name }) => `frame ${name}`),
        ...added.mock.calls.flatMap(([{ calls = {} }]) => Object.keys(calls).map((method) => `call ${method}`)),
        ...paths.map((path) => `http ${path}`),
      ]
      expect(operations).toEqual(expect.arrayContaining(['Kv.Txn', 'frame hello', 'call kv.watch', 'http /sd']))
      expect(
        operations.filter((one) => !table[one]),
        'give each a row in table.ts',
      ).toEqual([])

      for (const one of methods.filter(({ service, path }) => !path.endsWith('/Identify') && service !== 'health'))
        await expect(answerOf(client, one), one.path).rejects.toMatchObject({ code: 'E_UNAUTHENTICATED' })
      for (const path of paths.filter((one) => !['/healthz', '/readyz', '/', '/assets/FILE'].includes(one))) {
        const { status, headers } = await get(path)
        expect([path, status, headers.get('www-authenticate')]).toEqual([path, 401, 'Bearer realm="keeper"'])
      }
    } finally {
      client.close()
      await keeper.close()
    }
  }))

test('a rollout names no hidden config that waits behind it', () => {
  const waiting = [{ names: ['push/room', 'billing/api'] }]
  const asker = { may: (_permission, name) => name.startsWith('push/') }
  const shown = table['Rollouts.List'].show(
    { rollouts: [{ role: 'push/room', waiting }, { role: 'billing/api' }] },
    asker,
  )
  expect(shown).toMatchObject({ rollouts: [{ role: 'push/room', waiting: [{ names: ['push/room'] }] }] })
})
