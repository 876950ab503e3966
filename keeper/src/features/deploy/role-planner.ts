import type { ProcessCause } from '@keeper/agent'
import { limits } from '../../base/limits.js'
import { instanceOf } from '../../model/process.js'
import { isFromBeforeRestore, isKept, isSilent, NOT_ADMITTED } from '../../model/records/deploy.js'
import type { Crowding } from '../../model/records/problem.js'
import { programOf } from '../../model/role.js'
import { causeOf } from '../../model/sentences.js'
import type { HostChecks } from './checks.js'
import { type DeployPlan, generationAfter, RoleDraft } from './draft.js'
import { type DeployedInstance, type Fleet, hasEnded, isPlaced, type PlacedInstance } from './fleet.js'
import { jobFor, planJob } from './jobs.js'
import { Moves } from './moves.js'
import { moveAdvice } from './pins.js'
import { healthForPlan } from './restarts.js'
import type { DeployedRole } from './roles.js'
import { HostChooser, type Load } from './spread.js'
import { Updates } from './updates.js'

export interface PlanRound {
  readonly fleet: Fleet
  readonly loads: Map<string, Load>
  readonly checks: HostChecks
  /** The leader's time in office: agents need time to reach it. */
  readonly leaderForMs: number
  /** Each role adds its part. */
  readonly plan: DeployPlan
}

/** Decides where each instance of one role belongs: it is placed, stays, leaves its host or is removed. Pure. */
export class RolePlanner {
  readonly #fleet: Fleet
  readonly #role: DeployedRole
  readonly #leaderForMs: number
  readonly #wanted: readonly DeployedInstance[]
  readonly #surplus: readonly DeployedInstance[]
  readonly #spread: HostChooser
  readonly #moves: Moves
  readonly #draft: RoleDraft
  readonly #updates: Updates

