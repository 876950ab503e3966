import type { Socket } from 'node:net'
import type { Ack, ClientFrame, HeldConfig, Life, MetricReading, Sample, ServerFrame__Output } from '@keeper/proto/wire'
import { Client } from '../core/client.js'
import type { ClientDeps } from '../core/client-deps.js'
import { type ConfigVersion, withinFrame } from '../core/config-version.js'
import type { Entry } from '../core/entry.js'
import { hashOf } from '../core/values.js'
import { limits } from '../limits.js'
import type { CancelTimer } from '../runtime.js'
import { crashAgesMs, isAlive } from './crashes.js'
import { link, type Send, type Tap, type ToLead, type ToWorker, tapped, type WorkerReport } from './link.js'
import { mergedConfig, mergedLife, mergedSample, type WorkerConfig } from './merge.js'
import { Totals } from './totals.js'

interface Peer {
  /** Absent for a worker of an earlier lead that has not connected yet. It may hang. */
  readonly send?: Send<ToWorker>
  report: WorkerReport
  /** The requests for a sample since its last message. */
  unanswered: number
}

const noSharedSlot = 'workers cannot share a slot: call `run` only in the primary, or give each its own instance name'

const keepEnding = 'its workers keep ending: see its log'

/** The process that holds the session of an instance. It merges the workers' reports into its own, and forwards orders to them. */
export class Lead implements Tap {
  readonly client: Client
  readonly #deps: ClientDeps
  /** By pid. */
  readonly #peers = new Map<number, Peer>()
  /** The values that workers had not applied when they died. They count as unapplied until a newer worker follows their config. */
  #fatal: readonly (WorkerConfig & { readonly survivors: readonly number[] })[] = []
  readonly #samples: Sample[] = []
  readonly #totals = new Totals()
  #totalsDueMs = 0
  /** The sample or the totals of all processes, which `sent` lets pass. */
  #total: ClientFrame | undefined
  #crashesFolder: string | undefined
  #isCrashing = false
  /** The configs that it follows for the workers. */
  #followed: ReadonlySet<string> = new Set()
  #cancelRecovery: CancelTimer = () => {}
  #life: Life = {}
  #orders: Pick<ServerFrame__Output, 'assignment'> = {}
  /** By subject, the JSON of the last state that was passed on. */
  readonly #lastSent = new Map<string, string>()

