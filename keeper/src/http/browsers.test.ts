import { request } from 'node:http'
import { expect, onTestFinished, test } from 'vitest'
import { foreignRequest } from './browsers.js'
import { listenHttp } from './listener.js'

/** As nginx's `proxy_pass` sends them. */
const proxied = { host: '127.0.0.1:7480', origin: 'http://console.example:8080' }

test.each([
  ['127.0.0.1', 'GET /v1/configs/a/b', { host: 'elsewhere.example:7480' }, 421],
  ['127.0.0.1', 'GET /', { host: '[::1]:7480' }, undefined],
  ['127.0.0.1', 'GET /', { host: 'Keeper.Example.:7480' }, undefined],
  ['0.0.0.0', 'GET /v1/configs/a/b', { host: 'elsewhere.example' }, undefined],
  ['0.0.0.0', 'GET /', { host: 'elsewhere.example' }, 421],
  ['0.0.0.0', 'POST /v1/acks', { host: 'elsewhere.example', origin: 'http://elsewhere.example' }, 421],
  ['127.0.0.1', 'POST /v1/acks', { host: 'localhost:7480', origin: 'http://localhost:3000' }, 403],
  ['127.0.0.1', 'POST /v1/acks', { host: 'localhost:7480', 'sec-fetch-site': 'same-site' }, 403],
  ['127.0.0.1', 'POST /v1/acks', { host: 'localhost:7480', origin: 'http://localhost:7480' }, undefined],
  ['127.0.0.1', 'POST /v1/console/actions/undo', { ...proxied, 'sec-fetch-site': 'same-origin' }, undefined],
  ['127.0.0.1', 'POST /v1/console/actions/undo', { ...proxied, 'x-keeper-console': '1' }, undefined],
  [
    '127.0.0.1',
    'POST /v1/console/actions/undo',
    { ...proxied, 'x-keeper-console': '1', 'sec-fetch-site': 'cross-site' },
    403,
  ],
  ['127.0.0.1', 'POST /v1/console/actions/undo', proxied, 403],
  ['127.0.0.1', 'OPTIONS /v1/console/actions/undo', { ...proxied, 'access-control-request-method': 'POST' }, 403],
])('a port on %s refuses %s with %j by %s', (listens, line, headers, status) => {
  const [method, path = ''] = line.split(' ')
  const known = { listens, names: ['keeper.example'], cert: undefined }
  expect(foreignRequest({ method, headers } as never, path, known)?.status).toBe(status)
})

test('a request in absolute form is served by its own host, and a 405 says what is allowed', async () => {
  const sources = { notReady: () => undefined, metrics: async () => ({ contentType: 'text/plain', text: '' }) }
  const { port, close } = await listenHttp({ host: '127.0.0.1', port: 0 }, sources)
  onTestFinished(close)
  const ask = (method: string, path: string) =>
    new Promise((resolve) =>
      request({ host: '127.0.0.1', port, method, path }, (answer) =>
        resolve([answer.resume().statusCode, answer.headers.allow]),
      ).end(),
    )
  expect(await ask('GET', 'http://localhost/healthz')).toEqual([200, undefined])
  expect(await ask('GET', 'http://elsewhere.example/healthz')).toEqual([421, undefined])
  expect(await ask('PUT', '/metrics')).toEqual([405, 'GET, HEAD'])
})
