import { expect, test } from 'vitest'
import { exactJson, hasExactIntegers, parseExact, plainJson } from './exact-json.js'

const value = { ids: [-(2n ** 63n), 2n ** 53n], double: 1e18, text: '\t1823456789012345678' }

test('an exact integer comes back as a bigint, and a double with as many digits as a number', () => {
  const text = exactJson(value)
  expect(text).toBe(
    '{"ids":[\t-9223372036854775808,\t9007199254740992],"double":1000000000000000000,"text":"\\t1823456789012345678"}',
  )
  expect(parseExact(`${text} \t\n`)).toEqual(value)
  expect(plainJson(value)).toBe(text.replaceAll('\t', ''))
})

test('only an exact integer counts as one', () => {
  const texts = [exactJson(value), exactJson({ ...value, ids: [] }), '{"a":1} \t\t\r\t']
  expect(texts.map((text) => hasExactIntegers(Buffer.from(text)))).toEqual([true, false, false])
})
