import { gunzipSync, gzipSync } from 'node:zlib'
import type { Profile } from '@keeper/proto/wire'
import { KeeperError } from '../errors.js'
import { limits } from '../limits.js'

export type { Profile }

/** A profile as clients get it: see ProcessProfile in telemetry.proto. */
export const packProfile = (profile: Profile): Buffer => gzipSync(JSON.stringify(profile))

/** Throws E_INVALID_ARGUMENT for anything but a packed profile within the limits. */
export function unpackProfile(packed: Uint8Array): Profile {
  try {
    const json = gunzipSync(packed, { maxOutputLength: limits.profileUnpackedBytesMax })
    const profile = JSON.parse(json.toString()) as Profile
    if (isSound(profile)) return profile
  } catch {
    // Every cause has the same remedy.
  }
  throw malformed()
}

export const malformed = (): KeeperError =>
  new KeeperError('E_INVALID_ARGUMENT', 'the profile is malformed or too large')

const isAmount = (value: number): boolean => Number.isFinite(value) && value >= 0

const isSound = ({ frames, stacks, samples, durationMs, pauseMs }: Profile): boolean =>
  [samples, durationMs, pauseMs].every(isAmount) &&
  frames.every(([name, file, line]) => typeof name === 'string' && typeof file === 'string' && isAmount(line)) &&
  stacks.every(([stack, value]) => isAmount(value) && stack.every((at) => Number.isInteger(at) && at in frames))

/** Profiles of several processes as one. */
export interface AddedProfile extends Profile {
  readonly busyMs: number
}

export function addProfiles(profiles: readonly Profile[]): AddedProfile {
  const numbers = new Map<string, number>()
  const frames: (readonly [string, string, number])[] = []
  const stacks: (readonly [readonly number[], number])[] = []
  for (const profile of profiles) {
    // Functions are told apart by place, not by name.
    const places = profile.frames.map((frame) => {
      const key = JSON.stringify(frame)
      const number = numbers.get(key) ?? frames.push(frame) - 1
      numbers.set(key, number)
      return number
    })
    for (const [stack, us] of profile.stacks) stacks.push([stack.map((at) => places[at] ?? 0), us])
  }
  const sum = (read: (profile: Profile) => number) => profiles.reduce((all, one) => all + read(one), 0)
  return {
    frames,
    stacks,
    samples: sum(({ samples }) => samples),
    durationMs: sum(({ durationMs }) => durationMs),
    pauseMs: Math.max(...profiles.map(({ pauseMs }) => pauseMs)),
    ...(profiles[0]?.heap && { heap: true }),
    ...(profiles[0]?.kind && { kind: profiles[0].kind }),
    busyMs: stacks.reduce((all, [, us]) => all + us, 0) / 1_000,
  }
}

export interface FunctionShare {
  readonly name: string
  readonly file: string
  readonly line: number
  /** Shares of a core, bytes of a heap, goroutines, or microseconds of waiting: in the function itself, and with all that it calls. */
  readonly self: number
  readonly total: number
}

/** The dearest first. */
export function functionsOf({ frames, stacks, durationMs, heap, kind }: AddedProfile): FunctionShare[] {
  const self = new Float64Array(frames.length)
  const total = new Float64Array(frames.length)
  for (const [stack, us] of stacks) {
    self[stack[0] ?? 0] = (self[stack[0] ?? 0] ?? 0) + us
    for (const frame of new Set(stack)) total[frame] = (total[frame] ?? 0) + us
  }
  const unit = heap || kind ? 1 : Math.max(1, durationMs * 1_000)
  return frames
    .map(([name, file, line], at) => ({
      name,
      file,
      line,
      self: (self[at] ?? 0) / unit,
      total: (total[at] ?? 0) / unit,
    }))
    .filter((one) => one.self > 0)
    .sort((a, b) => b.self - a.self)
}

/** What each function itself takes of a core, before and now: the one that grew most first. */
export function changesOf(before: AddedProfile, now: AddedProfile) {
  const keyOf = ({ name, file, line }: FunctionShare) => JSON.stringify([name, file, line])
  const earlier = new Map(functionsOf(before).map((one) => [keyOf(one), one]))
  const later = new Map(functionsOf(now).map((one) => [keyOf(one), one]))
  return [...new Map([...earlier, ...later])]
    .map(([key, { name, file, line }]) => {
      const [then, since] = [earlier.get(key)?.self ?? 0, later.get(key)?.self ?? 0]
      return { name, file, line, before: then, now: since }
    })
    .sort((a, b) => b.now - b.before - (a.now - a.before))
}
