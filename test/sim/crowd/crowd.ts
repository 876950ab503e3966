import { raftIntervals } from '../../../keeper/src/assemble.js'
import type { KeeperOptions } from '../../../keeper/src/types.js'
import { costsAt } from '../costs.js'
import { Fleet } from '../fleet/fleet.js'
import { endpointOf } from '../fleet/keeper.js'
import { calmPlan } from '../keepers.js'
import type { SimProcess } from '../process.js'
import { CONFIG, CrowdProcess, type ProcessOptions, type Sdk } from './crowd-process.js'

export interface CrowdOptions {
  readonly seed: number
  readonly processes: number
  /** Each process is as much work for the keepers as so many real ones. */
  readonly scale: number
  /** Gets every line of the trace. */
  readonly print?: (line: string) => void
}

/** What happened from the start of an act until the whole crowd was live. */
export interface Figures {
  /** Processes that were not live when the wait ended. */
  readonly missing: number
  readonly elections: number
  readonly 'lost sessions': number
  readonly 'failed joins': number
  /** Hellos that were sent, for each process that sent any. */
  readonly 'hellos each': number
  /** The longest wait of an operator for a linearizable read. */
  readonly 'operator ms'?: number
  readonly 'all live ms': number
  /** Time that the keepers' event loops spent together, for each real process that sent a hello. */
  readonly 'busy ms each': number
}

/** A crowd that is not live after this time has collapsed. */
const WAIT_MS_MAX = 60_000
const LOOK_EVERY_MS = 50
const CALL_EVERY_MS = 250
/** Processes that start at once start within this time. */
const AT_ONCE_MS = 100

/** Three keepers whose work costs time, with the default heartbeat and election timeout, and a crowd of processes. */
export class Crowd extends Fleet {
  readonly size: number
  readonly #scale: number
  readonly #processes: CrowdProcess[] = []

  constructor({ processes, scale, ...options }: CrowdOptions) {
    const { heartbeatIntervalMs: tickMs, electionTimeoutMs } = raftIntervals({} as KeeperOptions)
    const raft = { tickMs, electionTimeoutTicks: electionTimeoutMs / tickMs }
    super({ ...options, plan: { ...calmPlan, ...raft, costs: costsAt(scale) } })
    this.size = processes
    this.operator.timeoutMs = WAIT_MS_MAX
    this.#scale = scale
  }

  get follower(): SimProcess | undefined {
    return this.keepers.processes.find((process) => process !== this.leader)
  }

  override async start(): Promise<void> {
    await super.start()
    await this.awaited(this.operator.apply({ [`${CONFIG}.json`]: '{"n":1}' }))
  }

  /** Starts so many more processes at once. */
  add(count: number, options: ProcessOptions = {}): void {
    const { time, random } = this.keepers
    for (let left = count; left > 0; left--) {
      const process = new CrowdProcess(this, `room-${this.#processes.length}`, options)
      this.#processes.push(process)
      time.after(AT_ONCE_MS * random.unit(), () => process.start())
    }
  }

  /** Does `act`, and lets time pass until every process is live at a keeper that runs. */
  async measure(act: () => unknown): Promise<Figures> {
    const { time, raft } = this.keepers
    const [began, elections] = [time.now, raft.elections]
    const hellosBefore = this.#processes.map(({ hellos }) => hellos)
    const totals = () => ({
      hellos: this.#total('hellos'),
      failed: this.#total('failedJoins'),
      lost: this.#total('lostSessions'),
    })
    const before = totals()
    const loops = new Map(this.keepers.processes.map(({ owner }) => [owner?.loop, owner?.loop?.busyMs ?? 0]))
    await act()
    do await this.pass(LOOK_EVERY_MS)
    while (this.#missing > 0 && time.now - began < WAIT_MS_MAX)
    const [missing, liveMs] = [this.#missing, time.now - began]
    for (const { owner } of this.keepers.processes) if (!loops.has(owner?.loop)) loops.set(owner?.loop, 0)
    const busyMs = [...loops].reduce((sum, [loop, from]) => sum + (loop?.busyMs ?? 0) - from, 0)
    const after = totals()
    const senders = this.#processes.filter(({ hellos }, at) => hellos > (hellosBefore[at] ?? 0)).length
    return {
      missing,
      elections: raft.elections - elections,
      'lost sessions': after.lost - before.lost,
      'failed joins': after.failed - before.failed,
      'hellos each': (after.hellos - before.hellos) / senders,
      'all live ms': Math.round(liveMs),
      'busy ms each': busyMs / senders / this.#scale,
    }
  }

  /** The whole crowd starts at once, while an operator reads. */
  async join(sdk: Sdk): Promise<Figures> {
    const endCalls = this.#operate()
    const figures = await this.measure(() => this.add(this.size, { sdk }))
    return { ...figures, 'operator ms': Math.round(await endCalls()) }
  }

  get #missing(): number {
    const { time, processes } = this.keepers
    const running = processes.filter(({ running, pausedUntil }) => running && pausedUntil <= time.now).map(endpointOf)
    return this.#processes.filter(({ endpoint }) => !running.includes(endpoint ?? '')).length
  }

  #total(count: 'hellos' | 'failedJoins' | 'lostSessions'): number {
    return this.#processes.reduce((sum, process) => sum + process[count], 0)
  }

  /** Reads a key again and again. The result ends that, and gives the longest wait. */
  #operate(): () => Promise<number> {
    const { time } = this.keepers
    const open = new Set<{ readonly since: number }>()
    let longestMs = 0
    let cancel = (): void => {}
    const next = (): void => {
      const call = { since: time.now }
      const answered = (): void => {
        open.delete(call)
        longestMs = Math.max(longestMs, time.now - call.since)
      }
      open.add(call)
      this.operator
        .call('kv', 'Range', { key: Buffer.from('none') })
        .then(answered, (error) => this.keepers.fail(error))
      cancel = time.after(CALL_EVERY_MS, next)
    }
    next()
    return async () => {
      cancel()
      await this.settle(() => open.size > 0 && `${open.size} calls have no answer`, WAIT_MS_MAX, 'operator ms')
      return longestMs
    }
  }
}
