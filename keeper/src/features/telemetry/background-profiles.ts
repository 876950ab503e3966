import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { roleOf } from '../../model/process.js'
import { readRecords } from '../../model/read.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { readRole, roleOfFile } from '../../model/role.js'
import type { Controller, Reconciler } from '../../runtime/controller.js'
import type { Session } from '../../session/stream/session.js'
import type { StoreReader } from '../../store/types.js'
import type { Platform } from '../feature.js'
import { isOfIncident, type KeptProfile } from './kept-profiles.js'
import { switchedOff } from './switch.js'

export interface BackgroundProfilesOptions extends Pick<Platform, 'member' | 'clock'> {
  readonly isHere: (path: string) => boolean
  /** Takes the routine profiles of a process and keeps them. Never rejects. */
  readonly capture: (path: string) => Promise<{ readonly pauseMs?: number; readonly error?: string }>
}

/**
 * Profiles processes in rotation, as a baseline for when a change goes wrong. Each member computes which process is due
 * from the clock and the list of processes, so members need no coordination.
 */
export class BackgroundProfiles implements Controller {
  readonly name = 'background profiles'
  readonly runsOn = 'every-member'
  readonly watches = ['config'] as const
  readonly #options: BackgroundProfilesOptions
  /** Process id → the period of its last profile. It is infinite for one that a profile has paused for too long. */
  readonly #takenIn = new Map<string, number>()
  /** Role → the attempts at its first profile, and the monotonic time of the next. */
  readonly #firstAttempts = new Map<string, { readonly count: number; readonly dueAt: number }>()
  /** The processes of this period that wait until fewer captures run. */
  #waiting: Process[] = []
  #running = 0

  constructor(options: BackgroundProfilesOptions) {
    this.#options = options
  }

  open(): Reconciler {
    const { member, clock } = this.#options
    const currentPeriod = (): number => Math.floor(clock.wall() / limits.profileIntervalMs)
    let period = currentPeriod()
    return {
      // A role file that sets a share takes effect without waiting for the next period.
      changed: ({ path }) => {
        const role = roleOfFile(path)
        if (role && readRole(member.store, role).profileShare) void this.round(role)
        return false
      },
      reconcile: () => {
        if (period !== currentPeriod()) void this.round()
        period = currentPeriod()
        return limits.profileIntervalMs - (clock.wall() % limits.profileIntervalMs)
      },
    }
  }

