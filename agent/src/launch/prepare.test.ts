import { once } from 'node:events'
import { createServer } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { prepare } from './prepare.js'

test('a start that waits for its port names the port', async () => {
  const server = createServer()
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  const { port } = server.address()
  const allowed = { users: [{ name: 'app' }], defaultUser: 'app', folders: ['/srv'] }
  const reported = []
  const instance = {
    host: { allowed, machine: { monotonicMs: () => 0, setTimer: () => () => {} } },
    saved: {},
    setState: (...report) => reported.push(report),
    whileCurrent: () => Promise.reject(new Error('its order has changed')),
  }
  const order = { path: 'a/b/c', program: { command: ['web'] } }
  const preparation = prepare(instance, order, { choose: async () => ({ http: port }) })
  await expect(preparation).rejects.toThrow('its order has changed')
  expect(reported).toEqual([
    ['launching', { reason: `waits for port ${port}, which is still taken`, cause: { kind: 'port-taken', port } }],
  ])
})
