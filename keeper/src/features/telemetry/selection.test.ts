import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { byGrowth, candidatesOf, evenSample, listed, peaksOf } from './selection.js'

const range = { sinceMs: 100, untilMs: 200 }
const state = (instance, wallMs, amount, more) => ({
  id: `${instance}${wallMs}`,
  instance,
  wallMs,
  amount,
  kind: 'goroutine',
  bytes: 1,
  ...more,
})
const rise = { purpose: 'rise' }
const chosenOf = (all) => byGrowth(peaksOf(all, range)).map(({ peak, base }) => `${peak.id} ${base?.id}`)

const states = [
  ...[state('large', 50, 90_000), state('large', 150, 90_100)],
  ...[
    state('piled', 40, 100),
    state('piled', 90, 9_000, rise),
    state('piled', 120, 19_000, rise),
    state('piled', 201, 50_000),
  ],
  ...[state('sick', 110, 70, { problem: 'errors/x 1' }), state('sick', 180, 80)],
  state('gone', 60, 1e6),
]

test('a process counts with its peak: the greatest growth comes first, then one with a problem', () => {
  expect(chosenOf(states)).toEqual(['piled120 piled40', 'sick180 sick110', 'large150 large50'])
})

test('the choice is the same however the profiles lie at two members', () => {
  for (let split = 0; split < 2 ** states.length; split++) {
    const parts = [0, 1].map((member) => states.filter((_, at) => ((split >> at) & 1) === member))
    expect(chosenOf(parts.flatMap((part) => candidatesOf(part, range)))).toEqual(chosenOf(states))
  }
})

test.each([1_000, 2_000_000])(
  'of 30,000 profiles of %d bytes, a merge takes a bounded sample of the whole time',
  (bytes) => {
    const all = Array.from({ length: 30_000 }, (_, wallMs) => ({ wallMs, bytes, ...(wallMs === 777 && rise) }))
    const sample = evenSample(all)
    expect(sample).toHaveLength(Math.min(limits.mergedProfilesMax, Math.floor(limits.mergedBytesMax / bytes)))
    expect([sample.includes(all[777]), sample.at(-1).wallMs > 27_000]).toEqual([true, true])
  },
)

test('routine profiles do not push an incident out of the list', () => {
  const all = Array.from({ length: 1_000 }, (_, at) => (at === 900 ? rise : {}))
  expect([listed(all).length, listed(all).at(-1)]).toEqual([limits.listedProfilesMax, rise])
})
