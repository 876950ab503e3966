/** The scheduler's decisions: computes the next step of each instance from the current fleet. Pure. */

import type { Program } from '@keeper/agent'
import { limits } from '../../base/limits.js'
import { type Health, NOT_CHECKED } from '../../model/health.js'
import { endOf } from '../../model/job.js'
import { currentRun, instanceOf } from '../../model/process.js'
import type { PlacementRecord } from '../../model/records/deploy.js'
import { isFromBeforeRestore, isKept, isSilent, NOT_ADMITTED, UNHEALTHY_FOR } from '../../model/records/deploy.js'
import { programOf, roleDefaults } from '../../model/role.js'
import { type Disruption, spendBudget, type Wait } from './budget.js'
import { HostChecks } from './checks.js'
import { type DeployedInstance, type Fleet, hasEnded, healthIn, isBarred, type Placed } from './fleet.js'
import { jobFor, planJob } from './jobs.js'
import { Moves } from './moves.js'
import { moveAdvice } from './pins.js'
import type { Role } from './roles.js'
import { type Load, loadsOf, Spread } from './spread.js'

export interface Plan {
  /** The next placement of each instance, by path; undefined removes it. Any subset may be written on its own. */
  readonly steps: Map<string, PlacementRecord | undefined>
  /** By instance path: why the next step must wait. */
  readonly waits: Map<string, Wait>
  /** Roles to plan again on a timer, although none of their instances waits. */
  readonly watched: Set<string>
  /** The silent hosts whose processes this plan replaces. */
  readonly lost: Set<string>
  /** The preflight checks of programs that instances wait for, by record path. */
  readonly preflights: ReadonlyMap<string, Program>
}

/** Plans all roles, or those in `only`. `leaderForMs` is the leader's time in office: agents need time to reach it. */
export function plan(fleet: Fleet, leaderForMs = Number.POSITIVE_INFINITY, only?: ReadonlySet<string>): Plan {
  const [loads, checks] = [loadsOf(fleet), new HostChecks(fleet)]
  const result: Plan = {
    steps: new Map(),
    waits: new Map(),
    watched: new Set(),
    lost: new Set(),
    preflights: checks.neededPreflights,
  }
  const evictions: Plan['steps'] = new Map()
  for (const [roleName, instances] of fleet.instances) {
    if (only && !only.has(roleName)) continue
    const role = fleet.roles.get(roleName)
    const barred = instances.filter(isPlaced).filter(({ placement }) => isBarred(fleet, placement.host, roleName))
    for (const instance of barred) evictions.set(instance.path, role && evicted(instance, fleet.nowMs))
    if (barred.length > 0) continue
    if (role) new RolePlanner(fleet, role, { loads, checks }, result, leaderForMs).plan(instances)
    else for (const instance of instances) if (isPlaced(instance)) planAbandoned(fleet, instance, result)
  }
  if (!fleet.isPaused) return { ...result, steps: new Map([...evictions, ...result.steps]) }
  for (const path of result.steps.keys()) result.waits.set(path, { why: 'control is paused: keeper control resume' })
  return { ...result, steps: evictions, lost: new Set() }
}

/**
 * Removes an instance from a host that the access file bars. This revokes the instance's credential at once. The
 * eviction ignores the restart budget and a pause, and does not wait for the untrusted host to report a drain.
 */
function evicted(instance: Placed, nowMs: number): PlacementRecord {
  const { placement } = instance
  const why = `the access file keeps its role off ${placement.host}`
  const job = placement.job?.isDue
    ? { ...placement.job, isDue: false, run: undefined, last: endOf(instance, 'stopped', why, nowMs) }
    : placement.job
  return { ...placement, host: '', wallMs: nowMs, why, job, leaving: undefined, movesTo: undefined }
}

const isPlaced = (instance: DeployedInstance): instance is Placed => instance.placement !== undefined

/** Generations follow the wall clock, so that they also differ after an instance was removed and placed again. */
const nextGeneration = (placement: PlacementRecord, nowMs: number, why: string): PlacementRecord => ({
  ...placement,
  generation: Math.max(placement.generation + 1, nowMs),
  wallMs: nowMs,
  why,
  restart: undefined,
  claimedWallMs: undefined,
  isRestartHeld: undefined,
})

