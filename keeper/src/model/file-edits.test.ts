import { expect, test } from 'vitest'
import { seededRandom } from '../base/testing/seeded-random.js'
import { editOf, fateOf, onePieceOf, piecesOf } from './file-edits.js'

type Text = string | undefined

const bytesOf = (text: Text) => (text === undefined ? undefined : Buffer.from(text))
const fate = (before: Text, after: Text, version: Text, read = piecesOf) =>
  fateOf(editOf(read(bytesOf(before)), read(bytesOf(after))), read(bytesOf(version)))

test.each<[string, Text, Text, Text, string]>([
  ['a neighbouring line changed too', 'a: 1\nb: 1', 'a: 2\nb: 1', 'a: 2\nb: 5', 'kept'],
  ['only a neighbouring line changed', 'a: 1\nb: 1', 'a: 2\nb: 1', 'a: 1\nb: 5', 'taken-back'],
  ['the key has a third value', 'a: 1', 'a: 2', 'a: 3', 'overwritten'],
  ['an added key is missing', 'a: 1', 'a: 1\nb: 1', 'a: 5', 'taken-back'],
  ['an added key has another value', 'a: 1', 'a: 1\nb: 1', 'a: 1\nb: 2', 'overwritten'],
  ['a removed key is there', 'a: 1\nb: 1', 'a: 1', 'a: 5\nb: 1', 'taken-back'],
  [
    'the same line changed in another section',
    'a:\n x: 1\nb:\n x: 1',
    'a:\n x: 2\nb:\n x: 1',
    'a:\n x: 1\nb:\n x: 2',
    'taken-back',
  ],
  ['JSON on one line has both edits', '{"a":1,"b":1}', '{"a":2,"b":1}', '{"a":2,"b":5}', 'kept'],
  ['JSON on one line has only the other edit', '{"a":1,"b":1}', '{"a":2,"b":1}', '{"a":1,"b":5}', 'taken-back'],
  ['a list has another new item', 'a: [x]', 'a: [x, y]', 'a: [x, z]', 'taken-back'],
  ['a cell of another row changed', 'x,1\ny,1', 'x,2\ny,1', 'x,1\ny,2', 'taken-back'],
  ['a cell has a third value', 'x,1', 'x,2', 'x,3', 'overwritten'],
  ['two lines are in their old order', 'allow\ndeny', 'deny\nallow', 'allow\ndeny', 'taken-back'],
  ['line ends and the byte order mark differ', 'a: 1\n', '\ufeffa: 2\r\n', 'a: 2\n', 'kept'],
  ['an added file is missing', undefined, '', undefined, 'taken-back'],
  ['a removed file is there', 'a: 1', undefined, 'b: 1', 'taken-back'],
])('an edit is judged where %s', (_name, before, after, version, expected) => {
  expect(fate(before, after, version)).toBe(expected)
})

test('what a later edit has replaced does not count', () => {
  const [before, after, newest] = ['a: 1\nb: 1', 'a: 2\nb: 2', 'a: 3\nb: 2'].map((text) => piecesOf(bytesOf(text)))
  const edit = editOf(before, after, newest)
  expect(['a: 4\nb: 2', 'a: 3\nb: 1'].map((text) => fateOf(edit, piecesOf(bytesOf(text))))).toEqual([
    'kept',
    'taken-back',
  ])
})

test('a file that counts as one piece keeps an edit only as a whole', () => {
  const versions = ['a: 2\r\n', 'a: 1\n', 'a: 2\nb: 1\n']
  expect(versions.map((text) => fate('a: 1\n', 'a: 2\n', text, onePieceOf))).toEqual([
    'kept',
    'taken-back',
    'overwritten',
  ])
})

test.each([1, 2, 3])(
  'of two random edits of different keys, a merge keeps both and each alone loses the other (seed %i)',
  (seed) => {
    const random = seededRandom(seed)
    const formats = [
      (pairs: [string, number][]) => pairs.map(([key, value]) => `${key}: ${value}\n`).join(''),
      (pairs: [string, number][]) => pairs.map(([key, value]) => `backend ${key}\n  maxconn ${value}\n`).join(''),
      (pairs: [string, number][]) => JSON.stringify(Object.fromEntries(pairs)),
      (pairs: [string, number][]) => JSON.stringify(Object.fromEntries(pairs), null, 2),
    ]
    for (let round = 0; round < 200; round++) {
      const format = formats[random.below(formats.length)]
      // 0 stands for a missing key.
      const base = Array.from({ length: 6 }, () => random.below(4))
      const first = random.below(6)
      const second = (first + 1 + random.below(5)) % 6
      const changed = base.map((value) => (value + 1 + random.below(3)) % 4)
      const text = (...edited: number[]) =>
        format(
          base
            .map((value, at): [string, number] => [`k${at}`, edited.includes(at) ? changed[at] : value])
            .filter(([, value]) => value > 0),
        )
      expect(fate(text(), text(first), text(first, second)), text(first, second)).toBe('kept')
      expect(fate(text(), text(first), text(second)), text(second)).toBe('taken-back')
    }
  },
)
