import type { EventsRequest, EventView__Output } from '@keeper/proto'
import { Command } from 'commander'
import { limits } from '../../base/limits.js'
import { listProcesses } from '../../client/fleet.js'
import { followStream } from '../../client/repeating.js'
import { pathOf } from '../../model/process.js'
import { principalOf } from '../../model/records/access.js'
import { timelineKinds } from '../../model/records.js'
import { roleFileName } from '../../model/role.js'
import { processRequest, timelineFilter } from '../../model/timeline/filter.js'
import { foldsWithoutEarlier } from '../../model/timeline/folding.js'
import { type Context, withContext } from '../context.js'
import { parseWhole, targetHelp } from '../input/arguments.js'
import { warnIfStale } from '../output/stale.js'
import { type EventLine, TimelineView } from '../output/timeline-view.js'

interface Options {
  follow?: boolean
  last?: string
  after?: string
  kind?: string
  by?: string
  since?: string
  until?: string
  target?: string
  search?: string
  fold: boolean
}

export function eventsCommand(): Command {
  return new Command('events')
    .description('Show the timeline of changes, rejections, holds, approvals, processes, slots and keepers')
    .option('-f, --follow', 'keep printing new events until Ctrl-C, across keeper restarts')
    .option('--last <n>', 'start with the last n matching events, or all (default: 50; all with --since)')
    .option('--after <revision>', 'only events after this revision')
    .option('--kind <kinds>', `only events of these kinds: ${timelineKinds.join(', ')}`)
    .option('--by <name>', 'only events caused by this principal (token:ci, or ci) or author')
    .option('--since <time>', 'only events from this time on: 15m (ago), 14:05 (local), 14:05Z, 2026-03-01T14:05:00Z')
    .option('--until <time>', 'only events up to this time; --follow stops there')
    .option(
      '--target <target>',
      `only events of these processes and their configs: ${targetHelp}; labels match only processes that exist now`,
    )
    .option('--search <words>', 'only events that contain all these words')
    .option('--no-fold', 'print every event of a crash loop, as --output json does')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper events\n  keeper events --follow\n  keeper events --target room-7 --since 1h\n  keeper events --since 14:00 --until 14:30 --no-fold\n  keeper events --last all --kind published,held,released --output json\n  keeper events --follow --last 0    # only new events',
    )
    .action(
      withContext<Options, []>(run, { atSites: { heading: 'EVENT', rankOf: (row) => timeOfLine(row.get('EVENT')) } }),
    )
}

const timeOfLine = (line = ''): number => Date.parse(line.slice(0, line.indexOf(' ')))

/** With `--until`, `--follow` waits this much longer, because the leader records an event shortly after its cause. */
const LATE_LINES_MS = 1_000
const TIMER_MS_MAX = 2 ** 31 - 1

