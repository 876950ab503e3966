import { readFile, realpath } from 'node:fs/promises'
import type { Profiler } from 'node:inspector'
import { Session } from 'node:inspector/promises'
import { findSourceMap, SourceMap } from 'node:module'
import { isAbsolute, relative } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { KeeperClientError } from '../errors.js'
import type { HeapRequest, Profile } from '../telemetry/profiler.js'

/** Samples at 97 Hz, a prime, so that sampling does not fall in step with a program's periodic work. */
const SAMPLE_US = Math.round(1_000_000 / 97)
/** In a longer gap between two samples the process did not run: it was stopped, or got no CPU. */
const SAMPLE_US_MAX = 50_000

const HEAP_SAMPLE_BYTES = 64 * 1024
/** An estimate of how many bytes of small objects V8's garbage collector handles per millisecond. */
const COLLECTED_BYTES_PER_MS = 1_000_000
const LONG_PAUSE_MS = 100

interface CallFrame {
  readonly functionName: string
  readonly url: string
  readonly lineNumber: number
  readonly columnNumber: number
}

type Frame = Profile['frames'][number]

/** V8's pseudo-frames, which do not count as busy time. */
const idle = new Set(['(idle)', '(program)', '(root)'])

/**
 * Profiles the main thread for `seconds`, or until `signal` aborts. The inspector session runs on the main thread,
 * because Node aborts the process when a worker that had such a session ends. Rejects with E_REJECTED if a heap profile
 * would cause a long pause that `heap` does not allow.
 */
export async function captureProfile(seconds: number, signal: AbortSignal, heap?: HeapRequest): Promise<Profile> {
  if (heap && !heap.allowLongPause) refuseLongPause()
  const session = new Session()
  session.connect()
  try {
    const pauses = new Pauses()
    const { stacks, ...figures } = await (heap ? sampleHeap : sampleTime)(session, pauses, seconds * 1_000, signal)
    return { ...figures, ...(await stacks.inSources(pauses)), ...(await mainPackage()), ...pauses.figures() }
  } finally {
    session.disconnect()
  }
}

function refuseLongPause(): void {
  const { heapUsed } = process.memoryUsage()
  const pauseMs = Math.round(heapUsed / COLLECTED_BYTES_PER_MS)
  if (pauseMs <= LONG_PAUSE_MS) return
  const message = `a profile of its heap of ${Math.round(heapUsed / 1e6)} MB pauses it for about ${pauseMs} ms`
  throw new KeeperClientError('E_REJECTED', message, { longPause: true })
}

type Sampled = Omit<Profile, 'frames' | 'stacks' | 'pauseMs'> & { readonly stacks: Stacks }

/** Takes a CPU profile. V8 samples wall time, so the result also has the CPU time of the same interval. */
async function sampleTime(session: Session, pauses: Pauses, ms: number, signal: AbortSignal): Promise<Sampled> {
  await pauses.during(async () => {
    await session.post('Profiler.enable')
    await session.post('Profiler.setSamplingInterval', { interval: SAMPLE_US })
    await session.post('Profiler.start')
  })
  const [beganMs, cpuBefore] = [performance.now(), process.cpuUsage()]
  await sleep(ms, undefined, { signal }).catch(() => {})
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
async function sampleHeap(session: Session, pauses: Pauses, ms: number, signal: AbortSignal): Promise<Sampled> {
  await pauses.during(() => session.post('HeapProfiler.startSampling', { samplingInterval: HEAP_SAMPLE_BYTES }))
  const externalBefore = process.memoryUsage().external
  await sleep(ms, undefined, { signal })
  const stacks = new Stacks()
  await pauses.during(async () => {
    const { profile } = await session.post('HeapProfiler.stopSampling')
    const visit = (node: typeof profile.head, callers: readonly CallFrame[]): void => {
      const stack = [node.callFrame, ...callers]
      if (node.selfSize > 0) stacks.add(stack, node.selfSize)
      for (const child of node.children) visit(child, stack)
    }
    visit(profile.head, [])
  })
  const externalBytes = process.memoryUsage().external - externalBefore
  return { stacks, samples: stacks.count, durationMs: ms, heap: true, externalBytes }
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

interface LoadedMap {
  readonly map: SourceMap
  /** The URL that the names of its sources are relative to. */
  readonly base: URL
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

  /** Returns the frames and stacks, with positions translated through source maps. */
  async inSources(pauses: Pauses): Promise<Pick<Profile, 'frames' | 'stacks'>> {
    const maps = new Map<string, LoadedMap | undefined>()
    for (const { url } of this.#functions) if (!maps.has(url)) maps.set(url, await loadMap(url, pauses))
    return { frames: this.#functions.map((frame) => sourceFrameOf(frame, maps.get(frame.url))), stacks: this.#stacks }
  }
}

function sourceFrameOf(
  { functionName, url, lineNumber, columnNumber }: CallFrame,
  loaded: LoadedMap | undefined,
): Frame {
  // V8 and source maps count lines and columns from 0, and a profile counts them from 1.
  const at = (source: string, line: number, column: number): Frame =>
    functionName ? [functionName, shorter(source), line + 1] : ['(anonymous)', shorter(source), line + 1, column + 1]
  const entry = loaded?.map.findEntry(lineNumber, columnNumber)
  if (!loaded || !entry || !('originalSource' in entry) || !URL.canParse(entry.originalSource, loaded.base.href))
    return at(url, lineNumber, columnNumber)
  return at(new URL(entry.originalSource, loaded.base).href, entry.originalLine, entry.originalColumn)
}

/** Converts a script URL to a path, which is relative if the file is below the working directory. */
function shorter(url: string): string {
  const file = url.startsWith('file:///') ? fileURLToPath(url) : url
  const path = isAbsolute(file) ? relative(process.cwd(), file) : file
  return path.startsWith('..') ? file : path
}

/** Loads a script's source map. Returns undefined if the script has no file or no valid map. */
async function loadMap(url: string, pauses: Pauses): Promise<LoadedMap | undefined> {
  if (!url.startsWith('file:') && !isAbsolute(url)) return undefined
  try {
    const file = isAbsolute(url) ? pathToFileURL(url) : new URL(url)
    // A loader such as tsx compiles in memory and gives its maps to Node.
    const known = await pauses.during(() => findSourceMap(file.href))
    if (known) return { map: known, base: file }
    const [, name] = /\/\/# sourceMappingURL=(\S+)\s*$/.exec(await readFile(file, 'utf8')) ?? []
    if (!name) return undefined
    const inline = /^data:application\/json[^,]*;base64,(.*)$/.exec(name)?.[1]
    const base = inline ? file : new URL(name, file)
    const json = inline ? Buffer.from(inline, 'base64') : await readFile(base)
    return await pauses.during(() => {
      const payload = JSON.parse(json.toString())
      // Node's SourceMap ignores `sourceRoot`.
      const root = payload.sourceRoot ? new URL(payload.sourceRoot.replace(/\/?$/, '/'), base) : base
      return { map: new SourceMap(payload), base: root }
    })
  } catch {
    return undefined
  }
}
