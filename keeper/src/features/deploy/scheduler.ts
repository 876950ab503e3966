import { delay } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import { instanceOf, processKinds, restartReasonOf, roleOf } from '../../model/process.js'
import { type HostRecord, isKept, type PlacementRecord } from '../../model/records/deploy.js'
import type { Reconciler, Scope } from '../../runtime/controller.js'
import type { RecordChange } from '../../runtime/record-watch.js'
import type { Tx } from '../../runtime/transact.js'
import { firstOf } from './batch-limit.js'
import type { DeployPlan } from './draft.js'
import type { Fleet } from './fleet.js'
import { FleetCache, isBarred } from './fleet.js'
import { brakeOf, changedHosts } from './hosts.js'
import { plan } from './plan.js'
import { writePreflights } from './preflights.js'
import { writePlacement } from './reports.js'
import { pauseForRestore } from './restore.js'
import type { Deploying } from './types.js'

/** The leader's controller. It plans the roles that changed or wait on a timer, and writes the plan to the store. */
export class Scheduler implements Reconciler {
  static readonly watches = [
    ...processKinds,
    'lastword', // how an instance's last session ended
    'config',
    'changeset',
    'rollout',
    'secret',
    'host',
    'paused',
    'ability', // what a host's agent supports and allows
    'trial', // a preflight check of a program on a host
    'pin', // the host that has an instance's data
  ] as const
  /** Why instances wait, as of the newest plan. */
  waits: DeployPlan['waits'] = new Map()
  /** The roles that could be further apart, as of the newest plan of each. */
  crowded: DeployPlan['crowded'] = new Map()
  readonly #platform: Pick<Deploying, 'member' | 'clock' | 'quorum' | 'hostRule'>
  readonly #scope: Scope
  readonly #electedMs: number
  readonly #cache: FleetCache
  /** The roles to plan in the next round; undefined means all. */
  #due: Set<string> | undefined

  constructor(platform: Pick<Deploying, 'member' | 'clock' | 'quorum' | 'hostRule'>, scope: Scope) {
    this.#platform = platform
    this.#scope = scope
    this.#electedMs = platform.clock.monotonic()
    this.#cache = new FleetCache(platform.member.store, platform.hostRule)
  }

  changed(change: RecordChange): boolean {
    // A change set may fix a crashing process, whose role is already due.
    if (change.kind === 'changeset') return this.#due?.size !== 0
    const concerned = this.#cache.changed(change)
    if (concerned === 'all') this.#due = undefined
    else if (concerned) this.#due?.add(concerned.role)
    return concerned !== undefined
  }

  async reconcile(): Promise<number | undefined> {
    const { clock } = this.#platform
    const beganMs = clock.monotonic()
    const written = this.#scope.transact((tx) => this.#decide(tx))
    // Pause nine times as long as the planning took, so that planning takes at most a tenth of the leader's time.
    const pauseMs = Math.max(limits.schedulePauseMs, 9 * (clock.monotonic() - beganMs))
    await written
    await delay(clock, Math.min(limits.scheduleEveryMs, pauseMs), this.#scope.signal)
    return this.#due?.size === 0 ? undefined : limits.scheduleEveryMs
  }

  /**
   * Writes the first of these that has changed: host states, the brake (which stops replacements while many hosts are
   * silent), or placements. So each is decided only after the ones before it are committed.
   */
  #decide(tx: Tx): void {
    const { clock, quorum } = this.#platform
    const fleet = this.#cache.read(quorum.moment())
    for (const [name, host] of changedHosts(fleet)) writeHost(tx, fleet, name, host)
    if (tx.isEmpty) writeBrake(tx, fleet)
    if (!tx.isEmpty) return
    const next = plan(fleet, clock.monotonic() - this.#electedMs, this.#due)
    this.waits = next.waits
    const unplanned = [...this.crowded].filter(([role]) => this.#due?.has(role) === false)
    this.crowded = new Map([...unplanned, ...next.crowded])
    writePlan(tx, fleet, next)
    writeRestore(tx, fleet)
    writePreflights(tx, fleet, next.preflights, this.#due)
    // After a write the roles stay due, because the write may fail or contain only some of the steps.
    if (tx.isEmpty) this.#due = new Set([...Array.from(next.waits.keys(), roleOf), ...next.watched])
  }
}

const hostStateTexts: Readonly<Record<HostRecord['state'], string>> = {
  up: 'is up',
  'no agent': 'has no agent; its processes run on',
  silent: 'is silent',
  lost: 'is lost: its processes are replaced',
}

function writeHost(tx: Tx, { hosts }: Fleet, name: string, host: HostRecord): void {
  tx.set('host', name, host)
  const text = `host ${name} ${hostStateTexts[host.state]}`
  if (host.state !== hosts.get(name)?.state) tx.note({ kind: 'host', code: host.state, text, names: [name] })
}

function writeBrake(tx: Tx, fleet: Fleet): void {
  const { reason, hosts } = brakeOf(fleet)
  const { brake, nowMs } = fleet
  for (const [name, host] of fleet.hosts) if (hosts.includes(name)) tx.set('host', name, { ...host, braked: true })
  if (reason === brake?.reason) return
  tx.set('paused', 'brake', reason ? { v: 1, author: 'keeper', reason, wallMs: brake?.wallMs ?? nowMs } : undefined)
  const text = reason ? `the brake is on: ${reason}` : 'the brake is off'
  if (!reason || !brake) tx.note({ kind: 'host', code: 'brake', text })
}

function writePlan(tx: Tx, fleet: Fleet, { steps, lost }: DeployPlan): void {
  for (const [name, host] of fleet.hosts)
    if (lost.has(name) && host.state !== 'lost') writeHost(tx, fleet, name, { ...host, state: 'lost' })
  for (const [path, next] of firstOf([...steps], limits.placementsPerTxn)) {
    writePlacement(tx, path, next)
    // `tx.get` ignores this transaction's own writes, so it returns the placement from before the step.
    const { host = '', leaving } = tx.get('placement', path) ?? {}
    if (next && isBarred(fleet, host, roleOf(path))) noteMove(tx, path, `leaves ${host}`, next.why)
    else if (next?.movesTo && next.leaving && !leaving)
      noteMove(tx, path, `moves from ${next.host} to ${next.movesTo}`, next.why)
  }
  // A restore must not roll running processes back by itself. So their restarts are held, and a `paused` record named
  // `restore` asks the operator to lift the brakes.
  const isNewlyHeld = ([path, next]: [string, PlacementRecord | undefined]): boolean =>
    next?.isRestartHeld === true && !tx.get('placement', path)?.isRestartHeld
  if ([...steps].some(isNewlyHeld)) pauseForRestore(tx)
}

function noteMove(tx: Tx, path: string, what: string, reason: string): void {
  const text = `${instanceOf(path)} of ${roleOf(path)} ${what}`
  tx.note({ kind: 'host', code: 'move', text, reason, names: [instanceOf(path)], about: roleOf(path) })
}

/** Clears the pause `restore` once no process still runs a program or files that differ from the snapshot. */
function writeRestore(tx: Tx, { restore, instances }: Fleet): void {
  const isNeeded = (): boolean =>
    [...instances.values()]
      .flat()
      .some((one) => one.placement && (isKept(one.placement) || (one.placement.isRestartHeld && restartReasonOf(one))))
  if (!restore || !tx.isEmpty || isNeeded()) return
  // This read makes the transaction conflict with any concurrent change of a placement.
  tx.list('placement')
  tx.set('paused', 'restore', undefined)
}
