import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { explainValue } from '../refs/explain.js'
import { compiled, diagnosticsOf, effective } from '../testing/effective.js'
import { at } from '../text/json.js'
import type { CompileOutput } from '../types.js'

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

test('spring.profiles.active is an ordinary value', () => {
  const base = 'spring: { profiles: { active: a } }'
  expect(valuesOf({ ...file(base, on('a')), '_keeper/settings.yaml': 'environments: [a, b]' }, 'b')).toEqual([
    { spring: { profiles: { active: 'a' } } },
  ])
})

test('documents without a profile are merged in order, and a later one wins over a profile', () => {
  const files = file('spring.x: 1\na: { b: 1 }', `${on('dev')}\na.b: 2\nc: 2`, '', '~', 'a.b: 3\nd: 3')
  const common = { 'spring.x': 1, a: { b: 3 }, d: 3 }
  expect(valuesOf(files, 'dev', 'prod')).toEqual([{ ...common, c: 2 }, common])
  expect(diagnosticsOf(files)).toEqual([])
})

test.each([
  ['max-size: 1', 'maxSize: 2', { 'max-size': 2 }],
  ['data-source: { url: a }', 'dataSource.url: b', { 'data-source': { url: 'b' } }],
  ['m: { "[a.b]": 1, "[/x-y]": 1 }', 'm: { a.b: 2, "[/xy]": 2 }', { m: { '[a.b]': 2, '[/x-y]': 1, '[/xy]': 2 } }],
  ['a: [1, 2]', 'a: [3]', { a: [3] }],
  ['a: [1, 2]', 'a[0]: 3', { a: [3] }],
  ['a: [{ x: 1, y: 1 }]', 'a[1].x: 3\na[0]: { x: 2 }', { a: [{ x: 2 }, { x: 3 }] }],
  ['a[0]: { x: 1 }\na[1]: { x: 2 }', 'a: [3]', { a: [3] }],
  ['a: 1', 'a: {}', { a: 1 }],
])('after %j, the document %j gives %j', (first, second, value) => {
  const files = file(first, `${on('dev')}\n${second}`)
  expect([valuesOf(files, 'dev'), diagnosticsOf(files)]).toEqual([[value], []])
})

test.each([
  ['"!prod"', '', ['dev', 'other']],
  ['"!prod & !dev"', '', ['other']],
  ['"dev, !(prod | dev)"', '', ['dev', 'other']],
  ['"(dev"', '', ['dev']],
  ['db', 'group: { prod: [db] }', ['prod']],
  ['db', 'group: { prod: "eu, live", live: [prod, db] }', ['prod']],
  ['"db & eu"', 'group: { prod: [db, eu], dev: db }', ['prod']],
  ['"!db"', 'group.dev: db', ['prod', 'other']],
  ['db', 'include: db', ['dev', 'prod', 'other']],
])('a document for %s, with the profiles {%s}, counts for %j', (condition, profiles, envs) => {
  const output = compiled(file(`spring.profiles: { x: 1, ${profiles} }\na: 1`, `${on(condition)}\na: 2`))
  const valueIn = (env: string) => at(effective(output, 'push/app', `cluster=push role=app env=${env}`) ?? {}, '/a')
  expect(['dev', 'prod', 'other'].filter((env) => valueIn(env) === 2)).toEqual(envs)
})

test('a profile that is excluded gets none of the document, and no empty table', () => {
  expect(valuesOf(file(`${on('"!dev"')}\ndocs: { enabled: false }`, 'a: 1'), 'dev', 'prod')).toEqual([
    { a: 1 },
    { a: 1, docs: { enabled: false } },
  ])
})

test('with the key spring.profiles, a profile wins over a later document, and an included profile over both', () => {
  const files = file(
    'spring.profiles: db\nb: db',
    'spring.profiles: prod\nspring.profiles.include: db\na: prod\nb: prod',
    'a: all',
  )
  expect(valuesOf(files, 'prod', 'dev')).toMatchObject([{ a: 'prod', b: 'db' }, { a: 'all' }])
})

test('a member of a group and an excluded profile need not be environments', () => {
  const files = file('spring.profiles.group.prod: db', `${on('db')}\na: 1`, `${on('"!docs"')}\nb: 1`)
  const withSettings = { ...files, '_keeper/settings.yaml': 'environments: [prod]' }
  expect(diagnosticsOf(withSettings)).toEqual([])
  expect(valuesOf(withSettings, 'prod')).toMatchObject([{ a: 1, b: 1 }])
})

test('an overlay file may have several documents, and wins over the documents for its profile', () => {
  const overlay = { 'push/app@env=dev.yml': 'a: 3\n---\nc: { $delete: true }' }
  expect(valuesOf({ ...file('a: 1\nc: 1', `${on('dev')}\na: 2\nb: 2`), ...overlay }, 'dev')).toEqual([{ a: 3, b: 2 }])
})

function layersOf(output: CompileOutput, pointer: string, env: string) {
  const source = { config: () => output.configs[0], blob: (hash: string) => output.blobs.get(hash) }
  return explainValue({ name: 'push/app', pointer, labels: { env } }, source).layers
}

