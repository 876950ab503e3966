import { Client, type MethodDefinition } from '@grpc/grpc-js'
import { channelSecurity, services } from '@keeper/proto'
import { quantile } from '../push/run.js'
import type { Blueprint } from '../subjects/cluster.js'

const everyMs = 250
const deadlineMs = 30_000

export interface OperatorFigures {
  /** The longest wait for an answer or a failure. */
  readonly operatorMs: number
  readonly operatorP50Ms: number
  readonly operatorCalls: number
  readonly operatorFailed: number
}

/** Reads a key every 250 ms, linearizably, on a new connection to each keeper in turn. The returned function ends that. */
export function operate({ endpoints, ca }: Blueprint): () => Promise<OperatorFigures> {
  const calls: Promise<Call>[] = []
  const next = () => calls.push(call(endpoints[calls.length % endpoints.length] as string, ca))
  const timer = setInterval(next, everyMs).unref()
  next()
  return async () => {
    clearInterval(timer)
    const all = await Promise.all(calls)
    const times = all.map(({ ms }) => ms).sort((a, b) => a - b)
    return {
      operatorMs: quantile(times, 1),
      operatorP50Ms: quantile(times, 0.5),
      operatorCalls: all.length,
      operatorFailed: all.filter(({ failed }) => failed).length,
    }
  }
}

interface Call {
  readonly ms: number
  readonly failed: boolean
}

/** `KeeperClient` would share the connection between calls that overlap, and repeat a failed call. */
function call(endpoint: string, ca: string | undefined): Promise<Call> {
  const began = performance.now()
  const { credentials, options } = channelSecurity(endpoint, ca === undefined ? undefined : { ca })
  const own = { 'grpc.use_local_subchannel_pool': 1, 'grpc.enable_http_proxy': 0 }
  const client = new Client(endpoint, credentials, { ...options, ...own })
  const { path, requestSerialize, responseDeserialize } = services.kv.Range as MethodDefinition<object, object>
  const request = { key: Buffer.from('bench/none') }
  const deadline = Date.now() + deadlineMs
  return new Promise((resolve) => {
    client.makeUnaryRequest(path, requestSerialize, responseDeserialize, request, { deadline }, (error) => {
      client.close()
      resolve({ ms: performance.now() - began, failed: Boolean(error) })
    })
  })
}
