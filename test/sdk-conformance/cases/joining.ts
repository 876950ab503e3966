import { hostname } from 'node:os'
import { freeAddress } from '../../../keeper/src/transport/testing/free-address.js'
import { each, pairs } from '../declare.js'

each('one endpoint that answers is enough', async ({ scene, sdk, expect }) => {
  const [silent, good] = await Promise.all([scene.link(), scene.link()])
  silent.cut()
  const endpoints = [await freeAddress(), silent.env.KEEPER_ENDPOINTS, good.env.KEEPER_ENDPOINTS].join(' , ')
  const room = await scene.join(sdk, 'room/a', { KEEPER_ENDPOINTS: endpoints, KEEPER_VERSION: '1.8.2' })
  const { processes } = await scene.client.call('operations', 'List', { target: scene.name('room/a') })
  expect(processes.map(({ session }) => session)).toMatchObject([
    { identity: { instance: 'a', pid: room.pid, host: hostname(), version: '1.8.2' } },
  ])
})

each('a process that cannot join says why', async ({ scene, sdk, expect }) => {
  const refused = (env, code, words) =>
    expect(scene.join(sdk, 'room/a', env)).rejects.toMatchObject({ code, message: expect.stringContaining(words) })
  await refused({ KEEPER_ENDPOINTS: await freeAddress(), KEEPER_JOIN_TIMEOUT_MS: '300' }, 'E_CONNECTION', 'no keeper')
  await refused({ KEEPER_ROLE: '' }, 'E_INVALID_ARGUMENT', 'KEEPER_ROLE')
  await refused({ KEEPER_ENDPOINTS: 'http://keeper' }, 'E_INVALID_ARGUMENT', 'host:port')
  await refused({ KEEPER_LABELS: `zone=${'x'.repeat(300)}` }, 'E_BAD_NAME', 'zone')
})

pairs('processes without a name get different ones', async ({ scene, sdk, other, expect }) => {
  const both = [await scene.join(sdk, 'room/'), await scene.join(other, 'room/')]
  expect(both.map(({ lines }) => lines[0].self.name)).toEqual([hostname(), `${hostname()}-2`])
})
