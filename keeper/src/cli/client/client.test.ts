import { once } from 'node:events'
import { createServer } from 'node:http2'
import type { AddressInfo } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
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
