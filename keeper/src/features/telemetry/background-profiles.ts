import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { roleOf } from '../../model/process.js'
import { readRecords } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { readRole, roleOfFile } from '../../model/role.js'
import type { Controller, Reconciler } from '../../runtime/controller.js'
import type { StoreReader } from '../../store/types.js'
import type { Platform } from '../feature.js'
import { switchedOff } from './switch.js'

export interface BackgroundProfilesOptions extends Pick<Platform, 'member' | 'clock'> {
  /** Whether a process has its stream here. */
  readonly isHere: (path: string) => boolean
  /** Takes a profile and keeps it. Never rejects. */
  readonly capture: (path: string) => Promise<{ readonly pauseMs?: number }>
}

/**
 * Profiles processes in turn, so that there is something to compare with when a change went wrong. Whose turn it is
 * follows from the clock and the list of processes: members need not agree on it.
 */
export class BackgroundProfiles implements Controller {
  readonly name = 'background profiles'
  readonly runsOn = 'every-member'
  readonly watches = ['config'] as const
  readonly #options: BackgroundProfilesOptions
  /** Process id → the first turn in which the process may be profiled again. */
  readonly #restsUntil = new Map<string, number>()

  constructor(options: BackgroundProfilesOptions) {
    this.#options = options
  }

  open(): Reconciler {
    const { member, clock } = this.#options
    const turnNow = (): number => Math.floor(clock.wall() / limits.profileTurnMs)
    let turn = turnNow()
    return {
      // A role file that names a share takes effect without waiting for the next turn.
      changed: ({ path }) => {
        const role = roleOfFile(path)
        if (role && readRole(member.store, role).profileShare) void this.round(role)
        return false
      },
      reconcile: () => {
        if (turn !== turnNow()) void this.round()
        turn = turnNow()
        return limits.profileTurnMs - (clock.wall() % limits.profileTurnMs)
      },
    }
  }

  /** Profiles the processes whose turn it is and that have their stream here. */
  async round(onlyRole?: string): Promise<void> {
    const { member, clock, isHere } = this.#options
    const { store } = member
    if (switchedOff(store, '') || member.status().alarms.length > 0) return
    const turn = Math.floor(clock.wall() / limits.profileTurnMs)
    const roles = rolesOf(store)
    const alive = new Set([...roles.values()].flat().map(({ id }) => id))
    for (const [id, until] of this.#restsUntil) if (until <= turn || !alive.has(id)) this.#restsUntil.delete(id)
    const due = [...roles]
      .filter(([role]) => onlyRole === undefined || role === onlyRole)
      .flatMap(([role, processes]) => inTurn(processes, turn, readRole(store, role).profileShare))
      .filter(({ path, id }) => isHere(path) && !this.#restsUntil.has(id) && !switchedOff(store, path))
    const taken = due.slice(0, limits.backgroundProfilesMax).map(async ({ path, id }) => {
      this.#restsUntil.set(id, turn + TURNS_MIN)
      const { pauseMs = 0 } = await this.#options.capture(path)
      if (pauseMs > limits.profilePauseMsMax) this.#restsUntil.set(id, Infinity)
    })
    await Promise.all(taken)
  }
}

interface Process {
  readonly path: string
  /** A restarted process has another. */
  readonly id: string
}

/** Role → its processes, in the order of their names. */
const rolesOf = (store: StoreReader): Map<string, Process[]> =>
  groupBy(
    readRecords(store, DEFAULT_NAMESPACE, 'instance').map(({ path, record }) => ({
      path,
      id: `${path} ${record.identity.incarnation}`,
    })),
    ({ path }) => roleOf(path),
  )

/** Turns after which a process is due again, at the earliest. */
const TURNS_MIN = Math.ceil(3_600_000 / limits.profileTurnMs)

/** Whose turn it is: one process of a role, or a share of it. */
function inTurn(processes: readonly Process[], turn: number, share: number | undefined): Process[] {
  const count = share === undefined ? 1 : Math.ceil(processes.length * share)
  if (count === 0) return []
  const first = (turn % Math.ceil(processes.length / count)) * count
  return processes.slice(first, first + count)
}
