/** Where the names of one role go, and when one must leave its host. Pure. */

import { isDeepStrictEqual } from 'node:util'
import type { Program } from '@keeper/agent'
import { limits } from '../../base/limits.js'
import type { Health } from '../../model/health.js'
import { currentRun, instanceOf } from '../../model/process.js'
import type { PlacementRecord } from '../../model/records/deploy.js'
import type { HostChecks, Verdict } from './checks.js'
import { Evidence, failureOf, hostsLeft } from './failing.js'
import type { Fleet, Name, Placed } from './fleet.js'
import { findFolder, moveAdvice, pinOf, whyNotHome } from './pins.js'
import { fits, type Release, type Role } from './roles.js'
import type { Choice, Spread } from './spread.js'

/** What becomes of a name that fails: it moves for the reason `why`, or `wait` says why not. */
export type Rescue =
  | ({ readonly why: string } & Pick<PlacementRecord, 'movesTo' | 'failedOn'>)
  | { readonly wait: string | undefined }

/** The keys of a program that a host may refuse. */
const needsOf = ({ user, artefact, ports, data }: Program): unknown[] => [user, artefact, ports, data]

export class Moves {
  readonly #fleet: Fleet
  readonly #role: Role
  readonly #spread: Spread
  readonly #checks: HostChecks
  readonly #listeningMs: number
  /** To ask again would count the name on a further host. */
  readonly #jobsBetterElsewhere = new Map<Name, boolean>()
  #evidence: Evidence | undefined

  constructor(fleet: Fleet, role: Role, spread: Spread, checks: HostChecks, listeningMs: number) {
    this.#fleet = fleet
    this.#role = role
    this.#spread = spread
    this.#checks = checks
    this.#listeningMs = listeningMs
  }

