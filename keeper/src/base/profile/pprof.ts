import { gunzipSync } from 'node:zlib'
import { type Profile, pprofOf } from '@keeper/proto/wire'
import { Profile as PprofProfile } from 'pprof-format'
import { limits } from '../limits.js'
import { malformed, unpackProfile } from './profile.js'

const OPENING_BRACE = 0x7b

/** What a process sent: pprof, or from an SDK before 0.8.0 a packed profile. Throws E_INVALID_ARGUMENT. */
export function readCaptured({ bytes, pauseMs }: { readonly bytes: Buffer; readonly pauseMs: number }): {
  profile: Profile
  pprof: Buffer
} {
  try {
    if (unzipped(bytes)[0] !== OPENING_BRACE)
      return {
        profile: { ...readPprof(bytes), pauseMs: pauseMs > 0 && pauseMs < Infinity ? pauseMs : 0 },
        pprof: bytes,
      }
    const profile = unpackProfile(bytes)
    return { profile, pprof: pprofOf(profile) }
  } catch {
    throw malformed()
  }
}

const unzipped = (bytes: Uint8Array): Buffer => gunzipSync(bytes, { maxOutputLength: limits.profileUnpackedBytesMax })

/** The sample type of each kind of profile → what marks that kind, and how many of its units make one of ours. */
const kinds = [
  { type: 'inuse_space', mark: { heap: true }, divisor: 1 },
  { type: 'cpu', mark: {}, divisor: 1_000 },
  { type: 'delay', mark: { kind: 'mutex' }, divisor: 1_000 },
  { type: 'goroutine', mark: { kind: 'goroutine' }, divisor: 1 },
] as const

/** Reads a gzipped profile of CPU, heap, mutexes or goroutines. Throws for anything else. */
export function readPprof(bytes: Uint8Array): Profile {
  const profile = PprofProfile.decode(unzipped(bytes))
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
  const frames = [...firstLines].map(([id, line]) => {
    const found = functions.get(id)
    const name = text(found?.name).replace(/^anonymous@.*/s, '(anonymous)')
    return [name || '(unknown)', text(found?.filename), Number(found?.startLine) || line] as const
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
  const counted = profile.sample.reduce((sum, { value }) => sum + Math.max(0, Number(value[0] ?? 0)), 0)
  const samples = kind.type === 'inuse_space' ? stacks.length : counted
  return { frames, stacks, samples, durationMs: Number(profile.durationNanos) / 1e6, pauseMs: 0, ...kind.mark }
}
