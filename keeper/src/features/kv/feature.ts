import { type KvWatchRequest__Output, type KvWatchResponse, kvWatchResponse, services } from '@keeper/proto'
import type { Feature, Platform } from '../feature.js'
import { kvService } from './service.js'
import { watchKeys } from './watch.js'

/** The users' own keys, by gRPC. Sessions ask for them through `createRequestExecutor`. */
export const kvFeature = (platform: Platform): Feature => ({
  services: [{ definition: services.kv, handlers: (calls) => kvService(platform, calls) }],
  sessions: {
    calls: {
      'kv.watch': (_session, body, stream) => {
        const request = watchRequest(body)
        const sink = {
          send: (message: KvWatchResponse) => stream.send(kvWatchResponse.encode(message)),
          writable: () => stream.writable(),
        }
        return watchKeys(platform, request, sink, stream)
      },
    },
  },
})

/** Keys are base64. */
function watchRequest(body: Readonly<Record<string, unknown>>): KvWatchRequest__Output {
  const bytes = (value: unknown) => Buffer.from(typeof value === 'string' ? value : '', 'base64')
  const { key, rangeEnd, startRevision = 0, storeEpoch = 0, prevKv } = body
  return {
    key: bytes(key),
    rangeEnd: bytes(rangeEnd),
    startRevision: String(startRevision),
    storeEpoch: String(storeEpoch),
    prevKv: prevKv === true,
  }
}
