/** This member's last hour of samples for each instance. It survives restarts of processes and of the keeper. */

import { open, rename, writeFile } from 'node:fs/promises'
import type { Clock } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { Sample } from '../../model/samples.js'
import type { Session } from '../../session/stream/session.js'
import { InstanceSeries, type SavedSeries, type Start } from './series.js'
import type { HourPart, KnownConfig, SampleLoss } from './types.js'

export interface LastHourOptions {
  readonly clock: Clock
  readonly memberName: string
}

/** When an instance was last seen, and with which configs. Times are by the monotonic clock. */
interface Seen {
  /** The configs of the last process that read any. */
  configs: readonly KnownConfig[]
  configsAt: number
  seenAt: number
}

interface InstanceHistory extends Seen {
  readonly series: InstanceSeries
  session: Session | undefined
}

/** The first line of the file. Each further line is a `SavedHistory`. */
interface Header {
  readonly v: 1
  readonly wallMs: number
  /** The same moment as `wallMs`, by the monotonic clock of the keeper that saved the file. */
  readonly at: number
  /** The number of instances in the file. */
  readonly names: number
  /** True if the keeper saved the file at shutdown, so that no later sample is missing. */
  readonly isFinal: boolean
  readonly losses: readonly SampleLoss[]
}

type SavedHistory = Seen & SavedSeries & { readonly path: string }

const WRITE_CHARS = 256 * 1024

const bytesOf = ({ series, configs }: InstanceHistory): number =>
  configs.reduce(
    (sum, { reason }) => sum + 100 + reason.length,
    1_500 + series.length * 104 + series.starts.length * 100,
  )

export class LastHour {
  readonly #options: LastHourOptions
  /** By path. */
  readonly #histories = new Map<string, InstanceHistory>()
  /** The instances without a session here, with their sizes, least recently seen first. */
  readonly #idle = new Map<string, number>()
  #idleBytes = 0
  #losses: readonly SampleLoss[] = []

  constructor(options: LastHourOptions) {
    this.#options = options
  }

  opened(session: Session): void {
    if (session.namespace !== DEFAULT_NAMESPACE) return
    this.#change(session.path, (history) => {
      Object.assign(history, this.#seenOf(history), { session })
      history.series.started(session.identity.incarnation, session.openedWallMs - this.#wallOffset)
    })
  }

  /** Records the end of a session. Call it before the session's ledger rows are dropped. */
  ended(session: Session): void {
    const path = session.path
    if (this.#histories.get(path)?.session === session)
      this.#change(path, (history) => Object.assign(history, this.#seenOf(history), { session: undefined }))
  }

  /** Adds a sample. For a process without a session, `start` gives its id and the Unix time of its start. */
  add(path: string, sample: Sample, start?: Start): void {
    this.#change(path, (history) => {
      history.seenAt = this.#options.clock.monotonic()
      if (start) history.series.started(start.id, start.at - this.#wallOffset)
      history.series.add(sample, history.seenAt)
    })
  }

  /** Records that samples are gone; by default, those of this member's whole hour. */
  lost(cause: SampleLoss['cause'], more: Partial<SampleLoss> = {}): void {
    const { clock, memberName: member } = this.#options
    const loss = { cause, member, fromMs: clock.wall() - limits.seriesMs, untilMs: clock.wall(), ...more }
    // Keep only the newest loss caused by the memory limit.
    const others = this.#recentLosses().filter((one) => cause !== 'limit' || one.cause !== 'limit')
    this.#losses = [...others, loss].slice(-limits.seriesLossesMax)
  }

  of(path: string): HourPart {
    const { clock, memberName: member } = this.#options
    const offset = this.#wallOffset
    const history = this.#histories.get(path)
    const seen = history && this.#seenOf(history)
    const points = (history?.series.all() ?? [])
      .filter(({ at }) => clock.monotonic() - at <= limits.seriesMs)
      .map(({ at, metric, ...figures }) => ({
        ...figures,
        wallMs: Math.round(at + offset),
        metric: metric || 0,
        noMetric: Number.isNaN(metric),
      }))
    const kept = {
      member,
      starts: (history?.series.starts ?? []).map(({ id, at }) => ({ id, wallMs: Math.round(at + offset) })),
      configs: seen?.configs ?? [],
      configsMs: seen ? Math.round(seen.configsAt + offset) : 0,
      losses: this.#recentLosses(),
    }
    return { points, metric: history?.series.metric ?? '', kept }
  }

