import type { EventView__Output } from '@keeper/proto'
import { Command } from 'commander'
import { KeeperError } from '../../base/errors.js'
import { oneLine } from '../../base/one-line.js'
import { principalOf } from '../../model/records/access.js'
import { type TimelineKind, timelineKinds } from '../../model/records.js'

import { withContext } from '../client/context.js'
import { following } from '../client/repeating.js'
import { markOld } from '../output/old.js'
import { type Output, paint } from '../output/output.js'
import { plain } from '../output/plain.js'

interface Options {
  follow?: boolean
  last: string
  after?: string
  kind?: string
  by?: string
}

/** `keeper events`: the cluster's timeline. */
export function eventsCommand(): Command {
  return new Command('events')
    .description('what happened, as one timeline: publishes, refusals, holds, approvals, processes, slots, keepers')
    .option('-f, --follow', 'go on until Ctrl-C, also when keepers come and go')
    .option('--last <n>', 'begin with the last so many; all: everything that is kept', '50')
    .option('--after <revision>', 'only what came after this revision')
    .option('--kind <kinds>', `only of these kinds, and the last of these: ${timelineKinds.join(', ')}`)
    .option('--by <name>', 'only what this principal (token:ci, or ci) or author did')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper events\n  keeper events --follow\n  keeper events --last all --kind published,held,released --output json\n  keeper events --follow --last 0          what happens from now on',
    )
    .action(
      withContext<Options, []>(async (context, _args, options) => {
        const kinds = parseKinds(options.kind)
        const whole = options.after !== undefined || options.last === 'all'
        const limit = whole ? Number.POSITIVE_INFINITY : count('--last', options.last)
        const view = new View(limit, kinds, shower(context.output))
        let after = options.after === undefined ? 0 : count('--after', options.after)
        // Which of the last are of the kinds asked for is known when all were seen.
        const last = whole || kinds || options.by ? 0 : Math.max(1, limit)
        const { namespace } = context
        const follow = options.follow ?? false
        const request = () => ({ namespace, after, last: after === 0 ? last : 0, follow, orOld: true })
        for await (const { events, revision, caughtUp, oldSinceMs } of following(
          context,
          'control',
          'Events',
          request,
          () => follow,
        )) {
          if (caughtUp) markOld(context.output, oldSinceMs)
          for (const event of events) if (isBy(event, options.by)) view.take(event)
          if (caughtUp) view.caughtUp()
          after = Number(revision)
          if (caughtUp && !follow) return 0
        }
        return 0
      }),
    )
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

const red = new Set(['problem', 'refused', 'process-rejected', 'process-failed', 'gap'])
const yellow = new Set(['held', 'parked', 'takeover', 'rejected', 'expired', 'left'])

/** Of what there is already the last so many that are asked for, and then all of them. */
class View {
  readonly #limit: number
  readonly #kinds: readonly string[] | undefined
  readonly #show: (event: EventView__Output) => void
  /** Undefined once all was seen that there had been. */
  #kept: EventView__Output[] | undefined

  constructor(limit: number, kinds: readonly string[] | undefined, show: (event: EventView__Output) => void) {
    this.#limit = limit
    this.#kinds = kinds
    this.#show = show
    if (limit !== Number.POSITIVE_INFINITY) this.#kept = []
  }

  take(event: EventView__Output): void {
    if (this.#kinds && !this.#kinds.includes(event.kind)) return
    if (this.#kept) this.#kept.push(event)
    else this.#show(event)
    if (this.#kept && this.#kept.length > this.#limit) this.#kept.shift()
  }

  caughtUp(): void {
    const kept = this.#kept ?? []
    this.#kept = undefined
    for (const event of kept) this.#show(event)
  }
}

/** Throws E_INVALID_ARGUMENT for an unknown kind, which would never match an event. */
function parseKinds(text: string | undefined): string[] | undefined {
  const kinds = text?.split(',').map((kind) => kind.trim())
  const unknown = kinds?.find((kind) => !timelineKinds.includes(kind as TimelineKind))
  if (unknown === undefined) return kinds
  const message = `--kind: there is no kind "${unknown}"; there are ${timelineKinds.join(', ')}`
  throw new KeeperError('E_INVALID_ARGUMENT', message)
}

function shower(output: Output): (event: EventView__Output) => void {
  return (event) => {
    if (output.json) return output.value(plain(event))
    const colour = red.has(event.kind) ? 'red' : yellow.has(event.kind) ? 'yellow' : 'bold'
    const time = new Date(Number(event.wallMs)).toISOString()
    const reason = event.reason === '' || event.text.includes(event.reason) ? '' : ` · ${oneLine(event.reason)}`
    output.line(
      `${time}  r${event.revision}  ${paint(output, colour, event.kind.padEnd(10))} ${oneLine(event.text)}${reason}`,
    )
  }
}
