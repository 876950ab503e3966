import { expect, test } from 'vitest'
import { SchemaCompiler } from './schema.js'

const compiled = (properties: object) => new SchemaCompiler().compile(JSON.stringify({ properties }))

test('go-duration checks a text and leaves it unchanged', () => {
  const { schema, issues } = compiled({ wait: { type: 'string', format: 'go-duration' } })
  expect(issues).toEqual([])
  expect(schema?.check({ wait: '1m30s' })).toEqual({ value: { wait: '1m30s' }, faults: [] })
  for (const wait of ['1d', 30]) expect(schema?.check({ wait }).faults[0]?.message).toContain('like "300ms" or "1m30s"')
})

test('onChange is a keyword, and a wrong value is a slip', () => {
  const known = { a: { onChange: 'restart' }, b: { onChange: 'reload' }, onChange: { default: { onChange: 1 } } }
  expect(compiled(known).issues).toEqual([])
  const { schema, issues } = compiled({ a: { onChange: 'reboot' } })
  expect(schema).toBeDefined()
  expect(issues).toMatchObject([
    {
      doubt: 'slip',
      pointer: '/properties/a/onChange',
      message: expect.stringContaining('"restart" or "reload"'),
    },
  ])
})

test("a schema's own annotation named drafted is no error", () => {
  expect(new SchemaCompiler().compile('{"drafted": "2024-01-01"}').schema).toBeDefined()
})

test.each([
  [{ minimun: 1 }, 'minimum'],
  [{ require: ['b'] }, 'required'],
  [{ additionalproperties: false }, 'additionalProperties'],
  [{ max_lenght: 1 }, 'maxLength'],
  [{ max: 1 }, 'maximum'],
  [{ minValue: 1 }, 'minimum'],
  [{ anyOf: [{ Type: 'string' }] }, 'type'],
  [{ properties: { properties: { defualt: 1 } } }, 'default'],
  [{ format: 'datetime' }, 'date-time'],
])('%j is one slip that names %s', (a, meant) => {
  expect(compiled({ a }).issues).toMatchObject([
    { doubt: 'slip', message: expect.stringContaining(`write "${meant}"`) },
  ])
})

test('annotations and names get no message', () => {
  const notes = { 'x-foo': { minimun: 1 }, 'x-type': 1, markdownDescription: 'a', $comment: 'a' }
  const names = {
    properties: { minimun: {}, format: {} },
    dependentRequired: { require: ['tpye'] },
    default: { min: 1 },
  }
  expect(compiled({ a: { ...notes, ...names } }).issues).toEqual([])
})

test.each([{ note: 'a' }, { example: 1 }, { descripton: 'a' }, { format: 'uint32' }, { format: 'iri' }])(
  '%j changes no meaning, and is no slip',
  (a) =>
    expect(compiled({ a }).issues.map(({ severity, doubt }) => [severity, doubt])).toEqual([['warning', undefined]]),
)
