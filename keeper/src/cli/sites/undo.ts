/** `keeper undo` with several sites: it takes one change back, at every site that has it, at once. */

import { ExitCode, invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import type { Site } from '../../client/sites/file.js'
import { type ChangeSet, isSameChange } from '../../client/sites/history.js'
import { within } from '../../client/sites/link.js'
import { type FoundAtSite, findAtSite, rejectParked } from '../../client/sites/undoing.js'
import { findChangeSet, isRevision, targetOf } from '../../client/undoing.js'
import { isWaveId } from '../../model/waves.js'
import { parseWait } from '../input/waiting.js'
import {
  AFTER_UNDO,
  changeText,
  confirmUndo,
  revertDoubt,
  takenBackDoubt,
  type UndoDoubt,
  type UndoOptions,
  undoTarget,
  wentBackDoubt,
} from '../undoing.js'
import { adviseLeftOut } from './acting.js'
import type { Several, SiteContext } from './several.js'

type Found = FoundAtSite<SiteContext>

export async function undoEverywhere(several: Several, what: string, options: UndoOptions): Promise<number> {
  if (isRevision(what))
    throw invalidArgument(
      `${what} is another change at each site: give a name, or the id from \`keeper history --changesets --site all\``,
    )
  const wait = parseWait(options, several.output)
  const searches = new Map(
    several.choice.sites.map((site) => [site, several.connect(site).then((context) => findAtSite(context, what))]),
  )
  // A search that fails is reported with its site's result.
  for (const search of searches.values()) search.catch(() => {})
  // The id of a change in waves is the same everywhere, so no site has to wait for another.
  const change = isWaveId(what) ? { id: what, source: '' } : await newestChange(several, what, searches, options)
  if (change === 'declined') return ExitCode.failed
  let isKnown = false
  const undoAt = async (context: SiteContext): Promise<number> => {
    const found = (await searches.get(context.site)) as Found
    const set = found.set && change && isSameChange(found.set, change) ? found.set : undefined
    isKnown ||= set !== undefined
    if (set && !set.undone) return undoTarget(context, targetOf(set, found.what), options, wait)
    const isRejected = !set && change !== undefined && (await rejectParked(context, change.id, options))
    isKnown ||= isRejected
    const state = isRejected ? 'rejected' : set ? 'undone' : 'absent'
    if (context.output.json) context.output.value({ changed: false, state })
    else context.output.line(isRejected && options.dryRun ? 'it is parked, and would be rejected' : stateTexts[state])
    return ExitCode.done
  }
  const code = await several.runAtEach(
    undoAt,
    { heading: 'UNDO' },
    async (site) => ((await searches.get(site)) as Found).context,
  )
  // A site that is out of service may never have had the change, so only a comparison can name its undo.
  if (!options.dryRun) adviseLeftOut(several, () => '`keeper sites` names the undo, if it needs one')
  if (!isKnown && code === ExitCode.done)
    throw new KeeperError('E_NOT_FOUND', `no site has a change${what && ` ${what}`} to take back`)
  if (code === ExitCode.done && !options.dryRun) await warnOfOtherValues(several, await Promise.all(searches.values()))
  if (code === ExitCode.timedOut && change)
    several.output.error(
      `to end it, run again: keeper undo ${isKnown && what === '' ? change.id : what} --site ${several.nameOf()}`,
    )
  return code
}

/** Each site goes back to its own value of a secret, and nobody can read those to compare them. */
async function warnOfOtherValues(several: Several, all: readonly Found[]): Promise<void> {
  const name = all.find(({ set }) => set?.secret)?.set?.secret?.name
  if (name === undefined) return
  const liveAt = async ({ context: { client, namespace, site } }: Found) => {
    const found = await findChangeSet(client, { namespace, changeSet: name }).catch(() => undefined)
    return { site: site.name, id: found?.set.id ?? '' }
  }
  const groups = groupBy(await Promise.all(all.map(liveAt)), ({ id }) => (isWaveId(id) ? id : 'another change'))
  if (groups.size === 1) return
  const origins = [...groups].map(([id, sites]) => `${id} at ${sites.map(({ site }) => site).join(', ')}`)
  several.output.error(
    `warning · the value of ${name} may differ between sites, because it comes from ${origins.join('; ')}: keeper secret rotate ${name} --site ${several.nameOf()}`,
  )
}

const stateTexts = {
  rejected: 'it was parked, and is rejected',
  undone: 'it is taken back already',
  absent: 'never had this change, or has taken it back',
} as const

/**
 * The newest of the changes that the sites have found. A site that never got it has found an older change, which must stay. Undefined
 * if no site has found one.
 */
async function newestChange(
  several: Several,
  what: string,
  searches: ReadonlyMap<Site, Promise<Found>>,
  options: UndoOptions,
): Promise<ChangeSet | 'declined' | undefined> {
  const answers = await Promise.all(
    [...searches.values()].map((search) => within(limits.siteAnswerMs, search).catch(() => undefined)),
  )
  const sets = answers.flatMap((found) => found?.set ?? [])
  const [newest] = sets.sort((a, b) => Number(b.wallMs) - Number(a.wallMs))
  if (!newest) return undefined
  const change = `${newest.id}: ${changeText(newest)}`
  const isById = what !== '' && newest.id.startsWith(what)
  const silent = [...searches.keys()].filter((_, at) => !answers[at]).map(({ name }) => name)
  const doubt = isById
    ? undefined
    : doubtOf(
        newest,
        answers.flatMap((found) => found ?? []),
        silent,
        several.nameOf(),
      )
  return (await confirmUndo(several.output, change, doubt, options)) ? newest : 'declined'
}

/** Stops a script that undoes twice, or after an automatic take-back, because it means the change that is already undone. */
function doubtOf(
  newest: ChangeSet,
  answers: readonly Found[],
  silent: readonly string[],
  sites: string,
): UndoDoubt | undefined {
  const hasNewest = ({ set }: Found): boolean => !!set && isSameChange(set, newest)
  const isLater = (set: ChangeSet): boolean => Number(set.wallMs) > Number(newest.wallMs) && !isSameChange(set, newest)
  const skips = (found: Found): boolean => !!found.wentBack && (hasNewest(found) || isLater(found.wentBack))
  const takenBack = answers.find((found) => found.afterRevert && skips(found))?.wentBack
  if (takenBack) return takenBackDoubt(takenBack, `keeper undo ${newest.id} --site ${sites}`)
  if (newest.isRevert) return revertDoubt
  if (answers.some((found) => found.afterUndo && hasNewest(found))) return { text: AFTER_UNDO, stopsScripts: true }
  const skipping = answers.find(skips)
  if (skipping?.wentBack) return wentBackDoubt(skipping.wentBack, skipping.set ?? newest)
  if (silent.length === 0) return undefined
  return { text: `The newest change of ${silent.join(', ')} is not known.`, stopsScripts: false }
}
