import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { forerunnerAt, unprovenAt } from './forerunner.js'

const [NOW, WATCH] = [86_400_000, 600_000]
const set = (id, agoMs, names, more = {}) => ({
  id,
  names,
  removed: [],
  action: 'apply',
  source: 'config',
  undoneBy: '',
  wallMs: String(NOW - agoMs),
  ...more,
})
const [OWN, HALTED] = ['aaaaaaaaaaaa-1', 'bbbbbbbbbbbb-1']
const later = [{ history: { sets: [] }, names: ['a', 'b'] }]
const found = (...sets) =>
  forerunnerAt({ history: { sets, rollouts: [] }, nowMs: NOW }, [], {
    id: OWN,
    subject: 'source config',
    watchMs: WATCH,
    later,
  })

test('halted waves are judged with the next edit of their config', () => {
  expect(found(set(OWN, 0, ['a']), set(HALTED, 2 * limits.waveFinishedMs, ['a']))).toMatchObject({
    all: [{ id: HALTED }],
  })
})

test('several publishes are judged from the first, and watched from the last', () => {
  const sets = [set('unrelated', 0, ['c']), set('last', 1000, ['a']), set('first', 2000, ['a', 'b', 'c'])]
  expect(found(...sets)).toMatchObject({ set: { id: 'first', names: ['a', 'b'] }, watchMs: WATCH - 1000 })
})

test('a publish whose watch has passed is only judged', () => {
  expect(found(set('first', WATCH + 1, ['a']))).toMatchObject({ watchMs: 0 })
})

test.each([
  ['an old publish', set('newest', WATCH + limits.waveFinishedMs + 1, ['a'])],
  ['one that is done', set('newest', 0, ['a'], { waveEnded: true })],
  ['the change itself', set(OWN, 0, ['a'])],
  ['a revert', set('newest', 0, ['a'], { isRevert: true })],
  ['an undo', set('newest', 0, ['a'], { action: 'undo' })],
])('%s is not judged, nor what it has replaced', (_, newest) => {
  expect(found(newest, set('before', 0, ['a']))).toBeUndefined()
})

test('halted waves are still judged after waves that a hold has kept their config out of', () => {
  const done = set('cccccccccccc-1', 0, ['c'], { waveEnded: true })
  const site = { history: { sets: [done, set(HALTED, 0, ['a'])] }, nowMs: NOW }
  const passage = (...sets) => ({
    id: OWN,
    subject: 'source config',
    watchMs: WATCH,
    later: [{ history: { sets }, names: ['a'] }],
  })
  expect(forerunnerAt(site, [], passage(done))).toMatchObject({ all: [{ id: HALTED }] })
  expect(forerunnerAt(site, [], passage()), 'a new site').toBeUndefined()
})

test.each([
  ['waves that never ended, however old', [set(HALTED, NOW, ['c'])], ['c']],
  [
    'what later sites lack of a publish by hand',
    [set(OWN, 0, ['c'], { waveEnded: true }), set('hand', 1, ['a', 'd'])],
    ['a'],
  ],
  ['nothing after an edit', [set('edit', 0, ['c'], { action: 'edit' }), set('hand', 1, ['d'])], []],
  [
    'nothing after an undo',
    [set('undo', 0, ['a'], { action: 'undo' }), set('hand', 1, ['a'], { undoneBy: 'undo' })],
    [],
  ],
])('a site that has the files waits for %s', (_what, sets, names) => {
  expect([...unprovenAt({ sets, rollouts: [] }, { subject: 'source config', later })]).toEqual(names)
})
