import { expect, test } from 'vitest'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { parseTime } from '../../base/times.js'
import { upgraded } from '../old-records.js'
import { timelineFilter } from './filter.js'
import { foldLoops, foldsWithoutEarlier, isBad } from './folding.js'

const now = Date.parse('2026-03-01T12:00Z')

test.each([
  ['1h30m', '2026-03-01T10:30Z'],
  ['15 min ago', '2026-03-01T11:45Z'],
  ['5 Minutes ago', '2026-03-01T11:55Z'],
  ['1 hour 30 mins', '2026-03-01T10:30Z'],
  ['1w', '2026-02-22T12:00Z'],
  ['10am UTC', '2026-03-01T10:00Z'],
  ['12:30 AM Z', '2026-03-01T00:30Z'],
  ['today +13:00', '2026-03-01T11:00Z'],
  ['yesterday 2pm Z', '2026-02-28T14:00Z'],
  ['9:05Z', '2026-03-01T09:05Z'],
  ['23:50 UTC', '2026-02-28T23:50Z'],
  ['19:00+0800', '2026-03-01T11:00Z'],
  ['2026-02-03', '2026-02-03T00:00'],
  ['2026-02-03 14:05', '2026-02-03T14:05'],
])('the time %s is %s', (text, iso) => expect(parseTime('t', text, now).firstMs).toBe(Date.parse(iso)))

test.each(['', '15', '25:00', '2026-02-30', '2026-13-01', '1h30', 'r12', '13pm', 'utc', 'today 5'])(
  'the time "%s" is refused',
  (text) => expect(() => parseTime('--since', text, now)).toThrow(/^--since: expected a duration/),
)

test('each moment of the last day is read back from all its forms', () => {
  const random = seededRandom(1)
  for (let round = 0; round < 200; round++) {
    const seconds = random.below(80_000)
    const then = new Date(now - seconds * 1_000)
    for (const text of [
      `${seconds}s`,
      then.toISOString(),
      then.toISOString().slice(11),
      then.toTimeString().slice(0, 8),
    ])
      expect(parseTime('t', text, now).firstMs).toBe(then.getTime())
  }
})

test.each([
  ['10:08Z', '2026-03-01T10:08:59.999Z'],
  ['10:08:05Z', '2026-03-01T10:08:05.999Z'],
  ['2026-02-03', '2026-02-03T23:59:59.999'],
])('until %s includes %s', (text, last) =>
  expect(timelineFilter({ since: text, until: text }, now).untilMs).toBe(Date.parse(last)),
)

test('until follows since', () => {
  expect(timelineFilter({ since: '11:00Z', until: '13:00Z' }, now).untilMs).toBe(now + 3_659_999)
  expect(() => timelineFilter({ since: '1m', until: '1h' }, now)).toThrow(/is earlier than since/)
})

/** Lines as an old release stored them, and as a keeper reads them. */
const stored = (line) => upgraded('event', { entries: [{ ...line, about: 'p/r' }] }).entries[0]
const left = (name, verb = 'exited', reason = 'exit code 1') =>
  stored({ kind: 'left', text: `${name} of p/r ${verb}`, names: [name], reason })
const joined = (...names) => stored({ kind: 'joined', text: `${names.length} of p/r joined: ${names}`, names })
const slot = stored({ kind: 'slot', text: 'a got slot 0 of p/r, epoch 2', names: ['a'] })
const fold = (lines, stepMs = 1) => foldLoops(lines.map((line, at) => ({ ...line, revision: at, wallMs: at * stepMs })))

test('interleaved loops are one line each; a publish, another process and the recovery stay', () => {
  const round = [left('a'), left('b'), joined('a', 'b'), slot]
  const between = [{ kind: 'published', text: 'apply' }, joined('a', 'c')]
  expect(
    fold([...round, ...between, ...round, left('b'), left('a', 'ended on h1', 'SIGKILL'), joined('a')]),
  ).toMatchObject([
    ...between,
    { text: 'b of p/r exited 3 times', bad: true },
    { reason: 'SIGKILL', wallMs: 11, loop: { process: 'p/r/a', exits: 3, firstWallMs: 0 } },
    joined('a'),
  ])
})

test('rare exits, orderly stops and two reports of one exit make no loop', () => {
  expect(fold(Array(3).fill(left('a')), 3_600_000)).toHaveLength(3)
  expect(fold(Array(3).fill(left('a', 'left', 'SIGTERM')))).toHaveLength(3)
  expect(fold([left('a'), left('a', 'fell silent'), left('a', 'ended on h1')])).toHaveLength(3)
})

test.each([
  ['exited', 'exit code 0', true],
  ['ended on h1', 'exit code 0', false],
  ['left', 'exit code 3 after 1.0 s', true],
  ['left', 'exit code 143 after 1.0 s', false],
])('a process that %s with %s is bad: %s', (verb, reason, bad) =>
  expect(isBad({ ...left('a', verb, reason), revision: 1, wallMs: 1 })).toBe(bad),
)

test('an exit that both the session and the agent report counts once, in either order', () => {
  const [session, agent] = [left('a', 'left'), left('a', 'ended on h1')]
  const lines = [session, joined('a'), agent, session, joined('a'), session, agent, agent]
  expect(fold(lines)).toMatchObject([{ loop: { exits: 4 } }])
})

test('where a tail of the timeline claims to fold alone, its last lines are those of the whole', () => {
  const random = seededRandom(5)
  const claims = Array.from({ length: 300 }, () => {
    let wallMs = 0
    const lines = Array.from({ length: 60 }, (_, revision) => {
      wallMs += random.below(100_000)
      const kind = ['left', 'joined', 'published', 'published'][random.below(4)]
      const ending = kind === 'left' ? 'silent' : undefined
      return { revision, wallMs, kind, ending, text: '', about: 'push/room', names: [`room-${random.below(3)}`] }
    })
    const tail = lines.slice(random.below(60))
    const claim = foldsWithoutEarlier(tail, 5, tail[0].wallMs)
    if (claim) expect(foldLoops(tail).slice(-5)).toEqual(foldLoops(lines).slice(-5))
    return claim
  })
  expect(claims.filter(Boolean).length).toBeGreaterThan(100)
})
