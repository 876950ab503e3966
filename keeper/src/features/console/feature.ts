import type { LocalCalls } from '../../session/grpc/local-calls.js'
import type { Editing } from '../config/types.js'
import type { Feature, Platform } from '../feature.js'
import { DataRoute } from './data-route.js'
import { pageRoute } from './page.js'

/** The web page on the HTTP port, and the JSON behind it. */
export const consoleFeature = (platform: Platform, calls: LocalCalls, editing: Editing): Feature => ({
  routes: [pageRoute(), new DataRoute(platform, calls, editing)],
})
