import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { printPart } from '../formats/print.js'
import { compiled, diagnosticsOf } from '../testing/effective.js'

const file = '_keeper/zookeeper.yaml'
const first = '- { role: push/gate, to: /services/gate, format: curator }\n'

test('both directions of a role share a path, in a config for nobody', () => {
  const output = compiled({ [file]: `${first}- { from: /services/gate, role: push/gate, format: curator }` })
  expect(output).toMatchObject({
    diagnostics: [],
    configs: [{ name: '_keeper/zookeeper', audience: { nobody: true } }],
  })
})

test.each([
  ['config: a/b, too: /a, format: json', 'unknown property'],
  ['config: a/b, to: /a', 'format'],
  ['config: a/b, to: /a, format: xml', 'xml'],
  ['config: a/b, to: 7, format: json', 'string'],
  ['config: a/b, to: /a, format: curator', 'has the formats json'],
  ['config: a/b, from: /a, format: json', 'a line has'],
  ['role: a/b, from: /a, to: /a, format: address', 'one line for each direction'],
  ['role: a/b, to: /a, format: address, payload: 1', 'only the format curator'],
  ['role: b, to: /a, format: address', 'expected a role'],
  ['config: _keeper/access, to: /a, format: json', 'not bridged'],
  ['config: a/b, to: /a/, format: json', 'expected the path'],
  ['config: a/b, to: /, format: json', 'expected the path'],
  ['config: a/b, to: /zookeeper/config, format: json', 'belongs to the server'],
  ['config: a/b, to: "/${secret:x}", format: json', 'takes no'],
  ['config: a/b, to: /a, format: json, readers: ["digest:li:password"]', 'USER:HASH'],
  ['config: a/b, to: /services, format: json', 'collides with /services/gate of entry 1'],
  ['role: a/b, to: /services/gate, format: curator', 'only the two directions'],
  ['role: push/gate, from: /services/gate, format: address', 'the same role, format'],
  ['config: push/db, to: /a, format: json', 'has a secret'],
])('{ %s } is an error at its line', (line, message) => {
  const others = { '_shared/db.yaml': 'key: ${secret:db}', 'push/db.yaml': 'key: ${ref:_shared/db#/key}' }
  expect(diagnosticsOf({ [file]: `${first}- { ${line} }`, ...others })[0]).toMatch(
    new RegExp(`^error .*${file}:2:.*${message}`),
  )
})

test('a syntax error among lines is an error', () => {
  expect(diagnosticsOf({ [file]: `${first}- { role: ` })[0]).toMatch(/^error/)
})

test.each(['', 'servers: [zk1]', '- { host: zk1, role: leader }', '- zk1', 'a: 1\n---\nb: 2', 'a: ${ref:no/such}'])(
  'a file with %j is an error',
  (text) => {
    expect(diagnosticsOf({ [file]: text })[0]).toMatch(/^error/)
  },
)

test.each(['1.1', '1.2'] as const)('a reader of YAML %s gets a large value as it is', (version) => {
  const value = { long: 'x'.repeat(70_000), 'a:"b': ['no', '1e5:\\', '\u0085', 1e-7, 1.5e-9, true, null] }
  expect(parse(printPart('yaml', Buffer.from(JSON.stringify(value)), '') ?? '', { version })).toEqual(value)
})
