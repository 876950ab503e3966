import { randomUUID } from 'node:crypto'
import { previousRelease } from '../../base/cluster-versions.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { isSupervisor } from '../../model/process.js'
import type { ProcessIdentity } from '../../model/records/process.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { outdatedOf } from '../../model/versions.js'
import { watchRecords } from '../../runtime/record-watch.js'
import type { CallHandler } from '../../session/stream/calls.js'
import type { LocalSessions, Session } from '../../session/stream/session.js'
import type { Platform } from '../feature.js'
import { switchedOff } from './switch.js'
import { orderKinds, type ProfileKind } from './types.js'

/** The command that the SDK answers itself. */
const COMMAND = 'keeper:profile'

interface Capture {
  readonly session: Session
  readonly kind: ProfileKind
  readonly rank: number
  /** Set once a capture of higher rank preempts this one: the callbacks that wait for this one to end. */
  waiting?: (() => void)[]
  readonly parts: Buffer[]
  bytes: number
  readonly resolve: (profile: Captured) => void
  readonly reject: (error: KeeperError) => void
}

/** A profile as its process sent it. */
export interface Captured {
  readonly bytes: Buffer
  readonly pauseMs: number
}

export interface CaptureRequest {
  /** `cluster/role/instance` */
  readonly instance: string
  readonly seconds: number
  /** Requests a heap profile. Without `heap` and `kind`, the request is for a CPU profile. */
  readonly heap?: { readonly allowLongPause: boolean }
  readonly kind?: 'goroutine' | 'mutex'
  /** If true, the result also includes the original pprof bytes. */
  readonly withPprof?: boolean
  /** Set if the keeper itself requests the profile. Without `problem` and `purpose` it is a routine one. */
  readonly background?: Background
}

export interface Background {
  /** The key of the problem that it is for. */
  readonly problem?: string
  readonly purpose?: 'rise' | 'canary' | 'control'
  /** The key that a canary shares with its control. */
  readonly pair?: string
}

export const kindOf = ({ heap, kind }: Pick<CaptureRequest, 'heap' | 'kind'>): ProfileKind =>
  kind ?? (heap ? 'heap' : 'cpu')

/** The fields of a `CaptureRequest` for a kind. They have the form that members of every release read. */
export const ofKind = (kind: ProfileKind, allowLongPause = false): Pick<CaptureRequest, 'heap' | 'kind'> =>
  kind === 'cpu' ? {} : kind === 'heap' ? { heap: { allowLongPause } } : { kind }

const ranks = { routine: 0, unasked: 1, problem: 2, asked: 3 } as const

const rankOf = ({ background }: CaptureRequest): number =>
  !background ? ranks.asked : background.problem ? ranks.problem : background.purpose ? ranks.unasked : ranks.routine

const busyError = (): KeeperError => new KeeperError('E_REJECTED', 'another profile is running', { isBusy: true })

/** Requests profiles from the processes connected to this member, and collects the parts that they send. */
export class Captures {
  readonly #platform: Platform
  readonly #sessions: LocalSessions
  readonly #captures = new Map<string, Capture>()
  readonly #unwatch: () => void

