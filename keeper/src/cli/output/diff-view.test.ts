import { expect, test } from 'vitest'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { emitParts } from '../../compiler/diff/parts.js'
import type { Json } from '../../compiler/text/json.js'
import type { DiffPart } from '../../model/difference.js'
import { changeLines, partsLines, plainLines } from './diff-view.js'
import { createOutput } from './output.js'

const output = createOutput(false, { write() {} })

function partsOf(before: Json | undefined, after: Json | undefined): DiffPart[] {
  const parts: DiffPart[] = []
  emitParts(before, after, (part) => parts.push(part))
  return parts
}

const shown = (before: Json | undefined, after: Json | undefined): string[] =>
  plainLines(partsLines(output, partsOf(before, after)))

test('an item in the middle of a list is one added item', () => {
  expect(shown({ hosts: ['a', 'b', 'c', 'd'] }, { hosts: ['a', 'b', 'x', 'c', 'd'] })).toEqual([
    '/hosts 1 item added',
    '  1 │ "b"',
    '+ 2 │ "x"',
    '  3 │ "c"',
  ])
})

test('a shifted list of the same length has one removed and one added item', () => {
  const numbers = (first: number): number[] => Array.from({ length: 1_000 }, (_, at) => first + at)
  expect(shown(numbers(0), numbers(1))[0]).toBe('/ 1 item removed, 1 added')
})

test('an item that changes beside an added one shows only its changed member', () => {
  const row = (host: string, port: number) => ({ host, port })
  expect(shown([row('a', 1), row('b', 2)], [row('a', 1), row('x', 9), row('b', 3)])).toEqual([
    '/ 1 item added',
    '  0 │ {"host":"a","port":1}',
    '+ 1 │ {"host":"x","port":9}',
    '~ 2 │ {"host":"b","port":3}',
    '/2/port 2 → 3',
  ])
})

test('the parts of random lists turn the old list into the new one', () => {
  for (let seed = 1; seed <= 300; seed++) {
    const { below } = seededRandom(seed)
    const list = () => Array.from({ length: below(12) }, () => ({ a: below(3), b: below(4) }))
    const before = list()
    const after = list()
    const patched = structuredClone(before)
    for (const part of partsOf(before, after)) {
      for (const { afterStart, lines } of part.hunks) {
        let at = afterStart
        for (const line of lines) {
          if (line[0] === '-') expect(patched.splice(at, 1)).toEqual([JSON.parse(line.slice(1))])
          else if (line[0] === '+') patched.splice(at++, 0, JSON.parse(line.slice(1)))
          else at++
        }
      }
      const [, index, key = ''] = part.pointer.split('/')
      if (part.kind === 'value') Object.assign(patched[Number(index)] ?? {}, { [key]: Number(part.after) })
    }
    expect(patched, `seed ${seed}`).toEqual(after)
  }
})

test('a PEM inside an added item is shown by lines', () => {
  expect(shown({ certs: [] }, { certs: [{ pem: 'BEGIN\nMIIB\n' }] }).slice(2)).toEqual([
    '/certs/0/pem 2 lines added',
    '+ 1 │ BEGIN',
    '+ 2 │ MIIB',
  ])
})

test('a long value and a 64-bit integer are whole', () => {
  const long = 'x'.repeat(5_000)
  expect(shown({ id: 1, key: 'a' }, { id: 2n ** 62n + 1n, key: long })).toEqual([
    '/id 1 → 4611686018427387905',
    `/key "a" → "${long}"`,
  ])
})

test('a text that becomes a number shows both', () => {
  expect(shown({ a: 'x\n' }, { a: 1 })).toEqual(['/a 1 line removed', '- 1 │ x', '/a (none) → 1'])
})

test.each([
  ['a space at the end', 'a b \n', ['+ 1 │ a b·']],
  ['a tab', 'a\tb\n', ['+ 1 │ a⇥   b']],
  ['CRLF', 'a b\r\n', ['+ 1 │ a b␍']],
  ['a no-break space', 'a\u00a0b\n', ['+ 1 │ a\\u{a0}b']],
  ['the final line break', 'a b', ['+ 1 │ a b', '\\   │ no line break at the end']],
  ['an escape sequence', 'a\x1b[2J b\n', ['+ 1 │ a\\u{1b}[2J b']],
  ['a bidirectional control', 'a \u202eb\n', ['+ 1 │ a \\u{202e}b']],
])('a change of only %s is visible', (_, after, rows) => {
  expect(shown('a b\n', after).slice(1)).toEqual(['- 1 │ a b', ...rows])
})

test('the paths of a keeper that sends no diff are shown, with the number of the others', () => {
  const paths = [{ pointer: '/max', beforeJson: '1', afterJson: '2' }]
  expect(plainLines(changeLines(output, { diff: null, paths, pathsTotal: 3 }, ''))).toEqual([
    '/max 1 → 2',
    'and 2 more',
  ])
})
