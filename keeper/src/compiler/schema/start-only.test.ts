import { startOnlyChanges } from '@keeper/proto/wire'
import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { startOnlyRules } from './start-only.js'

const restart = { onChange: 'restart' }
const reload = { onChange: 'reload' }

test.each([
  ['no mark', { properties: { a: { type: 'integer' } } }, []],
  ['an exception alone', { properties: { a: reload } }, []],
  ['a key that is named onChange', { properties: { onChange: { const: 'restart' } } }, []],
  ['nested keys', { properties: { a: restart, 'b/c': { properties: { d: restart } } } }, ['/b~1c/d', '/a']],
  ['all but one', { ...restart, properties: { level: reload } }, ['!/level', '']],
  ['lists', { properties: { l: { items: { properties: { port: restart } } } } }, ['/l/*/port']],
  ['tuples', { prefixItems: [{}, restart] }, ['/1']],
  ['maps', { additionalProperties: restart, properties: { level: reload } }, ['!/level', '/*']],
  ['a named key beside the others', { additionalProperties: restart, properties: { a: {} } }, ['!/a', '/*']],
  [
    'references and branches',
    { $defs: { port: restart }, allOf: [{ properties: { a: { $ref: '#/$defs/port' }, b: { anyOf: [restart] } } }] },
    ['/a', '/b'],
  ],
  ['no exception for a pattern', { ...restart, patternProperties: { '^p': reload } }, ['']],
  ['a named key that fits a pattern', { patternProperties: { '^p': restart }, properties: { p: {} } }, ['/p', '/*']],
  [
    'one key in two branches',
    { ...restart, allOf: [{ properties: { a: reload } }, { properties: { a: { properties: { b: restart } } } }] },
    ['/a/b', '!/a', ''],
  ],
  ['a schema that contains itself', { properties: { port: restart, next: { $ref: '#' } } }, ['/port', '/next']],
  [
    'one without marks that contains itself',
    { $defs: { t: { items: { $ref: '#/$defs/t' } } }, properties: { a: restart, t: { $ref: '#/$defs/t' } } },
    ['/a'],
  ],
])('rules of %s', (_name, schema, rules) => {
  expect(startOnlyRules(schema)).toEqual(rules)
})

test('a schema with more paths than the limit loses no mark', () => {
  // Each level doubles the paths.
  const level = (at) => ({ properties: { a: { $ref: `#/$defs/${at + 1}` }, b: { $ref: `#/$defs/${at + 1}` } } })
  const $defs = { ...Array.from({ length: 40 }, (_, at) => level(at)), 40: restart }
  const rules = startOnlyRules({ $defs, $ref: '#/$defs/0' })
  expect(rules.length).toBeLessThan(limits.startOnlyRulesMax + 100)
  const nested = (value) => Array.from({ length: 40 }).reduce((inner) => ({ b: inner }), value)
  expect(startOnlyChanges(nested(1), nested(2), rules)).toEqual(['/b'.repeat(40)])
})
