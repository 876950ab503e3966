/**
 * Decides where the instances of one role go, and when one must leave its host. It does no I/O. A *pin* ties an instance
 * to the host with its data folder. A *preflight* is an agent's dry run of a program.
 */

import { isDeepStrictEqual } from 'node:util'
import type { Program } from '@keeper/agent'
import { limits } from '../../base/limits.js'
import type { Health } from '../../model/health.js'
import { currentRun, instanceOf } from '../../model/process.js'
import type { PlacementRecord } from '../../model/records/deploy.js'
import type { HostChecks, HostFitness } from './checks.js'
import { FailureSpread, failureOf, hostsLeft } from './failing.js'
import type { DeployedInstance, Fleet, PlacedInstance } from './fleet.js'
import { findFolder, moveAdvice, pinOf, whyHostRefuses } from './pins.js'
import { healthForPlan } from './restarts.js'
import { type DeployedRole, fits, type Release } from './roles.js'
import type { HostChoice, HostChooser } from './spread.js'

/**
 * The decision on a failing instance: it moves for the reason `why`, or stays for the reason `wait`. `wait` is
 * undefined if there is no reason to show. `failedOn` records the hosts on which it has kept failing.
 */
export type Relocation =
  ({ readonly why: string } & Pick<PlacementRecord, 'movesTo' | 'failedOn'>) | { readonly wait: string | undefined }

/** Returns the settings of a program that a host may be unable to satisfy. */
const needsOf = ({ user, artefact, ports, data }: Program): unknown[] => [user, artefact, ports, data]

export class Moves {
  readonly #fleet: Fleet
  readonly #role: DeployedRole
  readonly #spread: HostChooser
  readonly #checks: HostChecks
  /** How long this keeper has led. After a restore, `findFolder` gives the agents time to report their data folders. */
  readonly #leaderForMs: number
  /** Caches `#isJobBetterElsewhere`, because each call of `elsewhere` adds the instance to a host's load. */
  readonly #jobsBetterElsewhere = new Map<DeployedInstance, boolean>()
  /** The hosts on which the role works, and those on which it fails. Computed on first use. */
  #evidence: FailureSpread | undefined
  /** The hosts that a process of the role has left because its program kept failing. Computed on first use. */
  #failedOn: ReadonlySet<string> | undefined

  constructor(fleet: Fleet, role: DeployedRole, spread: HostChooser, checks: HostChecks, leaderForMs: number) {
    this.#fleet = fleet
    this.#role = role
    this.#spread = spread
    this.#checks = checks
    this.#leaderForMs = leaderForMs
  }

