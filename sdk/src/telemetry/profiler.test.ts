import { randomBytes } from 'node:crypto'
import type { Command__Output, Plain } from '@keeper/proto/wire'
import { expect, test } from 'vitest'
import { limits } from '../limits.js'
import { type Profile, Profiler } from './profiler.js'

const pprof = randomBytes(2 * 1024 * 1024)

/** The parts of a profile over a link on which a part takes `msOf` its bytes. */
async function partsOver(msOf: (bytes: number) => number): Promise<Plain.ProfilePart[]> {
  const parts: Plain.ProfilePart[] = []
  let nowMs = 0
  const profiler = new Profiler({
    runtime: { monotonicMs: () => nowMs },
    capture: async () => ({ pprof, pauseMs: 0 }) as Profile,
    async sendPart(part) {
      parts.push(part)
      nowMs += msOf(part.data.length)
    },
  })
  await profiler.receive({ id: 'one', profile: { kind: 'PROFILE_KIND_CPU', seconds: 1 } } as Command__Output)
  expect(Buffer.concat(parts.map(({ data }) => data)).equals(pprof)).toBe(true)
  expect(parts.findIndex(({ last }) => last)).toBe(parts.length - 1)
  return parts
}

test('the largest profile takes five round trips to a far keeper', async () => {
  expect(await partsOver(() => 100)).toHaveLength(5)
})

test('on a slow link its parts stay small, so that heartbeats pass between them', async () => {
  const parts = await partsOver((bytes) => bytes / 100)
  expect(Math.max(...parts.map(({ data }) => data.length))).toBe(limits.profilePartBytesMin)
})