async function run(context: Context, _args: [], options: Options): Promise<undefined> {
  const { output, namespace } = context
  const { passes, sinceMs, untilMs } = timelineFilter(options, Date.now(), '--')
  const { target } = options
  const [limit, folds] = [limitOf(options), options.fold && !output.json]
  const view = new TimelineView(output, { last: limit, folds })
  let after = options.after === undefined ? 0 : parseWhole('--after', options.after.replace(/^r/, ''))
  // With a client-side filter, the last n matching events are known only after reading all events.
  const needsAll =
    folds ||
    target?.includes('=') ||
    limit === Infinity ||
    options.kind ||
    options.by ||
    options.until ||
    options.search
  // 0 asks the keeper for all events, so `--last 0` asks for one, and the view drops it.
  const last = needsAll ? 0 : Math.max(1, limit)
  const follow = options.follow === true && untilMs > Date.now()
  const signal = follow ? abortedAt(untilMs + LATE_LINES_MS, context.signal) : context.signal
  const { isAboutTarget, ...serverFilter } = await targetFilter(context, target)
  const request = () => ({ namespace, after, last: after === 0 ? last : 0, follow, orOld: true, ...serverFilter })
  const linesOf = (events: readonly EventView__Output[]): EventLine[] =>
    events
      .filter((event) => isBy(event, options.by) && isAboutTarget(event))
      .map((event) => ({ ...event, revision: Number(event.revision), wallMs: Number(event.wallMs) }))
      .filter(passes)
  let found = 0
  const show = (lines: readonly EventLine[]): void => {
    view.take(lines)
    found += lines.length
  }
  // The newest records are usually enough, and reading all takes longer as the timeline grows.
  if (last === 0 && after === 0 && !follow && (limit < limits.eventsFirstRead || sinceMs > 0)) {
    const newest = await newestEvents(context, request())
    const [lines, fromMs] = [linesOf(newest), Number(newest[0]?.wallMs ?? 0)]
    if (fromMs < sinceMs || foldsWithoutEarlier(lines, limit, fromMs)) {
      show(lines)
      after = Number(newest.at(-1)?.revision ?? 0)
    }
  }
  try {
    for await (const batch of followStream({ ...context, signal }, 'control', 'Events', request, () => follow)) {
      show(linesOf(batch.events))
      after = Number(batch.revision)
      if (!batch.caughtUp) continue
      warnIfStale(output, batch.oldSinceMs)
      view.caughtUp()
      if (!follow) break
    }
  } finally {
    view.end()
  }
  if (found === 0 && !output.json && (target || options.since || options.until)) {
    const bound = (word: string, ms: number): string | false =>
      ms > 0 && ms < Infinity && `${word} ${new Date(ms).toISOString()}`
    const parts = [target && `of ${target}`, bound('since', sinceMs), bound('until', untilMs)]
    const advice = target ? ': `keeper ps` lists processes' : ''
    output.error(`no line ${parts.filter(Boolean).join(' ')} passes the filters${advice}`)
  }
}

async function newestEvents(context: Context, request: EventsRequest): Promise<EventView__Output[]> {
  const events: EventView__Output[] = []
  const newest = (): EventsRequest => ({ ...request, last: limits.eventsFirstRead })
  for await (const batch of followStream(context, 'control', 'Events', newest, () => false)) {
    events.push(...batch.events)
    if (batch.caughtUp) break
  }
  return events
}

function limitOf({ after, since, last = since ? 'all' : '50' }: Options): number {
  return after !== undefined || last === 'all' ? Infinity : parseWhole('--last', last)
}

function abortedAt(wallMs: number, signal: AbortSignal): AbortSignal {
  if (signal.aborted || wallMs - Date.now() > TIMER_MS_MAX) return signal
  const ended = new AbortController()
  setTimeout(() => ended.abort(), wallMs - Date.now()).unref()
  signal.addEventListener('abort', () => ended.abort())
  return ended.signal
}

/** The keeper filters by `process` and `configs`. It cannot filter by labels, so `isAboutTarget` does that here. */
interface TargetFilter extends ReturnType<typeof processRequest> {
  readonly isAboutTarget: (event: EventView__Output) => boolean
}

async function targetFilter(context: Context, target: string | undefined): Promise<TargetFilter> {
  const { client, namespace, output } = context
  const unfiltered = { process: '', configs: [], isAboutTarget: () => true }
  if (target === undefined) return unfiltered
  const { rows, unreachableMembers } = await client.call('configs', 'Ledger', { namespace, orOld: true })
  for (const member of unreachableMembers)
    output.error(`${member} did not answer: changes of its processes' configs may be missing`)
  if (!target.includes('=')) return { ...unfiltered, ...processRequest(target, rows) }
  const { processes } = await listProcesses(context, { target, orOld: true })
  const paths = new Set(processes.map(({ role, name }) => `${role}/${name}`))
  const configs = rows.filter((row) => paths.has(pathOf(row))).map(({ name }) => name)
  const wanted = new Set([...configs, ...processes.flatMap(({ role, name }) => [name, roleFileName(role)])])
  return { ...unfiltered, isAboutTarget: ({ names }) => names.some((name) => wanted.has(name)) }
}

/** Whether an event passes `--by`. An author has the form `claimed name (principal)`; no filter passes all. */
function isBy({ author }: EventView__Output, name: string | undefined): boolean {
  const principal = principalOf(author)
  // A filter such as `token:ci` matches only the authenticated principal, never an author that a client claims.
  if (name === undefined || principalOf(name) === name) return name === undefined || principal === name
  return [author, author.replace(` (${principal})`, ''), principal.replace(/^\w+:/, '')].includes(name)
}
