import { expect, test } from 'vitest'
import { Omissions } from './omissions.js'

const reasons = (names) => new Map(names.map((name) => [name, 'why']))
const list = (selector, listed, missed = [], unfit = []) => ({
  selector,
  listed,
  missed: reasons(missed),
  unfit: reasons(unfit),
})

test.each([
  ['does not fit', [list('', ['a'], [], ['b']), list('tier=web', ['a', 'b'])], ['b']],
  ['has lost its label', [list('tier=web', ['a'], ['b'])], ['b']],
  ['never had the label', [list('tier=web', ['a'], ['c'])], []],
  ['is in another list', [list('tier=web', ['a'], ['b']), list('', ['a', 'b'])], []],
  ['is missed by a new selector', [list('colour=green', ['a'], ['b'])], []],
])('an instance that returns and %s', (_, lists, omitted) => {
  const omissions = new Omissions()
  omissions.of([list('tier=web', ['a', 'b'])])
  omissions.of([list('tier=web', ['a'])])
  expect(omissions.of(lists).map(({ instance }) => instance)).toEqual(omitted)
})
