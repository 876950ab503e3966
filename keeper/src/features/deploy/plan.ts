/** The scheduler's decisions: from the fleet as it is to the next step of each name. Pure. */

import { Cron } from 'croner'
import { limits } from '../../base/limits.js'
import { currentRun, instanceOf, isUnmanaged } from '../../model/process.js'
import type { PlacementRecord } from '../../model/records/deploy.js'
import { isSilent } from '../../model/records/deploy.js'
import { programOf, roleDefaults } from '../../model/role.js'
import { type Fleet, isUp, type Name } from './fleet.js'
import { fits, type Role } from './roles.js'
import { Spread } from './spread.js'

export interface Plan {
  /** Path → its next placement; undefined removes it. Any part of them may be written without the rest. */
  readonly steps: Map<string, PlacementRecord | undefined>
  /** Path → why its next step waits. */
  readonly waits: Map<string, string>
  /** Hosts that lose processes for their silence. */
  readonly lost: Set<string>
}

type Placed = Name & { readonly placement: PlacementRecord }

/** A step that takes a process away. */
interface Disruption {
  readonly name: Placed
  readonly next: PlacementRecord
}

/** Plans all roles, or `only` some. `listeningMs` is how long this leader has led: a silent host has had so long to reach it. */
export function plan(fleet: Fleet, listeningMs = Number.POSITIVE_INFINITY, only?: ReadonlySet<string>): Plan {
  const result: Plan = { steps: new Map(), waits: new Map(), lost: new Set() }
  const load = new Map<string, number>()
  for (const { placement } of [...fleet.names.values()].flat())
    if (placement) load.set(placement.host, (load.get(placement.host) ?? 0) + 1)
  for (const [roleName, names] of fleet.names) {
    if (only && !only.has(roleName)) continue
    const role = fleet.roles.get(roleName)
    if (role) new RolePlanner(fleet, role, new Spread(fleet, role, load), result, listeningMs).plan(names)
    else for (const name of names) if (isPlaced(name)) planAbandoned(fleet, name, result)
  }
  if (!fleet.isPaused) return result
  for (const path of result.steps.keys()) result.waits.set(path, 'control is paused: keeper control resume')
  return { ...result, steps: new Map(), lost: new Set() }
}

const isPlaced = (name: Name): name is Placed => name.placement !== undefined

const hasEnded = (name: Name): boolean => ['stopped', 'done'].includes(currentRun(name)?.state ?? '')

/** Generations follow the wall clock, so that they also differ after a name was removed and placed again. */
const nextGeneration = (placement: PlacementRecord, nowMs: number, why: string): PlacementRecord => ({
  ...placement,
  generation: Math.max(placement.generation + 1, nowMs),
  wallMs: nowMs,
  why,
  restart: undefined,
})

/** Without its `deploy` a process runs on. Its name is forgotten when it has ended. */
function planAbandoned({ hosts, nowMs }: Fleet, name: Placed, { steps, waits }: Plan): void {
  const host = hosts.get(name.placement.host)
  const isLost = !host || (isSilent(host) && nowMs - host.sinceWallMs >= roleDefaults.hostLostMs)
  if (isLost || hasEnded(name)) steps.set(name.path, undefined)
  else
    waits.set(
      name.path,
      `its role has no deploy: it runs until it exits, or until keeper stop ${instanceOf(name.path)}`,
    )
}

class RolePlanner {
  readonly #fleet: Fleet
  readonly #role: Role
  readonly #spread: Spread
  readonly #plan: Plan
  readonly #listeningMs: number
  readonly #disruptions: Disruption[] = []

  constructor(fleet: Fleet, role: Role, spread: Spread, result: Plan, listeningMs: number) {
    this.#fleet = fleet
    this.#role = role
    this.#spread = spread
    this.#plan = result
    this.#listeningMs = listeningMs
  }

