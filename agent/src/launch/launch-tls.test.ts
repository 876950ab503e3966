import { expect, test } from 'vitest'
import { environmentOf } from './launch.js'

const variablesFor = (tls: object | undefined) =>
  environmentOf(
    { name: 'h1', labels: {}, connection: { endpoints: ['127.0.0.1:7400'], tls } } as never,
    { order: { path: 'push/room/room-0', program: {} }, user: {}, ports: {} } as never,
  )

test('a process speaks TLS as its agent does, and never gets the agent’s certificate', () => {
  const own = { cert: '/h1.pem', key: '/h1.key' }
  expect(variablesFor(undefined).KEEPER_TLS).toBeUndefined()
  expect(variablesFor(own).KEEPER_TLS).toBe('on')
  const named = variablesFor({ ...own, ca: '/ca.pem', serverName: 'keeper.example' })
  expect(named).toMatchObject({ KEEPER_CACERT: '/ca.pem', KEEPER_TLS_SERVER_NAME: 'keeper.example' })
  expect(JSON.stringify(named)).not.toContain('/h1.')
})
