import { expect, test } from 'vitest'
import { hashOf, parseValue } from './values.js'

const bytesOf = (text) => Buffer.from(text)

test('the sessions of a process share one frozen value', () => {
  const text = '{"rooms":[1]}'
  const [first, second] = [1, 2].map(() => parseValue(bytesOf(text), hashOf(bytesOf(text))))
  expect(second).toBe(first)
  expect(Object.isFrozen(first.rooms)).toBe(true)
})

test('damaged bytes are refused, also if their hash names a value in use', () => {
  const hash = hashOf(bytesOf('{"a":1}'))
  const inUse = parseValue(bytesOf('{"a":1}'), hash)
  expect(() => parseValue(bytesOf('{"a":2}'), hash)).toThrow('do not match')
  expect(inUse).toEqual({ a: 1 })
})
