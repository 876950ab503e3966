import { gunzipSync, gzipSync } from 'node:zlib'
import { pprofOf } from '@keeper/proto/wire'
import { Profile } from 'pprof-format'
import { expect, test } from 'vitest'
import { compareFunctions } from './comparison.js'
import { readCaptured, readPprof } from './pprof.js'
import { addProfiles, packProfile, unpackProfile } from './profile.js'
import { coresOf, rankFunctions } from './ranking.js'

/** Stacks as `name file < name file` → percent of a second. */
function profileOf(given, more = {}) {
  const names = [...new Set(Object.keys(given).flatMap((stack) => stack.split(' < ')))]
  const frames = names
    .map((one) => one.split(' '))
    .map(([name, file = '', ...column]) => [name, file, 1, ...column.map(Number)])
  const stacks = Object.entries(given).map(([stack, share]) => [
    stack.split(' < ').map((one) => names.indexOf(one)),
    Number(share) * 10_000,
  ])
  return { frames, stacks, samples: 97, durationMs: 1_000, pauseMs: 0, ...more }
}

test.each([
  ['update < digest node:crypto', 'a.js'],
  ['parse node_modules/yaml/i.js', 'a.js'],
  ['parse C:\\app\\node_modules\\yaml\\i.js', 'a.js'],
  ['parse /lib/node_modules/@shop/app/node_modules/yaml/i.js', '/lib/node_modules/@shop/app/a.js'],
  ['memeqbody /go/src/e.s < crypto/sha256.Sum256 crypto/sha256/s.go', 'gate/a.go'],
  ['slices.Sort[gate/x.T] /go/src/slices/s.go', '/src/a.go'],
  ['log.example/z.Info /mod/log.example/z@v1.2.0/z.go', '/mod/shop.example/gate@v1.0.0/a.go'],
  ['a.example/z.Info /src/vendor/a.example/z/z.go', '/src/a.go'],
])('time in %s counts for its caller in %s, and not for main', (library, file) => {
  const stacks = {
    [`gate/x.Sum ${file} < main.main ${file}`]: 30,
    [`${library} < gate/x.Sign ${file} < main.main ${file}`]: 70,
  }
  expect(rankFunctions(profileOf(stacks, { mainPackage: '@shop/app' })).slice(0, 2)).toMatchObject([
    { name: 'gate/x.Sign', cost: 0.7, self: 0, own: true },
    { name: 'gate/x.Sum', cost: 0.3, self: 0.3 },
  ])
})

test("the garbage collector follows the program's expensive functions, and leads its trifles", () => {
  const ranked = rankFunctions(profileOf({ 'trifle a.js': 1, gc: 60, 'work a.js': 30 }))
  expect(ranked.map(({ name }) => name)).toEqual(['work', 'gc', 'trifle'])
})

test('a comparison keeps anonymous functions apart, unless one profile has no columns', () => {
  const now = profileOf({ '(anonymous) a.js 5': 40, 'hash < (anonymous) a.js 9': 30 })
  const [grown] = compareFunctions(profileOf({ '(anonymous) a.js 5': 40 }), now)
  expect(grown).toMatchObject({ column: 9, cost: 0.3, before: { cost: 0 } })
  expect(compareFunctions(profileOf({ '(anonymous) a.js': 40 }), now)[0]).toMatchObject({
    cost: 0.7,
    before: { cost: 0.4 },
  })
})

const decoded = (pprof) => Profile.decode(gunzipSync(pprof))

test.each([
  ['wall', { wall: true, cpuMs: 12.5 }],
  ['inuse_space', { heap: true, externalBytes: -5, samples: 1 }],
])('a profile of %s is kept with all its figures', (type, more) => {
  const sent = profileOf(
    { '(anonymous) a.js 5 < (anonymous) a.js 9': 50 },
    { pauseMs: 7, pauseTotalMs: 9, mainPackage: 'app', ...more },
  )
  // The Node SDK of 0.14.0 labels wall time as `cpu`.
  const labelled = gunzipSync(pprofOf(sent)).toString('latin1').replace('\x04wall', '\x03cpu')
  const { pprof } = readCaptured({ bytes: gzipSync(Buffer.from(labelled, 'latin1')), pauseMs: 7 })
  expect(readPprof(pprof)).toEqual(sent)
  expect(decoded(pprof).stringTable.strings).toContain(type)
})

test('a file of an older release is wall time with unknown CPU and pause, and a capture of that SDK keeps its pause', () => {
  const bytes = gzipSync(Object.assign(decoded(pprofOf(profileOf({ 'f a.js': 50 }))), { comment: [] }).encode())
  const old = readPprof(bytes)
  expect(old).toMatchObject({ wall: true, pauseUnknown: true })
  expect(coresOf(addProfiles([old, { ...old, cpuMs: 5 }]))).toBeUndefined()
  expect(readPprof(readCaptured({ bytes, pauseMs: 7 }).pprof)).toEqual(
    profileOf({ 'f a.js': 50 }, { wall: true, pauseMs: 7 }),
  )
})

test("an older keeper's profile is CPU time only if it is Go's", () => {
  const read = (stack) => unpackProfile(packProfile(profileOf({ [stack]: 50 })))
  expect([coresOf(read('main.f a.go')), read('main.f a.go').wall, read('f a.js').wall]).toEqual([0.5, undefined, true])
})

test('a figure that is no number is refused', () => {
  expect(() => readCaptured({ bytes: pprofOf(profileOf({}, { cpuMs: '<b>' })), pauseMs: 0 })).toThrow(/malformed/)
})