  constructor(
    { fleet, loads, checks, leaderForMs, plan }: PlanRound,
    role: DeployedRole,
    instances: readonly DeployedInstance[],
  ) {
    this.#fleet = fleet
    this.#role = role
    this.#leaderForMs = leaderForMs
    this.#wanted = instances.slice(0, role.count)
    this.#surplus = instances.slice(role.count)
    this.#spread = new HostChooser(fleet, role, loads, checks)
    this.#moves = new Moves(fleet, role, this.#spread, checks, leaderForMs)
    const healths = new Map(this.#wanted.map((instance) => [instance, healthForPlan(fleet, role, instance)]))
    this.#draft = new RoleDraft(fleet, role, healths, plan)
    this.#updates = new Updates(this.#draft, this.#moves)
  }

  plan(): void {
    for (const instance of this.#surplus) if (isPlaced(instance)) this.#remove(instance)
    for (const instance of this.#wanted) {
      if (isPlaced(instance) && this.#stepsAsJob(instance)) continue
      if (isPlaced(instance) && this.#fleet.hosts.has(instance.placement.host)) this.#keep(instance)
      // Each choice scans every host. Bound the work of one round, so that it does not block the leader.
      else if (this.#draft.stepCount < limits.placementsPerTxn) this.#place(instance)
    }
    this.#draft.finish()
    // The runs of a job need not overlap, and the count of a role is still changing while it has a surplus.
    const crowding = this.#role.schedule || this.#surplus.length > 0 ? undefined : crowdingOf(this.#wanted, this.#moves)
    if (crowding) this.#draft.warn(crowding)
  }

  /** Stops an instance beyond the role's count, and removes its placement when its process is gone. */
  #remove(instance: PlacedInstance): void {
    const draft = this.#draft
    const { path, placement } = instance
    if (!this.#fleet.hosts.has(placement.host) || (placement.leaving && hasEnded(instance)) || this.#isLost(instance)) {
      draft.step(instance, undefined)
      return
    }
    if (placement.leaving) return
    const advice = `the restored state does not know it: keeper stop ${instanceOf(path)}, or`
    if (this.#isFrozenByRestore(instance, advice)) return
    const next = draft.nextGeneration(instance, 'the count is smaller')
    draft.step(instance, { ...next, leaving: true, job: jobFor(this.#fleet, this.#role) })
  }

  #place(instance: DeployedInstance): void {
    const draft = this.#draft
    const { path, placement } = instance
    const { nowMs, storeEpoch = 1 } = this.#fleet
    const choice = this.#moves.place(instance)
    const { host } = choice
    if ('why' in choice) draft.wait(instance, choice.why)
    // `keeper status` reads the reason from the placement.
    const cause: ProcessCause = ('why' in choice && choice.cause) || { kind: 'other' }
    const isBarred = cause.kind === 'not-admitted'
    const why = isBarred ? NOT_ADMITTED : 'it was placed anew'
    if (host === placement?.host) {
      if (isBarred !== (causeOf(placement).kind === 'not-admitted')) draft.step(instance, { ...placement, why, cause })
      return
    }
    const job = jobFor(this.#fleet, this.#role, placement)
    const release = this.#role.releaseFor(instanceOf(path))
    draft.step(instance, {
      v: 1,
      host,
      generation: generationAfter(placement, nowMs),
      wallMs: nowMs,
      why,
      cause,
      ...release,
      // A crash loop has not ended before the process has stayed up on its next host.
      wasCrashing: placement?.movesTo === undefined ? undefined : placement.wasCrashing,
      unhealthySinceMs: placement?.unhealthySinceMs,
      failedOn: programOf(release.program) === programOf(placement?.program) ? placement?.failedOn : undefined,
      job,
      ...(storeEpoch > 1 && { storeEpoch }),
    })
  }

  /** Plans a wanted instance that has a host. The first rule that fits applies. */
  #keep(instance: PlacedInstance): void {
    const draft = this.#draft
    const { path, placement } = instance
    const host = this.#fleet.hosts.get(placement.host)
    const whyLeave = this.#moves.whyLeave(instance)
    const isPinned = this.#moves.isPinnedHere(instance)
    // A job between runs leaves a host that is down or unfit. Clearing `host` makes a later round choose another.
    const mustIdleJobMove =
      placement.job?.isDue === false && ((host?.state !== 'up' && !isPinned) || !this.#moves.mayRunJob(instance))

    if (isPinned && isSilent(host)) {
      const why = `host ${placement.host} is silent, and has its data: start its agent, or ${moveAdvice(path)}`
      draft.wait(instance, why)
      return
    }
    if (mustIdleJobMove || (placement.leaving && hasEnded(instance)) || this.#isLost(instance)) {
      draft.step(instance, { ...placement, host: '', leaving: undefined })
      return
    }
    if (host?.state === 'no agent') draft.wait(instance, `the agent of ${placement.host} is not there`)
    if (host?.state !== 'up' || placement.leaving) return
    const hasOtherProgram = !this.#updates.hasWantedProgram(instance)
    if (hasOtherProgram && this.#isFrozenByRestore(instance, 'it keeps the program that the restore found:')) return
    if (this.#role.schedule && placement.job) return
    if (whyLeave === undefined) this.#updates.plan(instance)
    else this.#leaveHost(instance, whyLeave)
  }

  /** Moves an instance to another host. If none can take it, it stays and is updated where it is. */
  #leaveHost(instance: PlacedInstance, why: string): void {
    const choice = this.#moves.safelyElsewhere(instance)
    if (!('why' in choice)) this.#draft.move(instance, { why, movesTo: choice.host })
    else if (choice.isPending) this.#draft.wait(instance, `${why}: ${choice.why}`)
    else {
      const { host } = instance.placement
      const stuckOn = this.#fleet.hosts.get(host)?.drained && !instance.stopped ? host : undefined
      this.#draft.wait(instance, `it cannot leave ${host}: ${choice.why}`, { stuckOn })
      this.#updates.plan(instance)
    }
  }

  /** Plans a job's run, and returns true if it took a step. Otherwise the rules for all instances apply. */
  #stepsAsJob(instance: PlacedInstance): boolean {
    if (!instance.placement.job) return false
    const draft = this.#draft
    const { next, wait } = planJob(this.#fleet, this.#role, instance, {
      fitsHost: this.#moves.mayRunJob(instance),
      isLost: () => !this.#moves.isPinnedHere(instance) && this.#isLost(instance),
      whyNoHost: () => {
        const choice = this.#moves.place(instance)
        return 'why' in choice ? choice.why : 'no host took it in time'
      },
      nextGeneration: (why) => draft.nextGeneration(instance, why),
    })
    draft.watch()
    if (next) draft.step(instance, next)
    else if (wait) draft.wait(instance, wait)
    return next !== undefined
  }

  /**
   * After a restore an instance is frozen until its agent has reported, and then until an operator releases it. Records
   * the wait of a frozen one; the text for the operator begins with `advice`.
   */
  #isFrozenByRestore(instance: PlacedInstance, advice: string): boolean {
    const { storeEpoch = 1, restore } = this.#fleet
    if (isFromBeforeRestore(instance.placement, storeEpoch)) {
      this.#draft.wait(instance, 'waits for its agent after the restore')
      return true
    }
    if (restore === undefined || !isKept(instance.placement) || hasEnded(instance)) return false
    this.#draft.wait(instance, `${advice} keeper control lift-brakes`, { isBlocked: true })
    return true
  }

  /** Has the instance's host been silent for `hostLost`? For a silent host that is not lost yet, records the wait. */
  #isLost(instance: PlacedInstance): boolean {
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
      this.#draft.wait(instance, `host ${placement.host} is silent: ${why}`)
      return false
    }
    if (brake && !isGivenUp) return wait('the brake is on, so nothing is replaced')
    if (leftMs > 0) return wait(`it is given up in ${Math.ceil(leftMs / 1_000)} s`)
    if (this.#spread.candidates.length === 0) return wait(this.#spread.whyNoCandidates)
    this.#draft.giveUp(placement.host)
    return true
  }
}

/** A process that is stopped, or that may be about to move, is not reported. */
const isSettled = (instance: PlacedInstance): boolean =>
  !instance.stopped && !instance.placement.leaving && instance.placement.restart === undefined

/** Finds a process that `place.apart` would place further from the others. One without a data folder comes first. */
function crowdingOf(instances: readonly DeployedInstance[], moves: Moves): Crowding | undefined {
  const settled = instances.filter(isPlaced).filter((one) => isSettled(one) && moves.whyLeave(one) === undefined)
  for (const isPinned of [false, true])
    for (const instance of settled) {
      const better = moves.isPinnedHere(instance) === isPinned && moves.lessCrowdedHost(instance)
      if (!better) continue
      const { path, placement } = instance
      const reason = `${instanceOf(path)} on ${placement.host} would be further from the others on ${better}`
      return { path, reason, isPinned }
    }
  return undefined
}
