import { gunzipSync, gzipSync } from 'node:zlib'
import { Profile, StringTable } from 'pprof-format'
import { expect, test } from 'vitest'
import { seededRandom } from '../testing/seeded-random.js'
import { readPprof } from './pprof.js'
import { decodePprof } from './pprof-file.js'
import { PprofSum, pprofBetween } from './pprof-sum.js'

/** A profile of mutexes, written by another library. Each stack is a list of `name:line`. */
function fileOf(samples) {
  const stringTable = new StringTable()
  const places = [...new Set(samples.flatMap(([stack]) => stack))]
  const idOf = (place) => 1_000 + 37 * places.indexOf(place)
  const profile = new Profile({
    stringTable,
    sampleType: ['contentions', 'delay'].map((type) => ({ type: stringTable.dedup(type) })),
    function: places.map((place) => ({ id: idOf(place), name: stringTable.dedup(place.split(':')[0]) })),
    location: places.map((place) => ({
      id: idOf(place),
      line: [{ functionId: idOf(place), line: Number(place.split(':')[1]) }],
    })),
    sample: samples.map(([stack, value]) => ({
      locationId: stack.map(idOf),
      value,
      label: [{ key: stringTable.dedup('user') }],
    })),
  })
  return gzipSync(profile.encode())
}

/** The samples of a file, as that library reads them. */
function samplesOf(file) {
  const { sample, location, function: functions, stringTable } = Profile.decode(gunzipSync(file))
  const placeOf = (id) => {
    const [{ functionId, line }] = location.find((one) => one.id === id).line
    return `${stringTable.strings[functions.find((one) => one.id === functionId).name]}:${line}`
  }
  return sample.map(({ locationId, value }) => [locationId.map(placeOf), value.map(Number)])
}

function randomSamples(random) {
  const placeOf = () => `f${random.below(40)}中${'x'.repeat(random.below(2) * 200)}:${1 + random.below(300)}`
  const amountOf = () => Math.floor(2 ** (random.unit() * 52))
  return Array.from({ length: 1 + random.below(12) }, () => [
    Array.from({ length: 1 + random.below(90) }, placeOf),
    [amountOf(), amountOf()],
  ])
}

test("a sum of random files has all their samples, and none of the program's labels", () => {
  for (let seed = 1; seed <= 20; seed++) {
    const [random, sum] = [seededRandom(seed), new PprofSum()]
    const all = [randomSamples(random), randomSamples(random)]
    for (const samples of all) sum.add(decodePprof(fileOf(samples)), { instance: 'a' })
    const file = sum.encode()
    expect(samplesOf(file), `seed ${seed}`).toEqual(all.flat())
    expect(gunzipSync(file).includes('user')).toBe(false)
  }
})

test('a file that is cut or changed anywhere is read, or refused with an error', () => {
  const random = seededRandom(1)
  const bytes = gunzipSync(
    fileOf([
      [
        ['a:1', 'b:2'],
        [1, 2 ** 40],
      ],
    ]),
  )
  for (let at = 0; at < bytes.length * 10; at++) {
    const damaged =
      at < bytes.length
        ? bytes.subarray(0, at)
        : Buffer.from(bytes).fill(random.below(256), at % bytes.length, (at % bytes.length) + 1)
    try {
      const { stacks, frames } = readPprof(gzipSync(damaged))
      expect(stacks.every(([stack, value]) => value >= 0 && stack.every((frame) => frame in frames))).toBe(true)
    } catch (thrown) {
      expect(thrown.message).toMatch(/is cut|neither times|malformed/)
    }
  }
})

test('a profile of some seconds counts only the waits of those seconds', () => {
  const earlier = [
    [['old:1'], [9, 9_000]],
    [
      ['both:2', 'main:1'],
      [1, 1_000],
    ],
  ]
  const later = [
    [['new:3'], [1, 5_000]],
    [
      ['both:2', 'main:1'],
      [3, 4_000],
    ],
    earlier[0],
  ]
  const file = pprofBetween(fileOf(earlier), fileOf(later), 5)
  expect(samplesOf(file)).toEqual([
    later[0],
    [
      ['both:2', 'main:1'],
      [2, 3_000],
    ],
  ])
  expect(readPprof(file)).toMatchObject({ kind: 'mutex', durationMs: 5_000 })
})
