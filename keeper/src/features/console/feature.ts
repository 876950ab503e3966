import type { LocalCalls } from '../../session/grpc/local-calls.js'
import type { Editing } from '../config/types.js'
import type { Feature, Platform } from '../feature.js'
import { DataRoute } from './data-route.js'
import { pageRoute } from './page.js'

/** Serves the console's web page and its JSON API on the HTTP port. */
export const consoleFeature = (platform: Platform, calls: LocalCalls, editing: Editing): Feature => ({
  routes: [pageRoute(), new DataRoute(platform, calls, editing)],
})
