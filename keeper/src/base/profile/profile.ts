import { gunzipSync, gzipSync } from 'node:zlib'
import type { Profile } from '@keeper/proto/wire'
import { invalidArgument, type KeeperError } from '../errors.js'
import { limits } from '../limits.js'
import { Functions } from './identity.js'
import { isGo } from './ranking.js'

export type { Profile }

/** A profile as clients get it: see ProcessProfile in telemetry.proto. */
export const packProfile = (profile: Profile): Buffer => gzipSync(JSON.stringify(profile))

/** Throws E_INVALID_ARGUMENT for anything but a packed profile within the limits. */
export function unpackProfile(packed: Uint8Array): Profile {
  try {
    const json = gunzipSync(packed, { maxOutputLength: limits.profileUnpackedBytesMax })
    const profile = JSON.parse(json.toString()) as Profile
    if (isValidProfile(profile)) return labelled(profile)
  } catch {
    // Every cause has the same remedy.
  }
  throw malformed()
}

/** Infers whether a profile measures CPU or wall time, because one that was stored before 0.12.0 does not say. */
function labelled(profile: Profile): Profile {
  if (profile.heap || profile.kind || profile.wall || profile.cpuMs !== undefined) return profile
  // An old profile of a Go program has CPU time. Any other comes from Node's SDK, which sampled wall time.
  if (profile.frames.some(isGo)) return withSampledCpu(profile)
  return { ...profile, wall: true, ...(profile.pauseMs === 0 && { pauseUnknown: true }) }
}

/** Sets `cpuMs` to the sum of the stacks. Use it only for a profile that samples CPU time, not wall time. */
export const withSampledCpu = (profile: Profile): Profile => ({
  ...profile,
  cpuMs: profile.stacks.reduce((sum, [, us]) => sum + us, 0) / 1_000,
})

export const malformed = (): KeeperError => invalidArgument('the profile is malformed or too large')

const isAmount = (value: number): boolean => Number.isFinite(value) && value >= 0

/** Validates the field types of a profile that came from another process. */
export const isValidProfile = ({ frames, stacks, samples, durationMs, pauseMs, ...facts }: Profile): boolean =>
  [samples, durationMs, pauseMs].every(isAmount) &&
  [facts.beganMs, facts.cpuMs, facts.pauseTotalMs].every((ms = 0) => isAmount(ms)) &&
  Number.isFinite(facts.externalBytes ?? 0) &&
  typeof (facts.mainPackage ?? '') === 'string' &&
  frames.every(
    ([name, file, line, column = 0]) =>
      typeof name === 'string' && typeof file === 'string' && isAmount(line) && isAmount(column),
  ) &&
  stacks.every(([stack, value]) => isAmount(value) && stack.every((at) => Number.isInteger(at) && at in frames))

/** Several profiles as one. */
export interface AddedProfile extends Profile {
  readonly profiles: number
}

type Stack = [frames: readonly number[], value: number]

/** Stacks with their values. Equal stacks become one. */
class StackSums {
  readonly all: Stack[] = []
  /** By a hash of their frames, because a text as the key takes five times as long. */
  readonly #byHash = new Map<number, Stack[]>()

  add(frames: readonly number[], value: number): void {
    let hash = frames.length
    for (let at = 0; at < frames.length; at++) hash = Math.imul(hash ^ (frames[at] ?? 0), HASH_FACTOR) ^ (hash >>> 15)
    const same = this.#byHash.get(hash >> 2)
    const known = same?.find(([one]) => one.length === frames.length && one.every((frame, at) => frame === frames[at]))
    if (known) known[1] += value
    else {
      const stack: Stack = [frames, value]
      this.all.push(stack)
      if (same) same.push(stack)
      else this.#byHash.set(hash >> 2, [stack])
    }
  }
}

const HASH_FACTOR = 0x9e3779b1

/** Adds up profiles of one kind. They may be sums themselves, and of different builds, newest first. It reads each once. */
export function addProfiles(given: Iterable<Profile & { readonly profiles?: number }>): AddedProfile {
  const [functions, sums] = [new Functions(), new StackSums()]
  const profiles: (Omit<Profile, 'frames' | 'stacks'> & { readonly profiles?: number })[] = []
  for (const { frames, stacks, ...figures } of given) {
    const numbers = functions.add({ frames, stacks })
    for (const [stack, value] of stacks)
      sums.add(
        stack.map((at) => numbers[at] ?? 0),
        value,
      )
    profiles.push(figures)
  }
  const [{ frames }, stacks] = [functions, sums.all]
  const sum = (read: (profile: (typeof profiles)[number]) => number) =>
    profiles.reduce((all, one) => all + read(one), 0)
  const allHave = (name: keyof (typeof profiles)[number]): boolean => profiles.every((one) => one[name] !== undefined)
  const mainPackage = profiles.find((one) => one.mainPackage)?.mainPackage
  return {
    frames,
    stacks,
    samples: sum(({ samples }) => samples),
    ...(allHave('beganMs') && { beganMs: Math.min(...profiles.map((one) => one.beganMs ?? 0)) }),
    durationMs: sum(({ durationMs }) => durationMs),
    pauseMs: Math.max(...profiles.map(({ pauseMs }) => pauseMs)),
    ...(allHave('pauseTotalMs') && { pauseTotalMs: Math.max(...profiles.map((one) => one.pauseTotalMs ?? 0)) }),
    ...(allHave('cpuMs') && { cpuMs: sum(({ cpuMs = 0 }) => cpuMs) }),
    ...(allHave('externalBytes') && { externalBytes: sum(({ externalBytes = 0 }) => externalBytes) }),
    ...(profiles.some(({ pauseUnknown }) => pauseUnknown) && { pauseUnknown: true }),
    ...(profiles.some(({ wall }) => wall) && { wall: true }),
    ...(mainPackage && { mainPackage }),
    ...(profiles[0]?.heap && { heap: true }),
    ...(profiles[0]?.kind && { kind: profiles[0].kind }),
    profiles: sum((one) => one.profiles ?? 1),
  }
}