  plan(names: readonly Name[]): void {
    const wanted = names.slice(0, this.#role.count)
    for (const name of names.slice(this.#role.count)) if (isPlaced(name)) this.#remove(name)
    for (const name of wanted) {
      if (isPlaced(name) && this.#fleet.hosts.has(name.placement.host)) this.#keep(name)
      // Each choice looks at every host, and must not hold up the leader: the next round goes on.
      else if (this.#plan.steps.size < limits.placementsPerTxn) this.#place(name)
    }
    this.#disrupt(wanted)
  }

  #next({ placement }: Placed, why: string): PlacementRecord {
    return nextGeneration(placement, this.#fleet.nowMs, why)
  }

  #remove(name: Placed): void {
    const { path, placement } = name
    if (!this.#fleet.hosts.has(placement.host) || (placement.leaving && hasEnded(name)) || this.#isLost(name))
      this.#plan.steps.set(path, undefined)
    else if (!placement.leaving)
      this.#plan.steps.set(path, { ...this.#next(name, 'the count is smaller'), leaving: true })
  }

  #place({ path, placement, holder }: Name): void {
    const { nowMs } = this.#fleet
    const isRecent = (wallMs: number, times = 1): boolean => Math.abs(nowMs - wallMs) < times * limits.hostSettleMs
    const { candidates } = this.#spread
    // One host that comes and goes must not delay placing for ever.
    const isSettling =
      candidates.some(([, host]) => isRecent(host.sinceWallMs)) &&
      candidates.every(([, host]) => isRecent(host.sinceWallMs, 5))
    const host = isSettling ? '' : this.#spread.take(holder?.machine)
    if (host === '') this.#plan.waits.set(path, isSettling ? 'waits a moment for more agents' : this.#spread.lack)
    if (host === placement?.host) return
    const job = this.#role.schedule && (placement?.job ?? { isDue: false, afterWallMs: nowMs })
    const generation = Math.max((placement?.generation ?? 0) + 1, nowMs)
    const release = this.#role.meantFor(instanceOf(path))
    this.#plan.steps.set(path, { v: 1, host, generation, wallMs: nowMs, why: 'it was placed anew', ...release, job })
  }

  /** Has the name's host been silent for `hostLost`? Says why not, for a silent one. */
  #isLost({ path, placement }: Placed): boolean {
    const { hosts, nowMs, brake } = this.#fleet
    const host = hosts.get(placement.host)
    if (!host || !isSilent(host)) return false
    const { hostLostMs } = this.#role
    const graceMs = Math.min(hostLostMs, limits.sessionTtlMs) - this.#listeningMs
    // To drain a silent host is to say that it will not be back.
    const leftMs = host.drained ? 0 : Math.max(host.sinceWallMs + hostLostMs - nowMs, graceMs)
    const wait = (why: string): false => {
      this.#plan.waits.set(path, `host ${placement.host} is silent: ${why}`)
      return false
    }
    if (brake && !host.drained) return wait('the brake is on, so nothing is replaced')
    if (leftMs > 0) return wait(`it is given up in ${Math.ceil(leftMs / 1_000)} s`)
    if (this.#spread.candidates.length === 0) return wait(this.#spread.lack)
    this.#plan.lost.add(placement.host)
    return true
  }

  #keep(name: Placed): void {
    const { path, placement } = name
    const { steps, waits } = this.#plan
    const host = this.#fleet.hosts.get(placement.host)
    const isAtHome = host !== undefined && fits(this.#role, placement.host, host)
    const isIdleJobAstray = placement.job?.isDue === false && (host?.state !== 'up' || !isAtHome)
    if (isIdleJobAstray || (placement.leaving && hasEnded(name)) || this.#isLost(name))
      steps.set(path, { ...placement, host: '', leaving: undefined })
    else if (host?.state === 'no agent') waits.set(path, `the agent of ${placement.host} is not there`)
    else if (host?.state !== 'up' || placement.leaving) return
    else if (this.#role.schedule && placement.job) this.#keepJob(name, this.#role.schedule, placement.job)
    else if (!isAtHome && this.#spread.candidates.length > 0) {
      const why = host.drained ? `host ${placement.host} is drained` : `host ${placement.host} no longer fits its role`
      this.#disruptions.push({ name, next: { ...this.#next(name, why), leaving: true } })
    } else {
      if (!isAtHome) waits.set(path, `it cannot leave ${placement.host}: ${this.#spread.lack}`)
      this.#update(name)
    }
  }

  #update(name: Placed): void {
    const { path, placement } = name
    const { schedule, isRolloutPaused } = this.#role
    const release = this.#role.meantFor(instanceOf(path))
    const isOther = programOf(release.program) !== programOf(placement.program) || !schedule !== !placement.job
    const job = schedule && { isDue: false, afterWallMs: this.#fleet.nowMs }
    if (isOther && !isRolloutPaused)
      this.#disruptions.push({
        name,
        next: { ...this.#next(name, `r${release.revision} has another program`), ...release, job },
      })
    else if (!isOther && release.revision !== placement.revision)
      this.#plan.steps.set(path, { ...placement, ...release })
    else if (placement.restart !== undefined)
      this.#disruptions.push({ name, next: this.#next(name, placement.restart) })
    else if (isOther) this.#plan.waits.set(path, 'the rollout of its new program is paused')
  }

  /** A job is never interrupted. The firings during a run are skipped, and so are those while it is stopped. */
  #keepJob(
    name: Placed,
    { cron, timeZone }: NonNullable<Role['schedule']>,
    job: NonNullable<PlacementRecord['job']>,
  ): void {
    const { path, placement, stopped } = name
    const { steps, waits } = this.#plan
    const afterWallMs = this.#fleet.nowMs
    const release = this.#role.meantFor(instanceOf(path))
    const rest = (): unknown =>
      steps.set(path, { ...placement, restart: undefined, job: { isDue: false, afterWallMs } })
    const firing = nextFiring(cron, timeZone, job.afterWallMs)
    const isTime = !job.isDue && typeof firing === 'number' && firing <= afterWallMs
    // A new schedule counts from now, or it would fire for a time that has passed.
    if (release.revision !== placement.revision)
      steps.set(path, { ...placement, ...release, job: { ...job, afterWallMs } })
    else if ((isTime || placement.restart !== undefined) && !stopped)
      steps.set(path, {
        ...this.#next(name, placement.restart ?? 'its time has come'),
        job: { isDue: true, afterWallMs },
      })
    else if (isTime || (job.isDue && hasEnded(name))) rest()
    else if (!job.isDue)
      waits.set(path, typeof firing === 'number' ? `runs at ${new Date(firing).toISOString()}` : firing)
  }

  /** A process that only reconnects is missing, but may still serve: all of a host do so when it returns. */
  #isUnhealthy(name: Placed): boolean {
    const { placement, holder, life, stopped } = name
    const hostUpMs = this.#fleet.nowMs - (this.#fleet.hosts.get(placement.host)?.sinceWallMs ?? 0)
    if (stopped || currentRun(name)?.state !== 'running' || life?.reason !== undefined) return true
    return !holder && hostUpMs > limits.sessionTtlMs
  }

  /** One budget for moves, new programs and restarts. Moves go first; standbys go before the holders of slots. */
  #disrupt(names: readonly Name[]): void {
    const { away, hasSlots } = this.#role
    const missing = new Set(names.filter((name) => !isUp(name, this.#fleet.hosts)))
    const holds = ({ life }: Name): boolean =>
      hasSlots && life !== undefined && life.state !== 'standby' && life.epoch !== undefined
    const rank = ({ name, next }: Disruption): number => (next.leaving ? 0 : 2) + Number(holds(name))
    const due = new Set<Name>(this.#disruptions.map(({ name }) => name))
    const standbys = names.filter((name) => !holds(name) && !missing.has(name) && !due.has(name))
    let spare = standbys.length - [...missing].filter(holds).length
    for (const { name, next } of this.#disruptions.sort((a, b) => rank(a) - rank(b))) {
      const isFree = isUnmanaged(name) || (missing.has(name) && (missing.size <= away || this.#isUnhealthy(name)))
      const lacksSuccessor = holds(name) && spare <= 0 && missing.size > 0
      if (!isFree && (missing.size >= away || lacksSuccessor)) {
        const [first] = missing
        const others = missing.size > 1 ? ` and ${missing.size - 1} more` : ''
        this.#plan.waits.set(
          name.path,
          `${next.why}: waits for ${instanceOf(first?.path ?? '')}${others} to be up (away: ${away})`,
        )
        continue
      }
      if (!isFree && holds(name)) spare--
      missing.add(name)
      this.#plan.steps.set(name.path, next)
    }
  }
}

/** The time, or why there is none. */
function nextFiring(cron: string, timezone: string, afterWallMs: number): number | string {
  try {
    return (
      new Cron(cron, { mode: '5-part', timezone }).nextRun(new Date(afterWallMs))?.getTime() ?? 'deploy.at never fires'
    )
  } catch (thrown) {
    return `deploy.at: ${(thrown as Error).message}`
  }
}