/** A process whose role has lost `deploy` keeps running. Its placement is removed when it has exited. */
function planAbandoned({ hosts, nowMs }: Fleet, instance: Placed, { steps, waits }: Plan): void {
  const host = hosts.get(instance.placement.host)
  const isLost = !host || (isSilent(host) && nowMs - host.sinceWallMs >= roleDefaults.hostLostMs)
  if (isLost || hasEnded(instance)) steps.set(instance.path, undefined)
  else
    waits.set(instance.path, {
      why: `${instance.placement.stray ? 'the restored snapshot does not deploy its role' : 'its role has no deploy'}: it runs until it exits, or until keeper stop ${instanceOf(instance.path)}`,
    })
}

/** What the roles of one plan share. */
interface Shared {
  readonly loads: Map<string, Load>
  readonly checks: HostChecks
}

class RolePlanner {
  readonly #fleet: Fleet
  readonly #role: Role
  readonly #spread: Spread
  readonly #moves: Moves
  readonly #plan: Plan
  readonly #leaderForMs: number
  readonly #disruptions: Disruption[] = []
  /** The health of the role's wanted instances. */
  readonly #healths = new Map<DeployedInstance, Health>()
  /** If true, nothing restarts for ill health: the cause is likely external, such as a database that is down. */
  #areMostUnhealthy = false

  constructor(fleet: Fleet, role: Role, { loads, checks }: Shared, result: Plan, leaderForMs: number) {
    this.#fleet = fleet
    this.#role = role
    this.#spread = new Spread(fleet, role, loads, checks)
    this.#moves = new Moves(fleet, role, this.#spread, checks, leaderForMs)
    this.#plan = result
    this.#leaderForMs = leaderForMs
  }

