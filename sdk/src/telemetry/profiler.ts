import { type Command__Output, Pace, type Plain, pprofOf, type Profile as Stacks } from '@keeper/proto/wire'
import { KeeperClientError, messageOf } from '../errors.js'
import { limits } from '../limits.js'
import type { Runtime } from '../runtime.js'

/** Where a process spends its time or memory. */
export interface Profile extends Stacks {
  /** The original pprof file, gzipped. The keepers get it unchanged. */
  readonly pprof?: Buffer
}

/** Asks for a heap profile in place of a CPU profile. */
export interface HeapRequest {
  readonly allowLongPause: boolean
}

/** With `isUnasked`, no person asked for the profile, so it is refused if it would pause the process for long. */
export type CaptureProfile = ((
  seconds: number,
  signal: AbortSignal,
  heap?: HeapRequest,
  isUnasked?: boolean,
) => Promise<Profile>) & {
  /** Profiles the goroutines of a Go program that this process supervises. */
  readonly goroutines?: (signal: AbortSignal, isUnasked?: boolean) => Promise<Profile>
  /** Counts them. Resolves with 0 if the program does not say. */
  readonly countGoroutines?: () => Promise<number>
}

export interface ProfilerDeps {
  readonly runtime: Pick<Runtime, 'monotonicMs'>
  /** Absent where profiles are forbidden, or there is nothing to profile. */
  readonly capture: CaptureProfile | undefined
  /** Hands a part of a profile, or an error, to the keepers; resolves when they have it. */
  readonly sendPart: (part: Plain.ProfilePart) => Promise<unknown>
}

interface Request {
  readonly seconds: number
  readonly heap?: HeapRequest
  readonly isUnasked?: boolean
}

interface Running {
  readonly profile: Promise<Profile>
  readonly controller: AbortController
  /** The commands that wait for it. */
  readonly ids: Set<string>
}

/** Takes profiles at the keepers' request. A concurrent request of the same kind shares the running capture. */
export class Profiler {
  readonly #deps: ProfilerDeps
  readonly #running = new Map<'CPU' | 'heap', Running>()

  constructor(deps: ProfilerDeps) {
    this.#deps = deps
  }

  /** Answers the command `keeper:profile` with a profile or an error. Never rejects. */
  async receive(command: Command__Output): Promise<void> {
    if (command.cancel) return this.stop(command.id)
    const empty = { id: command.id, data: Buffer.alloc(0), last: false, longPause: false, pauseMs: 0 }
    const { runtime, sendPart } = this.#deps
    try {
      const { pprof, ...profile } = await this.#take(command)
      const bytes = pprof ?? pprofOf(profile)
      // Parts go one at a time, so that heartbeats never queue behind a whole profile.
      const pace = new Pace({ bytesMin: limits.profilePartBytesMin, bytesMax: limits.profilePartBytesMax })
      for (let at = 0; at < bytes.length;) {
        const data = bytes.subarray(at, at + pace.bytes)
        at += data.length
        const sentMs = runtime.monotonicMs()
        await sendPart({ ...empty, data, last: at === bytes.length, pauseMs: profile.pauseMs })
        pace.took(data.length, runtime.monotonicMs() - sentMs)
      }
    } catch (error) {
      const longPause = error instanceof KeeperClientError && error.details.longPause === true
      // The keeper may have given up already.
      await sendPart({ ...empty, error: messageOf(error), longPause }).catch(() => {})
    }
  }

  /** Cancels the running captures, or only that of one command. */
  stop(id?: string): void {
    for (const { controller, ids } of this.#running.values())
      if (id === undefined || ids.has(id))
        controller.abort(new KeeperClientError('E_STOPPED', 'the capture was cancelled'))
  }

  /** Takes the requested profile. A goroutine profile is instant, so it does not wait for a running capture. */
  #take(command: Command__Output): Promise<Profile> {
    const { id, profile: order } = command
    const goroutines = order?.kind === 'PROFILE_KIND_GOROUTINE' && this.#deps.capture?.goroutines
    if (order?.kind === 'PROFILE_KIND_MUTEX' && this.#deps.capture?.goroutines)
      throw refusal('a profile of mutexes needs the Go SDK; --goroutine shows who waits for one')
    return goroutines ? goroutines(new AbortController().signal, order.unasked) : this.#shared(id, requestOf(command))
  }

  #shared(id: string, request: Request): Promise<Profile> {
    const [kind, other] = request.heap ? (['heap', 'CPU'] as const) : (['CPU', 'heap'] as const)
    // A Go program takes both at once. In Node, each would show the other's work.
    if (this.#running.has(other) && !this.#deps.capture?.goroutines)
      throw refusal(`a ${other} profile is running: try again`)
    const running = this.#running.get(kind) ?? this.#begin(kind, request)
    running.ids.add(id)
    return running.profile
  }

  #begin(kind: 'CPU' | 'heap', request: Request): Running {
    const controller = new AbortController()
    const profile = this.#capture(request, controller.signal).finally(() => this.#running.delete(kind))
    const running = { profile, controller, ids: new Set<string>() }
    this.#running.set(kind, running)
    return running
  }

  async #capture({ seconds, heap, isUnasked }: Request, signal: AbortSignal): Promise<Profile> {
    const { capture } = this.#deps
    if (!capture) throw refusal('this process forbids profiles, or its program has no pprof address')
    const profile = await capture(Math.min(limits.profileSecondsMax, Math.max(1, seconds)), signal, heap, isUnasked)
    signal.throwIfAborted()
    if (heap && !profile.heap) throw refusal('this program gives no heap profiles')
    return profile
  }
}

const refusal = (message: string) => new KeeperClientError('E_REJECTED', message)

function requestOf({ profile }: Command__Output): Request {
  if (!profile) throw refusal('the request names no kind of profile')
  const { kind, seconds, allowLongPause, unasked: isUnasked } = profile
  if (kind === 'PROFILE_KIND_CPU') return { seconds, isUnasked }
  if (kind === 'PROFILE_KIND_HEAP') return { seconds, heap: { allowLongPause }, isUnasked }
  throw refusal('it gives profiles of CPU and heap only: those of goroutines and mutexes need the Go SDK')
}
