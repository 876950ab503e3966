import { expect, test } from 'vitest'
import { seededRandom } from '../base/testing/seeded-random.js'
import { LogTail } from './log-tail.js'
import { draftOf, excerpts, fileText, merged } from './repair/draft.js'

test.each(['a: 1\nb: 2\n', '\ufeffa: 1\r\nb: 2\r\n', 'a: 1\rb: 2', 'a: 1'])(
  'an edit of %j changes only what was typed',
  (text) => {
    const draft = draftOf({ text })
    expect(fileText({ ...draft, text: draft.text.replace('1', '7') })).toBe(text.replace('1', '7'))
  },
)

test('a merge has both changes of different lines, and refuses changes of the same line', () => {
  const lines = ['a', 'b', 'c', 'd']
  const changes = [(line, who) => [line + who], () => [], (line, who) => [line + who, who]]
  const cases = lines.flatMap((line) => changes.map((change) => [line, change]))
  const textOf = (...edits) => `${lines.flatMap((line) => edits.find(([at]) => at === line)?.[1] ?? line).join('\n')}\n`
  for (const [myLine, myChange] of cases)
    for (const [theirLine, theirChange] of cases) {
      const [mine, theirs] = [
        [myLine, myChange(myLine, '1')],
        [theirLine, theirChange(theirLine, '2')],
      ]
      expect(merged({ base: { text: textOf() }, text: textOf(mine) }, { text: textOf(theirs) })).toBe(
        myLine === theirLine ? undefined : textOf(mine, theirs),
      )
    }
})

test.each([
  ['x\na\nb\n', 'a\nb\ny\n', 'x\na\nb\ny\n'],
  ['a\nx\nb\n', 'y\nb\n', 'y\nx\nb\n'],
  ['a\nx', 'y\nb\n', 'y\nx'],
  ['a\nb\nx\n', 'a\nb\ny\n', undefined],
])('the edits %j and %j merge to %j', (mine, theirs, both) => {
  expect(merged({ base: { text: 'a\nb\n' }, text: mine }, { text: theirs })).toBe(both)
})

test('a log has the same last lines wherever its pages end', () => {
  const lines = Array.from({ length: 600 }, (_, at) => '库'.repeat(at % 97 === 0 ? 3_000 : at % 5))
  const bytes = Buffer.from(`${lines.join('\n')}\n`)
  const expected = lines
    .slice(-500)
    .map((text) => ({ text: text.slice(0, 2_000), cut: Math.max(0, text.length - 2_000) }))
  for (let seed = 1; seed <= 10; seed++) {
    const [random, tail] = [seededRandom(seed), new LogTail()]
    for (let at = 0, size = 0; at < bytes.length; at += size) {
      size = Math.floor(random.unit() * 1_000)
      tail.add(bytes.subarray(at, at + size))
    }
    expect(tail.lines).toEqual(expected)
  }
})

test('two long values are cut where they differ', () => {
  const [before, after] = excerpts(...[80, 81].map((port) => `${'x'.repeat(90)} listen ${port}; ${'y'.repeat(90)}`))
  expect([before, after]).toEqual([expect.stringMatching(/^…x+ listen 80; y+…$/), expect.stringContaining('listen 81')])
})
