// A service with prom-client. Each FAIL_EVERY-th request fails, or as the file FAIL_FILE says. With the argument sdk it joins by itself,
// and with a further one it has two workers.
import cluster from 'node:cluster'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { collectDefaultMetrics, Histogram, Registry } from 'prom-client'

const { FAIL_EVERY, FAIL_FILE, KEEPER_PORT_HTTP } = process.env
const failEvery = () => (FAIL_FILE ? JSON.parse(readFileSync(FAIL_FILE, 'utf8')).failEvery : Number(FAIL_EVERY))
const registry = new Registry(Registry.OPENMETRICS_CONTENT_TYPE)
collectDefaultMetrics({ register: registry })
const seconds = new Histogram({ name: 'http_seconds', help: 'Latency', labelNames: ['status'], registers: [registry] })
const hasSdk = process.argv[2] === 'sdk'
let number = 0

const server = createServer(async ({ url }, response) => {
  if (url === '/metrics' && !hasSdk) return response.end(await registry.metrics())
  if (url === '/work') {
    response.statusCode = ++number % failEvery() === 0 ? 503 : 200
    seconds.observe({ status: response.statusCode }, 0.01)
  }
  response.end(String(failEvery()))
})
if (process.argv[3] && cluster.isPrimary) for (const _ of [1, 2]) cluster.fork()
else server.listen(KEEPER_PORT_HTTP, '127.0.0.1')

if (hasSdk) {
  const [{ Keeper }, { reportRegistry }] = await Promise.all([import('@keeper/sdk'), import('@keeper/sdk/prometheus')])
  reportRegistry(await Keeper.join({ profiling: false }), registry, [])
}