  plan(instances: readonly DeployedInstance[]): void {
    const wanted = instances.slice(0, this.#role.count)
    for (const instance of wanted) this.#healths.set(instance, this.#healthOf(instance))
    // `unknown` counts too: processes that hang together are detected one by one, and are unknown until then.
    const unhealthy = [...this.#healths.values()].filter(
      ({ state }) => state === 'unhealthy' || state === 'unknown',
    ).length
    this.#areMostUnhealthy = wanted.length >= 3 && unhealthy > wanted.length / 2
    for (const instance of instances.slice(this.#role.count)) if (isPlaced(instance)) this.#remove(instance)
    for (const instance of wanted) {
      if (isPlaced(instance) && this.#stepsAsJob(instance)) continue
      if (isPlaced(instance) && this.#fleet.hosts.has(instance.placement.host)) this.#keep(instance)
      // Each choice scans every host. Bound the work of one round, so that it does not block the leader.
      else if (this.#plan.steps.size < limits.placementsPerTxn) this.#place(instance)
    }
    for (const [{ instance, next }, wait] of spendBudget(this.#role, this.#healths, this.#disruptions))
      if (wait) this.#plan.waits.set(instance.path, { ...wait, cause: wait.why, why: `${next.why}: ${wait.why}` })
      else this.#plan.steps.set(instance.path, next)
  }

  #healthOf(instance: DeployedInstance): Health {
    const health = healthIn(this.#fleet, instance)
    // The snapshot's records may describe a process that is gone.
    if (instance.placement && isFromBeforeRestore(instance.placement, this.#fleet.storeEpoch ?? 1))
      return { state: 'unknown', reason: 'its agent has not reported since the restore', sinceMs: 0 }
    const isUnjoined = this.#role.mustJoin && health.reason === NOT_CHECKED
    if (!isUnjoined) return health
    const isLate = this.#fleet.nowMs - health.sinceMs > this.#role.startMs
    return {
      ...health,
      reason: 'it has not joined',
      ...(isLate ? { state: 'unhealthy', cause: 'late' } : { state: 'starting' }),
    }
  }

  #wait({ path }: DeployedInstance, why: string, isBlocked = false): void {
    this.#plan.waits.set(path, { why, isBlocked })
  }

  /** After a restore an instance is frozen until its agent has reported, and then until an operator releases it. */
  #isFrozenByRestore(instance: Placed, what: string): boolean {
    const { storeEpoch = 1, restore } = this.#fleet
    const isKnown = !isFromBeforeRestore(instance.placement, storeEpoch)
    const isDeferred = !isKnown || (restore !== undefined && isKept(instance.placement) && !hasEnded(instance))
    if (isDeferred)
      this.#wait(
        instance,
        isKnown ? `${what} keeper control lift-brakes` : 'waits for its agent after the restore',
        isKnown,
      )
    return isDeferred
  }

  #next(instance: Placed, why: string): PlacementRecord {
    const wasCrashing = this.#healths.get(instance)?.cause === 'crashing' || undefined
    return { ...nextGeneration(instance.placement, this.#fleet.nowMs, why), wasCrashing }
  }

  #remove(instance: Placed): void {
    const { path, placement } = instance
    if (!this.#fleet.hosts.has(placement.host) || (placement.leaving && hasEnded(instance)) || this.#isLost(instance))
      this.#plan.steps.set(path, undefined)
    else if (
      !placement.leaving &&
      !this.#isFrozenByRestore(instance, `the restored snapshot does not know it: keeper stop ${instanceOf(path)}, or`)
    )
      this.#plan.steps.set(path, {
        ...this.#next(instance, 'the count is smaller'),
        leaving: true,
        job: jobFor(this.#fleet, this.#role),
      })
  }

  #place(instance: DeployedInstance): void {
    const { path, placement } = instance
    const { nowMs, storeEpoch = 1 } = this.#fleet
    const choice = this.#moves.place(instance)
    const { host } = choice
    if ('why' in choice) this.#wait(instance, choice.why)
    // `keeper status` reads the reason from the placement.
    const why = 'why' in choice && choice.why === NOT_ADMITTED ? NOT_ADMITTED : 'it was placed anew'
    if (host === placement?.host) {
      if ((why === NOT_ADMITTED) !== (placement.why === NOT_ADMITTED)) this.#plan.steps.set(path, { ...placement, why })
      return
    }
    const job = jobFor(this.#fleet, this.#role, placement)
    const generation = Math.max((placement?.generation ?? 0) + 1, nowMs)
    const release = this.#role.releaseFor(instanceOf(path))
    this.#plan.steps.set(path, {
      v: 1,
      host,
      generation,
      wallMs: nowMs,
      why,
      ...release,
      // A crash loop has not ended before the process has stayed up on its next host.
      wasCrashing: placement?.movesTo === undefined ? undefined : placement.wasCrashing,
      failedOn: programOf(release.program) === programOf(placement?.program) ? placement?.failedOn : undefined,
      job,
      ...(storeEpoch > 1 && { storeEpoch }),
    })
  }

  /** Has the instance's host been silent for `hostLost`? For a silent host that is not lost yet, records the wait. */
  #isLost(instance: Placed): boolean {
    const { placement } = instance
    const { hosts, nowMs, brake } = this.#fleet
    const host = hosts.get(placement.host)
    if (!host || !isSilent(host)) return false
    const { hostLostMs } = this.#role
    const graceMs = Math.min(hostLostMs, limits.sessionTtlMs) - this.#leaderForMs
    // Draining a silent host, or moving the instance's data, declares that the host will not return.
    const isGivenUp = host.drained !== undefined || (this.#moves.pinOf(instance) ?? placement.host) !== placement.host
    const leftMs = isGivenUp ? 0 : Math.max(host.sinceWallMs + hostLostMs - nowMs, graceMs)
    const wait = (why: string): false => {
      this.#wait(instance, `host ${placement.host} is silent: ${why}`)
      return false
    }
    if (brake && !isGivenUp) return wait('the brake is on, so nothing is replaced')
    if (leftMs > 0) return wait(`it is given up in ${Math.ceil(leftMs / 1_000)} s`)
    if (this.#spread.candidates.length === 0) return wait(this.#spread.whyNoCandidates)
    this.#plan.lost.add(placement.host)
    return true
  }

  #keep(instance: Placed): void {
    const { path, placement } = instance
    const { steps } = this.#plan
    const host = this.#fleet.hosts.get(placement.host)
    const whyLeave = this.#moves.whyLeave(instance)
    const isPinned = this.#moves.isPinnedHere(instance)
    // A job between runs leaves a host that is down or unfit. Clearing `host` makes a later round choose another.
    const mustIdleJobMove =
      placement.job?.isDue === false && ((host?.state !== 'up' && !isPinned) || !this.#moves.mayRunJob(instance))
    if (isPinned && isSilent(host))
      this.#wait(
        instance,
        `host ${placement.host} is silent, and has its data: start its agent, or ${moveAdvice(path)}`,
      )
    else if (mustIdleJobMove || (placement.leaving && hasEnded(instance)) || this.#isLost(instance))
      steps.set(path, { ...placement, host: '', leaving: undefined })
    else if (host?.state === 'no agent') this.#wait(instance, `the agent of ${placement.host} is not there`)
    else if (host?.state !== 'up' || placement.leaving) return
    else if (
      !this.#hasWantedProgram(instance) &&
      this.#isFrozenByRestore(instance, 'it keeps the program that the restore found:')
    )
      return
    else if (this.#role.schedule && placement.job) return
    else if (whyLeave === undefined) this.#update(instance)
    else {
      const choice = this.#moves.elsewhere(instance)
      if (!('why' in choice)) this.#move(instance, { why: whyLeave, movesTo: choice.host })
      else if (choice.isPending) this.#wait(instance, `${whyLeave}: ${choice.why}`)
      else {
        this.#wait(instance, `it cannot leave ${placement.host}: ${choice.why}`)
        this.#update(instance)
      }
    }
  }

  #move(instance: Placed, { why, ...more }: Pick<PlacementRecord, 'why' | 'movesTo' | 'failedOn'>): void {
    this.#disruptions.push({ instance, next: { ...this.#next(instance, why), ...more, leaving: true } })
  }

  /** Schedules a restart with `next` if the host can run it, or else a move. If no host can, nothing stops. */
  #replace(instance: Placed, next: PlacementRecord): void {
    const { path, placement } = instance
    const verdict = this.#moves.check(instance, next)
    if (verdict.state === 'able') this.#disruptions.push({ instance, next })
    else if (verdict.state === 'pending') this.#wait(instance, `${next.why}: waits for ${placement.host} to check it`)
    else {
      const fault = `${placement.host} cannot run r${next.revision}: ${verdict.why}`
      const choice = this.#moves.elsewhere(instance)
      if (!('why' in choice)) this.#move(instance, { why: fault, movesTo: choice.host })
      else if (choice.isPending) this.#wait(instance, `${fault} · ${choice.why}`)
      else this.#plan.waits.set(path, { why: `${fault} · ${choice.why}`, isBlocked: true, fault })
    }
  }

  #hasWantedProgram({ path, placement }: Placed): boolean {
    const { program } = this.#role.releaseFor(instanceOf(path))
    const isKnown = !isFromBeforeRestore(placement, this.#fleet.storeEpoch ?? 1)
    const [isJob, wasJob] = [Boolean(this.#role.schedule), Boolean(placement.job)]
    return isKnown && programOf(program) === programOf(placement.program) && isJob === wasJob
  }

  #update(instance: Placed): void {
    const { path, placement } = instance
    const { isRolloutPaused } = this.#role
    const release = this.#role.releaseFor(instanceOf(path))
    const needsNewProgram = !this.#hasWantedProgram(instance)
    const job = jobFor(this.#fleet, this.#role)
    const restartFor = currentRun(instance)?.restartFor
    if (needsNewProgram && !isRolloutPaused) {
      // The old process keeps its configs until it exits.
      const keptRevision = placement.keptRevision === release.revision ? undefined : placement.keptRevision
      const next = this.#next(instance, `r${release.revision} has another program`)
      this.#replace(instance, { ...next, ...release, job, keptRevision, stray: undefined, failedOn: undefined })
    } else if (!needsNewProgram && (release.revision !== placement.revision || isKept(placement)))
      this.#plan.steps.set(path, { ...placement, ...release, keptRevision: undefined, stray: undefined })
    else if (
      restartFor &&
      this.#fleet.nowMs - (placement.claimedWallMs ?? Number.NEGATIVE_INFINITY) < limits.restoredFilesMs
    )
      this.#plan.steps.set(path, { ...placement, claimedWallMs: undefined, isRestartHeld: true })
    else if (restartFor && placement.isRestartHeld && this.#fleet.restore && placement.restart === undefined)
      this.#wait(instance, `${restartFor}: it keeps the files that the restore found: keeper control lift-brakes`, true)
    else {
      const why = placement.restart ?? (isRolloutPaused ? undefined : restartFor) ?? this.#reasonToRestart(instance)
      if (why !== undefined) this.#replace(instance, this.#next(instance, why))
      else if (needsNewProgram) this.#wait(instance, 'the rollout of its new program is paused')
      else if (restartFor) this.#wait(instance, `${restartFor}: the rollout is paused`)
      else this.#relocate(instance)
    }
  }

  #relocate(instance: Placed): void {
    const relocation = this.#moves.relocationOf(instance, this.#healths)
    if (!relocation) return
    this.#plan.watched.add(this.#role.name)
    if ('why' in relocation) this.#move(instance, relocation)
    else if (relocation.wait) this.#wait(instance, relocation.wait)
  }

  /** Why an unhealthy process should restart: a config change may fix it, or `restartAfter` has passed. */
  #reasonToRestart(instance: Placed): string | undefined {
    const { nowMs } = this.#fleet
    const { restartAfterMs } = this.#role
    const [health, run] = [this.#healths.get(instance), currentRun(instance)]
    if (!health || !run || health.state === 'healthy' || health.state === 'stopped') return undefined
    if (run.state === 'failed' || (run.state === 'backoff' && run.restarts >= limits.longBackoffExits)) {
      this.#plan.watched.add(this.#role.name)
      const triedMs = run.state === 'failed' ? 0 : run.sinceWallMs - (run.exits.at(-1)?.ageMs ?? 0)
      const isChanged = this.#role.isChangedSince(
        instanceOf(instance.path),
        Math.max(triedMs, instance.placement.wallMs),
      )
      return isChanged ? 'its configs have changed' : undefined
    }
    if (restartAfterMs === undefined) return undefined
    this.#plan.watched.add(this.#role.name)
    // The agent itself restarts a process that exits.
    if (health.state !== 'unhealthy' || health.cause === 'crashing' || run.pid === 0) return undefined
    const beganMs = Math.max(health.sinceMs + (health.cause === 'late' ? this.#role.startMs : 0), run.sinceWallMs)
    // A restart would erase the failure that the rollout needs to see in order to revert.
    const rolloutGraceMs = this.#role.isReachedByRollout(instanceOf(instance.path))
      ? Math.max(this.#role.startMs, limits.launchMsMin) + limits.rolloutAlikeMs
      : 0
    // Wait for the probes of the other processes, which may be about to fail too.
    const othersMs = health.cause === 'probe' && this.#role.count >= 3 ? limits.rolloutAlikeMs : 0
    const leftMs = beganMs + Math.max(restartAfterMs, rolloutGraceMs, othersMs) - nowMs
    if (this.#areMostUnhealthy)
      this.#wait(instance, 'most of the role is unhealthy or unknown, so restartAfter restarts none')
    else if (leftMs > 0) this.#wait(instance, `restarts in ${Math.ceil(leftMs / 1_000)} s`)
    else return `${UNHEALTHY_FOR} ${restartAfterMs / 1_000} s: ${health.reason}`
    return undefined
  }

  /** Plans a job's run, and returns true if it took a step. Otherwise the rules for all instances apply. */
  #stepsAsJob(instance: Placed): boolean {
    if (!instance.placement.job) return false
    const { next, wait } = planJob(this.#fleet, this.#role, instance, {
      fitsHost: this.#moves.mayRunJob(instance),
      isLost: () => !this.#moves.isPinnedHere(instance) && this.#isLost(instance),
      whyNoHost: () => {
        const choice = this.#moves.place(instance)
        return 'why' in choice ? choice.why : 'no host took it in time'
      },
      nextGeneration: (why) => this.#next(instance, why),
    })
    this.#plan.watched.add(this.#role.name)
    if (next) this.#plan.steps.set(instance.path, next)
    else if (wait) this.#wait(instance, wait)
    return next !== undefined
  }
}
