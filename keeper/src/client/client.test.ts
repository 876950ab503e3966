import { once } from 'node:events'
import { createServer as createGrpcServer, createServer } from 'node:http2'
import type { AddressInfo } from 'node:net'
import { services } from '@keeper/proto'
import { expect, onTestFinished, test } from 'vitest'
import { versionNumber } from '../base/version.js'
import { KeeperClient } from './client.js'

test('a proxy that refuses a large request is named, with its setting', async () => {
  const proxy = createServer((_request, response) => void response.writeHead(413).end('<html>413</html>'))
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  const client = new KeeperClient([`127.0.0.1:${(proxy.address() as AddressInfo).port}`])
  onTestFinished(() => {
    client.close()
    proxy.close()
  })
  await expect(client.call('cluster', 'Status', {})).rejects.toMatchObject({
    code: 'E_TOO_LARGE',
    message: expect.stringContaining('client_max_body_size'),
  })
})

test('each call names the release, and only a read goes out before the keeper has named its own', async () => {
  const calls = []
  let identify = () => {}
  const server = createGrpcServer(({ url, headers }, response) => {
    calls.push(`${url.split('/').at(-1)} ${headers['keeper-release']}`)
    const answer = (body: Buffer) => {
      response.writeHead(200, { 'content-type': 'application/grpc' }).addTrailers({ 'grpc-status': '0' })
      response.end(Buffer.concat([Buffer.from([0, 0, 0, 0, body.length]), body]))
    }
    if (url.endsWith('Identify'))
      identify = () => answer(services.cluster.Identify.responseSerialize({ release: '0.15.0' }))
    else answer(Buffer.alloc(0))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const client = new KeeperClient([`127.0.0.1:${(server.address() as AddressInfo).port}`])
  onTestFinished(() => {
    client.close()
    server.close()
  })
  const answers = Promise.all([client.call('kv', 'Txn', {}), client.call('kv', 'Range', {})])
  await expect.poll(() => calls.toSorted()).toEqual([`Identify ${versionNumber}`, `Range ${versionNumber}`])
  identify()
  await answers
  expect(calls.slice(2)).toEqual([`Txn ${versionNumber}`])
})

test('a stream goes to the next keeper if the first dies while it is asked for its release', async () => {
  const dying = createGrpcServer(({ stream }) => stream.session.destroy())
  const well = createGrpcServer(({ url }, response) => {
    const body = url.endsWith('Identify') ? services.cluster.Identify.responseSerialize({ release: '0.15.0' }) : []
    response.writeHead(200, { 'content-type': 'application/grpc' }).addTrailers({ 'grpc-status': '0' })
    response.end(Buffer.from([0, 0, 0, 0, body.length, ...body]))
  })
  for (const server of [dying, well]) await once(server.listen(0, '127.0.0.1'), 'listening')
  const client = new KeeperClient([dying, well].map((server) => `127.0.0.1:${(server.address() as AddressInfo).port}`))
  onTestFinished(() => {
    client.close()
    for (const server of [dying, well]) server.close()
  })
  expect(await Array.fromAsync(await client.stream('configs', 'Apply'))).toHaveLength(1)
})
