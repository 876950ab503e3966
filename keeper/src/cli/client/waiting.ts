/** `--wait`: waits until processes have applied a change and are healthy, shows progress, and lists the rest. */

import type { FollowView__Output, UnsettledProcess__Output } from '@keeper/proto'
import { type Command, Option } from 'commander'
import { ExitCode, KeeperError } from '../../base/errors.js'
import { oneLine } from '../../base/one-line.js'
import { pathOf } from '../../model/process.js'
import { roleOfFile } from '../../model/role.js'
import { parseDuration, parseLabelOption } from '../input/arguments.js'
import { deliveryAdvice, deliverySummary } from '../output/delivery.js'
import { type Output, paint } from '../output/output.js'
import { plain } from '../output/plain.js'
import { isUnconfirmed } from '../output/published.js'
import { troubledLine } from '../output/rollout-view.js'
import type { Context } from './context.js'
import { followStream } from './repeating.js'

export interface WaitOptions {
  /** False after `--no-wait`. */
  wait?: string | false
  waitFor?: string
  /** An older name of `waitFor`, kept for compatibility. */
  selector?: string
  timeout?: string
  spread?: string
}

/** Adds the options for waiting, and `--spread`, to a command that publishes. */
export const waitAndSpreadOptions = (command: Command): Command =>
  waitingOptions(command).option(
    '--spread <duration>',
    'spread the change evenly over this time, so that processes apply it at different moments',
  )

/** Adds the options for waiting, without `--spread`. */
export const waitingOptions = (command: Command): Command =>
  allowBareWait(command)
    .addOption(
      new Option(
        '--wait [share|n]',
        'wait until this share (90%) or number (20) of the affected processes have applied the change and are healthy',
      ).preset(ALL),
    )
    .option('--no-wait', 'return as soon as the change is stored (default)')
    .option(
      '--wait-for <labels>',
      'with --wait: count only processes with these labels (zone=bj,role=room); all processes still get the change',
    )
    .addOption(new Option('--selector <labels>').hideHelp().conflicts('waitFor'))
    .option(
      '--timeout <duration>',
      'how long to wait (default: 30s plus --spread; no limit for a rollout or a deployment)',
    )

const ALL = '100%'

/** A number, a percentage, or the blank of an unset shell variable. `parseWait` checks the range. */
const waitValue = /^(?:-?\.?\d[\d.,]*%?|\s*)$/

/** Lets `--wait` stand without a value. Commander would take `./config` in `apply --wait ./config` as its value. */
function allowBareWait(command: Command): Command {
  const parseOptions = command.parseOptions.bind(command)
  command.parseOptions = (args) =>
    parseOptions(
      args.map((arg, at) => (arg === '--wait' && !waitValue.test(args[at + 1] ?? '') ? `--wait=${ALL}` : arg)),
    )
  return command
}

/** The goal of `--wait`: a `share` (0 to 1) or, if above 0, a `count` of the processes that match `selector`. */
export interface Wait {
  readonly share: number
  readonly count: number
  readonly selector: Readonly<Record<string, string>>
  readonly timeoutMs: number
  /** No `--timeout` was given. */
  readonly hasDefaultTimeout?: boolean
}

/** Parses the waiting options. Returns undefined without `--wait`. Throws E_INVALID_ARGUMENT. */
export function parseWait(options: WaitOptions, output: Pick<Output, 'error'>): Wait | undefined {
  const spreadMs = parseSpread(options)
  const timeoutMs = options.timeout === undefined ? spreadMs + 30_000 : parseDuration('--timeout', options.timeout)
  const [flag, labels] =
    options.selector === undefined ? ['--wait-for', options.waitFor] : ['--selector', options.selector]
  const selector = labels === undefined ? {} : parseLabelOption(flag, labels)
  if (options.wait === undefined || options.wait === false) {
    if (labels !== undefined) output.error(`note · ${flag} has no effect without --wait: all processes get the change`)
    return undefined
  }
  return { ...parseGoal(options.wait), selector, timeoutMs, hasDefaultTimeout: options.timeout === undefined }
}

export const parseSpread = ({ spread }: WaitOptions): number =>
  spread === undefined ? 0 : parseDuration('--spread', spread)

/** Parses the value of `--wait`: `100%` and `0.5` are shares, and `20` is a number of processes. */
export function parseGoal(text: string): { share: number; count: number } {
  const match = /^(\d+(?:\.\d+)?)(%?)$/.exec(text)
  const number = match ? Number(match[1]) : Number.NaN
  if (match?.[2]) {
    if (number > 0 && number <= 100) return { share: number / 100, count: 0 }
  } else if (Number.isInteger(number) && number >= 1 && number < 2 ** 31) return { share: 0, count: number }
  else if (number > 0 && number < 1) return { share: number, count: 0 }
  throw new KeeperError(
    'E_INVALID_ARGUMENT',
    `--wait: expected a share such as 100% or 0.5, or a number of processes such as 20, got "${text}"`,
  )
}

