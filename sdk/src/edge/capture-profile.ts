import { readFile } from 'node:fs/promises'
import { Session } from 'node:inspector/promises'
import { findSourceMap, SourceMap } from 'node:module'
import { isAbsolute, relative } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { KeeperClientError } from '../errors.js'
import type { HeapRequest, Profile } from '../telemetry/profiler.js'

/** 97 Hz: no rhythm of a program hides behind it. */
const SAMPLE_US = Math.round(1_000_000 / 97)
/** In a longer gap between two samples the process did not run: it was stopped, or got no CPU. */
const SAMPLE_US_MAX = 50_000

const HEAP_SAMPLE_BYTES = 64 * 1024
/** About how much of a heap of small objects V8 collects in a millisecond. */
const COLLECTED_BYTES_PER_MS = 1_000_000
const LONG_PAUSE_MS = 100

interface CallFrame {
  readonly functionName: string
  readonly url: string
  readonly lineNumber: number
  readonly columnNumber: number
}

type Frame = Profile['frames'][number]

/** Frames of V8's own in which no time is spent. */
const idle = new Set(['(idle)', '(program)', '(root)'])

/**
 * Profiles the main thread for so long, or until `signal` aborts. Each capture opens a session on the main thread, because a
 * worker that ends after its session aborts the process. Rejects E_REJECTED for a long pause that `heap` does not allow.
 */
export async function captureProfile(seconds: number, signal: AbortSignal, heap?: HeapRequest): Promise<Profile> {
  if (heap && !heap.allowLongPause) refuseLongPause()
  const session = new Session()
  session.connect()
  try {
    return await (heap ? sampleHeap : sampleCpu)(session, seconds * 1_000, signal)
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

async function sampleCpu(session: Session, ms: number, signal: AbortSignal): Promise<Profile> {
  await session.post('Profiler.enable')
  await session.post('Profiler.setSamplingInterval', { interval: SAMPLE_US })
  const [, startMs] = await timed(() => session.post('Profiler.start'))
  await sleep(ms, undefined, { signal }).catch(() => {})
  const [{ profile }, stopMs] = await timed(() => session.post('Profiler.stop'))
  await session.post('Profiler.disable')
  const { nodes, samples = [], timeDeltas = [], startTime, endTime } = profile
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
    stacks.add(stack, us)
  }
  const times = { durationMs: (endTime - startTime) / 1_000, pauseMs: Math.max(startMs, stopMs) }
  return { ...(await stacks.inSources()), samples: busy, ...times }
}

/** Memory that is allocated during the capture and is still in use at its end. Reading it takes a full collection. */
async function sampleHeap(session: Session, ms: number, signal: AbortSignal): Promise<Profile> {
  await session.post('HeapProfiler.startSampling', { samplingInterval: HEAP_SAMPLE_BYTES })
  await sleep(ms, undefined, { signal })
  const [{ profile }, pauseMs] = await timed(() => session.post('HeapProfiler.stopSampling'))
  const stacks = new Stacks()
  const visit = (node: typeof profile.head, callers: readonly CallFrame[]): void => {
    const stack = [node.callFrame, ...callers]
    if (node.selfSize > 0) stacks.add(stack, node.selfSize)
    for (const child of node.children) visit(child, stack)
  }
  visit(profile.head, [])
  const found = await stacks.inSources()
  return { ...found, samples: found.stacks.length, durationMs: ms, pauseMs, heap: true }
}

async function timed<T>(work: () => Promise<T>): Promise<[result: T, ms: number]> {
  const began = performance.now()
  return [await work(), performance.now() - began]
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

  /** With the places that the source maps of the running files give. */
  async inSources(): Promise<Pick<Profile, 'frames' | 'stacks'>> {
    const maps = new Map<string, LoadedMap | undefined>()
    for (const { url } of this.#functions) if (!maps.has(url)) maps.set(url, await loadMap(url))
    return { frames: this.#functions.map((frame) => placeOf(frame, maps.get(frame.url))), stacks: this.#stacks }
  }
}

function placeOf({ functionName, url, lineNumber, columnNumber }: CallFrame, loaded: LoadedMap | undefined): Frame {
  const name = functionName || '(anonymous)'
  const entry = loaded?.map.findEntry(lineNumber, columnNumber)
  if (!loaded || !entry || !('originalSource' in entry) || !URL.canParse(entry.originalSource, loaded.base.href))
    return [name, shorter(url), lineNumber + 1]
  return [name, shorter(new URL(entry.originalSource, loaded.base).href), entry.originalLine + 1]
}

/** A file below the working directory is named relative to it. */
function shorter(url: string): string {
  const file = url.startsWith('file:///') ? fileURLToPath(url) : url
  const path = isAbsolute(file) ? relative(process.cwd(), file) : file
  return path.startsWith('..') ? file : path
}

/** Undefined for code without a file, and for a file without a sound map. */
async function loadMap(url: string): Promise<LoadedMap | undefined> {
  if (!url.startsWith('file:') && !isAbsolute(url)) return undefined
  try {
    const file = isAbsolute(url) ? pathToFileURL(url) : new URL(url)
    // A loader such as tsx compiles in memory and gives its maps to Node.
    const known = findSourceMap(file.href)
    if (known) return { map: known, base: file }
    const [, name] = /\/\/# sourceMappingURL=(\S+)\s*$/.exec(await readFile(file, 'utf8')) ?? []
    if (!name) return undefined
    const inline = /^data:application\/json[^,]*;base64,(.*)$/.exec(name)?.[1]
    const base = inline ? file : new URL(name, file)
    const json = inline ? Buffer.from(inline, 'base64') : await readFile(base)
    const payload = JSON.parse(json.toString())
    // Node's SourceMap ignores `sourceRoot`.
    const root = payload.sourceRoot ? new URL(payload.sourceRoot.replace(/\/?$/, '/'), base) : base
    return { map: new SourceMap(payload), base: root }
  } catch {
    return undefined
  }
}
