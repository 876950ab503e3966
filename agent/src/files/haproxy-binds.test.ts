import { once } from 'node:events'
import { createServer } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { limits } from '../limits.js'
import { bindsIn, newPorts, whyCannotBind } from './haproxy-binds.js'

const bindsOf = (addresses) => bindsIn(`listen a\n bind ${addresses}`)
const why = (addresses, resolve?) => whyCannotBind(newPorts([], bindsOf(addresses)), resolve)

async function takenPort() {
  const server = createServer().listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  return server.address().port
}

test.each([
  ['frontend a\r\n\tbind :80,*:81 ssl crt x # interface\r\n', ['0.0.0.0 80', '0.0.0.0 81']],
  ['listen a\n bind 10.0.0.1:80\n bind [::1]:81\n bind :::82 v4v6', ['10.0.0.1 80', '::1 81', ':: 82']],
  ['listen a\n bind :80\n disabled\nlisten b\n bind :81', ['0.0.0.0 81']],
  ['listen a\n bind lb-1.example:80,:8-9', ['lb-1.example 80', '0.0.0.0 8', '0.0.0.0 9']],
  ['listen a\n bind ipv4@:80,ipv6@:81,tcp6@::1:82,stream+ip@db:83', ['0.0.0.0 80', ':: 81', '::1 82', 'db 83']],
  ['.if defined(A)\nlisten a\n bind :80\n.endif', []],
  ['listen a\n .if A\n .if B\n bind :80\n .endif\n .else\n bind :81\n .endif\n bind :82', ['0.0.0.0 82']],
  ['listen a\n bind :80\n .if A\n disabled\n .endif\nlisten b\n bind :81', ['0.0.0.0 81']],
  ['listen a\n.if A\npeers b\n.endif\n bind :80', []],
  ['listen a\n disabled\nglobal\n stats socket ipv4@:80 level admin\n stats socket /a.sock', ['0.0.0.0 80']],
  ['listen a\n bind ":80" interface eth0', ['0.0.0.0 80']],
  ['peers a\n bind :80', []],
  ['peers a\n bind :80\n server me\n server you :81\nlocalpeer me', ['0.0.0.0 80']],
  ['peers a\n peer you :81\n peer me :80\nlocalpeer me', ['0.0.0.0 80']],
  ['peers a\n bind :80\n server you\nlocalpeer me', []],
  ['listen a\n # bind :80\n bind :81 namespace other\n bind quic4@:82,udp@:83,abns@a:84,dgram+ipv4@:85', []],
  ['listen a\n bind /a.sock,fd@3,$HOST:80,:9-8,:99999', []],
])('HAProxy is sure to bind, for %j, the addresses %j', (text, binds) => {
  expect(newPorts([], bindsIn(text)).map(({ bind, port }) => `${bind.host} ${port}`)).toEqual(binds)
})

test('the limit bounds the new ports, and not those that HAProxy has already', () => {
  expect(newPorts([], bindsOf(':1-65535'))).toHaveLength(limits.bindPortsMax)
  expect(newPorts(bindsOf(':1-65534'), bindsOf(':1-65535'))).toMatchObject([{ port: 65_535 }])
})

test('a taken port is found behind a host name', async () => {
  const port = await takenPort()
  expect(await why(`ipv4@localhost:${port}`)).toContain(`${port}: another program listens there`)
})

test('`transparent` needs a free port, but no address of this host, and `v6only` shares a port with IPv4', async () => {
  const port = await takenPort()
  expect(await why(`:${port} transparent`)).toContain('another program listens there')
  expect(await why(`192.0.2.1:${port} transparent`)).toBeUndefined()
  expect(await why(`:::${port} v6only`)).toBeUndefined()
})

test('a name counts as taken if its first address is', async () => {
  const answer = async () => [{ address: '127.0.0.1' }, { address: '127.0.0.2' }]
  expect(await why(`localhost:${await takenPort()}`, answer)).toContain('another program listens there')
})

test.each([
  ['is free at its first address', async () => [{ address: '127.0.0.2' }, { address: '127.0.0.1' }]],
  ['does not resolve', () => Promise.reject(new Error('ENOTFOUND'))],
  ['resolves too slowly', () => new Promise(() => {})],
])('a name that %s is left to HAProxy', async (_, answer) => {
  expect(await why(`localhost:${await takenPort()}`, answer)).toBeUndefined()
})
