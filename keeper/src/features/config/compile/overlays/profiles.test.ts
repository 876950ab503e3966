import { expect, test } from 'vitest'
import { explainValue } from '../refs/explain.js'
import { compiled, diagnosticsOf, effective } from '../testing/effective.js'

const file = (...documents: string[]) => ({ 'push/app.yml': documents.join('\n---\n') })
const on = (profile: string) => `spring.config.activate.on-profile: ${profile}`
const valuesOf = (files: Record<string, string>, ...envs: string[]) => {
  const output = compiled(files)
  return envs.map((env) => effective(output, 'push/app', `cluster=push role=app env=${env}`))
}

test.each([
  'spring:\n  config:\n    activate:\n      on-profile: docker',
  'spring:\n  config.activate.onProfile: "dev | docker"',
  on('[dev, docker]'),
  on('dev, docker'),
  'spring:\n  profiles: docker',
])('%j makes an overlay', (condition) => {
  expect(valuesOf(file('a: 1\nb: 1', `${condition}\na: 2`), 'docker', 'prod')).toEqual([
    { a: 2, b: 1 },
    { a: 1, b: 1 },
  ])
})

test('a later document wins, an empty value is null, and the first document may have a profile', () => {
  const files = file(`${on('[a, b]')}\nx: 1\ny: 1`, 'spring: { profiles: b, name: n }\nx: 2\ny:')
  expect(valuesOf(files, 'a', 'b', 'c')).toEqual([{ x: 1, y: 1 }, { x: 2, y: null, spring: { name: 'n' } }, {}])
})

test('a profile replaces a key however it nests it', () => {
  expect(valuesOf(file('a: { b: 1 }\nc.d: 1', `${on('dev')}\na.b: 2\nc: { d: 2 }`), 'dev')).toEqual([
    { a: { b: 2 }, 'c.d': 2 },
  ])
})

test('a table without keys in a profile overrides nothing, and $delete finds a key however it is nested', () => {
  const files = file('server: { port: 1 }\na: { b: 1 }', `${on('dev')}\nserver:\n  # port: 2\na.b: { $delete: true }`)
  expect(valuesOf(files, 'dev')).toEqual([{ server: { port: 1 }, a: {} }])
})

test('a single document and spring.profiles.active are ordinary values', () => {
  expect(valuesOf(file('spring: { profiles: a }'), 'b')).toEqual([{ spring: { profiles: 'a' } }])
  const base = 'spring: { profiles: { active: a } }'
  expect(valuesOf(file(base, on('a')), 'b')).toEqual([{ spring: { profiles: { active: 'a' } } }])
})

test('explain and the schema find the line in the document', () => {
  const files = file('a: 1', `${on('dev')}\na: many`)
  const output = compiled(files)
  const source = { config: () => output.configs[0], blob: (hash: string) => output.blobs.get(hash) }
  const { layers } = explainValue({ name: 'push/app', pointer: '/a', labels: { env: 'dev' } }, source)
  expect(layers).toMatchObject([{ line: 4, value: 'many', when: { env: 'dev' } }, { line: 1 }])
  const schema = { 'push/app.schema.json': '{"properties": {"a": {"type": "integer"}}}' }
  expect(diagnosticsOf({ ...files, ...schema })).toEqual(['error push/app.yml:4:4 /a: expected integer, got "many"'])
})

test.each([
  [file('a: 1', on('"!prod"')), /:3:36: .*excludes a profile/],
  [file('a: 1', on('"a & b"')), /two profiles at once/],
  [file('a: 1', on('default')), /^warning .*for env=default/],
  [file('a: 1', on('')), /expected the name of a profile/],
  [file('a: 1', 'spring.config.activate.on-cloud-platform: kubernetes'), /on-cloud-platform has no label/],
  [file('a: { b: 1 }', `${on('dev')}\na: 1\na.b: 2`), /^error .*:4:1: a has a value and keys below it/],
  [file('a: [1]', `${on('dev')}\na[0]: 2`), /^warning .*:4:1: a\[0\] does not replace a /],
  [file('max-size: 1', `${on('dev')}\nmaxSize: 2`), /^warning .*maxSize does not replace max-size/],
  [file('a: 1', 'b: 1'), /:3:1: several documents/],
  [{ ...file('a: 1', on('dev')), 'push/app@env=dev.yml': 'a: 2' }, /the same labels as push\/app@env=dev.yml/],
  [{ ...file('a: 1', on('dev')), '_keeper/settings.yaml': 'environments: [prod]' }, /env=dev is not one of/],
  [{ ...file('a: 1'), 'push/app@zone=bj.yml': `a: 1\n---\n${on('dev')}` }, /:3:1: several documents/],
])('names the cause: %#', (files, message) => {
  expect(diagnosticsOf(files)).toEqual([expect.stringMatching(message)])
})
