import { type Profile, pprofOf } from '@keeper/proto/wire'
import { decodePprof, type PprofFile, type PprofFunction } from './pprof-file.js'
import { isValidProfile, malformed, withSampledCpu } from './profile.js'
import { isGo, type StackFrame } from './ranking.js'

export interface ReadProfile {
  readonly profile: Profile
  readonly pprof: Buffer
}

/** Parses a process's capture. Throws E_INVALID_ARGUMENT. */
export function readCaptured({ bytes, pauseMs }: { readonly bytes: Buffer; readonly pauseMs: number }): ReadProfile {
  try {
    const { pauseUnknown: _, ...read } = readPprof(bytes)
    const profile = { ...read, pauseMs: pauseMs > 0 && pauseMs < Infinity ? pauseMs : read.pauseMs }
    // Node's SDK of 0.14.0 labels wall time as `cpu`.
    return { profile, pprof: profile.wall ? pprofOf(profile) : bytes }
  } catch {
    throw malformed()
  }
}

/** Gives a profile without a time that of its capture, because stores such as Parca find profiles by it. */
export function dated(read: ReadProfile, endedMs: number): ReadProfile {
  if (read.profile.beganMs) return read
  const profile = { ...read.profile, beganMs: Math.max(0, Math.round(endedMs - read.profile.durationMs)) }
  return { profile, pprof: pprofOf(profile) }
}

/** For each pprof sample type: the fields that mark it in a `Profile`, and the divisor that converts its unit. */
const kinds = [
  { type: 'inuse_space', mark: { heap: true }, divisor: 1 },
  { type: 'cpu', mark: {}, divisor: 1_000 },
  { type: 'wall', mark: { wall: true }, divisor: 1_000 },
  { type: 'delay', mark: { kind: 'mutex' }, divisor: 1_000 },
  { type: 'goroutine', mark: { kind: 'goroutine' }, divisor: 1 },
] as const

/** Reads a gzipped profile of CPU, wall time, heap, mutexes or goroutines. Throws for anything else. */
export const readPprof = (bytes: Uint8Array): Profile => profileOfPprof(decodePprof(bytes))

/** Like `readPprof`, for a decoded file. */
export function profileOfPprof(file: PprofFile): Profile {
  const types = file.sampleTypes.map(([type]) => type)
  const kind = kinds.find(({ type }) => types.includes(type))
  if (!kind) throw new Error('it has neither times, bytes nor goroutines')
  const at = types.indexOf(kind.type)
  // Go has a location for each line. A frame is a whole function, so that its time is not split.
  const functions = new Map<PprofFunction, { readonly frame: number; firstLine: number }>()
  const framesAt = file.locations.map((lines) =>
    lines.map(({ of, line }) => {
      const known = functions.get(of) ?? { frame: functions.size, firstLine: line }
      functions.set(of, known)
      known.firstLine = Math.min(known.firstLine, line)
      return known.frame
    }),
  )
  const frames = Array.from(functions, ([one, { firstLine }]) => frameOf(one, firstLine))
  const stacks = file.samples.map(({ stack, values }): [number[], number] => {
    const path: number[] = []
    for (const location of stack) for (const frame of framesAt[location] ?? []) path.push(frame)
    return [path, Math.max(0, Math.round((values[at] ?? 0) / kind.divisor))]
  })
  // The first value of a sample is its count.
  const counted = file.samples.reduce((sum, { values }) => sum + Math.max(0, values[0] ?? 0), 0)
  const samples = kind.type === 'inuse_space' ? stacks.length : Math.round(counted)
  const comment = file.comments.find((one) => one.startsWith('keeper {'))
  const isOfOlderSdk = kind.type === 'cpu' && file.period === NODE_PERIOD_NS && !frames.some(isGo)
  // Keeper's own files carry extra fields in a comment. An older Node SDK wrote none, and sampled wall time.
  const facts = comment ? factsOf(comment) : isOfOlderSdk && ({ wall: true, pauseUnknown: true } as const)
  const durationMs = file.durationNanos / 1e6
  const time = file.timeNanos > 0 && { beganMs: file.timeNanos / 1e6 }
  const read: Profile = { pauseMs: 0, ...facts, ...time, frames, stacks, samples, durationMs, ...kind.mark }
  // The stacks are valid as they were made.
  if (!isValidProfile({ ...read, stacks: [] })) throw new Error('its figures are malformed')
  return kind.type === 'cpu' && !facts ? withSampledCpu(read) : read
}

function frameOf({ name, file, startLine }: PprofFunction, firstLine: number): StackFrame {
  const line = startLine || firstLine
  if (!name.startsWith('anonymous@')) return [name || '(unknown)', file, line]
  // An anonymous JavaScript function is named `anonymous@file:line:column`. The column tells those on a line apart.
  const column = Number(name.split(`anonymous@${file}:${line}:`)[1])
  return column > 0 ? ['(anonymous)', file, line, column] : ['(anonymous)', file, line]
}

/** The sampling period of Node's SDK, 97 Hz. It identifies that SDK's files. */
const NODE_PERIOD_NS = Math.round(1e9 / 97)
const factNames = ['wall', 'cpuMs', 'pauseMs', 'pauseTotalMs', 'pauseUnknown', 'externalBytes', 'mainPackage']

/** Reads the extra fields that `pprofOf` stores as JSON in a pprof comment. */
const factsOf = (comment: string): Partial<Profile> =>
  Object.fromEntries(
    Object.entries(JSON.parse(comment.slice('keeper '.length))).filter(([name]) => factNames.includes(name)),
  )
