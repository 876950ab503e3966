/** The scheduler's decisions: from the fleet as it is to the next step of each name. Pure. */

import type { Program } from '@keeper/agent'
import { limits } from '../../base/limits.js'
import { type Health, NOT_CHECKED } from '../../model/health.js'
import { endOf } from '../../model/job.js'
import { currentRun, instanceOf } from '../../model/process.js'
import type { PlacementRecord } from '../../model/records/deploy.js'
import { isFromBeforeRestore, isKept, isSilent, NOT_ADMITTED, UNHEALTHY_FOR } from '../../model/records/deploy.js'
import { programOf, roleDefaults } from '../../model/role.js'
import { type Disruption, spend, type Wait } from './budget.js'
import { HostChecks } from './checks.js'
import { type Fleet, hasEnded, healthIn, isBarred, type Name, type Placed } from './fleet.js'
import { jobFor, planJob } from './jobs.js'
import { Moves } from './moves.js'
import { moveAdvice } from './pins.js'
import type { Role } from './roles.js'
import { type Load, loadsOf, Spread } from './spread.js'

export interface Plan {
  /** Path → its next placement; undefined removes it. Any part of them may be written without the rest. */
  readonly steps: Map<string, PlacementRecord | undefined>
  /** Path → why its next step waits. */
  readonly waits: Map<string, Wait>
  /** Roles whose next step may come by time alone, though no name waits. */
  readonly watched: Set<string>
  /** Hosts that lose processes for their silence. */
  readonly lost: Set<string>
  /** The trials that names wait for, by their path. */
  readonly trials: ReadonlyMap<string, Program>
}

/** Plans all roles, or `only` some. `listeningMs` is how long this leader has led: a silent host has had so long to reach it. */
export function plan(fleet: Fleet, listeningMs = Number.POSITIVE_INFINITY, only?: ReadonlySet<string>): Plan {
  const [loads, checks] = [loadsOf(fleet), new HostChecks(fleet)]
  const result: Plan = { steps: new Map(), waits: new Map(), watched: new Set(), lost: new Set(), trials: checks.asked }
  const evictions: Plan['steps'] = new Map()
  for (const [roleName, names] of fleet.names) {
    if (only && !only.has(roleName)) continue
    const role = fleet.roles.get(roleName)
    const barred = names.filter(isPlaced).filter(({ placement }) => isBarred(fleet, placement.host, roleName))
    for (const name of barred) evictions.set(name.path, role && evicted(name, fleet.nowMs))
    if (barred.length > 0) continue
    if (role) new RolePlanner(fleet, role, { loads, checks }, result, listeningMs).plan(names)
    else for (const name of names) if (isPlaced(name)) planAbandoned(fleet, name, result)
  }
  if (!fleet.isPaused) return { ...result, steps: new Map([...evictions, ...result.steps]) }
  for (const path of result.steps.keys()) result.waits.set(path, { why: 'control is paused: keeper control resume' })
  return { ...result, steps: evictions, lost: new Set() }
}

/**
 * The access file keeps the role off its host. The name leaves at once, which ends its credential: neither `away` nor a pause
 * holds it, and the word of that host about a drain counts for nothing.
 */
function evicted(name: Placed, nowMs: number): PlacementRecord {
  const { placement } = name
  const why = `the access file keeps its role off ${placement.host}`
  const job = placement.job?.isDue
    ? { ...placement.job, isDue: false, run: undefined, last: endOf(name, 'stopped', why, nowMs) }
    : placement.job
  return { ...placement, host: '', wallMs: nowMs, why, job, leaving: undefined, movesTo: undefined }
}

const isPlaced = (name: Name): name is Placed => name.placement !== undefined

/** Generations follow the wall clock, so that they also differ after a name was removed and placed again. */
const nextGeneration = (placement: PlacementRecord, nowMs: number, why: string): PlacementRecord => ({
  ...placement,
  generation: Math.max(placement.generation + 1, nowMs),
  wallMs: nowMs,
  why,
  restart: undefined,
  claimedWallMs: undefined,
  isRestartHeld: undefined,
})

