import { describe, expect, test } from 'vitest'
import { diffValues } from '../diff/diff.js'
import { typeChanges } from '../diff/type-changes.js'
import { printValue } from '../formats/print.js'
import { withCpuTime } from '../testing/cpu-time.js'
import { compiled, diagnosticsOf, effective, valueOfFiles } from '../testing/effective.js'
import { SchemaCompiler } from './schema.js'

const id = 1823456789012345678n
const int64 = '"type": "integer", "format": "int64"'
const schema = (more = '', list = '') => ({
  'push/a.schema.json': `{"properties": {"id": {${int64}${more}}, "ids": {"type": "array", "items": {${int64}}${list}}}}`,
})

describe.each([
  ['yaml', (n: unknown) => `id: ${n}\nids: [1, ${n}]`],
  ['json', (n: unknown) => `{"id": ${n}, "ids": [1, ${n}]}`],
  ['toml', (n: unknown) => `id = ${n}\nids = [1, ${n}]`],
  ['properties', (n: unknown) => `id=${n}\nids[0]=1\nids[1]=${n}`],
  ['env', (n: unknown) => `id=${n}\nids=[1, ${n}]`],
  ['ini', (n: unknown) => `id = ${n}\nids = 1, ${n}`],
])('%s', (extension, text) => {
  const path = `push/a.${extension}`

  test('keeps every digit', () => {
    for (const n of [id, 2n ** 53n, 2n ** 63n - 1n, -(2n ** 63n)])
      expect(valueOfFiles({ [path]: text(n), ...schema() })).toEqual({ id: n, ids: [1, n] })
  })

  test('refuses what int64 does not hold', () => {
    for (const n of [2n ** 63n, -(2n ** 63n) - 1n])
      expect(diagnosticsOf({ [path]: text(n), ...schema() })[0]).toMatch(/^error .*beyond the range of int64/)
  })

  test('says how to let it in', () => {
    const files = { [path]: text(id), 'push/a.schema.json': '{"properties": {"id": {"type": "integer"}}}' }
    expect(diagnosticsOf(files)[0]).toMatch(
      /:1:\d+ \/id: 1823456789012345678 is beyond .*"int64"} in push\/a.schema.json/,
    )
  })
})

test('overlays, references and defaults keep every digit, and a double stays a double', () => {
  const output = compiled({
    '_shared/ids.yaml': `id: ${id}`,
    '_shared/ids.schema.json': schema()['push/a.schema.json'],
    'push/a.yaml': 'ids: ["${ref:_shared/ids#/id}"]\nurl: /${ref:_shared/ids#/id}\nbig: 1.0e+18',
    'push/a@zone=bj.yaml': `ids: [${id + 1n}]`,
    ...schema(`, "default": ${id + 2n}`),
  })
  const value = { id: id + 2n, ids: [id], url: `/${id}`, big: 1e18 }
  expect(effective(output, 'push/a', 'cluster=push role=a')).toEqual(value)
  expect(effective(output, 'push/a', 'cluster=push role=a zone=bj')).toEqual({ ...value, ids: [id + 1n] })
})

test.each([
  [`"maximum": ${id}`, id + 1n, `<= ${id}`],
  [`"minimum": ${id}`, id - 1n, `>= ${id}`],
  [`"exclusiveMaximum": ${id + 1n}`, id + 1n, `< ${id + 1n}`],
  [`"exclusiveMinimum": ${id - 1n}`, id - 1n, `> ${id - 1n}`],
  [`"const": ${id}`, id + 1n, `${id}`],
  [`"enum": [1, ${id}]`, id + 1n, `one of 1, ${id}`],
  ['"multipleOf": 2', id + 1n, 'a multiple of 2'],
])('%s tells neighbours apart', (keyword, wrong, expected) => {
  const said = (n: bigint) => diagnosticsOf({ 'push/a.yaml': `id: ${n}`, ...schema(`, ${keyword}`) })
  expect([said(id), said(wrong)]).toEqual([[], [`error push/a.yaml:1:5 /id: expected ${expected}, got ${wrong}`]])
})

test('uniqueItems and diffs tell neighbours apart', () => {
  const said = (n: bigint) =>
    diagnosticsOf({ 'push/a.yaml': `ids: [${id}, ${n}]`, ...schema('', ', "uniqueItems": true') })
  expect([said(id + 1n), said(id)]).toEqual([[], [expect.stringContaining('items 0 and 1 are equal')]])
  expect(diffValues([id, id], [id, id + 1n])).toEqual([{ pointer: '/1', before: id, after: id + 1n }])
  expect(typeChanges({ id: 1 }, { id })).toEqual([])
})

test("without a schema, and in Keeper's own files, it is an error", () => {
  for (const path of ['push/a.yaml', '_keeper/access.yaml', '_keeper/zookeeper.yaml', '_keeper/roles/push/a.yaml'])
    expect(diagnosticsOf({ [path]: `- config: ${id}\n  to: /a` })[0]).toMatch(/^error .*:1:11 .*beyond ±\(2\^53 − 1\)/)
})

test('a role file that refers to one gets an error', () => {
  const files = {
    '_shared/a.yaml': `id: ${id}`,
    '_shared/a.schema.json': schema()['push/a.schema.json'],
    '_keeper/roles/push/a.yaml': 'deploy: {version: "${ref:_shared/a#/id}", command: [a]}',
  }
  expect(diagnosticsOf(files)).toContainEqual(expect.stringMatching(/^error .*\/deploy\/version: .*only as a text/))
})

test('keys that are named like keywords keep every digit', () => {
  const table = `"additionalProperties": {${int64}}`
  const members = `"properties": {${table}, "default": {"id": ${id}}}, "a": {${table}, "const": {"default": ${id}}}`
  const files = { 'push/a.yaml': `a: {default: ${id}}`, 'push/a.schema.json': `{"properties": {${members}}}` }
  expect(valueOfFiles(files)).toEqual({ a: { default: id }, properties: { id } })
})

test('the time for a list of wrong ids does not grow with its square', () => {
  const list = new SchemaCompiler().compile(`{"items": {${int64}, "minimum": 5}}`).schema
  const { result, cpuMs } = withCpuTime(() => list.check(Array(50_000).fill(1)))
  expect(result.faults[0].message).toBe('expected >= 5, got 1')
  expect(cpuMs).toBeLessThan(2_000)
})

test.each(['json', 'yaml', 'toml', 'properties', 'env', 'text'] as const)(
  '%s is rendered with every digit',
  (format) => {
    expect(printValue(format, { id })).toMatch(/id"? ?[:=] ?1823456789012345678\n/i)
  },
)
