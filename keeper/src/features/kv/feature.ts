import { services } from '@keeper/proto'
import type { Feature, Platform } from '../feature.js'
import { kvService } from './service.js'
import { watchKeys } from './watch.js'

/** The user key-value store, over gRPC. Sessions reach it through `createRequestExecutor`. */
export const kvFeature = (platform: Platform): Feature => ({
  services: [{ definition: services.kv, handlers: (calls) => kvService(platform, calls) }],
  sessions: { calls: { 'kv.watch': (_session, request, stream) => watchKeys(platform, request, stream, stream) } },
})
