import type { CancelTimer } from '../../base/clock.js'
import { decodeText } from '../../base/codec.js'
import { limits } from '../../base/limits.js'
import { readRecord, readRecords } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { watchRecords } from '../../runtime/record-watch.js'
import type { StoreReader } from '../../store/types.js'
import type { Platform } from '../feature.js'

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
export class BackgroundProfiles {
  readonly #options: BackgroundProfilesOptions
  /** Process id → the first turn in which the process may be profiled again. */
  readonly #restsUntil = new Map<string, number>()
  #cancel: CancelTimer = () => {}
  #unwatch: () => void = () => {}
  #isStopped = false

  constructor(options: BackgroundProfilesOptions) {
    this.#options = options
  }

  start(): void {
    const { member } = this.#options
    // A role file that names a share takes effect without waiting for the next turn.
    this.#unwatch = watchRecords(member, DEFAULT_NAMESPACE, ['config'], ({ path }) => {
      const role = /^_keeper\/roles\/(.+)/.exec(path)?.[1]
      if (role && shareOf(member.store, role)) void this.round(role)
    })
    this.#later()
  }

  stop(): void {
    this.#isStopped = true
    this.#cancel()
    this.#unwatch()
  }

  /** Profiles the processes whose turn it is and that have their stream here. */
  async round(onlyRole?: string): Promise<void> {
    const { member, clock, isHere } = this.#options
    const { store } = member
    if (readRecord(store, DEFAULT_NAMESPACE, 'profiling', 'off') || member.status().alarms.length > 0) return
    const turn = Math.floor(clock.wall() / limits.profileTurnMs)
    const roles = rolesOf(store)
    const alive = new Set([...roles.values()].flat().map(({ id }) => id))
    for (const [id, until] of this.#restsUntil) if (until <= turn || !alive.has(id)) this.#restsUntil.delete(id)
    const due = [...roles]
      .filter(([role]) => onlyRole === undefined || role === onlyRole)
      .flatMap(([role, processes]) => inTurn(processes, turn, shareOf(store, role)))
      .filter(({ path, id }) => isHere(path) && !this.#restsUntil.has(id))
    const taken = due.slice(0, limits.backgroundProfilesMax).map(async ({ path, id }) => {
      this.#restsUntil.set(id, turn + TURNS_MIN)
      const { pauseMs = 0 } = await this.#options.capture(path)
      if (pauseMs > limits.profilePauseMsMax) this.#restsUntil.set(id, Infinity)
    })
    await Promise.all(taken)
  }

  #later(): void {
    if (this.#isStopped) return
    const { clock } = this.#options
    const waitMs = limits.profileTurnMs - (clock.wall() % limits.profileTurnMs)
    this.#cancel = clock.setTimer(waitMs, () => void this.round().finally(() => this.#later()))
  }
}

interface Process {
  readonly path: string
  /** A restarted process has another. */
  readonly id: string
}

/** Role → its processes, in the order of their names. */
function rolesOf(store: StoreReader): Map<string, Process[]> {
  const roles = new Map<string, Process[]>()
  for (const { path, record } of readRecords(store, DEFAULT_NAMESPACE, 'instance')) {
    const role = path.split('/', 2).join('/')
    const processes = roles.get(role) ?? []
    processes.push({ path, id: `${path} ${record.identity.incarnation}` })
    roles.set(role, processes)
  }
  return roles
}

/** Turns after which a process is due again, at the earliest. */
const TURNS_MIN = Math.ceil(3_600_000 / limits.profileTurnMs)

/** Whose turn it is: one process of a role, or a share of it. */
function inTurn(processes: readonly Process[], turn: number, share: number | undefined): Process[] {
  const count = share === undefined ? 1 : Math.ceil(processes.length * share)
  if (count === 0) return []
  const first = (turn % Math.ceil(processes.length / count)) * count
  return processes.slice(first, first + count)
}

/** `profile` of the role file: `off`, or `5%`. */
function shareOf(store: StoreReader, role: string): number | undefined {
  const config = readRecord(store, DEFAULT_NAMESPACE, 'config', '_keeper', 'roles', ...role.split('/'))?.record
  const bytes = config && !config.removed ? store.blob(config.variants[0]?.hash ?? '') : undefined
  const { profile } = (bytes ? JSON.parse(decodeText(bytes)) : {}) as { readonly profile?: string }
  if (profile === undefined) return undefined
  return profile === 'off' ? 0 : Number.parseInt(profile, 10) / 100
}
