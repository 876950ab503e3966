import { setImmediate as turn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { ManualClock } from '../../session/testing/manual-clock.js'
import { makeShop } from '../config/testing/shop.js'
import { costlierFunction } from './canary.js'
import { Rises } from './rises.js'
import { UnaskedProfiles } from './unasked.js'

const MB = 1024 * 1024
const [go, node] = ['keeper-go 0.14.0 go1.26', '@keeper/sdk 0.14.0 node 24']
const sessionOf = (sdk, path = 'push/room/a', rssBytes = 0) => ({
  path,
  identity: { sdk },
  samples: { newest: { rssBytes } },
})

/** Plays a sample of each process every 10 s. Gives the captures as `sample kind`. */
async function capturesOf(samples, sessions = [sessionOf(go)], answer = () => ({})) {
  const [clock, captures] = [new ManualClock(), []]
  let at = 0
  const takeHere = async ({ kind }) => answer(captures.push(`${at} ${kind}`))
  const rises = new Rises({ clock, unasked: { refusal() {}, takeHere } })
  for (; at < samples.length; at++, clock.advance(10_000)) {
    for (const session of sessions) rises.note(session, { rssBytes: 0, ...samples[at] })
    await turn()
  }
  return captures
}

const goroutines = (...counts) => counts.map((count) => ({ goroutines: count, heapBytes: MB, mutexWait: 0 }))
const heaps = (...megabytes) => megabytes.map((size) => ({ heapBytes: size * MB, goroutines: 50 }))
const times = (count, value) =>
  Array.from({ length: count }, (_, at) => (typeof value === 'function' ? value(at) : value))

test.each([
  ['a pile-up, once', goroutines(50, 50, 19_000, 19_000, 19_000, 50), ['2 goroutine']],
  ['a pile-up beside 200,000 connections', goroutines(200_000, 200_300, 219_000), ['2 goroutine']],
  ['a pile-up that goes on growing', goroutines(50, 1_000, 1_200, 9_000), ['1 goroutine', '3 goroutine']],
  ['a second pile-up', goroutines(50, 5_000, ...times(20, 50), 5_000), ['1 goroutine', '22 goroutine']],
  [
    'a growing pile-up beside a large heap',
    [50, 1_000, 9_000].map((count) => ({ goroutines: count, heapBytes: 9_000 * MB })),
    ['1 goroutine', '2 goroutine'],
  ],
  ['the connections of a morning', goroutines(...times(360, (at) => 10_000 + at * 300)), []],
  ['small changes of a small service', goroutines(20, 200, 20, 400), []],
  ['a heap that doubles', heaps(100, 101, 220), ['2 heap']],
  ['a heap that goes up and down for an hour', heaps(...times(350, (at) => 20 + (at % 3) * 20)), ['1 heap', '2 heap']],
  ['waits for a mutex', [...goroutines(50), { ...goroutines(50)[0], mutexWait: 9_000 }], ['1 mutex']],
])('the profiles of %s', async (_, samples, expected) => {
  expect(await capturesOf(samples)).toEqual(expected)
})

test('200,000 goroutines that come and go are profiled at most every 200 s', async () => {
  expect(await capturesOf(goroutines(...times(60, (at) => (at % 2) * 200_000 + 50)))).toEqual([
    '1 goroutine',
    '23 goroutine',
    '45 goroutine',
  ])
})

test('of 300 processes that rise at once, three a minute are profiled, and another role is not left out', async () => {
  const sessions = [...times(300, (at) => sessionOf(go, `push/room/${at}`)), sessionOf(go, 'push/gate/a')]
  const captures = await capturesOf(goroutines(50, ...times(360, 19_000)), sessions)
  expect(captures.filter((one) => one.startsWith('1 '))).toHaveLength(4)
  expect(captures.length).toBeLessThanOrEqual(10)
})

test('a rising heap of Node gets no profile', async () => {
  expect(await capturesOf(heaps(10, 50), [sessionOf(node)])).toEqual([])
})

test('a capture that found another in its way is tried with the next sample', async () => {
  const answer = (count) => ({ isBusy: count === 1 })
  expect(await capturesOf(heaps(10, 50, 50, 50), undefined, answer)).toEqual(['1 heap', '2 heap'])
})

test.each([
  [node, 900, 'cpu'],
  [go, 900, 'goroutine heap cpu mutex'],
  [`${node} +program`, 900, 'goroutine heap cpu'],
])('%s with %d MB gives the routine profiles "%s"', async (sdk, megabytes, expected) => {
  const [session, kinds] = [sessionOf(sdk, undefined, megabytes * MB), []]
  const takeHere = async ({ heap, kind }) => ({ id: `p${kinds.push(kind ?? (heap ? 'heap' : 'cpu'))}` })
  const unasked = new UnaskedProfiles({
    member: makeShop().member,
    sessions: { at: () => session },
    profiles: { takeHere },
  })
  const { error } = await unasked.takeAllHere({ instance: session.path, kind: 'cpu', seconds: 1, background: {} })
  expect([kinds.join(' '), error]).toEqual([expected, undefined])
})

test.each([
  ['a function that costs ten times as much', [30, 2], [30, 20], 'main.f1'],
  ['twice the work in all functions', [30, 10], [60, 20], undefined],
  ['twice the work, and a dearer function', [30, 5], [60, 40], 'main.f1'],
  ['the noise of a few samples', [1, 0], [1, 1.5], undefined],
  ['a little more', [40, 40], [40, 50], undefined],
  ['a cheaper function', [40, 40], [40, 5], undefined],
])('a canary with %s', (_, before, now, name) => {
  const profileOf = (shares) => ({
    frames: shares.map((_, at) => [`main.f${at}`, 'a.go', 1]),
    stacks: shares.map((share, at) => [[at], share * 100_000]),
    durationMs: 10_000,
  })
  expect(costlierFunction(profileOf(before), profileOf(now))?.name).toBe(name)
})
