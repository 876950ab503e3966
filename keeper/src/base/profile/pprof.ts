import { gunzipSync } from 'node:zlib'
import { type Profile, pprofOf } from '@keeper/proto/wire'
import { Profile as PprofProfile } from 'pprof-format'
import { limits } from '../limits.js'
import { isValidProfile, malformed, unpackProfile, withSampledCpu } from './profile.js'
import { type Frame, isGo } from './ranking.js'

const OPENING_BRACE = 0x7b

/** Parses a process's capture: pprof, or a packed profile from an SDK before 0.12.0. Throws E_INVALID_ARGUMENT. */
export function readCaptured({ bytes, pauseMs }: { readonly bytes: Buffer; readonly pauseMs: number }): {
  profile: Profile
  pprof: Buffer
} {
  try {
    // A packed profile is gzipped JSON, while pprof is gzipped protobuf.
    if (unzipped(bytes)[0] === OPENING_BRACE) {
      const profile = unpackProfile(bytes)
      return { profile, pprof: pprofOf(profile) }
    }
    const { pauseUnknown: _, ...read } = readPprof(bytes)
    const profile = { ...read, pauseMs: pauseMs > 0 && pauseMs < Infinity ? pauseMs : read.pauseMs }
    // The file is rewritten in two cases. Node's SDK labels wall time as `cpu`. Before 0.12.0, its heap profile also
    // lacks the pause, which is how long the capture blocked the process.
    const isRewritten = profile.wall || (profile.heap && profile.pauseMs !== read.pauseMs)
    return { profile, pprof: isRewritten ? pprofOf(profile) : bytes }
  } catch {
    throw malformed()
  }
}

const unzipped = (bytes: Uint8Array): Buffer => gunzipSync(bytes, { maxOutputLength: limits.profileUnpackedBytesMax })

/** For each pprof sample type: the fields that mark it in a `Profile`, and the divisor that converts its unit. */
const kinds = [
  { type: 'inuse_space', mark: { heap: true }, divisor: 1 },
  { type: 'cpu', mark: {}, divisor: 1_000 },
  { type: 'wall', mark: { wall: true }, divisor: 1_000 },
  { type: 'delay', mark: { kind: 'mutex' }, divisor: 1_000 },
  { type: 'goroutine', mark: { kind: 'goroutine' }, divisor: 1 },
] as const

/** Decodes a gzipped pprof file. Throws if it is damaged or too large. */
export const decodePprof = (bytes: Uint8Array): PprofProfile => PprofProfile.decode(unzipped(bytes))

/** Reads a gzipped profile of CPU, wall time, heap, mutexes or goroutines. Throws for anything else. */
export const readPprof = (bytes: Uint8Array): Profile => profileOfPprof(decodePprof(bytes))

/** Like `readPprof`, for a decoded file. */
export function profileOfPprof(profile: PprofProfile): Profile {
  const text = (index: number | bigint = 0): string => profile.stringTable.strings[Number(index)] ?? ''
  const types = profile.sampleType.map(({ type }) => text(type))
  const kind = kinds.find(({ type }) => types.includes(type))
  if (!kind) throw new Error('it has neither times, bytes nor goroutines')
  const at = types.indexOf(kind.type)
  const functions = new Map(profile.function.map((one) => [Number(one.id), one]))
  // Go has a location for each line. A frame is a whole function, so that its time is not split.
  const firstLines = new Map<number, number>()
  for (const { functionId, line } of profile.location.flatMap((location) => location.line))
    firstLines.set(Number(functionId), Math.min(Number(line), firstLines.get(Number(functionId)) ?? Infinity))
  const frames = [...firstLines].map(([id, line]): Frame => {
    const found = functions.get(id)
    // An anonymous JavaScript function is named `anonymous@file:line:column`. The column tells those on a line apart.
    const name = text(found?.name).replace(/^anonymous@.*/s, '(anonymous)')
    const frame = [name || '(unknown)', text(found?.filename), Number(found?.startLine) || line] as const
    const column = Number(text(found?.name).split(`anonymous@${frame[1]}:${frame[2]}:`)[1])
    return column > 0 ? [...frame, column] : frame
  })
  const frameOf = new Map([...firstLines.keys()].map((id, frame) => [id, frame]))
  const framesAt = new Map(
    profile.location.map(({ id, line }) => [
      Number(id),
      line.map(({ functionId }) => frameOf.get(Number(functionId)) ?? 0),
    ]),
  )
  const stacks = profile.sample.map(({ locationId, value }): [number[], number] => [
    locationId.flatMap((id) => framesAt.get(Number(id)) ?? []),
    Math.max(0, Math.round(Number(value[at] ?? 0) / kind.divisor)),
  ])
  // The first value of a sample is its count.
  const counted = profile.sample.reduce((sum, { value }) => sum + Math.max(0, Number(value[0] ?? 0)), 0)
  const samples = kind.type === 'inuse_space' ? stacks.length : counted
  const comment = profile.comment.map((index) => text(index)).find((one) => one.startsWith('keeper {'))
  const isOfOlderSdk = kind.type === 'cpu' && Number(profile.period) === NODE_PERIOD_NS && !frames.some(isGo)
  // Keeper's own files carry extra fields in a comment. An older Node SDK wrote none, and sampled wall time.
  const facts = comment ? factsOf(comment) : isOfOlderSdk && ({ wall: true, pauseUnknown: true } as const)
  const durationMs = Number(profile.durationNanos) / 1e6
  const read: Profile = { pauseMs: 0, ...facts, frames, stacks, samples, durationMs, ...kind.mark }
  if (!isValidProfile(read)) throw new Error('its figures are malformed')
  return kind.type === 'cpu' && !facts ? withSampledCpu(read) : read
}

/** The sampling period of Node's SDK, 97 Hz. It identifies that SDK's files. */
const NODE_PERIOD_NS = Math.round(1e9 / 97)
const factNames = ['wall', 'cpuMs', 'pauseMs', 'pauseTotalMs', 'pauseUnknown', 'externalBytes', 'mainPackage']

/** Reads the extra fields that `pprofOf` stores as JSON in a pprof comment. */
const factsOf = (comment: string): Partial<Profile> =>
  Object.fromEntries(
    Object.entries(JSON.parse(comment.slice('keeper '.length))).filter(([name]) => factNames.includes(name)),
  )
