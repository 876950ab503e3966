import type { EventView__Output } from '@keeper/proto'
import { type Clock, systemClock } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import { type Folded, foldLoops, processesOf, unfolded } from '../../model/timeline/folding.js'
import { asJson } from '../../model/timeline/shown.js'
import { type Output, paint } from './output.js'
import { plain } from './plain.js'

export type EventLine = Omit<EventView__Output, 'revision' | 'wallMs'> & { revision: number; wallMs: number }

/** How long further exits of a crash loop are buffered and folded into one line. A printed line cannot be updated. */
const LOOP_WAIT_MS = 30_000

const yellow = new Set(['held', 'parked', 'takeover', 'rejected', 'expired', 'left'])

/** Prints the last events of the backlog, then new events as they arrive. */
export class TimelineView {
  readonly #output: Output
  readonly #folds: boolean
  readonly #clock: Clock
  /** How many backlog events to print. Undefined once the backlog is printed. */
  #backlogLimit: number | undefined
  /** The process events that were printed. Later exits may extend them to a crash loop. */
  #printed: EventLine[] = []
  #pending: EventLine[] = []
  /** Process path → time of its last exit, for the crash loops that were printed. */
  readonly #looping = new Map<string, number>()
  #cancelTimer: (() => void) | undefined

  constructor(output: Output, options: { readonly last: number; readonly folds: boolean }, clock: Clock = systemClock) {
    this.#output = output
    this.#backlogLimit = options.last
    this.#folds = options.folds
    this.#clock = clock
  }

  take(lines: readonly EventLine[]): void {
    for (const line of lines) this.#pending.push(line)
  }

  /** Call this when the keeper has sent all events so far. */
  caughtUp(): void {
    // Print the backlog and ordinary events at once. Buffer events that only continue a crash loop.
    if (this.#backlogLimit !== undefined || !this.#pending.every((line) => this.#continuesLoop(line))) this.#flush()
    else if (this.#pending.length > 0) this.#cancelTimer ??= this.#clock.setTimer(LOOP_WAIT_MS, () => this.#flush())
  }

  /** Prints the pending events, unless the backlog is incomplete. */
  end(): void {
    if (this.#backlogLimit === undefined) this.#flush()
  }

  #continuesLoop(line: EventLine): boolean {
    const exits = processesOf(line).map((path) => this.#looping.get(path) ?? -Infinity)
    return exits.length > 0 && exits.every((wallMs) => line.wallMs - wallMs <= limits.crashLoopMs)
  }

  #flush(): void {
    this.#cancelTimer?.()
    const [all, from] = [[...this.#printed, ...this.#pending], this.#pending[0]?.revision ?? Infinity]
    // Printed events are folded again so that a crash loop counts all its exits. Only the new lines are printed.
    const lines = (this.#folds ? foldLoops(all) : all.map(unfolded)).filter(({ revision }) => revision >= from)
    for (const line of lines.slice(Math.max(0, lines.length - (this.#backlogLimit ?? Infinity)))) {
      this.#print(line)
      if (line.loop) this.#looping.set(line.loop.process, line.wallMs)
    }
    if (this.#folds) this.#printed = all.filter((line) => processesOf(line).length > 0).slice(-limits.eventsMax)
    this.#pending = []
    this.#backlogLimit = this.#cancelTimer = undefined
  }

  #print({ bad, loop, ...event }: Folded<EventLine>): void {
    const output = this.#output
    if (output.json) {
      output.value(plain(asJson(event)))
      return
    }
    const { kind, text, reason, wallMs, revision } = event
    const mark = paint(output, bad ? 'red' : yellow.has(kind) ? 'yellow' : 'bold', kind.padEnd(10))
    const why = text.includes(reason) ? '' : ` · ${reason}`
    const rest = loop ? ` since ${new Date(loop.firstWallMs).toISOString()} · last: ${reason}` : why
    output.line(`${new Date(wallMs).toISOString()}  r${revision}  ${mark} ${text}${rest}`)
  }
}