export interface Changed {
  readonly names: readonly string[]
  readonly revision: string | number
  /** The command has already printed its result, so a successful wait adds nothing to stdout. */
  readonly isResultPrinted?: boolean
}

/** Follows a change set until `wait` is satisfied or times out, and prints the result. Returns the exit code. */
export async function waitForProcesses(context: Context, changed: Changed, wait: Wait): Promise<number> {
  const { output } = context
  const hasSelector = Object.keys(wait.selector).length > 0
  // The selector limits only the waiting. All processes get the change.
  const all = hasSelector
    ? await firstView(context, changed, { share: 1, count: 0, selector: {}, timeoutMs: 1 })
    : undefined
  let view: FollowView__Output | undefined
  let shown = ''
  for await (const next of viewsToTheEnd(context, changed, wait)) {
    if (!view && all && !output.json)
      output.line(`${counted(all.processes)} get it · waiting for ${neededOf(next, wait)} of them`)
    view = next
    const first = view.settling?.unsettled[0]
    const why = first ? ` · ${first.instance} ${first.state}: ${oneLine(first.reason)}` : ''
    output.progress(`${bar(view)} ${summary(view)}${why}`)
    // Without a terminal, print a line whenever a deployment outlasts the default timeout.
    if (!output.terminal && !output.json && view.ended && extendsTimeout(view, wait) && why !== shown) {
      output.error(`${summary(view)}${why}`)
      shown = why
    }
  }
  if (!view) return ExitCode.failed
  if (!view.settling && changed.names.some(roleOfFile))
    output.error('note · this keeper is too old to report health: --wait does not see whether programs run')
  if (!output.json) for (const line of [...skippedLines(view), ...troubledLines(view)]) output.error(line)
  return changed.isResultPrinted && view.enough ? ExitCode.done : printResult(output, view, all)
}

/** True if the wait continues past the default timeout, because agents are starting processes or metrics are awaited. */
function extendsTimeout(view: FollowView__Output, wait: Wait): boolean {
  const { processes, enough, rejected, failed, settling } = view
  if (!wait.hasDefaultTimeout || enough || !settling || settling.deploying === 0) return false
  // The wait is extended only while enough processes remain that could still reach the goal.
  return processes - rejected - failed - settling.unhealthy >= neededOf(view, wait)
}

/** Streams the progress. At each timeout it starts a new wait, for as long as `extendsTimeout` holds. */
async function* viewsToTheEnd(context: Context, changed: Changed, wait: Wait): AsyncGenerator<FollowView__Output> {
  let isDeploying = false
  while (!context.signal.aborted) {
    const deadline = performance.now() + wait.timeoutMs
    for await (const view of viewsOf(
      context,
      changed,
      wait,
      deadline,
      () => isDeploying || performance.now() < deadline,
    )) {
      isDeploying = extendsTimeout(view, wait)
      yield view
      if (view.ended && !extendsTimeout(view, wait)) return
      if (view.ended) break
    }
  }
}

const counted = (processes: number): string => (processes === 1 ? '1 process' : `${processes} processes`)

/** How many processes the goal needs. The 1e-9 keeps a floating-point error from rounding up to one more. */
export const neededOf = ({ processes }: { processes: number }, { share, count }: Wait): number =>
  count > 0 ? count : Math.ceil(processes * share - 1e-9)

/** Streams the progress of a change, and reconnects if the keeper fails. */
function viewsOf(
  context: Context,
  { names, revision }: Changed,
  { share, count, selector }: Wait,
  deadline: number,
  mayWait: () => boolean = () => performance.now() < deadline,
): AsyncGenerator<FollowView__Output> {
  const request = () => ({
    namespace: context.namespace,
    names: [...names],
    revision,
    share,
    count,
    settled: true,
    selector: { ...selector },
    timeoutMs: Math.max(1, Math.ceil(deadline - performance.now())),
  })
  return followStream(context, 'changes', 'Follow', request, mayWait)
}

export async function firstView(
  context: Context,
  changed: Changed,
  wait: Wait,
): Promise<FollowView__Output | undefined> {
  for await (const view of viewsOf(context, changed, wait, performance.now() + FIRST_VIEW_TIMEOUT_MS)) return view
  return undefined
}

const FIRST_VIEW_TIMEOUT_MS = 15_000

const BAR_CELLS = 24