test('explain and the schema find the line in the document', () => {
  const files = file('a: 1', `${on('dev')}\na: many`)
  expect(layersOf(compiled(files), '/a', 'dev')).toMatchObject([
    { line: 4, value: 'many', when: { env: 'dev' } },
    { line: 1 },
  ])
  const schema = { 'push/app.schema.json': '{"properties": {"a": {"type": "integer"}}}' }
  expect(diagnosticsOf({ ...files, ...schema })).toEqual(['error push/app.yml:4:4 /a: expected integer, got "many"'])
})

test('explain, the schema and a reference find a merged value that is spelled otherwise', () => {
  const files = file('spring.x: 1\ndb: { max-size: 1 }', 'x: 1\ndb.maxSize: many')
  expect(layersOf(compiled(files), '/db/max-size', 'dev')).toMatchObject([{ line: 5, value: 'many' }])
  const schema = '{"properties": {"db": {"properties": {"max-size": {"type": "integer"}}}}}'
  expect(diagnosticsOf({ ...files, 'push/app.schema.json': schema })).toEqual([
    'error push/app.yml:5:13 /db/max-size: expected integer, got "many"',
  ])
  expect(diagnosticsOf(file('a: 1', 'b: ${ref:no/such}'))).toEqual([expect.stringMatching(/^error push\/app.yml:3:4/)])
})

test('explain finds the document of a keeper’s own environment', () => {
  const files = file(`${on('[dev, prod]')}\na: 1`, `${on('dev')}\na: 2`)
  expect(layersOf(compiled(files, { labels: { env: 'prod' } }), '/a', 'prod')).toMatchObject([{ line: 2, value: 1 }])
})

test('documents and profiles have limits', () => {
  const documents = (count: number) => file(...Array.from({ length: count }, (_, at) => `a${at}: 1`))
  expect(diagnosticsOf(documents(limits.documentsPerFileMax))).toEqual([])
  expect(diagnosticsOf(documents(limits.documentsPerFileMax + 1))).toEqual([
    expect.stringMatching(/^error .*documents; at most/),
  ])
  const members = (count: number) => file(`spring.profiles.include: ${'a,'.repeat(count)}`, 'a: 1')
  expect(diagnosticsOf(members(limits.profilesPerFileMax))).toEqual([])
  expect(diagnosticsOf(members(limits.profilesPerFileMax + 1))).toEqual([
    expect.stringMatching(/^error .*groups; at most/),
  ])
})

const manifest = (kind: string) => `apiVersion: v1\nkind: ${kind}`

test.each([
  [file('a: 1', on('"a & b | c"')), /^error .*:3:36: expected profiles/],
  [file('a: 1', on(`"${'!'.repeat(10_000)}a"`)), /^error .*:3:36: expected profiles/],
  [file('a: 1', on('')), /expected the name of a profile/],
  [file('a: 1', 'spring.config.activate.on-cloud-platform: kubernetes'), /on-cloud-platform has no label/],
  [file('a: { b: 1 }', `${on('dev')}\na: 1\na.b: 2`), /^error .*:5:1: a.b and the value above it both count/],
  [file('a: { b: 1 }', `${on('dev')}\na: 1`), /^error .*:4:1: a and the keys below it both count/],
  [file('a: [1]', `${on('dev')}\na[1]: 2`), /^error .*:4:1: a\[1\] does not replace a /],
  [file('a: [1]', `${on('dev')}\na[0].__proto__: 2`), /^error .*:4:1: .* does not replace a /],
  [file('a: 1', 'a: { $delete: true }'), /^error .*:3:6.*works in an overlay/],
  [
    file('spring.m.db1-1: a', `${on('dev')}\nspring.m.db-11: b`),
    /^error .*:4:1: .*db-11 replaces .*db1-1.*format text/,
  ],
  [file('spring.m.a-b: [a]', 'spring.m.a_b: [b]'), /^error .*:3:1: .*a_b replaces/],
  [file('spring.m.US: a', 'spring.m.us: b'), /^error .*:3:1: .*us replaces/],
  [file('a: 1', on('dev，test')), /^error .*full-width comma/],
  [file('name: a', 'name: b'), /^error .*:3:1: .*name replaces an earlier value/],
  [file(manifest('Service'), manifest('Pod')), /^error .*:4:1: .*an object of Kubernetes/],
  [{ ...file('a: 1', on('dev')), '_keeper/settings.yaml': 'environments: [prod]' }, /^error .*env=dev is not one of/],
  [{ ...file('a: 1'), 'push/app@zone=bj.yml': `a: 1\n---\n${on('dev')}` }, /^error .*:3:36: only a base file/],
])('names the cause: %#', (files, message) => {
  expect(diagnosticsOf(files)).toEqual([expect.stringMatching(message)])
})

test('with the key spring.profiles, an operator is refused only where two documents compete', () => {
  const withSecond = (profile: string) =>
    diagnosticsOf(
      file('spring.application.name: app', 'spring.profiles: "!db"\na: 1', `spring.profiles: ${profile}\na: 2`),
    )
  expect(withSecond('prod')).toEqual([expect.stringContaining('may order one with !, & or | otherwise')])
  expect(withSecond('db')).toEqual([])
})

test('a version such as 1.0 is refused, because Spring gives a text field its zero', () => {
  expect(diagnosticsOf(file('version: 1.0\nratio: 1.0'))).toEqual([
    expect.stringContaining('1.0 would become the number 1:'),
  ])
})
