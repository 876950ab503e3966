import { realpath } from 'node:fs/promises'
import type { HeapProfiler, Profiler } from 'node:inspector'
import { Session } from 'node:inspector/promises'
import { setImmediate, setTimeout as sleep } from 'node:timers/promises'
import v8 from 'node:v8'
import { KeeperClientError } from '../errors.js'
import { limits } from '../limits.js'
import type { HeapRequest, Profile } from '../telemetry/profiler.js'
import { PauseJudge } from './heap.js'
import { type CallFrame, type Guard, inSources } from './source-maps.js'

/** Samples at 97 Hz, a prime, so that sampling does not fall in step with a program's periodic work. */
const SAMPLE_US = Math.round(1_000_000 / 97)
/** In a longer gap between two samples the process did not run: it was stopped, or got no CPU. */
const SAMPLE_US_MAX = 50_000

const HEAP_SAMPLE_BYTES = 64 * 1024
/** An estimate of how many bytes of small objects V8's garbage collector handles per millisecond. */
const COLLECTED_BYTES_PER_MS = 1_000_000
const HEAP_STACK_DEPTH = 128

const judge = new PauseJudge()
/** It is never disconnected or disabled, because either also ends the program's V8 coverage. */
let inspector: Session | undefined

type Frame = Profile['frames'][number]

/** V8's pseudo-frames, which do not count as busy time. */
const idle = new Set(['(idle)', '(program)', '(root)'])

/**
 * Profiles the calling thread for `seconds`, or until `signal` aborts. Rejects with E_REJECTED if the profile could harm
 * the program, and `isUnasked` or `heap` does not allow that.
 */
export async function captureProfile(
  seconds: number,
  signal: AbortSignal,
  heap?: HeapRequest,
  isUnasked = false,
): Promise<Profile> {
  // V8 has one heap sampler, and the SDK cannot detect that the program tried to start it during a capture.
  if (isUnasked && heap)
    throw new KeeperClientError('E_REJECTED', 'Node gives a heap profile only when you ask: `keeper profile --heap`')
  if (isUnasked) refuseLongPause(judge.expectedMs(), 'starting the profiler with its heap')
  else if (heap && !heap.allowLongPause) refuseLongPause(process.memoryUsage().heapUsed / COLLECTED_BYTES_PER_MS)
  const admit = isUnasked ? mapBudget() : () => {}
  const pauses = new Pauses()
  const wait = (): Promise<void> => sleep(seconds * 1_000, undefined, { signal })
  const { stacks, ...figures } = await (heap ? sampleHeap : sampleTime)(pauses, wait)
  return { ...figures, ...(await stacks.inSources(pauses, admit)), ...(await mainPackage()), ...pauses.figures() }
}

function refuseLongPause(pauseMs: number, what = 'a profile of its heap'): void {
  if (Math.round(pauseMs) <= limits.profilePauseMsMax) return
  const megabytes = Math.round(process.memoryUsage().heapUsed / 1e6)
  const message = `${what} of ${megabytes} MB pauses it for about ${Math.round(pauseMs)} ms`
  throw new KeeperClientError('E_REJECTED', message, { longPause: true })
}

/** Large maps make V8 optimize the code that reads them. That takes about 10 MB, however large they are. */
function mapBudget(): Guard['admit'] {
  const isSmall = process.memoryUsage.rss() < limits.largeMapsResidentBytesMin
  let sum = 0
  return (bytes) => {
    sum += bytes
    if (isSmall && sum > limits.unaskedMapBytesMax)
      throw new KeeperClientError('E_REJECTED', 'its source maps would add a tenth to its memory: use `keeper profile`')
  }
}

type Sampled = Omit<Profile, 'frames' | 'stacks' | 'pauseMs'> & { readonly stacks: Stacks }

/**
 * Takes a CPU profile. V8 samples wall time, so the result also has the CPU time of the same interval.
 * `v8.startCpuProfile` would need no session, but it writes invalid JSON for a name with a quote or a backslash.
 */
async function sampleTime(pauses: Pauses, wait: () => Promise<void>): Promise<Sampled> {
  const session = inspector ?? new Session()
  if (!inspector) session.connect()
  inspector = session
  await pauses.during(async () => {
    await session.post('Profiler.enable')
    await session.post('Profiler.setSamplingInterval', { interval: SAMPLE_US })
    await judge.measuring(async () => {
      // It fails while the program uses the heap sampler. The profile is then only less exact.
      await Promise.try(dropCompiledLoops).catch(() => {})
      await session.post('Profiler.start')
    })
  })
  const [beganMs, cpuBefore] = [performance.now(), process.cpuUsage()]
  await wait().catch(() => {})
  const [durationMs, { user, system }] = [performance.now() - beganMs, process.cpuUsage(cpuBefore)]
  return await pauses.during(async () => {
    const { profile } = await session.post('Profiler.stop')
    return { ...busyStacks(profile), durationMs, wall: true, cpuMs: (user + system) / 1_000 }
  })
}

/**
 * V8's profiler does not know the code of a long loop that was compiled before its start, and charges the caller. A full
 * collection drops that code. This is the only call that runs one at once, and it shortens the profiler's walk of the heap.
 */
function dropCompiledLoops(): void {
  v8.startHeapProfile({ forceGC: true }).stop()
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
async function sampleHeap(pauses: Pauses, wait: () => Promise<void>): Promise<Sampled> {
  // Unlike the inspector, this call fails if the sampler runs already.
  using sampler = await pauses
    .during(() =>
      v8.startHeapProfile({ sampleInterval: HEAP_SAMPLE_BYTES, stackDepth: HEAP_STACK_DEPTH, forceGC: true }),
    )
    .catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ERR_HEAP_PROFILE_HAVE_BEEN_STARTED') throw error
      throw new KeeperClientError('E_REJECTED', "the program uses V8's only heap sampler itself: see its own profiler")
    })
  const [beganMs, externalBefore] = [performance.now(), process.memoryUsage().external]
  await wait()
  const durationMs = performance.now() - beganMs
  const stacks = new Stacks()
  await pauses.during(() => {
    const profile: HeapProfiler.SamplingHeapProfile = JSON.parse(sampler.stop())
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

  /** Runs `work` in short pauses. It awaits `rest` between its steps, which throws once it has taken too long. */
  async inSlices<T>(work: (rest: () => Promise<void>) => Promise<T>): Promise<T> {
    let began = performance.now()
    const endsAt = began + limits.sourceMapMs
    const result = await work(async () => {
      if (began > endsAt) throw new Error('the source maps take too long')
      if (performance.now() - began < limits.sourceMapSliceMs) return
      this.#ms.push(performance.now() - began)
      await setImmediate()
      began = performance.now()
    })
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
  async inSources(pauses: Pauses, admit: Guard['admit']): Promise<Pick<Profile, 'frames' | 'stacks'>> {
    const sources = await pauses.inSlices((rest) => inSources(this.#functions, { rest, admit }))
    return { frames: this.#functions.map((frame) => frameOf(sources.get(frame) ?? frame)), stacks: this.#stacks }
  }
}

/** V8 and source maps count lines and columns from 0, and a profile counts them from 1. */
const frameOf = ({ functionName, url, lineNumber, columnNumber }: CallFrame): Frame =>
  functionName ? [functionName, url, lineNumber + 1] : ['(anonymous)', url, lineNumber + 1, columnNumber + 1]
