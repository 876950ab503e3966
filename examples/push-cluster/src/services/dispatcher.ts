/** Tells a phone where to connect: a few rooms, the near ones first, at the port that suits its network. */

import { HttpError, httpServer, nameIn } from '../shared/http.js'
import type { Route } from '../shared/protocol.js'
import { keeper, linger, listen, zone } from '../shared/service.js'

const config = await keeper.config('push/dispatcher')
const rooms = await keeper.discover('push/room')

const entryOf = (table: Readonly<Record<string, string>>, key: string | null): string | undefined =>
  key !== null && Object.hasOwn(table, key) ? table[key] : undefined

function routes(query: URLSearchParams): Route[] {
  const { addresses, regions, networks } = config.value
  const key = nameIn(query, 'user')
  const near = { zone: entryOf(regions, query.get('region')) ?? zone }
  const port = entryOf(networks, query.get('network')) ?? 'telecom'
  // A phone that tries again names the zone that failed. It may know of a fault before the keepers do.
  const failed = query.get('failed')
  const elsewhere = failed ? rooms.pickMany(addresses, { key, near, except: { zone: failed } }) : []
  const chosen = elsewhere.length > 0 ? elsewhere : rooms.pickMany(addresses, { key, near })
  if (chosen.length === 0) throw new HttpError(503, 'no room is active')
  return chosen.map((room) => ({ zone: room.labels.zone ?? '', address: room.addresses[port] ?? '' }))
}

await listen('http', httpServer({ 'GET /routes': routes }))
keeper.run({ drain: linger })