  /** The host that the instance is tied to by its data; undefined if it may run on any host. */
  pinOf(instance: DeployedInstance): string | undefined {
    const { program } = this.#releaseOf(instance)
    if (instance.pin || !program.data) return pinOf(instance, program)
    // The instance has data but no pin yet, so look for a host whose agent has reported its folder.
    return findFolder(this.#fleet, instance.path, this.#leaderForMs).host
  }

  isPinnedHere(instance: PlacedInstance): boolean {
    return this.pinOf(instance) === instance.placement.host
  }

  place(instance: DeployedInstance): HostChoice {
    const release = this.#releaseOf(instance)
    const { path, placement } = instance
    const found = release.program.data && !instance.pin ? findFolder(this.#fleet, path, this.#leaderForMs) : {}
    if (found.why) return { host: '', why: found.why }
    const pin = release.program.data ? (instance.pin?.host ?? found.host) : undefined
    const blocker = pin && whyHostRefuses(this.#fleet, this.#role, pin)
    if (blocker) return { host: '', why: `its data is on ${pin}, which ${blocker}, or ${moveAdvice(path)}` }
    // Try the pinned host, or the target of a move. Neither needs a preflight: the target has passed one, and a pinned
    // instance has no alternative.
    const known = pin ?? placement?.movesTo
    const choice =
      known && this.#spread.choose({ instance, release, among: (host) => host === known, skipsPreflight: true })
    // A pinned instance takes this answer even without a host. A moving instance may try other hosts.
    if (choice && (choice.host || pin)) return choice
    if (this.#isSettling()) return { host: '', why: 'waits a moment for more agents' }
    // `mayFail`: without data a failed start is harmless. `HostChooser` then skips the preflight if it has only one host.
    return this.#spread.choose({ instance, release, mayFail: !release.program.data })
  }

  /** Whether agents are still joining, so that placing now would crowd the first hosts. */
  #isSettling(): boolean {
    const isRecent = (wallMs: number, times = 1): boolean =>
      Math.abs(this.#fleet.nowMs - wallMs) < times * limits.hostSettleMs
    const { candidates } = this.#spread
    // Stop waiting once any host has been up for five settle times, so that a flapping host cannot delay placements.
    return (
      candidates.some(([, host]) => isRecent(host.sinceWallMs)) &&
      candidates.every(([, host]) => isRecent(host.sinceWallMs, 5))
    )
  }

  /** Why an instance must leave its host; undefined if it may stay. */
  whyLeave(instance: PlacedInstance): string | undefined {
    const { host: at } = instance.placement
    const [host, pin] = [this.#fleet.hosts.get(at), this.pinOf(instance)]
    if (pin !== undefined && pin !== at) return `its data is on ${pin}`
    if (host && fits(this.#role, at, host)) return undefined
    return host?.drained ? `host ${at} is drained` : `host ${at} no longer fits its role`
  }

  elsewhere(instance: PlacedInstance, among: (host: string) => boolean = () => true): HostChoice {
    const { path, placement } = instance
    const pin = this.pinOf(instance)
    if (pin === placement.host) {
      const stop = instance.stopped ? '' : `keeper stop ${instanceOf(path)}, or `
      return { host: '', why: `its data is there: ${stop}${moveAdvice(path)}` }
    }
    const blocker = pin && whyHostRefuses(this.#fleet, this.#role, pin)
    if (blocker) return { host: '', why: `its data is on ${pin}, which ${blocker}` }
    // If the instance has a pin, only the pinned host qualifies.
    const isOther = (host: string): boolean => host !== placement.host && (pin ?? host) === host && among(host)
    return this.#spread.choose({ instance, release: this.#releaseOf(instance), among: isOther })
  }

  /**
   * As `elsewhere`, for a process that could serve where it is. A process that refuses a config may be unable to start
   * on another host. The restart budget then stops further moves, unless it lets the whole role be away.
   */
  safelyElsewhere(instance: PlacedInstance, among?: (host: string) => boolean): HostChoice {
    const { count, away } = this.#role
    const mayEndRole = count <= away && this.pinOf(instance) === undefined && !this.#isOutOfService(instance)
    const config = mayEndRole ? this.#fleet.refusedConfigOf?.(instance.path) : undefined
    if (config === undefined) return this.elsewhere(instance, among)
    const wayOut = `mend or undo that change, or keeper stop ${instanceOf(instance.path)}`
    return { host: '', why: `it refuses ${config}, and another host has only the live value: ${wayOut}` }
  }

  #isOutOfService(instance: PlacedInstance): boolean {
    return instance.stopped !== undefined || healthForPlan(this.#fleet, this.#role, instance).state === 'unhealthy'
  }

  /** A host that may run the instance, and on which it would be further apart from the others of its role. */
  lessCrowdedHost(instance: PlacedInstance): string | undefined {
    for (const host of this.#spread.lessCrowdedThan(instance.placement.host))
      if (this.#mayMoveTo(instance, host)) return host
    return undefined
  }

  /** Chooses a host on which the instance is further apart from its role. Undefined if it has no reason to move. */
  apart(instance: PlacedInstance): HostChoice | undefined {
    // A rollout compares its new processes with the old ones, so they stay where they are.
    if (this.#role.isRollingOut || this.pinOf(instance) !== undefined || !this.lessCrowdedHost(instance))
      return undefined
    if (this.#spread.isExhausted) return this.#spread.postponed
    const hosts = this.#spread.lessCrowdedThan(instance.placement.host)
    return this.safelyElsewhere(instance, (host) => hosts.has(host) && this.#mayMoveTo(instance, host))
  }

  #mayMoveTo(instance: PlacedInstance, host: string): boolean {
    const all = this.#fleet.instances.get(this.#role.name) ?? []
    this.#failedOn ??= new Set(all.flatMap(({ placement }) => placement?.failedOn?.hosts ?? []))
    return !this.#failedOn.has(host) && this.#spread.mayTake(host, { instance, release: this.#releaseOf(instance) })
  }

  /** Can the instance's host run `next`? A preflight is requested only if a running process would be stopped for it. */
  check(instance: PlacedInstance, next: Release): HostFitness {
    const { host, program } = instance.placement
    // The running process holds its ports. So check the ports too only if the new program has other needs.
    const needsChanged = !isDeepStrictEqual(needsOf(next.program), needsOf(program))
    const why = needsChanged
      ? this.#checks.knownFault(host, instance, next.program)
      : this.#checks.faultBesidePorts(host, instance.path, next.program)
    if (why) return { state: 'unable', why }
    if (!needsChanged || currentRun(instance)?.state !== 'running') return { state: 'able' }
    const fitness = this.#checks.fitness(host, instance, next)
    if (fitness.state !== 'unable') this.#checks.take(host, instance.path, next.program)
    return fitness
  }

  /** Whether a job's next run may be on its current host. A job with data runs there even if the host is drained. */
  mayRunJob(instance: PlacedInstance): boolean {
    if (this.#checks.refusal(instance.placement.host, this.#role.name, this.#releaseOf(instance).program) !== undefined)
      return false
    return (
      this.isPinnedHere(instance) || (this.whyLeave(instance) === undefined && !this.#isJobBetterElsewhere(instance))
    )
  }

  /** Whether a failing job should move. Only a failed preflight counts, because most failures are the job's own. */
  #isJobBetterElsewhere(instance: PlacedInstance): boolean {
    const { host, job } = instance.placement
    // Its last run failed, or its current run (`isDue`) has had a failed attempt.
    const hasFailed =
      job?.fault?.kind === 'job-failed' || (job?.isDue && (currentRun(instance)?.job?.failures ?? 0) > 0)
    if (!hasFailed || !this.#hasOtherHost(instance)) return false
    const isBetter =
      this.#jobsBetterElsewhere.get(instance) ??
      (this.#checks.fitness(host, instance, instance.placement).state === 'unable' &&
        this.elsewhere(instance).host !== '')
    this.#jobsBetterElsewhere.set(instance, isBetter)
    return isBetter
  }

  #hasOtherHost({ placement }: PlacedInstance): boolean {
    return this.#spread.candidates.some(([host]) => host !== placement.host)
  }

  /** Decides whether a failing instance moves to another host. Undefined if it is not failing or cannot move. */
  relocationOf(instance: PlacedInstance, healths: ReadonlyMap<DeployedInstance, Health>): Relocation | undefined {
    const { nowMs } = this.#fleet
    const { path, placement } = instance
    const { host } = placement
    const health = healths.get(instance)
    const failure = health && failureOf(instance, health, nowMs)
    if (!failure || this.pinOf(instance) !== undefined || !this.#hasOtherHost(instance)) return undefined
    // Stay if a rollout has reached the instance, because a move would erase the failure that makes the rollout revert.
    // Also stay until the failure has lasted `refusedMoveMs`.
    if (this.#role.isReachedByRollout(instanceOf(path)) || nowMs - failure.sinceMs < limits.refusedMoveMs)
      return { wait: undefined }
    // The hosts that the instance has already left because of this failure.
    const left = hostsLeft(instance, failure)
    // If the process could not even be launched, a preflight on its own host tells whether the host is the cause.
    const own = failure.isAtStart ? this.#checks.fitness(host, instance, placement) : undefined
    if (own?.state === 'unable') {
      const choice = this.elsewhere(instance)
      if ('why' in choice) return { wait: choice.why }
      return { why: `${host} cannot run it: ${own.why}`, movesTo: choice.host }
    }
    // Otherwise move only after a lasting failure. Move nothing during a rollout, which compares its new processes with
    // those that lack its change.
    if (!failure.isPersistent || this.#role.isRollingOut) return { wait: undefined }
    this.#evidence ??= new FailureSpread(healths, nowMs)
    const evidence = this.#evidence
    const stay = evidence.whyStay(host, left)
    if (stay) return { wait: stay }
    const choice = this.elsewhere(instance, (one) => !left.includes(one) && !evidence.isBad(one))
    if ('why' in choice) return { wait: choice.why }
    // This check comes after the choice, so that the next host's preflight is ready at the next exit.
    if (failure.runsAgain) return { wait: undefined }
    const failedOn = { hosts: [...left, host], wallMs: nowMs }
    return { why: `it keeps failing on ${host}: ${failure.reason}`, movesTo: choice.host, failedOn }
  }

  #releaseOf({ path }: DeployedInstance): Release {
    return this.#role.releaseFor(instanceOf(path))
  }
}