  constructor(platform: Platform, sessions: LocalSessions) {
    this.#sessions = sessions
    this.#platform = platform
    this.#unwatch = watchRecords(platform.member, DEFAULT_NAMESPACE, ['profiling'], () =>
      this.#cancel((path) => switchedOff(platform.member.store, path)),
    )
  }

  stop(): void {
    this.#unwatch()
    this.#cancel(() => new KeeperError('E_STOPPED', 'its keeper stops'))
  }

  closed(session: Session): void {
    for (const capture of this.#captures.values())
      if (capture.session === session) capture.reject(new KeeperError('E_CONNECTION', 'the process is gone'))
  }

  /** Captures one profile. Rejects with E_SWITCHED_OFF, E_TIMEOUT, E_REJECTED, E_TOO_LARGE, E_CONNECTION, E_UNSUPPORTED. */
  async take(request: CaptureRequest): Promise<Captured> {
    const { instance, seconds, heap, background } = request
    const kind = kindOf(request)
    const { member, clock } = this.#platform
    // This member may not have applied `profile on` yet. Without a quorum, profiles stay off.
    if (switchedOff(member.store, instance)) await member.linearizableRead().catch(() => {})
    const rank = rankOf(request)
    const running = [...this.#captures].filter(
      ([, one]) =>
        one.session === this.#sessions.at(instance) && (one.kind === kind || !mayBeGo(runtimeOf(one.session.identity))),
    )
    // A background request yields to a capture of equal or higher rank. Any request preempts those of lower rank.
    if (background && running.some(([, one]) => one.rank >= rank)) throw busyError()
    for (const [id, one] of running) if (one.rank < rank && this.#captures.has(id)) await this.#preempt(id, one)
    const off = switchedOff(member.store, instance)
    if (off) throw off
    const session = this.#sessions.at(instance)
    if (!session?.connected) throw new KeeperError('E_CONNECTION', 'the process is not connected')
    const outdated = outdatedOf(session.identity)
    // An outdated SDK does not check whether an automatic profile would pause its process for too long.
    if (outdated && (outdated.isRefused || background))
      throw new KeeperError('E_UNSUPPORTED', `its SDK or agent must be upgraded to ${previousRelease.number} or later`)
    const id = randomUUID()
    const timeoutMs = seconds * 1_000 + limits.profileGraceMs
    const late = `no profile within ${timeoutMs / 1_000} s: its event loop is blocked`
    const cancel = clock.setTimer(timeoutMs, () => this.#captures.get(id)?.reject(new KeeperError('E_TIMEOUT', late)))
    try {
      return await new Promise<Captured>((resolve, reject) => {
        this.#captures.set(id, { session, kind, rank, parts: [], bytes: 0, resolve, reject })
        const profile = {
          kind: orderKinds[kind],
          seconds,
          ...heap,
          routine: rank < ranks.problem,
          unasked: rank < ranks.asked,
        }
        session.stream?.control({ commands: { commands: [{ id, kind: COMMAND, profile, timeoutMs }] } })
      })
    } finally {
      cancel()
      for (const resume of this.#captures.get(id)?.waiting ?? []) resume()
      this.#captures.delete(id)
    }
  }

  /** `profile.part`: the next part of a profile, or an `error` in place of it. */
  readonly receive: CallHandler<'profile.part'> = (session, { id, data: part, last, error, longPause, pauseMs }) => {
    const capture = this.#captures.get(id)
    if (capture?.session !== session) throw new KeeperError('E_NOT_FOUND', 'no request waits for this profile')
    // The capture was preempted, so this part only confirms that the process has stopped.
    if (capture.waiting) return capture.reject(busyError())
    if (error !== undefined)
      return capture.reject(new KeeperError('E_REJECTED', error.slice(0, limits.reasonBytesMax), { longPause }))
    capture.bytes += part.length
    if (capture.bytes > limits.profileBytesMax)
      return capture.reject(new KeeperError('E_TOO_LARGE', `the profile has more than ${limits.profileBytesMax} bytes`))
    capture.parts.push(part)
    if (last) capture.resolve({ bytes: Buffer.concat(capture.parts), pauseMs })
  }

  /**
   * Cancels a capture and waits until the process has stopped. Until then, a new request would join the old capture.
   */
  async #preempt(id: string, capture: Capture): Promise<void> {
    if (!capture.waiting)
      capture.session.stream?.control({ commands: { commands: [{ id, kind: COMMAND, cancel: true }] } })
    // The Go SDK does not confirm the end.
    const cancel = this.#platform.clock.setTimer(limits.profileCancelMs, () => capture.reject(busyError()))
    await new Promise<void>((resume) => {
      capture.waiting = [...(capture.waiting ?? []), resume]
    })
    cancel()
  }

  #cancel(errorOf: (path: string) => KeeperError | undefined): void {
    for (const [id, { session, reject }] of this.#captures) {
      const error = errorOf(session.path)
      if (!error) continue
      session.stream?.control({ commands: { commands: [{ id, kind: COMMAND, cancel: true }] } })
      reject(error)
    }
  }
}

/** `program`: an agent or `keeper exec` holds its session, and can profile it if it is a Go program with `pprof`. */
export type Runtime = 'node' | 'go' | 'program' | 'other'

export function runtimeOf(identity: ProcessIdentity | undefined): Runtime {
  if (isSupervisor(identity)) return 'program'
  if (identity?.sdk.startsWith('keeper-go ')) return 'go'
  return identity?.sdk.startsWith('@keeper/sdk ') ? 'node' : 'other'
}

/** Such a process also takes profiles of different kinds at the same time. */
export const mayBeGo = (runtime: Runtime): boolean => runtime === 'go' || runtime === 'program'
