import { expect, test } from 'vitest'
import {
  baseValueOf,
  compiled,
  compiledAsStored,
  diagnosticsOf,
  effective,
  valueOfFiles,
} from '../testing/effective.js'
import { parseUserConfig } from './parse.js'

const on = 'spring.config.activate.on-profile'
const file = (...documents: string[]) => ({ 'push/app.properties': documents.join('\n#---\n') })
const valueIn = (files: Record<string, string | Uint8Array>, env: string) =>
  effective(compiled(files), 'push/app', `cluster=push role=app env=${env}`)

test.each([
  ['#---', true],
  ['!---', true],
  ['#--- \t', true],
  ['#---\n#---', true],
  ['!note\n#---', true],
  ['#note\n\n#---', true],
  ['#note\n#---', false],
  ['#---\n#note', false],
  ['#---\n\n!note', false],
  ['#note\n#---\n#---', false],
  [' #---', false],
  ['#----', false],
  ['#--- dev', false],
  ['long=\\\n#---', false],
])('%j separates documents: %s', (between, separates) => {
  for (const lineEnd of ['\n', '\r\n', '\r']) {
    const text = `spring.a=1\n${between}\nb=2`.replaceAll('\n', lineEnd)
    expect(parseUserConfig('properties', text).documents?.length).toBe(separates ? 2 : undefined)
  }
})

test.each(['utf8', 'utf16le'] as const)(
  'a document with a profile is an overlay, in %s with a byte order mark',
  (encoding) => {
    const files = { 'push/app.properties': Buffer.from(`\ufeffa=1\r\n#---\r\n${on}=dev\r\na=2\r\nb=2`, encoding) }
    expect([valueIn(files, 'dev'), valueIn(files, 'prod')]).toEqual([{ a: '2', b: '2' }, { a: '1' }])
  },
)

test('in a file that is not Spring’s, the separator is a comment', () => {
  const files = file('a[0]=1\nmax-size=1\nmaxSize=2', 'a[1]=2')
  expect(valueOfFiles(files)).toEqual({ 'a[0]': '1', 'a[1]': '2', 'max-size': '1', maxSize: '2' })
  expect(diagnosticsOf(files)).toEqual([])
})

test('a key in two documents makes the line a separator, and is an error in a file that is not Spring’s', () => {
  const files = file('max-size=1', 'maxSize=2')
  expect(baseValueOf(compiledAsStored(files))).toEqual({ 'max-size': '2' })
  expect(diagnosticsOf(files)).toEqual([expect.stringMatching(/^error .*:3:1: .*replaces an earlier value/)])
})

test('a profile replaces a whole list, with and without a schema', () => {
  const files = file('a[0]=1\na[1]=2', `${on}=dev\na[0]=3`)
  const schema = { 'push/app.schema.json': '{"properties": {"a": {"type": "array", "items": {"type": "integer"}}}}' }
  expect(valueIn(files, 'dev')).toEqual({ 'a[0]': '3' })
  expect(['dev', 'prod'].map((env) => valueIn({ ...files, ...schema }, env))).toEqual([{ a: [3] }, { a: [1, 2] }])
  expect(diagnosticsOf({ ...file('a[0]=1', `${on}=dev\na[0]=x`), ...schema })).toEqual([
    expect.stringMatching(/^error push\/app.properties:4:6/),
  ])
})

test('a flat file has documents, too', () => {
  const files = { ...file('a=1\na.b=1', `${on}=dev\na.b=2`), '_keeper/settings.yaml': 'flatProperties: [push/app]' }
  expect(valueIn(files, 'dev')).toEqual({ a: '1', 'a.b': '2' })
})

test('a key twice beside a separator that is a comment gets the rule of separators', () => {
  expect(diagnosticsOf(file('a=1', `# dev\n${on}=dev\na=2`))).toContainEqual(
    expect.stringMatching(/^error .*:5:1.*duplicate key "a".*; #--- begins a document only/),
  )
})

test.each([
  [file('a=1', 'spring.config.activate.on-cloud-platform=kubernetes\nb=2'), /:3:42: .*has no label.*format text/],
  [file('a=1', `${on}=a & b | c\nb=2`), /:3:35: expected profiles.*format text/],
  [{ ...file('a=1', `${on}=dev\nb=2`), '_keeper/settings.yaml': 'environments: [prod]' }, /env=dev is not one of/],
  [{ ...file('a=1'), 'push/app@env=prod.properties': `a=1\n#---\n${on}=dev\nb=2` }, /only a base file/],
])('a file that also reads as one document is refused, unless it is stored: %#', (files, message) => {
  expect(diagnosticsOf(files)).toEqual([expect.stringMatching(message)])
  expect(diagnosticsOf(files)[0]).toMatch(/^error /)
  expect(effective(compiledAsStored(files), 'push/app', 'cluster=push role=app env=prod')).toEqual({ a: '1' })
})
