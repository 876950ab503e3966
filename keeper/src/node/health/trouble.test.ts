import { expect, test } from 'vitest'
import { LoadWatch } from './load-watch.js'
import { diagnose } from './trouble.js'

const well = { writeMs: 1, waitedMs: 0, isDiskLow: false, isBusy: false, starvedShare: 0 }
const fast = { writeMs: 1, isStarved: false, isBehind: false, hasLeader: true, handsOver: false }
const hung = { writeMs: 4_000, waitedMs: 4_000 }
const both = (more = {}) => [more, more]

test.each([
  ['a fast disk', {}, both(), 'none'],
  ['a disk that is a little slower than the others', { writeMs: 50 }, both(), 'disk-slow stay, 2 better'],
  ['disks that are all a little slow', { writeMs: 50 }, both({ writeMs: 30 }), 'none'],
  ['a busy keeper, which sees its writes end late', { writeMs: 80, isBusy: true }, both(), 'none'],
  ['a slow disk', { writeMs: 350 }, both(), 'disk-slow move, 2 better'],
  ['a very slow disk', { writeMs: 2_000 }, both(), 'disk-slow refused, 2 better'],
  ['disks that are all slow', { writeMs: 350 }, both({ writeMs: 300 }), 'disk-slow stay, 0 better'],
  [
    'a slow disk beside disks that were not measured',
    { writeMs: 350 },
    both({ writeMs: undefined }),
    'disk-slow stay, 0 better',
  ],
  ['a slow disk that the quorum needs', { writeMs: 350 }, [{}], 'disk-slow stay, 0 better'],
  ['a hung disk', hung, both(), 'disk-hung refused, 2 better'],
  ['the hung disk of a single keeper', hung, [], 'disk-hung stay, 0 better'],
  ['a write that waits for room', { ...hung, isDiskLow: true }, both(), 'keeper-behind refused, 2 better'],
  ['entries that are not applied', { whyBehind: 'stuck' }, both(), 'keeper-behind refused, 2 better'],
  ['no answer from anybody', { unheard: ['n1', 'n2'] }, [], 'keeper-cut-off move, 0 better'],
  ['no answer from the leader of the others', { unheard: ['n1'] }, [{}], 'keeper-cut-off move, 0 better'],
  ['a long election', { unheard: [] }, both({ hasLeader: false }), 'none'],
  ['a starved keeper', { starvedShare: 0.8 }, both(), 'keeper-starved stay, 2 better'],
  ['keepers that are all starved', { starvedShare: 0.8 }, both({ isStarved: true }), 'keeper-starved stay, 0 better'],
])('%s', (_what, own, others, expected) => {
  const vitals = new Map(others.map((one, at) => [at + 2, { ...fast, ...one }]))
  const diagnosis = diagnose({ ...well, ...own }, { vitals, isMajority: (ids) => ids.length >= 2 })
  expect(diagnosis ? `${diagnosis.kind} ${diagnosis.clients}, ${diagnosis.better.length} better` : 'none').toBe(
    expected,
  )
})

/** The watch after ticks of 50 ms that came at these intervals, in which the process computed for `cpuShare`. */
function after(intervalsMs: number[], cpuShare: number) {
  let now = 0
  const watch = new LoadWatch({ monotonic: () => now }, 50, () => now * cpuShare)
  for (const ms of intervalsMs) {
    now += ms
    watch.tick()
  }
  return watch
}

test('late ticks are starvation only if they last, and the process does not compute meanwhile', () => {
  const late = Array(20).fill(300)
  expect(after(late, 0.1).starvedShare).toBeCloseTo(0.73, 1)
  expect(after(late, 0.95)).toMatchObject({ starvedShare: 0, isBusy: true })
  expect(after([50, 10_000, 50], 0).starvedShare).toBe(0)
})

test('a pause does not count as time that the disk or the leader has taken', () => {
  expect(after([50, 10_000, 50], 0).responsiveMs()).toBe(150)
})
