import type { EventView__Output } from '@keeper/proto'
import { Command } from 'commander'
import { KeeperError } from '../../base/errors.js'
import { principalOf } from '../../model/records/access.js'
import { timelineKinds } from '../../model/records.js'
import { processRequest, timelineFilter } from '../../model/timeline/filter.js'
import { type Context, withContext } from '../client/context.js'
import { following } from '../client/repeating.js'
import { markOld } from '../output/old.js'
import { TimelineView } from '../output/timeline-view.js'

interface Options {
  follow?: boolean
  last?: string
  after?: string
  kind?: string
  by?: string
  since?: string
  until?: string
  process?: string
  search?: string
  fold: boolean
}

/** `keeper events`: the cluster's timeline. */
export function eventsCommand(): Command {
  return new Command('events')
    .description('what happened, as one timeline: publishes, refusals, holds, approvals, processes, slots, keepers')
    .option('-f, --follow', 'go on until Ctrl-C, also when keepers come and go')
    .option('--last <n>', 'begin with the last so many that pass the filters, or all (default: 50; all with --since)')
    .option('--after <revision>', 'only what came after this revision')
    .option('--kind <kinds>', `only of these kinds, and the last of these: ${timelineKinds.join(', ')}`)
    .option('--by <name>', 'only what this principal (token:ci, or ci) or author did')
    .option('--since <time>', 'only from this time on: 15m (ago), 14:05 (local), 14:05Z, 2026-03-01T14:05:00Z')
    .option('--until <time>', 'only up to this time; --follow ends there')
    .option('--process <name>', 'only of room-7, push/room/room-7 or push/room, with the changes of its configs')
    .option('--search <words>', 'only lines with all these words')
    .option('--no-fold', 'every line of a crash loop, as --output json has them')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper events\n  keeper events --follow\n  keeper events --process room-7 --since 1h\n  keeper events --since 14:00 --until 14:30 --no-fold\n  keeper events --last all --kind published,held,released --output json\n  keeper events --follow --last 0          what happens from now on',
    )
    .action(withContext<Options, []>(run))
}

/** The leader records a line a little after its cause. */
const LATE_LINES_MS = 1_000
const TIMER_MS_MAX = 2 ** 31 - 1

async function run(context: Context, _args: [], options: Options): Promise<number> {
  const { output, namespace } = context
  const { passes, sinceMs, untilMs } = timelineFilter(options, Date.now(), '--')
  const [limit, folds] = [limitOf(options), options.fold && !output.json]
  const view = new TimelineView(output, { last: limit, folds })
  let after = options.after === undefined ? 0 : count('--after', options.after)
  // The last lines that pass are known only when all were seen.
  const needsAll = folds || limit === Infinity || options.kind || options.by || options.until || options.search
  const last = needsAll ? 0 : Math.max(1, limit)
  const follow = options.follow === true && untilMs > Date.now()
  const signal = follow ? abortedAt(untilMs + LATE_LINES_MS, context.signal) : context.signal
  const whose = await processOf(context, options.process)
  const request = () => ({ namespace, after, last: after === 0 ? last : 0, follow, orOld: true, ...whose })
  let found = 0
  try {
    for await (const batch of following({ ...context, signal }, 'control', 'Events', request, () => follow)) {
      if (whose.process && !batch.byProcess)
        throw new KeeperError(
          'E_UNSUPPORTED',
          '--process needs a keeper of 0.11.0 or later; --search works with this one',
        )
      const lines = batch.events
        .filter((event) => isBy(event, options.by))
        .map((event) => ({ ...event, revision: Number(event.revision), wallMs: Number(event.wallMs) }))
        .filter(passes)
      view.take(lines)
      found += lines.length
      after = Number(batch.revision)
      if (!batch.caughtUp) continue
      markOld(output, batch.oldSinceMs)
      view.caughtUp()
      if (!follow) break
    }
  } finally {
    view.end()
  }
  if (found === 0 && !output.json && (whose.process || options.since || options.until)) {
    const bound = (word: string, ms: number): string | false =>
      ms > 0 && ms < Infinity && `${word} ${new Date(ms).toISOString()}`
    const parts = [whose.process && `of ${whose.process}`, bound('since', sinceMs), bound('until', untilMs)]
    const advice = whose.process ? ': `keeper ps` lists processes' : ''
    output.error(`no line ${parts.filter(Boolean).join(' ')} passes the filters${advice}`)
  }
  return 0
}

function limitOf({ after, since, last = since ? 'all' : '50' }: Options): number {
  return after !== undefined || last === 'all' ? Infinity : count('--last', last)
}

function abortedAt(wallMs: number, signal: AbortSignal): AbortSignal {
  if (signal.aborted || wallMs - Date.now() > TIMER_MS_MAX) return signal
  const ended = new AbortController()
  setTimeout(() => ended.abort(), wallMs - Date.now()).unref()
  signal.addEventListener('abort', () => ended.abort())
  return ended.signal
}

async function processOf(
  { client, namespace, output }: Context,
  process: string | undefined,
): Promise<ReturnType<typeof processRequest>> {
  if (process === undefined) return { process: '', configs: [] }
  const { rows, unreachableMembers } = await client.call('configs', 'Ledger', { namespace, orOld: true })
  for (const member of unreachableMembers)
    output.error(`${member} did not answer: changes of its processes' configs may be missing`)
  return processRequest(process, rows)
}

function isBy({ author }: EventView__Output, name: string | undefined): boolean {
  const principal = principalOf(author)
  // A stated author never counts as a principal.
  if (name === undefined || principalOf(name) === name) return name === undefined || principal === name
  return [author, author.replace(` (${principal})`, ''), principal.replace(/^\w+:/, '')].includes(name)
}

function count(option: string, text: string): number {
  if (/^r?\d{1,15}$/.test(text)) return Number(text.replace('r', ''))
  throw new KeeperError('E_INVALID_ARGUMENT', `${option}: expected a whole number from 0 on, got "${text}"`)
}
