/** Prints the planned steps and the progress of rollouts. */

import type {
  ChangeVerdict__Output,
  PlannedRollout__Output,
  RolloutView__Output,
  TroubledProcess__Output,
} from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { spokenDuration, spokenUnit } from '../../base/duration-text.js'
import { oneLine } from '../../base/one-line.js'
import { isHalted } from '../../client/rollouts.js'
import { counted } from './counted.js'
import { ago, type Output, paint, unbroken } from './output.js'
import { plain } from './plain.js'

/** `room-0, then 2, 9 and 18 more · 30 restarts, 3 at a time · about 2 h` */
export function stepsSummary({ steps, restarts, restartsAtOnce, estimateMs }: PlannedRollout__Output): string {
  const [first, ...rest] = steps
  const counts = rest
    .map(({ instances }) => instances.length)
    .join(', ')
    .replace(/, (\d+)$/, ' and $1')
  return [
    `${briefList(first?.instances ?? [])}${counts && `, then ${counts} more`}`,
    ...(restarts > 0 ? [restarts === 1 ? '1 restart' : `${restarts} restarts, ${restartsAtOnce} at a time`] : []),
    ...(Number(estimateMs) > 0 ? [`about ${spokenDuration(Number(estimateMs), 1)}`] : []),
  ].join(' · ')
}

const NAMES_SHOWN = 20

/** Lists the processes of each step, for `keeper plan`. */
export const plannedLines = (output: Output, planned: PlannedRollout__Output): string[] => [
  `${paint(output, 'bold', `rollout of ${planned.role}`)}: ${stepsSummary(planned)}`,
  ...planned.steps.map(({ instances }, at) => `    step ${at + 1}: ${briefList(instances, NAMES_SHOWN)}`),
]

/** `push/room  r51 "room 1.8.2"  step 2 of 4  3/30  good for 4 of 10 min · exits 0` */
export function rolloutLine(output: Output, view: RolloutView__Output): string {
  const { role, revision, reason, step, steps, have, processes, state, stateBy, stateReason } = view
  const head = `${paint(output, 'bold', role)}  r${revision}${reason && ` "${oneLine(reason)}"`}`
  const when = ago(Number(view.stateMs), Date.now())
  const by = `${when}${stateBy === 'keeper' ? '' : ` by ${stateBy}`}${stateReason && `: ${oneLine(stateReason)}`}`
  const place = step === 0 ? `before step 1 of ${steps}` : `step ${step} of ${steps}`
  if (state === 'done')
    return `${head}  ${paint(output, 'green', 'done')} ${stateReason ? by : when}${view.silent > 0 ? ` · ${view.silent} silent, passed over` : ''}`
  if (state === 'reverted') return `${head}  ${place}  ${paint(output, 'red', 'went back')} ${by}`
  const stateText = state === 'paused' ? paint(output, 'yellow', `paused ${by}`) : waitOf(output, view)
  return `${head}  ${place}  ${have}/${processes}  ${[stateText, ...healthOf(view)].join(' · ')}`
}

/** What the rollout waits for. `braked` means that no step begins: too many hosts or processes are silent. */
function waitOf(output: Output, { braked, waitsFor, goodMs, watchMs, verdict }: RolloutView__Output): string {
  if (braked) return paint(output, 'yellow', `brake: ${waitsFor}`)
  const state = verdict?.changed && !verdict.changedWell ? 'none is well with it after' : 'good for'
  return waitsFor || `${state} ${Math.floor(goodMs / spokenUnit(watchMs).ms)} of ${spokenDuration(watchMs, 1)}`
}

const percent = (share: number): string => `${Number((share * 100).toFixed(2))} %`

const healthOf = ({ exits, errors, errorsOfOthers, silent, braked, verdict }: RolloutView__Output): string[] => [
  `exits ${exits}`,
  // A negative error rate means that no process reports one.
  ...(errors >= 0 && !verdict?.errors
    ? [`errors ${percent(errors)}${errorsOfOthers >= 0 ? `, others ${percent(errorsOfOthers)}` : ''}`]
    : []),
  ...(silent > 0 && !braked ? [`${silent} silent`] : []),
]

const advised = (output: Output, words: string): string => unbroken(output, `keeper ${words}${output.siteOption}`)

export const rolloutGoesOn = (output: Output): string =>
  `the rollout has not ended, and may still go back: ${advised(output, 'rollout')}`

const repairs = new Map([
  ['blocked', 'repair or `keeper restart` what it waits for, or raise `away` in the role file'],
  ['needs-restart', 'restart the process'],
])

function remedyLine(
  output: Output,
  { role, revision }: Pick<RolloutView__Output, 'role' | 'revision'>,
  verdict: ChangeVerdict__Output | null,
): string {
  const back = `go back: ${advised(output, `undo r${revision}`)}`
  const resume = advised(output, `rollout resume ${role}`)
  if (!verdict) return `  go on: ${resume} · ${back}`
  const repair = repairs.get(verdict.cause)
  if (repair) return `  ${verdict.state}, so it halts · go on: ${repair} · ${back}`
  const on =
    verdict.doubted.length > 0
      ? `go on without ${briefList(verdict.doubted)}: ${resume}`
      : `send it to all: ${advised(output, `rollout promote r${revision}`)}`
  return `  ${verdict.state}, so it halts · ${on} · ${back}`
}

