import { expect, test } from 'vitest'
import { limits } from '../limits.js'
import { seededRandom } from '../testing/seeded-random.js'
import { compareFunctions } from './comparison.js'
import { profileOfPprof } from './pprof.js'
import { addProfiles } from './profile.js'
import { rankFunctions, wholeOf } from './ranking.js'
import { thinnedFile, thinnedSum } from './thinning.js'

/** Each function is a stack of its own below `main`, with a percent of a second. */
function profileOf(functions, more = {}) {
  const frames = [['main', '', 0], ...functions.map(([frame]) => frame)]
  const stacks = functions.map(([, share], at) => [[at + 1, 0], share * 10_000])
  return { frames, stacks, samples: 100, durationMs: 1_000, pauseMs: 0, ...more }
}

/** Percent before and now, of each function that has a cost. */
const changesOf = (before, now) =>
  compareFunctions(profileOf(before), profileOf(now))
    .map((one) => [Math.round(one.before.cost * 100), Math.round(one.cost * 100)])
    .filter(([earlier, later]) => earlier + later > 0)

test.each([
  ['its line', ['main.sign', 'a.go', 5], ['main.sign', 'a.go', 6]],
  ['its file in Go', ['main.sign', '/build/1/a.go', 5], ['main.sign', '/tmp/x/b.go', 5]],
  [
    'its type arguments',
    ['main.(*L[go.shape.struct { A []int }]).Get', 'a.go', 5],
    ['main.(*L[go.shape.int]).Get', 'a.go', 5],
  ],
  ['its line in a script', ['sign', 'a.js', 5], ['sign', 'a.js', 50]],
  ['its release folder', ['sign', '/srv/releases/17/a.js', 5], ['sign', '/srv/releases/18/a.js', 6]],
  ['its build folder', ['sign', '/home/ci/blue/src/a.ts', 5], ['sign', 'C:\\green\\src\\a.ts', 5]],
  ['the hash of its bundle', ['sign', 'main-3F2AKQ7Z.js', 1], ['sign', 'main-QQXWBRTA.js', 1]],
  ['the line of an anonymous one', ['(anonymous)', 'a.js', 5, 9], ['(anonymous)', 'a.js', 7, 9]],
])('a function keeps its identity when %s changes', (_, before, now) => {
  expect(changesOf([[before, 30]], [[now, 30]])).toEqual([[30, 30]])
  expect(rankFunctions(addProfiles([profileOf([[before, 30]]), profileOf([[now, 30]])]))[0].cost).toBe(0.3)
})

test.each([
  ['files of one name in two folders', ['get', 'users/index.js', 1], ['get', 'rooms/index.js', 1]],
  ['functions of one name in two files', ['get', 'a.js', 1], ['get', 'b.js', 1]],
  [
    'anonymous functions above one that has not moved',
    ['(anonymous)', 'app.js', 1, 5],
    ['(anonymous)', 'app.js', 8, 5],
  ],
])('%s stay apart', (_, before, now) => {
  const stays = [['listen', 'app.js', 20], 10]
  expect(changesOf([[before, 30], stays], [[now, 30], stays])).toEqual([
    [0, 30],
    [10, 10],
    [30, 0],
  ])
})

test('after lines were added anywhere and the folder has changed, only the dearer function has grown', () => {
  for (let seed = 1; seed <= 300; seed++) {
    const random = seededRandom(seed)
    const below = (count) => random.below(count)
    let line = 0
    const functions = Array.from({ length: 2 + below(12) }, (_, at) => {
      const name = ['(anonymous)', 'run', `f${at}`][below(3)]
      line += 1 + below(9)
      return { name, line, column: name === '(anonymous)' ? [1 + below(3)] : [], share: 1 + at }
    })
    const [editAt, added, guilty] = [below(line), 1 + below(5), below(functions.length)]
    const before = functions.map((one) => [[one.name, '/srv/1/a.js', one.line, ...one.column], one.share])
    const now = functions.map((one, at) => [
      [one.name, '/srv/2/a.js', one.line + (one.line > editAt ? added : 0), ...one.column],
      one.share + (at === guilty ? 20 : 0),
    ])
    const grown = changesOf(before, now).filter(([earlier, later]) => earlier !== later)
    expect(grown, `seed ${seed}`).toEqual([[guilty + 1, guilty + 21]])
  }
})

test.each([
  ['states by the number of processes', { heap: true, durationMs: 0 }, { heap: true, durationMs: 0 }, 0.25],
  ['waits by their seconds', { kind: 'mutex', durationMs: 10_000 }, { kind: 'mutex', durationMs: 20_000 }, 0.5],
])('a comparison scales %s', (_, before, now, factor) => {
  const table = [['main.table', 'a.go', 1], 100]
  const four = addProfiles([1, 2, 3, 4].map(() => profileOf([table], before)))
  const [first, ...others] = compareFunctions(four, profileOf([table, [['main.leak', 'a.go', 9], 2]], now))
  expect([first.name, others.find(({ name }) => name === 'main.table').before.cost]).toEqual([
    'main.leak',
    4e6 * factor,
  ])
})

test('a merge of too many stacks keeps the whole, and the shares of each function within a point', () => {
  const random = seededRandom(1)
  const locations = Array.from({ length: 60 }, (_, at) => [
    { of: { name: `f${at}`, file: at < 30 ? 'node:fs' : 'a.js', startLine: 1 }, line: 1 },
  ])
  const sampleOf = () => ({
    stack: [0, 30, 30, 30].map((from) => from + random.below(1 + random.below(30))),
    values: [(1 + random.below(5)) * 1e7],
  })
  const head = { sampleTypes: [['wall', 'nanoseconds']], comments: [], locations, durationNanos: 45e9 }
  const files = Array.from({ length: 100 }, () => ({ ...head, samples: Array.from({ length: 1_500 }, sampleOf) }))
  const exact = addProfiles(files.map(profileOfPprof))
  const merged = thinnedSum(addProfiles(files.map((file, at) => profileOfPprof(thinnedFile(file, at, files.length)))))
  expect(merged.stacks.length).toBeLessThanOrEqual(limits.mergedStacksMax + 1)
  expect(wholeOf(merged)).toBeCloseTo(wholeOf(exact), 4)
  for (const { before, cost, self, total } of compareFunctions(exact, merged))
    expect(Math.max(...[cost - before.cost, self - before.self, total - before.total].map(Math.abs))).toBeLessThan(0.01)
})

test('a profile with 20,000 anonymous functions in one file is compared', () => {
  const many = profileOf(Array.from({ length: 20_000 }, (_, at) => [['(anonymous)', 'a.js', 1 + at, 1], 1]))
  expect(compareFunctions(many, many).every(({ cost, before }) => cost === before.cost)).toBe(true)
})
