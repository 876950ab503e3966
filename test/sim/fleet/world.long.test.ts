import { expect, test } from 'vitest'
import { sweepingPlan } from './plan.js'
import { FleetWorld } from './world.js'

const plans = {
  'its own plan': {},
  'a restore': { restores: true },
  'a low disk in the end': { endsOnLowDisk: true },
  'a new program after the harm': { lastRelease: 'good program' },
  'a bad program, and restartAfter': { lastRelease: 'bad program', restartAfter: '2s' },
  'a fault that lasts': { ails: true },
  'no spare records': sweepingPlan,
}

test.each(Object.keys(plans))('a world with %s keeps every invariant, and settles', async (name) => {
  for (const seed of [1, 2]) {
    const { failure, tail, counts } = await new FleetWorld({ seed, plan: plans[name] }).run()
    expect(failure, tail.join('\n')).toBeUndefined()
    expect(counts.acts).toBeGreaterThan(2)
    expect(counts.holds).toBeGreaterThan(4)
  }
})

test('a seed gives the same trace each time', async () => {
  const digest = async (seed: number) =>
    (await new FleetWorld({ seed, plan: { actShare: 1, restores: true } }).run()).digest
  const [first, other, again] = [await digest(7), await digest(8), await digest(7)]
  expect(again).toBe(first)
  expect(other).not.toBe(first)
})
