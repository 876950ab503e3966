/** Prints the progress and the result of `--wait`. */

import type { FollowView__Output, UnsettledProcess__Output } from '@keeper/proto'
import { oneLine } from '../../base/one-line.js'
import { pathOf } from '../../model/process.js'
import { headline } from '../../model/wait-summary.js'
import { counted } from './counted.js'
import { type Output, paint } from './output.js'
import { deliveryAdvice, isUnconfirmed } from './published.js'
import { troubledLine } from './rollout-view.js'

/** What the wait is for at the moment. */
export function awaitedText({ settling }: FollowView__Output): string {
  const first = settling?.unsettled[0]
  return first ? ` · ${first.instance} ${first.state}: ${oneLine(first.reason)}` : ''
}

const BAR_CELLS = 24

export function bar({ applied, processes, rejected, failed, settling }: FollowView__Output): string {
  if (processes === 0) return ''
  const wrong = rejected + failed + (settling?.unhealthy ?? 0)
  const done = Math.floor((applied / processes) * BAR_CELLS)
  const bad = wrong > 0 ? Math.max(1, Math.round((wrong / processes) * BAR_CELLS)) : 0
  return `[${'█'.repeat(done)}${'×'.repeat(Math.min(bad, BAR_CELLS - done))}${'░'.repeat(Math.max(0, BAR_CELLS - done - bad))}]`
}

const missingShown = 50

export function resultLines(view: FollowView__Output): string[] {
  const unchecked = view.settling?.unchecked
  const advice = 'only known to run; use the SDK or deploy.up for a health check'
  return [
    headline(view),
    ...deliveryAdvice(view),
    ...(unchecked ? [`not checked: ${counted(unchecked, 'process')}, ${advice}`] : []),
  ]
}

export const asideLines = (view: FollowView__Output): string[] => [...skippedLines(view), ...troubledLines(view)]

/** The reason of each process that lacks the change, or is not healthy. */
export const lackLines = (output: Output, view: FollowView__Output): string[] =>
  view.enough ? [] : [...unsettledLines(output, view), ...missingLines(output, view)]

const isBroken = (state: string): boolean => ['unhealthy', 'unmet', 'no-metric'].includes(state)

const USUAL_PERCENT = 90

/** Suggests a share for `--wait` that the processes with the change already reach. */
export function shareAdvice({
  applied,
  processes,
  settling,
  verdict,
}: Pick<FollowView__Output, 'applied' | 'processes' | 'settling' | 'verdict'>): string {
  const percent = Math.floor((100 * applied) / (processes + (settling?.skippedCount ?? 0)))
  const fitting = percent < USUAL_PERCENT ? `; here, --wait ${percent}%` : ''
  const leavesOut = percent < 100 || !!verdict?.doubted.length
  return percent > 0 && leavesOut ? ` · a share such as --wait ${USUAL_PERCENT}% allows for that${fitting}` : ''
}

/** One line for each process, up to a screenful. */
function linesOf(
  all: readonly UnsettledProcess__Output[],
  count: number,
  stateOf: (one: UnsettledProcess__Output) => string,
): string[] {
  const lines = all
    .slice(0, missingShown)
    .map((one) => `  ${one.instance}  ${one.role}  ${stateOf(one)}: ${oneLine(one.reason)}`)
  return count > lines.length ? [...lines, `  and ${count - lines.length} more: keeper ps`] : lines
}

const skippedLines = ({ settling }: FollowView__Output): string[] =>
  settling
    ? linesOf(
        settling.skipped,
        settling.skippedCount,
        ({ state, wasSick }) => `skipped, ${wasSick ? 'sick before' : state}`,
      )
    : []

/** The processes that are not fine and that no other line names, such as one that has the change and is slow. */
function troubledLines({ settling, missing, enough }: FollowView__Output): string[] {
  if (!settling) return []
  const listed = [...settling.skipped, ...(enough ? [] : settling.unsettled)].map(
    ({ role, instance }) => `${role}/${instance}`,
  )
  const named = new Set([...listed, ...(enough ? [] : missing.map(pathOf))])
  const idle = settling.idleMetrics.map((metric) => `  ${metric} is not judged in every process: it had no observation`)
  return [
    ...settling.troubled.filter(({ role, instance }) => !named.has(`${role}/${instance}`)).map(troubledLine),
    ...idle,
  ]
}

function unsettledLines(output: Output, { settling, verdict }: FollowView__Output): string[] {
  if (!settling) return []
  const { unsettled, unknownRoles } = settling
  const { siteOption } = output
  const all = unsettled.filter(({ state }) => isBroken(state))
  // The log of a process that was sick before does not explain a bad change.
  const broken = all.find(({ wasSick }) => !wasSick) ?? (verdict?.state === 'bad' ? undefined : all[0])
  return [
    ...linesOf(unsettled, unsettled.length, ({ state }) => paint(output, isBroken(state) ? 'red' : 'yellow', state)),
    ...(broken ? [`  keeper logs ${broken.instance}${siteOption} · keeper ps ${broken.role}${siteOption}`] : []),
    ...unknownRoles.map(
      (role) => `  no process of ${role} is known to have the change: keeper ps ${role}${siteOption}`,
    ),
  ]
}

function missingLines(output: Output, { settling, unreachableMembers, ...view }: FollowView__Output): string[] {
  const named = new Set(settling?.unsettled.map(({ role, instance }) => `${role}/${instance}`))
  // `standing` is a process's status in the ledger. Skip a pending process that `unsettledLines` already lists.
  const missing = view.missing.filter((row) => row.standing !== 'not yet' || !named.has(pathOf(row)))
  const shown = missing.slice(0, missingShown)
  const more = missing.length - shown.length
  const unknownAt = (member: string): string =>
    unreachableMembers.includes(member)
      ? `${member} does not answer`
      : `it has not reconnected to ${member}; if it is dead, its session will expire`
  return [
    ...shown.map((row) => {
      const reason = row.reason || (isUnconfirmed(row) ? 'it has received a value, and has not confirmed it' : '')
      const why = row.standing === 'unknown' ? unknownAt(row.member) : reason
      const colour = row.standing === 'rejected' || row.standing === 'failed' ? 'red' : 'yellow'
      const state = paint(output, colour, row.standing)
      // Revision 0 means that the process has no value of this config. One that has failed may run either value.
      const runs =
        row.revision === '0' || row.standing === 'needs restart' || row.standing === 'failed'
          ? ''
          : ` · ${isUnconfirmed(row) ? 'last reported' : 'runs'} r${row.revision}`
      return `  ${row.instance}  ${row.name}  ${state}${why ? `: ${why}` : ''}${runs}`
    }),
    ...(more > 0 ? [`  and ${more} more: keeper ledger NAME`] : []),
    ...(view.needsRestart > 0 ? ['  the change is published; restart these processes, because nothing else will'] : []),
    ...view.unbridged.map(({ path, name, reason }) =>
      oneLine(`ZooKeeper's clients lack ${name} at ${path}: ${reason}`),
    ),
    ...unreachableMembers.map((member) => `  keeper ${member} does not answer: what its processes run is unknown`),
    ...(view.joining > 0
      ? ['  a crowd is joining, and may run on old values: wait again, with a longer --timeout']
      : []),
  ]
}