function bar({ applied, processes, rejected, failed, settling }: FollowView__Output): string {
  if (processes === 0) return ''
  const wrong = rejected + failed + (settling?.unhealthy ?? 0)
  const done = Math.floor((applied / processes) * BAR_CELLS)
  const bad = wrong > 0 ? Math.max(1, Math.round((wrong / processes) * BAR_CELLS)) : 0
  return `[${'█'.repeat(done)}${'×'.repeat(Math.min(bad, BAR_CELLS - done))}${'░'.repeat(Math.max(0, BAR_CELLS - done - bad))}]`
}

/** `187/200 applied, 1 rejected, 12 not yet`. */
export function summary(view: Omit<FollowView__Output, 'missing' | 'unreachableMembers'>): string {
  const notYet = view.pending - view.waiting - view.needsRestart
  const rest = [
    [view.rejected, 'rejected'],
    [view.failed, 'failed'],
    [view.settling?.unhealthy ?? 0, 'unhealthy'],
    [view.away, 'away'],
    [view.unknown, 'unknown'],
    [view.waiting, 'waiting for their turn'],
    [notYet, 'not yet'],
    [view.needsRestart, view.needsRestart === 1 ? 'needs a restart' : 'need a restart'],
    [view.settling?.skippedCount ?? 0, 'skipped'],
  ] as const
  const otherCounts = rest.filter(([count]) => count > 0).map(([count, what]) => `, ${count} ${what}`)
  const nodes = view.unbridged.length > 0 ? `, ${view.unbridged.length} not bridged` : ''
  const stillJoining = view.joining > 0 ? `, at least ${view.joining} still joining` : ''
  return `${deliverySummary(view)}${otherCounts.join('')}${stillJoining}${nodes}`
}

const missingShown = 50

/** Prints the result, with the reason for each process that lacks the change. Returns the exit code. */
function printResult(output: Output, view: FollowView__Output, all: FollowView__Output | undefined): number {
  const missing = view.enough ? [] : view.missing
  if (output.json) output.value(plain({ ...view, missing, ...(all && { allProcesses: all.processes }) }))
  else
    output.line(
      view.processes + view.joining + view.unbridged.length === 0 && !view.settling?.skippedCount
        ? 'no process concerned'
        : summary(view),
    )
  if (!output.json) for (const line of deliveryAdvice(view)) output.line(line)
  if (!output.json && view.settling?.unchecked)
    output.line(
      `not checked: ${counted(view.settling.unchecked)}, only known to run; use the SDK or deploy.up for a health check`,
    )
  if (view.enough) return ExitCode.done
  if (!output.json)
    for (const line of [...unsettledLines(output, view), ...missingLines(output, view)]) output.error(line)
  if (view.unbridged.some(({ failed }) => failed)) return ExitCode.rejected
  if (view.rejected + view.failed + (view.settling?.unhealthy ?? 0) > 0) return ExitCode.rejected
  return view.needsRestart > 0 && view.applied + view.needsRestart === view.processes
    ? ExitCode.failed
    : ExitCode.timedOut
}

/** One line for each process, up to a screenful. */
function linesOf(
  all: readonly UnsettledProcess__Output[],
  count: number,
  stateOf: (state: string) => string,
): string[] {
  const lines = all
    .slice(0, missingShown)
    .map(({ instance, role, state, reason }) => `  ${instance}  ${role}  ${stateOf(state)}: ${oneLine(reason)}`)
  return count > lines.length ? [...lines, `  and ${count - lines.length} more: keeper ps`] : lines
}

const skippedLines = ({ settling }: FollowView__Output): string[] =>
  settling ? linesOf(settling.skipped, settling.skippedCount, (state) => `skipped, ${state}`) : []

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

function unsettledLines(output: Output, { settling }: FollowView__Output): string[] {
  if (!settling) return []
  const { unsettled, unknownRoles } = settling
  const isBroken = (state: string): boolean => ['unhealthy', 'unmet', 'no-metric'].includes(state)
  const broken = unsettled.find(({ state }) => isBroken(state))
  return [
    ...linesOf(unsettled, unsettled.length, (state) => paint(output, isBroken(state) ? 'red' : 'yellow', state)),
    ...(broken ? [`  keeper logs ${broken.instance} · keeper ps ${broken.role}`] : []),
    ...unknownRoles.map((role) => `  no process of ${role} is known to have the change: keeper ps ${role}`),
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
    ...(view.needsRestart > 0
      ? ['  the change is published; restart these processes, because no agent runs them']
      : []),
    ...view.unbridged.map(({ path, name, reason }) =>
      oneLine(`ZooKeeper's clients lack ${name} at ${path}: ${reason}`),
    ),
    ...unreachableMembers.map((member) => `  keeper ${member} does not answer: what its processes run is unknown`),
    ...(view.joining > 0
      ? ['  a crowd is joining, and may run on old values: wait again, with a longer --timeout']
      : []),
  ]
}