  /** Forgets the instances that were not seen for an hour. */
  expire(): void {
    const oldest = this.#options.clock.monotonic() - limits.seriesMs
    for (const path of this.#idle.keys()) if ((this.#histories.get(path)?.seenAt ?? 0) < oldest) this.#forget(path)
  }

  /** Loads the saved samples, and records any gap as a loss. False if there is no file. Never rejects. */
  async load(file: string): Promise<boolean> {
    try {
      const handle = await open(file)
      await this.#restore(handle.readLines()).finally(() => handle.close())
    } catch (thrown) {
      if ((thrown as NodeJS.ErrnoException).code === 'ENOENT') return false
      this.lost('crash')
    }
    this.expire()
    return true
  }

  /** Saves the samples, and resolves with the file's length. If the disk fails, it rejects and the old file stays. */
  async save(file: string, isFinal: boolean): Promise<number> {
    const { clock } = this.#options
    // Save the least recently seen instance first, so that loading restores the eviction order.
    const names = [...this.#histories].sort(([, a], [, b]) => a.seenAt - b.seenAt)
    const times = { wallMs: clock.wall(), at: clock.monotonic() }
    const header: Header = { v: 1, ...times, names: names.length, isFinal, losses: this.#recentLosses() }
    const savedOf = (path: string, history: InstanceHistory): SavedHistory => ({
      path,
      ...this.#seenOf(history),
      ...history.series.saved(),
    })
    let length = 0
    // Other work runs between two parts.
    function* parts(): Iterable<string> {
      let part = `${JSON.stringify(header)}\n`
      for (const [path, history] of names) {
        const line = `${JSON.stringify(savedOf(path, history))}\n`
        length += line.length
        part += line
        if (part.length < WRITE_CHARS) continue
        yield part
        part = ''
      }
      yield part
    }
    await writeFile(`${file}.new`, parts(), { mode: 0o600 })
    await rename(`${file}.new`, file)
    return length
  }

  async #restore(lines: AsyncIterable<string>): Promise<void> {
    let header: Header | undefined
    let count = 0
    for await (const line of lines) {
      if (!header) {
        header = JSON.parse(line) as Header
        if (header.v !== 1) break
        this.#losses = [...header.losses, ...this.#losses]
        continue
      }
      const saved = JSON.parse(line) as SavedHistory
      // A clock that went back must not put the saved samples into the future.
      const shiftMs = Math.round(Math.min(header.wallMs, this.#options.clock.wall()) - header.at - this.#wallOffset)
      const isKnown = this.#histories.has(saved.path)
      this.#change(saved.path, (history) => {
        history.series.restore(saved, shiftMs)
        if (!isKnown) history.seenAt = saved.seenAt + shiftMs
        if (history.configs.length === 0)
          Object.assign(history, { configs: [...saved.configs], configsAt: saved.configsAt + shiftMs })
      })
      count++
    }
    // Missing lines mean that the whole hour may be lost. After a crash, only the time since the last save is lost.
    if (header?.names !== count) this.lost('crash')
    else if (!header.isFinal) this.lost('crash', { fromMs: header.wallMs })
  }

  /** Add this to a monotonic time to get Unix time. */
  get #wallOffset(): number {
    const { clock } = this.#options
    return clock.wall() - clock.monotonic()
  }

  #recentLosses(): SampleLoss[] {
    return this.#losses.filter(({ untilMs }) => this.#options.clock.wall() - untilMs < limits.seriesMs)
  }

  /** Returns an instance's configs: from the ledger while it has a session, otherwise from the stored copy. */
  #seenOf({ session, configs, configsAt, seenAt }: InstanceHistory): Seen {
    if (!session) return { configs, configsAt, seenAt }
    const now = Math.round(this.#options.clock.monotonic())
    const live = session.ledger.map(({ name, revision, wantedRevision, state, reason }) => ({
      name,
      revision,
      wantedRevision,
      state,
      reason: reason.slice(0, limits.eventTextChars),
    }))
    // A process that crashes at start-up has requested no configs yet, so keep those of its predecessor.
    const isEarly = live.length === 0 && this.#options.clock.wall() - session.openedWallMs < limits.seriesMs
    return {
      ...(isEarly && configs.length > 0 ? { configs, configsAt } : { configs: live, configsAt: now }),
      seenAt: now,
    }
  }

  /** Updates or creates an instance's history, and keeps the idle ones within their memory limit. */
  #change(path: string, change: (history: InstanceHistory) => void): void {
    const now = this.#options.clock.monotonic()
    const known = this.#histories.get(path)
    const history = known ?? {
      series: new InstanceSeries(),
      session: undefined,
      configs: [],
      configsAt: now,
      seenAt: now,
    }
    change(history)
    if (this.#idle.has(path)) this.#forget(path)
    this.#histories.set(path, history)
    if (history.session) return
    const bytes = bytesOf(history)
    this.#idle.set(path, bytes)
    this.#idleBytes += bytes
    if (this.#idleBytes > limits.endedSeriesBytesMax) this.#evict()
  }

  /** Evicts idle instances down to 90 % of the limit, so that steady churn rarely triggers an eviction. */
  #evict(): void {
    let until = -Infinity
    for (const path of this.#idle.keys()) {
      if (this.#idleBytes <= limits.endedSeriesBytesMax * 0.9) break
      until = Math.max(until, this.#histories.get(path)?.seenAt ?? until)
      this.#forget(path)
    }
    this.lost('limit', { untilMs: Math.round(until + this.#wallOffset) })
  }

  #forget(path: string): void {
    this.#idleBytes -= this.#idle.get(path) ?? 0
    this.#idle.delete(path)
    this.#histories.delete(path)
  }
}
