import { expect, test } from 'vitest'
import { earlierAt, failedAt } from './earlier.js'

const OWN = 'aaaaaaaaaaaa-1'
const set = (id, names, more = {}) => ({ id, names, removed: [], action: 'apply', source: 'config', ...more })
const passage = { id: OWN, subject: 'source config', lacking: ['a', 'b'] }
const hasFiles = { isLive: true, names: [] }
const changes = (...names) => ({ isLive: false, names })

test.each([
  ['the newest publish of each config', [set('x', ['a', 'c']), set('y', ['a', 'b'])], changes('d'), 'x:a y:b'],
  ['nothing that its own change replaces', [set('x', ['a', 'b'])], changes('a'), 'x:b'],
  ['nothing that an earlier run of it has replaced', [set(OWN, ['a']), set('x', ['a'])], hasFiles, ''],
  ['all of the publish that brought the files', [set('x', ['c'])], hasFiles, 'x:c'],
  ['nothing that is left out', [set('x', ['a', 'c'])], { ...hasFiles, leftOut: ['c'] }, 'x:a'],
  ['no waves that are done', [set('x', ['a'], { waveEnded: true }), set('y', ['a'])], hasFiles, ''],
  ['no revert', [set('x', ['a'], { isRevert: true }), set('y', ['a'])], hasFiles, ''],
  ['no undo', [set('x', ['a'], { action: 'undo' }), set('y', ['a'], { undoneBy: 'x' })], hasFiles, ''],
])('a wave also waits for %s', (_, sets, checked, expected) => {
  expect(
    earlierAt(sets, checked, passage)
      .map(({ id, names }) => `${id}:${names}`)
      .join(' '),
  ).toBe(expected)
})

test.each([
  ['counts behind a later edit', [set(OWN, ['a']), set('x', ['a'], { isDoubted: true })], 'x'],
  ['does not count once it is undone', [set('x', ['a'], { isDoubted: true, undone: true })], undefined],
  ['does not count if later sites have its configs', [set('x', ['c'], { isDoubted: true })], undefined],
  ['ends with finished waves', [set('y', ['a'], { waveEnded: true }), set('x', ['a'], { isDoubted: true })], undefined],
])('a failed publish %s', (_, sets, expected) => {
  expect(failedAt(sets, passage)?.id).toBe(expected)
})
