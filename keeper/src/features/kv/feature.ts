import { services } from '@keeper/proto'
import type { Feature, Platform } from '../feature.js'
import { kvService } from './service.js'
import { watchKeys } from './watch.js'

/** The users' own keys, by gRPC. Sessions ask for them through `createRequestExecutor`. */
export const kvFeature = (platform: Platform): Feature => ({
  services: [{ definition: services.kv, handlers: (calls) => kvService(platform, calls) }],
  sessions: { calls: { 'kv.watch': (_session, request, stream) => watchKeys(platform, request, stream, stream) } },
})
