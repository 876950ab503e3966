/** The name of a source without `--source` is its path, which another team's folder may have too. */

import { briefList } from '../../../base/brief-list.js'
import { KeeperError } from '../../../base/errors.js'
import { NAMES_DETAILED } from '../../../model/commits.js'
import type { SourceRecord } from '../../../model/records/config.js'
import { isOwnFile, prefixOf, UNNAMED_SOURCE } from '../../../model/sources.js'
import type { PublishOptions } from '../types.js'

/** E_NOT_OWNER if a folder with the configs `names` would remove others, and nothing shows that they are its own. */
export function foreignRemovals(
  source: SourceRecord | undefined,
  names: readonly string[],
  options: PublishOptions,
): KeeperError[] {
  const { takeover, checkout, place = '', action, approved } = options
  const [last] = source?.trees ?? []
  // Between two checkouts, git's history decides.
  const isKnown = takeover || approved || action === 'watch' || (checkout && last?.git)
  if (!source || !last || isKnown || !options.source.startsWith(UNNAMED_SOURCE)) return []
  const own = new Set(names.filter((name) => !isOwnFile(name)))
  const before = Object.keys(source.published).filter((name) => !isOwnFile(name))
  const removed = before.filter((name) => !own.has(name))
  const prefixes = new Set(Array.from(own, prefixOf))
  const isReplaced = removed.length === before.length || removed.some((name) => !prefixes.has(prefixOf(name)))
  const adds = own.size > before.length - removed.length
  const mayBeOthers = adds || options.author !== last.author
  if (removed.length === 0 || (place === last.place && !(mayBeOthers && isReplaced))) return []
  const message = `this folder would remove ${briefList(removed)}, which ${last.author} has published from ${last.place}. If that is another folder, give yours a name: --source NAME. If it is yours, add --takeover`
  return [
    new KeeperError('E_NOT_OWNER', message, {
      owner: options.source,
      author: last.author,
      names: removed.slice(0, NAMES_DETAILED),
    }),
  ]
}