  pinOf(name: Name): string | undefined {
    const { program } = this.#releaseOf(name)
    if (name.pin || !program.data) return pinOf(name, program)
    return findFolder(this.#fleet, name.path, this.#listeningMs).host
  }

  isPinnedHere(name: Placed): boolean {
    return this.pinOf(name) === name.placement.host
  }

  /** The host for a name that has none. */
  place(name: Name): Choice {
    const release = this.#releaseOf(name)
    const { path, placement } = name
    const found = release.program.data && !name.pin ? findFolder(this.#fleet, path, this.#listeningMs) : {}
    if (found.why) return { host: '', why: found.why }
    const pin = release.program.data ? (name.pin?.host ?? found.host) : undefined
    const obstacle = pin && whyNotHome(this.#fleet, this.#role, pin)
    if (obstacle) return { host: '', why: `its data is on ${pin}, which ${obstacle}, or ${moveAdvice(path)}` }
    // The host has passed its trial. That of a pinned name needs none, because there is no other.
    const known = pin ?? placement?.movesTo
    const choice = known && this.#spread.choose({ name, release, among: (host) => host === known, skipsTrial: true })
    if (choice && (choice.host || pin)) return choice
    if (this.#isSettling()) return { host: '', why: 'waits a moment for more agents' }
    return this.#spread.choose({ name, release, mayFail: !release.program.data })
  }

  #isSettling(): boolean {
    const isRecent = (wallMs: number, times = 1): boolean =>
      Math.abs(this.#fleet.nowMs - wallMs) < times * limits.hostSettleMs
    const { candidates } = this.#spread
    // One host that comes and goes must not delay placing for ever.
    return (
      candidates.some(([, host]) => isRecent(host.sinceWallMs)) &&
      candidates.every(([, host]) => isRecent(host.sinceWallMs, 5))
    )
  }

  /** Why a name must leave its host; undefined if it may stay. */
  whyLeave(name: Placed): string | undefined {
    const { host: at } = name.placement
    const [host, pin] = [this.#fleet.hosts.get(at), this.pinOf(name)]
    if (pin !== undefined && pin !== at) return `its data is on ${pin}`
    if (host && fits(this.#role, at, host)) return undefined
    return host?.drained ? `host ${at} is drained` : `host ${at} no longer fits its role`
  }

  /** Another host for a placed name. */
  elsewhere(name: Placed, among: (host: string) => boolean = () => true): Choice {
    const { path, placement } = name
    const pin = this.pinOf(name)
    if (pin === placement.host) {
      const stop = name.stopped ? '' : `keeper stop ${instanceOf(path)}, or `
      return { host: '', why: `its data is there: ${stop}${moveAdvice(path)}` }
    }
    const obstacle = pin && whyNotHome(this.#fleet, this.#role, pin)
    if (obstacle) return { host: '', why: `its data is on ${pin}, which ${obstacle}` }
    const isOther = (host: string): boolean => host !== placement.host && (pin ?? host) === host && among(host)
    return this.#spread.choose({ name, release: this.#releaseOf(name), among: isOther })
  }

  /** Can the host of a name start `next` in place of its process? Only a running process is worth a trial. */
  check(name: Placed, next: Release): Verdict {
    const { host, program } = name.placement
    const isNew = !isDeepStrictEqual(needsOf(next.program), needsOf(program))
    const why = isNew
      ? this.#checks.knownFault(host, name, next.program)
      : this.#checks.refusal(host, this.#role.name, next.program)
    if (why) return { state: 'unable', why }
    if (!isNew || currentRun(name)?.state !== 'running') return { state: 'able' }
    const verdict = this.#checks.verdict(host, name, next)
    if (verdict.state !== 'unable') this.#checks.ports.take(host, name.path, next.program)
    return verdict
  }

  /** May the next run of a job be on its host? One with data runs there also when the host is drained. */
  mayRunJob(name: Placed): boolean {
    if (this.#checks.refusal(name.placement.host, this.#role.name, this.#releaseOf(name).program) !== undefined)
      return false
    return this.isPinnedHere(name) || (this.whyLeave(name) === undefined && !this.#isJobBetterElsewhere(name))
  }

  /** A job that fails leaves its host only for a known cause, because most failures are those of its own work. */
  #isJobBetterElsewhere(name: Placed): boolean {
    const { host, job } = name.placement
    const hasFailed = job?.fault?.kind === 'job-failed' || (job?.isDue && (currentRun(name)?.job?.failures ?? 0) > 0)
    if (!hasFailed || !this.#hasOtherHost(name)) return false
    const isBetter =
      this.#jobsBetterElsewhere.get(name) ??
      (this.#checks.verdict(host, name, name.placement).state === 'unable' && this.elsewhere(name).host !== '')
    this.#jobsBetterElsewhere.set(name, isBetter)
    return isBetter
  }

  #hasOtherHost({ placement }: Placed): boolean {
    return this.#spread.candidates.some(([host]) => host !== placement.host)
  }

  /** Undefined for a name that does not fail, or that must stay whatever the hosts say. */
  rescue(name: Placed, healths: ReadonlyMap<Name, Health>): Rescue | undefined {
    const { nowMs } = this.#fleet
    const { path, placement } = name
    const { host } = placement
    const health = healths.get(name)
    const failure = health && failureOf(name, health, nowMs)
    if (!failure || this.pinOf(name) !== undefined || !this.#hasOtherHost(name)) return undefined
    // A move wipes out the evidence by which a rollout takes its change back.
    if (this.#role.isOnTrial(instanceOf(path)) || nowMs - failure.sinceMs < limits.refusedMoveMs)
      return { wait: undefined }
    const left = hostsLeft(name, failure)
    const own = failure.isAtStart ? this.#checks.verdict(host, name, placement) : undefined
    if (own?.state === 'unable') {
      const choice = this.elsewhere(name)
      if ('why' in choice) return { wait: choice.why }
      return { why: `${host} cannot run it: ${own.why}`, movesTo: choice.host }
    }
    // A rollout also compares with the processes that do not have its change.
    if (!failure.isLasting || this.#role.isRollingOut) return { wait: undefined }
    this.#evidence ??= new Evidence(healths, nowMs)
    const evidence = this.#evidence
    const stay = evidence.whyStay(host, left)
    if (stay) return { wait: stay }
    const choice = this.elsewhere(name, (one) => !left.includes(one) && !evidence.isBad(one))
    if ('why' in choice) return { wait: choice.why }
    const failedOn = { hosts: [...left, host], wallMs: nowMs }
    return { why: `it keeps failing on ${host}: ${failure.reason}`, movesTo: choice.host, failedOn }
  }

  #releaseOf({ path }: Name): Release {
    return this.#role.meantFor(instanceOf(path))
  }
}
