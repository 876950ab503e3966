import { realpath } from 'node:fs/promises'
import type { Profiler } from 'node:inspector'
import { Session } from 'node:inspector/promises'
import { isAbsolute, relative } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { KeeperClientError } from '../errors.js'
import { limits } from '../limits.js'
import type { HeapRequest, Profile } from '../telemetry/profiler.js'
import { PauseJudge } from './heap.js'
import { type CallFrame, inSources } from './source-maps.js'

/** Samples at 97 Hz, a prime, so that sampling does not fall in step with a program's periodic work. */
const SAMPLE_US = Math.round(1_000_000 / 97)
/** In a longer gap between two samples the process did not run: it was stopped, or got no CPU. */
const SAMPLE_US_MAX = 50_000

const HEAP_SAMPLE_BYTES = 64 * 1024
/** An estimate of how many bytes of small objects V8's garbage collector handles per millisecond. */
const COLLECTED_BYTES_PER_MS = 1_000_000
/** An unasked heap profile looks at the heap this often, and ends early at this share of its longest pause. */
const HEAP_CHECK_MS = 100
const EARLY_END_SHARE = 0.9

const judge = new PauseJudge()

type Frame = Profile['frames'][number]

/** V8's pseudo-frames, which do not count as busy time. */
const idle = new Set(['(idle)', '(program)', '(root)'])

/**
 * Profiles the main thread for `seconds`, or until `signal` aborts. The inspector session runs on the main thread,
 * because Node aborts the process when a worker that had such a session ends. Rejects with E_REJECTED if the profile
 * would cause a long pause, and `isUnasked` or `heap` does not allow that.
 */
export async function captureProfile(
  seconds: number,
  signal: AbortSignal,
  heap?: HeapRequest,
  isUnasked = false,
): Promise<Profile> {
  if (isUnasked) refuseLongPause(judge.expectedMs(), heap ? undefined : 'starting the profiler with its heap')
  else if (heap && !heap.allowLongPause) refuseLongPause(process.memoryUsage().heapUsed / COLLECTED_BYTES_PER_MS)
  const session = new Session()
  session.connect()
  try {
    const pauses = new Pauses()
    const wait = (): Promise<void> => (heap && isUnasked ? whileHeapIsSmall : forAllOf)(seconds * 1_000, signal)
    const { stacks, ...figures } = await (heap ? sampleHeap : sampleTime)(session, pauses, wait)
    return { ...figures, ...(await stacks.inSources(pauses)), ...(await mainPackage()), ...pauses.figures() }
  } finally {
    session.disconnect()
  }
}

function refuseLongPause(pauseMs: number, what = 'a profile of its heap'): void {
  if (Math.round(pauseMs) <= limits.profilePauseMsMax) return
  const megabytes = Math.round(process.memoryUsage().heapUsed / 1e6)
  const message = `${what} of ${megabytes} MB pauses it for about ${Math.round(pauseMs)} ms`
  throw new KeeperClientError('E_REJECTED', message, { longPause: true })
}

const forAllOf = (ms: number, signal: AbortSignal): Promise<void> => sleep(ms, undefined, { signal })

/** The pause of a heap profile comes at its end, and a leak makes it longer meanwhile. Rejects if it is too late. */
async function whileHeapIsSmall(ms: number, signal: AbortSignal): Promise<void> {
  const endsAt = performance.now() + ms
  do await forAllOf(HEAP_CHECK_MS, signal)
  while (performance.now() < endsAt && !judge.exceeds(EARLY_END_SHARE))
  refuseLongPause(judge.expectedMs())
}

type Sampled = Omit<Profile, 'frames' | 'stacks' | 'pauseMs'> & { readonly stacks: Stacks }

/** Takes a CPU profile. V8 samples wall time, so the result also has the CPU time of the same interval. */
async function sampleTime(session: Session, pauses: Pauses, wait: () => Promise<void>): Promise<Sampled> {
  await pauses.during(async () => {
    await session.post('Profiler.enable')
    await session.post('Profiler.setSamplingInterval', { interval: SAMPLE_US })
    await judge.measuring(() => session.post('Profiler.start'))
  })
  const [beganMs, cpuBefore] = [performance.now(), process.cpuUsage()]
  await wait().catch(() => {})
  const [durationMs, { user, system }] = [performance.now() - beganMs, process.cpuUsage(cpuBefore)]
  return await pauses.during(async () => {
    const { profile } = await session.post('Profiler.stop')
    await session.post('Profiler.disable')
    return { ...busyStacks(profile), durationMs, wall: true, cpuMs: (user + system) / 1_000 }
  })
}

