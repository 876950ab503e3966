import { briefList } from '../base/brief-list.js'
import { KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import { groupBy } from '../base/lists.js'
import { oneLine } from '../base/one-line.js'
import type { Unfinished } from './types.js'

/** Names the unfinished processes by state and reason. Processes that are not up come first, because the others wait for them. */
export function unfinishedText(left: readonly Unfinished[] | KeeperError): string {
  if (left instanceof KeeperError) return left.message
  const sorted = left.toSorted((a, b) => Number(a.up === true) - Number(b.up === true))
  const groups = [...groupBy(sorted, ({ state, reason }) => `${state}${reason && `: ${oneLine(reason)}`}`)]
  const namesOf = (some: readonly Unfinished[]): string =>
    briefList(
      some.map(({ name }) => name),
      limits.waitsShownMax,
    )
  const shown = groups.slice(0, limits.waitsShownMax).map(([text, all]) => `${namesOf(all)} ${text}`)
  const others = groups.slice(limits.waitsShownMax).flatMap(([, all]) => all)
  return `${left.length} to go · ${shown.join('; ')}${others.length > 0 ? `; also ${namesOf(others)}` : ''}`
}
