import { expect, test } from 'vitest'
import { SchemaCompiler } from './schema.js'

const compiled = (properties: object) => new SchemaCompiler().compile(JSON.stringify({ properties }))

test('go-duration checks a text and leaves it unchanged', () => {
  const { schema, issues } = compiled({ wait: { type: 'string', format: 'go-duration' } })
  expect(issues).toEqual([])
  expect(schema?.check({ wait: '1m30s' })).toEqual({ value: { wait: '1m30s' }, faults: [] })
  for (const wait of ['1d', 30]) expect(schema?.check({ wait }).faults[0]?.message).toContain('like "300ms" or "1m30s"')
})

test('onChange is a keyword, and a wrong value gets a warning', () => {
  const known = { a: { onChange: 'restart' }, b: { onChange: 'reload' }, onChange: { default: { onChange: 1 } } }
  expect(compiled(known).issues).toEqual([])
  const { schema, issues } = compiled({ a: { onChange: 'reboot' } })
  expect(schema).toBeDefined()
  expect(issues).toMatchObject([
    {
      severity: 'warning',
      pointer: '/properties/a/onChange',
      message: expect.stringContaining('"restart" or "reload"'),
    },
  ])
})

test("a schema's own annotation named drafted is no error", () => {
  expect(new SchemaCompiler().compile('{"drafted": "2024-01-01"}').schema).toBeDefined()
})