export const evidenceLines = (verdict: ChangeVerdict__Output | null): string[] => [
  ...wellLines(verdict),
  ...errorLines(verdict),
]

/** `  errors are 0.2 % (1 of 500) with the change, …`. The reason of a bad verdict says what matters. */
export const errorLines = (verdict: ChangeVerdict__Output | null): string[] =>
  verdict?.errors && verdict.state !== 'bad' ? [`  ${oneLine(verdict.errors)}`] : []

/** `  well: 3 of 3 with the change, 26 of 27 without · sick before: room-7` */
function wellLines(verdict: ChangeVerdict__Output | null): string[] {
  if (verdict?.cause === 'untried' && verdict.role) return ['  no process is known to be well with it']
  if (!verdict || verdict.changed + verdict.unchanged === 0) return []
  const { changed, changedWell, unchanged, unchangedWell, sickBefore, sickBeforeCount, idleStandbys } = verdict
  if (verdict.state === 'good' && changedWell === changed && sickBeforeCount + idleStandbys === 0) return []
  const without = unchanged > 0 ? `, ${unchangedWell} of ${unchanged} without` : ''
  const sick =
    sickBefore.length > 0 ? ` · sick before: ${briefList(sickBefore, sickBefore.length, sickBeforeCount)}` : ''
  const idle = idleStandbys > 0 ? ` · unproven: ${counted(idleStandbys, 'standby')} without a program` : ''
  return [`  well: ${changedWell} of ${changed} with the change${without}${idle}${sick}`]
}

/**
 * On a terminal, updates one line. A log gets a line for each step, and when the rollout is blocked. After a halt, both get the
 * commands to continue or undo.
 */
export function showRollouts(
  output: Output,
  views: readonly RolloutView__Output[],
  before: readonly RolloutView__Output[],
): void {
  const stageOf = (view?: RolloutView__Output): string =>
    `${view?.step} ${view?.state} ${view?.braked} ${Boolean(view?.blockedMs)}`
  for (const [at, view] of output.json ? [] : views.entries())
    if (isHalted(view.verdict) && !isHalted(before[at]?.verdict ?? null))
      output.error([...rolloutLines(output, view), ...evidenceLines(view.verdict)])
    else if (!output.terminal && stageOf(view) !== stageOf(before[at])) output.error(rolloutLine(output, view))
  for (const [at, view] of output.json ? [] : views.entries())
    if (view.profiles?.name && !before[at]?.profiles?.name) output.error(profileLines(output, view))
  if (output.terminal) output.progress(views.map((view) => rolloutLine(output, view)).join(' | '))
}

/** A rollout's line, the commands that go on or back if it is paused or halted, and the change sets queued behind it. */
export const rolloutLines = (output: Output, view: RolloutView__Output): string[] => [
  rolloutLine(output, view),
  ...(view.state === 'paused' || isHalted(view.verdict)
    ? [remedyLine(output, view, view.state === 'paused' ? null : view.verdict)]
    : []),
  ...(view.profiles?.name ? profileLines(output, view) : []),
  ...(view.undone.length > 0 ? [`  ${paint(output, 'red', 'undone meanwhile')}: ${briefList(view.undone)}`] : []),
  ...view.waiting.map(({ id, names, author }) => `  waits behind it: ${id} ${briefList(names)}, by ${author}`),
]

/** What the profiles of a process with the change and one without say. */
function profileLines(output: Output, { role, profiles }: RolloutView__Output): string[] {
  if (!profiles) return []
  const { changed, unchanged, id, error, name, place, cost, costWithout } = profiles
  if (error) return [`  no profiles to compare: ${oneLine(error)}`]
  if (!name) return [`  profiles: no function is clearly more expensive in ${changed} than in ${unchanged}`]
  const shares = `${percent(cost)} of the time in ${changed}, ${percent(costWithout)} in ${unchanged} without the change`
  return [
    `  ${paint(output, 'yellow', 'more expensive')}: ${oneLine(`${name} (${place || 'native'})`)} takes ${shares}`,
    `    ${advised(output, `profile ${role} --id ${id}`)}`,
  ]
}

/** `  room-7  push/room  errors: its error rate is 12 %` */
export const troubledLine = ({ instance, role, condition, reason }: TroubledProcess__Output): string =>
  `  ${instance}  ${role}  ${condition}${reason && `: ${oneLine(reason)}`}`

export function printRollouts(output: Output, views: readonly RolloutView__Output[]): void {
  for (const view of views) {
    if (output.json) output.value(plain(view))
    else
      output.line([
        ...rolloutLines(output, view),
        ...evidenceLines(view.verdict),
        ...(view.profiles?.name ? [] : profileLines(output, view)),
        ...view.troubled.map(troubledLine),
      ])
  }
}