/** Without its `deploy` a process runs on. Its name is forgotten when it has ended. */
function planAbandoned({ hosts, nowMs }: Fleet, name: Placed, { steps, waits }: Plan): void {
  const host = hosts.get(name.placement.host)
  const isLost = !host || (isSilent(host) && nowMs - host.sinceWallMs >= roleDefaults.hostLostMs)
  if (isLost || hasEnded(name)) steps.set(name.path, undefined)
  else
    waits.set(name.path, {
      why: `${name.placement.stray ? 'the restored snapshot does not deploy its role' : 'its role has no deploy'}: it runs until it exits, or until keeper stop ${instanceOf(name.path)}`,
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
  readonly #listeningMs: number
  readonly #disruptions: Disruption[] = []
  /** Of the names that the role shall have. */
  readonly #healths = new Map<Name, Health>()
  /** Restarts cure nothing then: the cause lies outside, as a database that is down. */
  #areMostUnhealthy = false

  constructor(fleet: Fleet, role: Role, { loads, checks }: Shared, result: Plan, listeningMs: number) {
    this.#fleet = fleet
    this.#role = role
    this.#spread = new Spread(fleet, role, loads, checks)
    this.#moves = new Moves(fleet, role, this.#spread, checks, listeningMs)
    this.#plan = result
    this.#listeningMs = listeningMs
  }

  plan(names: readonly Name[]): void {
    const wanted = names.slice(0, this.#role.count)
    for (const name of wanted) this.#healths.set(name, this.#healthOf(name))
    // Processes that hang together are found out one by one, and are unknown before that.
    const unhealthy = [...this.#healths.values()].filter(
      ({ state }) => state === 'unhealthy' || state === 'unknown',
    ).length
    this.#areMostUnhealthy = wanted.length >= 3 && unhealthy > wanted.length / 2
    for (const name of names.slice(this.#role.count)) if (isPlaced(name)) this.#remove(name)
    for (const name of wanted) {
      if (isPlaced(name) && this.#stepsAsJob(name)) continue
      if (isPlaced(name) && this.#fleet.hosts.has(name.placement.host)) this.#keep(name)
      // Each choice looks at every host, and must not hold up the leader: the next round goes on.
      else if (this.#plan.steps.size < limits.placementsPerTxn) this.#place(name)
    }
    for (const [{ name, next }, wait] of spend(this.#role, this.#healths, this.#disruptions))
      if (wait) this.#plan.waits.set(name.path, { ...wait, cause: wait.why, why: `${next.why}: ${wait.why}` })
      else this.#plan.steps.set(name.path, next)
  }

  #healthOf(name: Name): Health {
    const health = healthIn(this.#fleet, name)
    // The snapshot's records may tell of a process that is gone.
    if (name.placement && isFromBeforeRestore(name.placement, this.#fleet.storeEpoch ?? 1))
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

  #wait({ path }: Name, why: string, isBlocked = false): void {
    this.#plan.waits.set(path, { why, isBlocked })
  }

  /** After a restore a name stays as it is: until its agent has said what runs, and then until an operator lets it go. */
  #isHeld(name: Placed, what: string): boolean {
    const { storeEpoch = 1, restore } = this.#fleet
    const isKnown = !isFromBeforeRestore(name.placement, storeEpoch)
    const isHeld = !isKnown || (restore !== undefined && isKept(name.placement) && !hasEnded(name))
    if (isHeld)
      this.#wait(
        name,
        isKnown ? `${what} keeper control lift-brakes` : 'waits for its agent after the restore',
        isKnown,
      )
    return isHeld
  }

  #next(name: Placed, why: string): PlacementRecord {
    const wasCrashing = this.#healths.get(name)?.cause === 'crashing' || undefined
    return { ...nextGeneration(name.placement, this.#fleet.nowMs, why), wasCrashing }
  }

  #remove(name: Placed): void {
    const { path, placement } = name
    if (!this.#fleet.hosts.has(placement.host) || (placement.leaving && hasEnded(name)) || this.#isLost(name))
      this.#plan.steps.set(path, undefined)
    else if (
      !placement.leaving &&
      !this.#isHeld(name, `the restored snapshot does not know it: keeper stop ${instanceOf(path)}, or`)
    )
      this.#plan.steps.set(path, {
        ...this.#next(name, 'the count is smaller'),
        leaving: true,
        job: jobFor(this.#fleet, this.#role),
      })
  }

  #place(name: Name): void {
    const { path, placement } = name
    const { nowMs, storeEpoch = 1 } = this.#fleet
    const choice = this.#moves.place(name)
    const { host } = choice
    if ('why' in choice) this.#wait(name, choice.why)
    // `keeper status` reads the reason from the placement.
    const why = 'why' in choice && choice.why === NOT_ADMITTED ? NOT_ADMITTED : 'it was placed anew'
    if (host === placement?.host) {
      if ((why === NOT_ADMITTED) !== (placement.why === NOT_ADMITTED)) this.#plan.steps.set(path, { ...placement, why })
      return
    }
    const job = jobFor(this.#fleet, this.#role, placement)
    const generation = Math.max((placement?.generation ?? 0) + 1, nowMs)
    const release = this.#role.meantFor(instanceOf(path))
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

  /** Has the name's host been silent for `hostLost`? Says why not, for a silent one. */
  #isLost(name: Placed): boolean {
    const { placement } = name
    const { hosts, nowMs, brake } = this.#fleet
    const host = hosts.get(placement.host)
    if (!host || !isSilent(host)) return false
    const { hostLostMs } = this.#role
    const graceMs = Math.min(hostLostMs, limits.sessionTtlMs) - this.#listeningMs
    // To drain a silent host is to say that it will not be back. So it is to move the data of a name.
    const isGivenUp = host.drained !== undefined || (this.#moves.pinOf(name) ?? placement.host) !== placement.host
    const leftMs = isGivenUp ? 0 : Math.max(host.sinceWallMs + hostLostMs - nowMs, graceMs)
    const wait = (why: string): false => {
      this.#wait(name, `host ${placement.host} is silent: ${why}`)
      return false
    }
    if (brake && !isGivenUp) return wait('the brake is on, so nothing is replaced')
    if (leftMs > 0) return wait(`it is given up in ${Math.ceil(leftMs / 1_000)} s`)
    if (this.#spread.candidates.length === 0) return wait(this.#spread.lack)
    this.#plan.lost.add(placement.host)
    return true
  }

  #keep(name: Placed): void {
    const { path, placement } = name
    const { steps } = this.#plan
    const host = this.#fleet.hosts.get(placement.host)
    const whyLeave = this.#moves.whyLeave(name)
    const isPinned = this.#moves.isPinnedHere(name)
    const isIdleJobAstray =
      placement.job?.isDue === false && ((host?.state !== 'up' && !isPinned) || !this.#moves.mayRunJob(name))
    if (isPinned && isSilent(host))
      this.#wait(name, `host ${placement.host} is silent, and has its data: start its agent, or ${moveAdvice(path)}`)
    else if (isIdleJobAstray || (placement.leaving && hasEnded(name)) || this.#isLost(name))
      steps.set(path, { ...placement, host: '', leaving: undefined })
    else if (host?.state === 'no agent') this.#wait(name, `the agent of ${placement.host} is not there`)
    else if (host?.state !== 'up' || placement.leaving) return
    else if (!this.#hasWantedProgram(name) && this.#isHeld(name, 'it keeps the program that the restore found:')) return
    else if (this.#role.schedule && placement.job) return
    else if (whyLeave === undefined) this.#update(name)
    else {
      const choice = this.#moves.elsewhere(name)
      if (!('why' in choice)) this.#move(name, { why: whyLeave, movesTo: choice.host })
      else if (choice.isPending) this.#wait(name, `${whyLeave}: ${choice.why}`)
      else {
        this.#wait(name, `it cannot leave ${placement.host}: ${choice.why}`)
        this.#update(name)
      }
    }
  }

  #move(name: Placed, { why, ...more }: Pick<PlacementRecord, 'why' | 'movesTo' | 'failedOn'>): void {
    this.#disruptions.push({ name, next: { ...this.#next(name, why), ...more, leaving: true } })
  }

  /** Stops a process for `next` only if its host can start that, or another host can. */
  #replace(name: Placed, next: PlacementRecord): void {
    const { path, placement } = name
    const verdict = this.#moves.check(name, next)
    if (verdict.state === 'able') this.#disruptions.push({ name, next })
    else if (verdict.state === 'pending') this.#wait(name, `${next.why}: waits for ${placement.host} to check it`)
    else {
      const fault = `${placement.host} cannot run r${next.revision}: ${verdict.why}`
      const choice = this.#moves.elsewhere(name)
      if (!('why' in choice)) this.#move(name, { why: fault, movesTo: choice.host })
      else if (choice.isPending) this.#wait(name, `${fault} · ${choice.why}`)
      else this.#plan.waits.set(path, { why: `${fault} · ${choice.why}`, isBlocked: true, fault })
    }
  }

  #hasWantedProgram({ path, placement }: Placed): boolean {
    const { program } = this.#role.meantFor(instanceOf(path))
    const isKnown = !isFromBeforeRestore(placement, this.#fleet.storeEpoch ?? 1)
    return isKnown && programOf(program) === programOf(placement.program) && !this.#role.schedule === !placement.job
  }

  #update(name: Placed): void {
    const { path, placement } = name
    const { isRolloutPaused } = this.#role
    const release = this.#role.meantFor(instanceOf(path))
    const isOther = !this.#hasWantedProgram(name)
    const job = jobFor(this.#fleet, this.#role)
    const restartFor = currentRun(name)?.restartFor
    if (isOther && !isRolloutPaused) {
      // The process that ends keeps its configs to the last.
      const keptRevision = placement.keptRevision === release.revision ? undefined : placement.keptRevision
      const next = this.#next(name, `r${release.revision} has another program`)
      this.#replace(name, { ...next, ...release, job, keptRevision, stray: undefined, failedOn: undefined })
    } else if (!isOther && (release.revision !== placement.revision || isKept(placement)))
      this.#plan.steps.set(path, { ...placement, ...release, keptRevision: undefined, stray: undefined })
    else if (
      restartFor &&
      this.#fleet.nowMs - (placement.claimedWallMs ?? Number.NEGATIVE_INFINITY) < limits.restoredFilesMs
    )
      this.#plan.steps.set(path, { ...placement, claimedWallMs: undefined, isRestartHeld: true })
    else if (restartFor && placement.isRestartHeld && this.#fleet.restore && placement.restart === undefined)
      this.#wait(name, `${restartFor}: it keeps the files that the restore found: keeper control lift-brakes`, true)
    else {
      const why = placement.restart ?? (isRolloutPaused ? undefined : restartFor) ?? this.#reasonToCure(name)
      if (why !== undefined) this.#replace(name, this.#next(name, why))
      else if (isOther) this.#wait(name, 'the rollout of its new program is paused')
      else if (restartFor) this.#wait(name, `${restartFor}: the rollout is paused`)
      else this.#rescue(name)
    }
  }

  #rescue(name: Placed): void {
    const rescue = this.#moves.rescue(name, this.#healths)
    if (!rescue) return
    this.#plan.watched.add(this.#role.name)
    if ('why' in rescue) this.#move(name, rescue)
    else if (rescue.wait) this.#wait(name, rescue.wait)
  }

  /** Why an unhealthy process is started anew: a change may have cured it, or `restartAfter` has passed. */
  #reasonToCure(name: Placed): string | undefined {
    const { nowMs } = this.#fleet
    const { restartAfterMs } = this.#role
    const [health, run] = [this.#healths.get(name), currentRun(name)]
    if (!health || !run || health.state === 'healthy' || health.state === 'stopped') return undefined
    if (run.state === 'failed' || (run.state === 'backoff' && run.restarts >= limits.longBackoffExits)) {
      this.#plan.watched.add(this.#role.name)
      const triedMs = run.state === 'failed' ? 0 : run.sinceWallMs - (run.exits.at(-1)?.ageMs ?? 0)
      const isChanged = this.#role.isChangedSince(instanceOf(name.path), Math.max(triedMs, name.placement.wallMs))
      return isChanged ? 'its configs have changed' : undefined
    }
    if (restartAfterMs === undefined) return undefined
    this.#plan.watched.add(this.#role.name)
    // The agent itself starts a process again that exits.
    if (health.state !== 'unhealthy' || health.cause === 'crashing' || run.pid === 0) return undefined
    const beganMs = Math.max(health.sinceMs + (health.cause === 'late' ? this.#role.startMs : 0), run.sinceWallMs)
    // A restart wipes out the evidence by which a rollout takes its change back.
    const trialMs = this.#role.isOnTrial(instanceOf(name.path))
      ? Math.max(this.#role.startMs, limits.launchMsMin) + limits.rolloutAlikeMs
      : 0
    // The probes of the others must have had their turn.
    const othersMs = health.cause === 'probe' && this.#role.count >= 3 ? limits.rolloutAlikeMs : 0
    const leftMs = beganMs + Math.max(restartAfterMs, trialMs, othersMs) - nowMs
    if (this.#areMostUnhealthy)
      this.#wait(name, 'most of the role is unhealthy or unknown, so restartAfter restarts none')
    else if (leftMs > 0) this.#wait(name, `restarts in ${Math.ceil(leftMs / 1_000)} s`)
    else return `${UNHEALTHY_FOR} ${restartAfterMs / 1_000} s: ${health.reason}`
    return undefined
  }

  /** Has the run of a job taken a step? Otherwise the rules for all names apply. */
  #stepsAsJob(name: Placed): boolean {
    if (!name.placement.job) return false
    const { next, wait } = planJob(this.#fleet, this.#role, name, {
      isAtHome: this.#moves.mayRunJob(name),
      isLost: () => !this.#moves.isPinnedHere(name) && this.#isLost(name),
      lack: () => {
        const choice = this.#moves.place(name)
        return 'why' in choice ? choice.why : 'no host took it in time'
      },
      nextGeneration: (why) => this.#next(name, why),
    })
    this.#plan.watched.add(this.#role.name)
    if (next) this.#plan.steps.set(name.path, next)
    else if (wait) this.#wait(name, wait)
    return next !== undefined
  }
}
