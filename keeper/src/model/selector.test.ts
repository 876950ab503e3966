import { expect, test } from 'vitest'
import { seededRandom } from '../base/testing/seeded-random.js'
import { parseLabels, parseSelector, selects } from './selector.js'

const room = { cluster: 'push', role: 'room', instance: 'room-7', zone: 'bj', url: 'http://a/b?c=d' }
const agent = { cluster: '_keeper', role: 'agent', instance: 'h1', zone: 'bj' }

test.each([
  ['push/room', [room]],
  ['room-7', [room]],
  ['push/room/room-7', [room]],
  ['role=push/room', [room]],
  [{ role: 'push/room' }, [room]],
  [{ cluster: 'other', role: 'push/room' }, [room]],
  ['instance=push/room/room-7', [room]],
  ['zone=bj', [room]],
  [' zone = bj , role = room', [room]],
  ['url=http://a/b?c=d', [room]],
  ['role=agent,zone=bj', [agent]],
  ['h1', [agent]],
  ['push/roo', []],
  ['constructor=x', []],
])('%j selects its processes', (target, found) => {
  expect([room, agent].filter((labels) => selects(parseSelector(target), labels))).toEqual(found)
})

test.each(['', 'a//b', 'a/b/c/d', '=bj', 'zone=bj,rack', 'zone=bj,', {}, { zone: 1 }])('%j is refused', (target) => {
  expect(() => parseSelector(target)).toThrow(expect.objectContaining({ code: 'E_INVALID_ARGUMENT' }))
})

test('any labels come back from their text', () => {
  const random = seededRandom(31)
  const word = (letters) =>
    Array.from(
      { length: 1 + Math.floor(random.unit() * 6) },
      () => letters[Math.floor(random.unit() * letters.length)],
    ).join('')
  for (let round = 0; round < 500; round++) {
    const labels = Object.fromEntries(
      Array.from({ length: 1 + (round % 5) }, () => [word('aZ9_./-北'), word('aZ9=/:-京')]),
    )
    const text = Object.entries(labels).map((pair) => pair.join(round % 2 ? '=' : ' = '))
    expect(parseLabels('labels', text.join(round % 3 ? ',' : ', '))).toEqual(labels)
  }
})
