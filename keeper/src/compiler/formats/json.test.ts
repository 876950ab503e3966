import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { parseJson } from './json.js'

test.each([
  ['', 0, 'empty file: write {} for a config without values'],
  ['{"a" 1}', 5, 'expected ":", found "1"'],
  ['{"a": [1', 8, 'expected "," or "]", found the end of the file'],
  ['{"a": {}', 8, 'expected "," or "}", found the end of the file'],
  ['[1 "\\q"]', 3, 'expected "," or "]", found "\\""'],
  ['[true，1]', 5, 'expected "," or "]", found "，"'],
  ['[1.]', 2, 'expected "," or "]", found "."'],
  ['[-x]', 1, 'expected a number, found "-"'],
  ['{} {}', 3, 'expected the end of the file, found "{"'],
  ['["a\\"\nb"]', 5, 'control character in a string'],
  ['["\\\\\tb"]', 4, 'control character in a string'],
  ['["a\\"', 1, 'unfinished string'],
  ['{"\\q": 1}', 1, 'string with an escape that JSON does not have'],
])('the error in %j names its character and its cause', (text, offset, message) => {
  expect(parseJson(text)).toMatchObject({ issues: [{ offset, message }] })
})

test('a million open brackets are refused at the limit of nesting', () => {
  expect(parseJson('['.repeat(1e6)).issues).toMatchObject([{ rule: 'limit/nesting', offset: limits.nestingDepthMax }])
})

test('a text with one random edit is refused or read as JSON.parse does', () => {
  let seed = 1
  const random = (below) => {
    seed = (seed * 48271) % 2147483647
    return seed % below
  }
  const whole = '{"name": "房\\n\\u00e9", "list": [-1.5, true, null, {}, []],\r\n "deep": {"x/y": [[0]]}}'
  const pieces = ['', ...'{}[],:"\\-+.e0 x/\n\t\v\u00a0\ufeff', '/**/']
  const builtIn = (text) => {
    try {
      return JSON.parse(text)
    } catch {
      return undefined
    }
  }
  for (let round = 0; round < 3_000; round++) {
    const at = random(whole.length)
    const text = whole.slice(0, at) + pieces[random(pieces.length)] + whole.slice(at + random(2))
    expect(parseJson(text).value, text).toEqual(builtIn(text))
  }
})
