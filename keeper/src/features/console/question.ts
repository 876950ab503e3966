import type { Rights } from '../../session/rights.js'
import type { Editing } from '../config/types.js'
import type { Client } from './client.js'
import type { Overview } from './live-views.js'
import type { Query } from './query.js'
import type { RouteName } from './routes.js'

/** The context of a request, for the handler of a detail or an action. */
export interface RequestContext<Route extends RouteName = RouteName> {
  readonly client: Client
  readonly rights: Rights
  readonly query: Query<Route>
  readonly nowMs: number
  /** The store's revision when the request arrived. */
  readonly revision: number
  readonly editing: Editing
  readonly overview: () => Promise<Overview>
}
