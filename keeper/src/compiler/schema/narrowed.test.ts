import { expect, test } from 'vitest'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { narrowed } from './narrowed.js'
import { SchemaCompiler } from './schema.js'

const parts = [
  { type: 'integer' },
  { type: 'integer', unit: 'ms', default: '2s' },
  { minimum: 2, default: 3 },
  { properties: { inner: { type: 'integer', default: 1 } }, default: {} },
  { $ref: '#/$defs/some' },
  { $ref: '#/properties/a' },
  true,
]
const roots = [{}, {}, { required: ['b'] }, { additionalProperties: false }, { not: { required: ['c'] } }]
const members = [undefined, 1, 5, '1s', 'x', {}, { inner: 'x' }]

test('after a change of one key, the narrowed schema gives the value and the faults of the whole', () => {
  const random = seededRandom(7)
  const pick = (list) => list[random.below(list.length)]
  const [whole, again] = [new SchemaCompiler(), new SchemaCompiler()]
  let compared = 0
  for (let round = 0; round < 80; round++) {
    const properties = { a: pick(parts.slice(0, 5)), b: pick(parts), c: pick(parts) }
    const text = JSON.stringify({ ...pick(roots), properties, $defs: { some: parts[3] } })
    const { schema, issues } = whole.compile(text)
    const before = JSON.stringify({ a: pick(members), b: pick(members), c: pick(members) })
    if (issues.length > 0 || schema.check(JSON.parse(before)).faults.length > 0) continue
    const key = pick(['a', 'b', 'c'])
    const narrow = again.compileAgain(text, () => new Set([key])).schema
    for (const member of members.slice(1)) {
      const after = () => structuredClone({ ...JSON.parse(before), [key]: member })
      expect(narrow.check(after()), `${text} ${before} ${key}`).toEqual(schema.check(after()))
      compared++
    }
  }
  expect(compared).toBeGreaterThan(60)
})

test('of a key that stays, only its default is left', () => {
  const properties = { a: parts[0], b: parts[2], c: parts[3], d: parts[0] }
  expect(narrowed({ properties }, new Set(['d']))).toEqual({
    properties: { a: true, b: { default: 3 }, c: parts[3], d: parts[0] },
  })
})
