import { Ajv } from 'ajv'
import { expect, test } from 'vitest'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { quietKeyword, thriftyOptions, validatorsOf } from './validators.js'

const leaves = [{ type: 'integer', default: 1 }, { type: 'string' }, { minimum: 2 }, { const: 1 }, { required: ['a'] }]

function schemaOf(random, depth) {
  if (depth === 0) return leaves[random.below(leaves.length)]
  const part = () => schemaOf(random, depth - 1)
  const makers = [
    () => ({ properties: { a: part(), b: part() }, additionalProperties: random.below(2) === 0 }),
    () => ({ [['anyOf', 'oneOf', 'allOf'][random.below(3)]]: [part(), part()] }),
    () => ({ not: part() }),
    () => ({ if: part(), else: part() }),
    () => ({ items: part(), contains: part() }),
    () => ({ $ref: '#/definitions/some' }),
  ]
  return makers[random.below(makers.length)]()
}

const values = [1, 2, 'x', [], [1, 'x'], {}, { a: 1 }, { a: 'x', b: 2 }, { a: { a: 2 }, c: 1 }, { b: {} }]

test('both validators agree with a plain Ajv in result and defaults, and the full one in errors', () => {
  const options = { allErrors: true, useDefaults: true, strict: false, logger: false }
  const [plain, thrifty] = [new Ajv(options), new Ajv({ ...options, ...thriftyOptions }).addKeyword(quietKeyword)]
  const random = seededRandom(1)
  const outcome = (validate, value) => {
    const filled = structuredClone(value)
    return [validate(filled), filled]
  }
  for (let round = 0; round < 60; round++) {
    const schema = { ...schemaOf(random, 2), definitions: { some: { properties: { a: schemaOf(random, 0) } } } }
    const [wanted, { quiet, full }] = [plain.compile(schema), validatorsOf(thrifty, schema)]
    for (const value of values) {
      const about = JSON.stringify([schema, value])
      expect(outcome(quiet, value), about).toEqual(outcome(wanted, value))
      expect(outcome(full(), value), about).toEqual(outcome(wanted, value))
      expect(full().errors, about).toEqual(wanted.errors)
    }
  }
})