  /** `pids` are the workers of the lead before this one. */
  constructor(deps: ClientDeps, pids: readonly number[] = []) {
    this.#deps = deps
    for (const pid of pids) this.#peers.set(pid, { report: { pid, configs: [], life: {} }, unanswered: 0 })
    this.client = new Client({ ...deps, transport: tapped(deps.transport, this) })
    this.client.watch(({ state }) => state === 'fenced' && this.#broadcast({ event: 'fenced' }))
  }

  /** `folder` is as in `crashes.ts`. */
  countCrashesIn(folder: string): void {
    this.#crashesFolder = folder
    this.#countCrashes()
    if (this.#isCrashing) this.#update()
  }

  accept(socket: Socket): void {
    let pid = 0
    const send = link<ToLead, ToWorker>(socket, (message) => {
      pid = message.report?.pid ?? pid
      // A lead that has left ignores its workers, so that the last process of the instance ends the session.
      if (this.client.connection.state !== 'left') this.#take(pid, send, message)
    })
    socket.on('close', () => this.client.connection.state === 'left' || this.#lost(pid))
  }

  sent(frame: ClientFrame): ClientFrame | undefined {
    const { hello, subscribe, acks, life, telemetry, leave } = frame
    if (life) this.#life = life
    if ((this.#peers.size + this.#fatal.length === 0 && !this.#isCrashing) || frame.requests || frame === this.#total)
      return frame
    this.#deps.runtime.defer(() => this.#update())
    if (hello) return { hello: { ...hello, held: this.#toSend(hello.held) } }
    if (subscribe) return { subscribe: { ...subscribe, held: this.#toSend(subscribe.held) } }
    if (acks) return { acks: { acks: (acks.acks ?? []).map((ack) => this.#mergedAck(ack)) } }
    if (life) return { life: this.#mergedLife() }
    // `keeper exec` scrapes the same totals, which must not be counted twice.
    if (telemetry?.totals && this.#deps.isSupervisor) return this.#totals.isEmpty ? frame : undefined
    if (telemetry?.totals) return void this.#count(process.pid, telemetry.totals)
    if (telemetry) return void this.#gather(telemetry.list ?? [])
    return leave && this.#peers.size > 0 && this.#canBeResumed ? undefined : frame
  }

  received({ assignment }: ServerFrame__Output): void {
    if (!assignment) return
    if (this.#hasChanged('counted', assignment.counted)) this.#totals.restart()
    this.#orders = { assignment: { ...assignment, epoch: '0' } }
    this.#broadcast(this.#orders)
  }

  /** A slot, a lock and the session of `keeper exec` must end with the process that has them. */
  get #canBeResumed(): boolean {
    return !this.client.control.isHolding && !this.#deps.isSupervisor
  }

  #take(pid: number, send: Send<ToWorker>, { report, telemetry, leaves }: ToLead): void {
    const known = this.#peers.get(pid)
    if (known) known.unanswered = 0
    this.#samples.push(...(telemetry?.list ?? []))
    if (telemetry?.totals) this.#count(pid, telemetry.totals)
    if (report && !known?.send) send(this.client.fencedOut ? { event: 'fenced' } : this.#orders)
    const follows = (name: string): boolean => report?.configs.some((one) => one.name === name) === true
    this.#fatal = this.#fatal.filter(({ name, survivors }) => survivors.includes(pid) || !follows(name))
    if (report) this.#peers.set(pid, { send, report, unanswered: 0 })
    if (leaves) this.#peers.delete(pid)
    this.#update()
    if (leaves) send({ event: 'released' })
    if (report?.life.state !== 'LIFE_STATE_DRAINING' || known?.report.life.state === report.life.state) return
    const hidden = (): void => send({ event: 'hidden' })
    this.client.control.call('life.hidden', {}).then(hidden, hidden)
  }

  #lost(pid: number): void {
    this.#totals.forget(pid)
    const unapplied = this.#peers.get(pid)?.report.configs.filter(({ state }) => state !== 'ACK_STATE_APPLIED')
    if (!unapplied) return
    this.#peers.delete(pid)
    this.#deps.log.warn({ pid }, `keeper: worker ${pid} has ended without leaving`)
    this.#countCrashes(pid)
    const about = { who: `worker ${pid} (ended)`, survivors: [...this.#peers.keys()] }
    this.#fatal = [...this.#fatal, ...unapplied.map((one) => ({ ...one, ...about }))]
    this.#update()
  }

  /** One crash for each worker within a minute is a crash loop. */
  #countCrashes(lostPid?: number): void {
    const { runtime } = this.#deps
    const ages = this.#crashesFolder ? crashAgesMs(this.#crashesFolder, runtime.wallMs(), lostPid) : []
    const leftMs = limits.workerRecoveryMs - Math.min(...ages)
    if (ages.length <= Math.max(1, this.#peers.size) || leftMs <= 0) return
    this.#isCrashing = true
    this.#cancelRecovery()
    this.#cancelRecovery = runtime.setTimer(leftMs, () => {
      this.#isCrashing = false
      this.#update()
    })
  }

  /** Sends all changed state to the keepers and to the workers. */
  #update(): void {
    const { configs, applier, session, identity } = this.client
    for (const [pid, { send }] of this.#peers) if (!send && !isAlive(pid)) this.#peers.delete(pid)
    const wanted = [...[...this.#peers.values()].flatMap(({ report }) => report.configs), ...this.#fatal]
    // The configs stay subscribed in a crash loop, so that the keepers can link the failure to the change that caused it.
    this.#followed = new Set([...(this.#isCrashing ? this.#followed : []), ...wanted.map(({ name }) => name)])
    configs.followForWorkers(this.#followed)
    const pids = [...this.#peers.keys()]
    const resumed = this.#canBeResumed ? { ...session.resumable, incarnation: identity.incarnation ?? '' } : undefined
    if (this.#hasChanged('workers', [pids, resumed?.session])) this.#broadcast({ succession: { pids, resumed } })
    if (!session.isLive) return
    applier.acks.values(configs.entries().filter((entry) => entry.held && this.#hasConfigChanged(entry)))
    if (this.#hasChanged('life', this.#mergedLife())) session.send({ life: this.#life })
  }

  #hasChanged(subject: string, state: unknown): boolean {
    const before = this.#lastSent.get(subject)
    return this.#lastSent.set(subject, JSON.stringify(state)).get(subject) !== before
  }

  #broadcast(message: ToWorker): void {
    for (const { send } of this.#peers.values()) send?.(message)
  }

  #merged(own: HeldConfig): HeldConfig {
    const { name = '' } = own
    const { held, removed } = this.client.configs.entry(name) ?? {}
    const hash = held && this.#deps.isSupervisor ? bareHashOf(held) : own.hash
    const live = [...this.#peers].flatMap(([pid, { send, report }]) => {
      const configs = send ? report.configs.filter((one) => one.name === name) : [{ name, offered: '' }]
      return configs.map((one) => ({ ...one, who: `worker ${pid}` }))
    })
    const dead = this.#fatal.filter((one) => one.name === name && one.offered === hash)
    return removed || !hash ? own : mergedConfig(own, hash, [...live, ...dead])
  }

  #toSend(configs: readonly HeldConfig[] = []): HeldConfig[] {
    for (const entry of configs.flatMap(({ name = '' }) => this.client.configs.entry(name) ?? []))
      this.#hasConfigChanged(entry)
    return withinFrame(configs.map((own) => this.#merged(own)))
  }

  #hasConfigChanged(entry: Entry): boolean {
    return this.#hasChanged(`config ${entry.name}`, this.#merged(entry.asHeld()))
  }

  /** The outcome of a push counts for each config that its ack does not list, so the ack lists them all. */
  #mergedAck(ack: Ack): Ack {
    const { configs = [], revision, state } = ack
    const unlisted = (state === 'ACK_STATE_RECEIVED' ? [] : this.client.configs.entries())
      .filter(({ offered, held }) => offered?.pushRevision === revision && offered?.hash === held?.hash)
      .filter(({ name }) => !configs.some((one) => one.name === name))
    return { ...ack, configs: this.#toSend([...configs, ...unlisted.map((entry) => entry.asHeld())]) }
  }

  #mergedLife(): Life {
    const workers = Array.from(this.#peers.values(), ({ report: { pid, life }, unanswered }) => ({
      pid,
      ...life,
      ...(unanswered > limits.workerUnansweredMax && { probeFault: 'it does not respond' }),
      // A worker that hangs must not keep a stopped instance in the lists of its callers.
      ...(this.#orders.assignment?.stopped && life.state === 'LIFE_STATE_ACTIVE' && draining),
    }))
    const wantsSlot =
      this.client.control.lifecycle.takesSlots && workers.some(({ state }) => state === 'LIFE_STATE_STANDBY')
    if (wantsSlot) return { ...this.#life, probeFault: noSharedSlot }
    return { ...mergedLife(this.#life, workers), ...(this.#isCrashing && { probeFault: keepEnding }) }
  }

  #count(pid: number, own: readonly MetricReading[]): void {
    const totals = this.#totals.add(pid, own)
    const nowMs = this.#deps.runtime.monotonicMs()
    if (nowMs < this.#totalsDueMs) return
    this.#totalsDueMs = nowMs + limits.countEveryMs * limits.earlyReportShare
    this.#total = { telemetry: { totals } }
    this.client.session.send(this.#total)
  }

  /** Sends one sample for all processes. An answer that comes too late counts for the next one. */
  #gather(own: readonly Sample[]): void {
    for (const peer of this.#peers.values()) peer.unanswered++
    this.#broadcast({ event: 'sample' })
    this.#deps.runtime.setTimer(limits.workerAnswerMs, () => {
      // `keeper exec` measures the whole tree of processes itself.
      const measured = this.#deps.isSupervisor ? { cpu: 0, rssBytes: 0 } : {}
      const ofWorkers = this.#samples.splice(0).map((sample) => ({ ...sample, ...measured }))
      // It also scrapes the series that a registry gives.
      const given = this.#deps.isSupervisor
        ? ofWorkers.flatMap(({ readings = [] }) => readings.map(({ name }) => name))
        : []
      const ofLead = own.map((one) => ({
        ...one,
        readings: one.readings?.filter(({ name }) => !given.includes(name)) ?? [],
      }))
      this.#total = { telemetry: { list: [mergedSample([...ofLead, ...ofWorkers])] } }
      this.client.session.send(this.#total)
    })
  }
}

const bareHashes = new WeakMap<ConfigVersion, string>()

/** The hash that workers have for a value. `keeper exec` gets trailing white space that encodes the value's spelling. */
function bareHashOf(held: ConfigVersion): string {
  const hash = bareHashes.get(held) ?? hashOf(Buffer.from(held.bytes.toString().trimEnd()))
  bareHashes.set(held, hash)
  return hash
}

const draining = { state: 'LIFE_STATE_DRAINING' } as const
