/** Before the first wave, runs the change as a dry run at every site, and reads the site's history. */

import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { plainName } from '../../model/sources.js'
import { isKeeperFailure } from '../retry.js'
import type { Site } from '../sites/file.js'
import { type ChangeSet, readHistory, secretSubject } from '../sites/history.js'
import { requireOwnEndpoints } from '../sites/link.js'
import { oldSecrets } from '../sites/old-secrets.js'
import type { SiteClient, Sites } from '../sites/sites.js'
import type { ClientEvent } from '../types.js'
import { namesOf } from '../undoing.js'
import type { Checked, WaveChange } from './change.js'
import { type SiteSurvey, stalledAt } from './decision.js'

export interface CheckedSite extends SiteSurvey {
  /** Its keepers' label `site`. */
  readonly label: string | undefined
  readonly context: SiteClient
  readonly checked: Checked | undefined
}

export interface Check {
  /** The sites that have answered, also those that refuse the change. */
  readonly seen: readonly CheckedSite[]
  /** By site. */
  readonly errors: ReadonlyMap<string, KeeperError>
  /** Each site's events. They are buffered, because a check may be repeated. */
  readonly events: ReadonlyMap<string, readonly ClientEvent[]>
}

/** Repeats the check until all sites leave the same configs out. `doubted` has earlier changes to leave out, by site. */
export async function checkEverywhere(
  all: Sites,
  sites: readonly Site[],
  change: WaveChange,
  needsUndo: boolean,
  doubted: ReadonlyMap<string, readonly ChangeSet[]> = new Map(),
  leftOut: string[] = [],
): Promise<Check> {
  const errors = new Map<string, KeeperError>()
  const events = new Map(sites.map(({ name }): [string, ClientEvent[]] => [name, []]))
  const checkAt = async (site: Site): Promise<CheckedSite[]> => {
    const context = await all.open(site, (event) => events.get(site.name)?.push(event))
    await requireOwnEndpoints(context.client, context.connection)
    const checked = await change.check(context, needsUndo, leftOut).catch(asKeeperError)
    if (checked instanceof KeeperError && isKeeperFailure(checked)) throw checked
    // In this order, the history has every change that the check has seen, and the status the holds of every undo.
    const history = await readHistory(context, limits.undoChangeSetsMax)
    const { wallMs, holds, labels } = await context.client.call('cluster', 'Status', { namespace: all.namespace })
    if (checked instanceof KeeperError) errors.set(site.name, checked)
    return [
      {
        site: site.name,
        label: labels.site,
        context,
        history,
        holds,
        stalled: [...stalledAt(change, history), ...(doubted.get(site.name) ?? [])],
        nowMs: Number(wallMs),
        checked: checked instanceof KeeperError ? undefined : checked,
      },
    ]
  }
  const answers = await Promise.all(
    sites.map((site) =>
      checkAt(site).catch((thrown) => {
        errors.set(site.name, asKeeperError(thrown))
        return []
      }),
    ),
  )
  const seen = answers.flat()
  const namedAt = ({ checked, stalled = [] }: CheckedSite): string[] => [
    ...(checked?.leftOut ?? []),
    ...stalled.flatMap(namesOf).map(plainName),
  ]
  const named = new Set([...leftOut, ...seen.flatMap(namedAt)])
  if (named.size > leftOut.length && ![...errors.values()].some(isKeeperFailure)) {
    for (const { context } of seen) all.disconnect(context)
    return checkEverywhere(all, sites, change, needsUndo, doubted, [...named])
  }
  const histories = seen.map(({ history }) => history.sets)
  for (const one of seen) {
    const error = misnamed(one, seen)
    if (error) errors.set(one.site, error)
    for (const name of oldSecrets(one.history.sets, histories))
      if (secretSubject(name) !== change.subject) one.context.notify({ kind: 'secret-behind', name })
  }
  return { seen, errors, events }
}

/** Two entries that are mixed up would send the first wave to the wrong site. Sites may share a label, though. */
function misnamed({ site, label }: CheckedSite, all: readonly CheckedSite[]): KeeperError | undefined {
  if (!all.some((other) => other.site === label && other.label === site) || label === site) return undefined
  return new KeeperError(
    'E_WRONG_SITE',
    `its keepers have the label site=${label}, and those of ${label} have site=${site}: swap the two entries`,
  )
}
