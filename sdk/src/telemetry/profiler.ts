import { promisify } from 'node:util'
import { gzip } from 'node:zlib'
import type { Command__Output } from '@keeper/proto/wire'
import { KeeperClientError, messageOf } from '../errors.js'
import { limits } from '../limits.js'

/** Where the main thread spent its time; JSON. */
export interface Profile {
  /** Name, file and line of each function. */
  readonly frames: readonly (readonly [name: string, file: string, line: number])[]
  /** Frames from the innermost outwards, and microseconds. */
  readonly stacks: readonly (readonly [readonly number[], number])[]
  /** In which the process was busy. */
  readonly samples: number
  readonly durationMs: number
  /** The longest time for which profiling held the process. */
  readonly pauseMs: number
  /** The stacks have bytes in use in place of microseconds. */
  readonly heap?: true
}

/** Asks for a heap profile in place of a CPU profile. */
export interface HeapRequest {
  readonly allowLongPause: boolean
}

export type CaptureProfile = (seconds: number, signal: AbortSignal, heap?: HeapRequest) => Promise<Profile>

export interface ProfilerDeps {
  /** Absent where profiles are forbidden, or there is nothing to profile. */
  readonly capture: CaptureProfile | undefined
  /** Hands a part of a profile, or an error, to the keepers; resolves when they have it. */
  readonly sendPart: (part: object) => Promise<unknown>
}

interface Request {
  readonly seconds: number
  readonly heap?: HeapRequest
}

/** Takes profiles of this process when the keepers ask. One at a time: a second request gets the same one. */
export class Profiler {
  readonly #deps: ProfilerDeps
  #running:
    | { readonly packed: Promise<Buffer>; readonly isHeap: boolean; readonly controller: AbortController }
    | undefined

  constructor(deps: ProfilerDeps) {
    this.#deps = deps
  }

  /** Answers the command `keeper:profile` with a profile or an error. Never rejects. */
  async receive({ id, payload, cancel }: Command__Output): Promise<void> {
    if (cancel) return this.stop()
    const { sendPart } = this.#deps
    try {
      const bytes = await this.#shared(JSON.parse(payload.toString()) as Request)
      // One part at a time: heartbeats never wait behind a profile.
      for (let at = 0; at < bytes.length; at += limits.profilePartBytes) {
        const data = bytes.subarray(at, at + limits.profilePartBytes).toString('base64')
        await sendPart({ id, data, last: at + limits.profilePartBytes >= bytes.length })
      }
    } catch (error) {
      const longPause = error instanceof KeeperClientError && error.details.longPause
      // The keeper may have given up already.
      await sendPart({ id, error: messageOf(error), longPause }).catch(() => {})
    }
  }

  /** Ends a capture that is under way. */
  stop(): void {
    this.#running?.controller.abort(new KeeperClientError('E_STOPPED', 'the capture was cancelled'))
  }

  #shared(request: Request): Promise<Buffer> {
    const isHeap = request.heap !== undefined
    if (!this.#running) {
      const controller = new AbortController()
      const packed = this.#capture(request, controller.signal).finally(() => {
        this.#running = undefined
      })
      this.#running = { packed, isHeap, controller }
    }
    if (this.#running.isHeap !== isHeap) throw refusal(`a ${isHeap ? 'CPU' : 'heap'} profile is running: try again`)
    return this.#running.packed
  }

  async #capture({ seconds, heap }: Request, signal: AbortSignal): Promise<Buffer> {
    const { capture } = this.#deps
    if (!capture) throw refusal('this process forbids profiles, or its program has no pprof address')
    const profile = await capture(Math.min(limits.profileSecondsMax, Math.max(1, seconds)), signal, heap)
    signal.throwIfAborted()
    if (heap && !profile.heap) throw refusal('this program gives no heap profiles')
    return await promisify(gzip)(JSON.stringify(profile))
  }
}

const refusal = (message: string) => new KeeperClientError('E_REJECTED', message)
