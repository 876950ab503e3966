/**
 * The four-letter words that list paths: `dump`, `wchc` and `wchp`. ZooKeeper shows every path to any client, and so
 * has these words off by default. Here a client sees only the paths that it could find by listing their parents.
 */

import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { permits } from '../../store/tree/acl.js'
import { ancestorsOf } from '../../store/tree/tree.js'
import { Permission, type TreeReader } from '../../store/tree/types.js'
import type { Credentials } from './credentials.js'
import { hexOf } from './wire.js'

/** The ephemeral nodes or the watches of one session. */
export interface SessionPaths {
  readonly session: bigint
  readonly paths: readonly string[]
}

interface Listing {
  readonly shown: readonly SessionPaths[]
  readonly notes: readonly string[]
}

type Reader = Pick<Credentials, 'may' | 'identities'>

/** Keeps the paths that the client may see, and stops at the limit. */
function listingOf(all: Iterable<SessionPaths>, tree: TreeReader, client: Reader): Listing {
  const maySee = (path: string): boolean => {
    // A watched node may lack its parent.
    const above = ancestorsOf(path).findLast((one) => tree.node(one)) ?? path
    return client.may('read', path) && permits(tree.node(above)?.acl ?? [], Permission.read, client.identities)
  }
  const shown: SessionPaths[] = []
  let room: number = limits.zkListedLinesMax
  let hidden = 0
  for (const { session, paths } of all) {
    const looked = paths.slice(0, room)
    const visible = looked.filter(maySee)
    if (visible.length > 0) shown.push({ session, paths: visible })
    hidden += looked.length - visible.length
    room -= paths.length
    if (room < 0) break
  }
  const notes = [
    ...(hidden > 0 ? [`Paths that this client may not read, and that are not shown: ${hidden}`] : []),
    ...(room < 0 ? [`The list ends after ${limits.zkListedLinesMax} paths.`] : []),
  ]
  return { shown, notes }
}

const indented = (lines: readonly string[]): string[] => lines.map((line) => `\t${line}`)

/** The first two parts of `dump`, as a follower of ZooKeeper prints them. They cover the whole cluster. */
export function sessionDump(tree: TreeReader, client: Reader): string[] {
  const sessions = tree.sessionIds()
  function* owned(): Generator<SessionPaths> {
    for (const session of sessions) yield { session, paths: tree.ephemerals(session) }
  }
  const { shown, notes } = listingOf(owned(), tree, client)
  return [
    'SessionTracker dump:',
    `Global Sessions(${sessions.length}):`,
    ...sessions.slice(0, limits.zkListedLinesMax).map((id) => `${hexOf(id)}\t${tree.session(id)?.timeoutMs}ms`),
    'ephemeral nodes dump:',
    `Sessions with Ephemerals (${shown.length}):`,
    ...shown.flatMap(({ session, paths }) => [`${hexOf(session)}:`, ...indented(paths)]),
    ...notes,
  ]
}

/** `wchc` */
export function watchesBySession(watches: Iterable<SessionPaths>, tree: TreeReader, client: Reader): string[] {
  const { shown, notes } = listingOf(watches, tree, client)
  return [...shown.flatMap(({ session, paths }) => [hexOf(session), ...indented(paths)]), ...notes, '']
}

/** `wchp` */
export function watchesByPath(watches: Iterable<SessionPaths>, tree: TreeReader, client: Reader): string[] {
  const { shown, notes } = listingOf(watches, tree, client)
  const pairs = shown.flatMap(({ session, paths }) => paths.map((path) => ({ path, session: hexOf(session) })))
  const byPath = [...groupBy(pairs, ({ path }) => path)]
  return [...byPath.flatMap(([path, some]) => [path, ...indented(some.map(({ session }) => session))]), ...notes, '']
}
