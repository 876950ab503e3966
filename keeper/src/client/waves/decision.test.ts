import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { takeBackKey } from './change.js'
import { decide } from './decision.js'

const [KEY, OTHER] = ['aaaaaaaaaaaa', 'bbbbbbbbbbbb']
const [FIRST, SECOND] = [`${KEY}-1`, `${KEY}-2`]
const NOW = 10 * 86_400_000
const WATCH = 600_000

const set = (id, agoMs = 0, more = {}) => ({
  id,
  revision: '5',
  action: 'apply',
  source: 'config @ 4f2a91c0b07e',
  author: 'ops',
  names: ['push/room'],
  removed: [],
  secret: null,
  undone: false,
  undoneBy: '',
  wallMs: String(NOW - agoMs),
  ...more,
})
const undone = (id, by, more = {}) => [
  set(by, 0, { action: 'undo', ...more }),
  set(id, 0, { undone: true, undoneBy: by }),
]
const site = (sets = [], more = {}) => ({
  history: { sets, parked: more.parked ?? [], rollouts: more.rollouts ?? [] },
  nowMs: NOW,
  holds: [],
  checked: { isLive: sets.length > 0, revision: 9 },
  ...more,
})
const held = (sets) => site(sets, { holds: ['push/room'], checked: undefined })
const lacking = (sets, more) => site(sets, { checked: { isLive: false, revision: 9 }, ...more })

const decided = (sites, keep = false) =>
  decide(
    { key: KEY, subject: 'source config' },
    sites.map((one, at) => ({ site: `s${at}`, ...one })),
    { watchMs: WATCH, keep },
  )

const takeBack = `${takeBackKey(FIRST)}-1`
const parked = (id, rejectedBy = '') => ({ parked: [set(id, 0, { rejectedBy })] })

test.each([
  ['a new change begins', [site(), site()], 'go', FIRST],
  ['an unfinished one continues', [site([set(FIRST, WATCH + limits.waveResumeMs)]), site()], 'go', FIRST],
  [
    'after a day, the sites that have it keep it',
    [site([set(FIRST, WATCH + limits.waveResumeMs + 1)]), site()],
    'go',
    SECOND,
  ],
  ['but not while it is parked', [site([set(FIRST, 5 * limits.waveResumeMs)]), site([], parked(FIRST))], 'go', FIRST],
  ['one that all sites have needs only its end', [site([set(FIRST, 10 * WATCH)])], 'go', FIRST],
  [
    'one that is done keeps its id for a new site',
    [site([set(FIRST, 5 * limits.waveResumeMs, { waveEnded: true })]), site()],
    'go',
    FIRST,
  ],
  [
    'but not for the revert of a later change, at a site that had its files by hand',
    [site([set('revert'), set('by-hand', 2 * WATCH)]), site([set(FIRST, WATCH, { waveEnded: true })])],
    'go',
    SECOND,
  ],
  [
    'and no failure takes it back, also at a site that was restored without its end',
    [site([set(FIRST, 0, { waveEnded: true })]), site([set(FIRST)]), held(undone(FIRST, takeBack))],
    'go',
    SECOND,
  ],
  [
    'another change is done, though a site lacks it',
    [lacking([set(`${OTHER}-1`, 0, { waveEnded: true })]), site()],
    'go',
    FIRST,
  ],
  [
    'another change rolls out of a snapshot',
    [
      lacking([set(`${OTHER}-1`, 0, { rolloutRestored: true })], {
        rollouts: [{ changeSet: `${OTHER}-1`, state: 'running', stateMs: 0 }],
      }),
    ],
    'go',
    FIRST,
  ],
  ['files that come back get a new id', [lacking([set('0123456789abcdef'), set(FIRST)])], 'go', SECOND],
  [
    'so does the revert of a failed change',
    [site([...undone(`${OTHER}-1`, 'u'), set(FIRST)]), site([set(FIRST)])],
    'go',
    SECOND,
  ],
  [
    'an id that only a rollout remembers is not used again',
    [site([], { rollouts: [{ changeSet: FIRST }] })],
    'go',
    SECOND,
  ],
  [
    'a revert by the keepers is a failure',
    [site([set(FIRST)]), held(undone(FIRST, 'u', { author: 'keeper' }))],
    'take-back',
    FIRST,
  ],
  ['so is a take-back that has begun', [site([set(FIRST)]), held(undone(FIRST, takeBack))], 'take-back', FIRST],
  ['and a rejection', [site([set(FIRST)]), site([], parked(FIRST, 'ann'))], 'take-back', FIRST],
  ['an operator’s undo is for its own site', [site([set(FIRST)]), held(undone(FIRST, 'u'))], 'go', SECOND],
  ['a release allows another attempt', [site([set(FIRST)]), lacking(undone(FIRST, takeBack))], 'go', SECOND],
  ['another change is watched', [lacking([set(`${OTHER}-1`, WATCH - 1)]), site()], 'give-way', `${OTHER}-1`],
  ['another change has a bad verdict', [lacking([set(`${OTHER}-1`, 0, { isDoubted: true })]), site()], 'go', FIRST],
  [
    'a change that must stay is not taken back after a rejection',
    [site([set(FIRST, 0, { isKept: true })]), site([], parked(FIRST, 'ann'))],
    'go',
    SECOND,
  ],
  ['another change is parked', [site([], parked(`${OTHER}-1`))], 'give-way', `${OTHER}-1`],
  ['another change was left behind', [lacking([set(`${OTHER}-1`, WATCH)]), site()], 'go', FIRST],
  ['another change has reached all sites', [lacking([set(`${OTHER}-1`)])], 'go', FIRST],
  [
    'another change has failed',
    [lacking([set(`${OTHER}-1`)]), lacking(undone(`${OTHER}-1`, 'u')), site()],
    'go',
    FIRST,
  ],
  ['a change of another source', [lacking([set(`${OTHER}-1`, 0, { source: 'chat' })]), site()], 'go', FIRST],
  ['the same id has another value, as a secret may', [lacking([set(FIRST)]), site()], 'give-way', FIRST],
])('%s', (_, sites, to, id) => {
  expect(decided(sites)).toMatchObject({ to, id })
})

test('--keep ends no take-back', () => {
  expect(decided([site([set(FIRST)]), held(undone(FIRST, takeBack))], true)).toMatchObject({ to: 'go' })
})