function busyStacks({ nodes, samples = [], timeDeltas = [] }: Profiler.Profile): Pick<Sampled, 'stacks' | 'samples'> {
  const byId = new Map(nodes.map((node) => [node.id, node]))
  const parents = new Map(nodes.flatMap((node) => (node.children ?? []).map((child) => [child, node] as const)))
  const spent = new Map<number, number>()
  let busy = 0
  for (const [at, id] of samples.entries()) {
    if (idle.has(byId.get(id)?.callFrame.functionName ?? '(idle)')) continue
    busy++
    // A delta belongs to the sample before it.
    const us = Math.min(SAMPLE_US_MAX, Math.max(0, timeDeltas[at + 1] ?? SAMPLE_US))
    spent.set(id, (spent.get(id) ?? 0) + us)
  }
  const stacks = new Stacks()
  for (const [leaf, us] of spent) {
    const stack: CallFrame[] = []
    for (let node = byId.get(leaf); node; node = parents.get(node.id)) stack.push(node.callFrame)
    // Starting and stopping the profiler count as its pause, not as the program's time.
    if (!stack.some(({ url }) => url === 'node:inspector')) stacks.add(stack, us)
  }
  return { stacks, samples: busy }
}

/** Samples the memory that is allocated during the capture and still in use at its end. It costs a full GC. */
async function sampleHeap(session: Session, pauses: Pauses, wait: () => Promise<void>): Promise<Sampled> {
  await pauses.during(() => session.post('HeapProfiler.startSampling', { samplingInterval: HEAP_SAMPLE_BYTES }))
  const [beganMs, externalBefore] = [performance.now(), process.memoryUsage().external]
  await wait().catch(async (thrown) => {
    // This ends the sampling without a collection.
    await session.post('HeapProfiler.disable')
    throw thrown
  })
  const durationMs = performance.now() - beganMs
  const stacks = new Stacks()
  await pauses.during(async () => {
    const { profile } = await judge.measuring(() => session.post('HeapProfiler.stopSampling'))
    const visit = (node: typeof profile.head, callers: readonly CallFrame[]): void => {
      const stack = [node.callFrame, ...callers]
      if (node.selfSize > 0) stacks.add(stack, node.selfSize)
      for (const child of node.children) visit(child, stack)
    }
    visit(profile.head, [])
  })
  const externalBytes = process.memoryUsage().external - externalBefore
  return { stacks, samples: stacks.count, durationMs, heap: true, externalBytes }
}

/** Measures how long a capture blocks the event loop. */
class Pauses {
  readonly #ms: number[] = []

  /** Runs `work`, and records its duration as a pause. `work` must not wait for I/O; inspector calls do not. */
  async during<T>(work: () => T | Promise<T>): Promise<T> {
    const began = performance.now()
    const result = await work()
    this.#ms.push(performance.now() - began)
    return result
  }

  figures(): { pauseMs: number; pauseTotalMs: number } {
    return { pauseMs: Math.max(...this.#ms), pauseTotalMs: this.#ms.reduce((sum, ms) => sum + ms, 0) }
  }
}

async function mainPackage(): Promise<Pick<Profile, 'mainPackage'>> {
  const [, started = ''] = process.argv
  // A package's executable is a symlink. With `node main` the path does not exist as given.
  const file = await realpath(started).catch(() => started)
  const name = /^.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(file.replaceAll('\\', '/'))?.[1]
  return name ? { mainPackage: name } : {}
}

/** Stacks with their costs. Each function is one frame, however many stacks it is in. */
class Stacks {
  readonly #functions: CallFrame[] = []
  readonly #numbers = new Map<string, number>()
  readonly #stacks: [number[], number][] = []

  get count(): number {
    return this.#stacks.length
  }

  /** `stack` goes from the innermost function outwards. */
  add(stack: readonly CallFrame[], cost: number): void {
    const numbers = stack
      .filter(({ functionName }) => !idle.has(functionName))
      .map((frame) => {
        const key = `${frame.functionName} ${frame.url} ${frame.lineNumber} ${frame.columnNumber}`
        const number = this.#numbers.get(key) ?? this.#functions.push(frame) - 1
        this.#numbers.set(key, number)
        return number
      })
    this.#stacks.push([numbers, Math.round(cost)])
  }

  /** Returns the frames and stacks, with names and positions translated through source maps. */
  async inSources(pauses: Pauses): Promise<Pick<Profile, 'frames' | 'stacks'>> {
    const sources = await inSources(this.#functions, (work) => pauses.during(work))
    return { frames: this.#functions.map((frame) => frameOf(sources.get(frame) ?? frame)), stacks: this.#stacks }
  }
}

/** V8 and source maps count lines and columns from 0, and a profile counts them from 1. */
const frameOf = ({ functionName, url, lineNumber, columnNumber }: CallFrame): Frame =>
  functionName
    ? [functionName, shorter(url), lineNumber + 1]
    : ['(anonymous)', shorter(url), lineNumber + 1, columnNumber + 1]

/** Converts a script URL to a path, which is relative if the file is below the working directory. */
function shorter(url: string): string {
  const file = url.startsWith('file:///') ? fileURLToPath(url) : url
  const path = isAbsolute(file) ? relative(process.cwd(), file) : file
  return path.startsWith('..') ? file : path
}
