import { expect, test } from 'vitest'
import { rolloutLines } from './rollout-view.js'

test('a verdict of a newer keeper halts, and names the ways out', () => {
  const view = { role: 'push/room', revision: '7', state: 'running', waitsFor: 'why', undone: [], waiting: [] }
  const verdict = { state: 'quarantined', cause: 'new', doubted: [] }
  expect(rolloutLines({ siteOption: '' }, { ...view, verdict })[1]).toBe(
    '  quarantined, so it halts · send it to all: keeper rollout promote r7 · go back: keeper undo r7',
  )
})

test('a watch of only sick processes is not called good', () => {
  const view = { role: 'push/room', state: 'running', goodMs: 2000, watchMs: 9000, undone: [], waiting: [] }
  const verdict = { state: 'pending', cause: 'watching', changed: 1, changedWell: 0, sickBefore: [] }
  expect(rolloutLines({}, { ...view, verdict })[0]).toContain('none is well with it after 2 of 9 s')
})