  /** Profiles the locally connected processes that are due in this period. */
  async round(onlyRole?: string): Promise<void> {
    const { member, clock, isHere } = this.#options
    const { store } = member
    // The empty path tests the switch for the whole cluster.
    if (switchedOff(store, '') || member.status().alarms.length > 0) return
    const period = Math.floor(clock.wall() / limits.profileIntervalMs)
    const roles = rolesOf(store)
    const alive = new Set([...roles.values()].flat().map(({ id }) => id))
    for (const [id, last] of this.#takenIn)
      if (last + COOLDOWN_PERIODS <= period || !alive.has(id)) this.#takenIn.delete(id)
    // Some member profiles the role in this round, so postpone this member's first profile of the role.
    if (onlyRole && roles.has(onlyRole))
      this.#firstAttempts.set(onlyRole, { count: 0, dueAt: clock.monotonic() + limits.profileIntervalMs })
    const due = [...roles]
      .filter(([role]) => onlyRole === undefined || role === onlyRole)
      .flatMap(([role, processes]) => {
        const share = readRole(store, role).profileShare
        // A share from the role file applies in each period, without the cooldown, and takes effect at once.
        const restPeriods = share === undefined ? COOLDOWN_PERIODS : onlyRole ? 0 : 1
        return dueInPeriod(processes, period, share)
          .filter(({ id }) => (this.#takenIn.get(id) ?? -Infinity) + restPeriods <= period)
          .filter(({ path }) => isHere(path) && !switchedOff(store, path))
          .map((process, place) => ({ ...process, place }))
      })
    // Each role's first process comes before any second one, so that a large share keeps no other role waiting.
    const others = this.#waiting.filter(({ path }) => onlyRole !== undefined && roleOf(path) !== onlyRole)
    this.#waiting = [...others, ...due.sort((a, b) => a.place - b.place)]
    const free = limits.backgroundProfilesMax - this.#running
    await Promise.all(this.#waiting.splice(0, free).map((process) => this.#take(process)))
  }

  /**
   * Profiles one process of each role of which this member has no recent profile, because a change may come before the
   * role's first period. `here`: the locally connected sessions.
   */
  async firstRound(here: readonly Session[], kept: readonly KeptProfile[]): Promise<void> {
    const { member, clock } = this.#options
    if (member.status().alarms.length > 0) return
    const [now, nowMs] = [clock.monotonic(), clock.wall()]
    const recent = kept.filter(
      (one) => !one.kind && !isOfIncident(one) && nowMs - one.wallMs < limits.firstProfileAgeMs,
    )
    const done = new Set([AGENT_ROLE, ...recent.map(({ instance }) => roleOf(instance))])
    const roles = groupBy(here, ({ path }) => roleOf(path))
    for (const [role, { dueAt }] of this.#firstAttempts)
      if (dueAt <= now && (done.has(role) || !roles.has(role))) this.#firstAttempts.delete(role)
    const taken = [...roles].map(async ([role, all]) => {
      const { count = 0, dueAt = now } = this.#firstAttempts.get(role) ?? {}
      if (done.has(role) || dueAt > now || this.#running >= limits.backgroundProfilesMax) return
      if (readRole(member.store, role).profileShare === 0 || switchedOff(member.store, role)) return
      const ready = all
        .filter(({ openedWallMs }) => Math.abs(nowMs - openedWallMs) >= limits.warmUpMs)
        .map((session) => ({ path: session.path, id: idOf(session.path, session) }))
        .filter(({ id }) => !this.#takenIn.has(id))
      const process = ready[count % ready.length]
      if (!process) return
      const waitMs = Math.min(2 ** count * limits.profileGraceMs, COOLDOWN_PERIODS * limits.profileIntervalMs)
      this.#firstAttempts.set(role, { count: count + 1, dueAt: now + waitMs })
      await this.#take(process)
    })
    await Promise.all(taken)
  }

  /** Profiles a process, and then the next one that waits. */
  async #take(first: Process): Promise<void> {
    const { clock, capture } = this.#options
    this.#running++
    for (let next: Process | undefined = first; next; next = this.#waiting.shift()) {
      const { path, id } = next
      this.#takenIn.set(id, Math.floor(clock.wall() / limits.profileIntervalMs))
      const { pauseMs = 0, error } = await capture(path)
      if (error) this.#takenIn.delete(id)
      if (pauseMs > limits.profilePauseMsMax) this.#takenIn.set(id, Infinity)
    }
    this.#running--
  }
}

interface Process {
  readonly path: string
  /** Changes when the process restarts. */
  readonly id: string
}

const idOf = (path: string, { identity }: Pick<Session, 'identity'>): string => `${path} ${identity.incarnation}`

/** Role → its processes, in the order of their names. */
const rolesOf = (store: StoreReader): Map<string, Process[]> =>
  groupBy(
    readRecords(store, DEFAULT_NAMESPACE, 'instance').map(({ path, record }) => ({
      path,
      id: idOf(path, record),
    })),
    ({ path }) => roleOf(path),
  )

/** The minimum number of periods between two profiles of one process, unless its role file sets a share. */
const COOLDOWN_PERIODS = Math.ceil(3_600_000 / limits.profileIntervalMs)

/** The processes of a role that are due in a period: one process, or the fraction `share` of them. */
function dueInPeriod(processes: readonly Process[], period: number, share: number | undefined): Process[] {
  const count = share === undefined ? 1 : Math.ceil(processes.length * share)
  if (count === 0) return []
  const first = (period % Math.ceil(processes.length / count)) * count
  return processes.slice(first, first + count)
}
