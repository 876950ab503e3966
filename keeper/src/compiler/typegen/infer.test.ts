import { expect, test } from 'vitest'
import { decodeText } from '../../base/codec.js'
import { compileTree } from '../config/compiler.js'
import { letterCaseIssues } from '../schema/letter-case.js'
import { withCpuTime } from '../testing/cpu-time.js'
import { compiled, diagnosticsOf } from '../testing/effective.js'
import { tree } from '../testing/tree.js'
import { draftFile, draftProblem, provisionalSchemas, withDrafts } from './draft-files.js'
import { goOf } from './go.js'
import { typedConfigs } from './typed-configs.js'
import { typesOf } from './typescript.js'

type Files = Record<string, string>

const draftsFor = (files: Files) => typedConfigs(compiled(files), tree(files)).map(draftFile)
const schemasFor = (files: Files): Files =>
  Object.fromEntries(draftsFor(files).map(({ path, bytes }) => [path, decodeText(bytes)]))
const problemOf = (files: Files) =>
  draftProblem(compiled(files), compileTree(withDrafts(tree(files), draftsFor(files))))
const goFor = (files: Files, existing?: string) => goOf(compiled(files), tree(files), 'configs', undefined, existing)

/** The Go types of the fields, by key. */
const fieldsOf = (text: string) =>
  Object.fromEntries([...text.matchAll(/^\t\w+ +(\S+) +`json:"([^",]+)/gm)].map(([, type, key]) => [key, type]))

test('a draft changes no value in any format, overlays included', () => {
  const files = {
    'push/a.properties': 'client.version=2.10\ndb.password=246810\non=true\nnone=\nhosts[0]=a\nwait=5s',
    'push/a@zone=bj.yaml': 'client: {version: 3}\non: false',
    'push/b.env': 'PORT=80\nDEBUG=1\nLIST=a,b\nEMPTY=',
    'push/c.ini': '[pool]\nmin=1\nmax=02\n[regions]\nnorth=1.50\nsouth=2',
    'push/d.csv': 'id,weight\n1,1.0\n2,0.50',
    'push/e.yaml': `port: 80\nlist: [a]\nnone:\nwait: 90s\nsize: 64KiB\nurl: \${secret:db}\ncopy: \${ref:_shared/f}`,
    'push/e@zone=bj.properties': 'port=81\nlist=b,c\nnone=\nwait=0',
    'push/e.overlays.yaml': '- {when: {track: canary}, set: {port: 1.5, none: {a: 1}}}',
    '_shared/f.toml': 'ratio = 1.0\nday = 2024-02-29\n[empty]',
    '_keeper/settings.yaml': "formats: {'push/h.conf': conf, 'push/i.conf': text}",
    'push/h.conf': '[base]\nmaxproc 04\nwait 5s\n',
    'push/i.conf': '5s',
    'push/g.jsonc': '{"default": {"format": "x", "unit": "s", "type": 1}, /* odd */ "$ref": "#", "$id": [[], null]}',
  }
  expect(problemOf(files)).toBeUndefined()
  expect(diagnosticsOf({ ...files, ...schemasFor(files) })).toEqual(diagnosticsOf(files))
  expect(JSON.stringify(schemasFor(files))).not.toContain('246810')
})

test('a draft that would change a value is found out', () => {
  const files = { 'push/a.yaml': 'hosts: [a]', 'push/a@zone=bj.properties': 'hosts[0]=b' }
  const schema = {
    ...draftsFor(files)[0],
    bytes: tree({ a: '{"properties": {"hosts": {"type": "array"}}}' }).files[0].bytes,
  }
  expect(draftProblem(compiled(files), compileTree(withDrafts(tree(files), [schema])))).toBe(
    'a draft would change the value of push/a',
  )
})

test('a draft lets a 64-bit id pass in a table of any values, and none is tried for a role file', () => {
  const id = '1823456789012345678'
  const files = tree({ 'push/a.yaml': `labels: {owner: ${id}, team: a}\nplugins: {foo: {a: ${id}}, bar: {b: x}}` })
  const before = compileTree(withDrafts(files, provisionalSchemas(files, compileTree(files))))
  const drafts = typedConfigs(before, files).map(draftFile)
  expect(draftProblem(before, compileTree(withDrafts(files, drafts)))).toBeUndefined()
  const role = tree({ '_keeper/roles/push/a.yaml': `expect: {a: ${id}}` })
  expect(provisionalSchemas(role, compileTree(role))).toEqual([])
})

test('the time to find a typing error does not grow with new keys times missing keys', () => {
  const table = (prefix: string) =>
    Object.fromEntries(Array.from({ length: 3000 }, (_, at) => [prefix + at.toString(36), {}]))
  const schema = { drafted: true, properties: { ...table('timeout_'), level: {} } }
  const { result, cpuMs } = withCpuTime(() => letterCaseIssues(schema, { ...table('other_'), levle: 1 }, ''))
  expect(result).toMatchObject([{ pointer: '/levle' }])
  expect(cpuMs).toBeLessThan(1_500)
})

const room = `rate: 1.0
max: 10
debug: true
idle: 5s
redis: {addr: a, db: 0, username: }
regions: {north: [n1], south: [s1]}
labels: {}
routes: [{path: /a, weight: 1}]
none: []
`

test.each([
  ['rate: 1.0', 'rate: 0.5', true],
  ['username: ', 'username: push', true],
  ['south: [s1]', 'south: [s1], west: [w1]', true],
  ['north: [n1], ', '', true],
  ['labels: {}', 'labels: {team: push}', true],
  ['weight: 1}', 'weight: 1}, {path: /b, timeout: 1s}', false],
  ['weight: 1}', 'weight: 1}, {path: /b, weight: 2}', true],
  ['none: []', 'none: [a]', true],
  ['debug: true\n', '', false],
  ['debug: true\n', 'debug: true\ntrace: true\n', false],
  ['db: 0', 'db: 0, password: b', false],
  ['idle: 5s', 'idle: 1m30s', true],
  ['idle: 5s', 'idle: 5 seconds', false],
  ['idle: 5s', 'idle: 5', false],
  ['max: 10', 'max: lots', false],
  ['max: 10', 'mxa: 10', false],
  ['addr: a', 'adr: a', false],
  ['south: [s1]', 'south: 1', false],
])('after a draft, %j to %j passes: %s', (before, after, passes) => {
  const schemas = schemasFor({ 'push/room.yaml': room })
  expect(compileTree(tree({ ...schemas, 'push/room.yaml': room.replace(before, after) })).ok).toBe(passes)
})

test('a draft takes the overlays that it was made from, and refuses a misspelled key in a new one', () => {
  const files = {
    'push/room.yaml': 'max: 1\ndebug: true\nroutes: [{path: /a, weight: 1}, {path: /b}]',
    'push/room@zone=bj.yaml': 'debug: {$delete: true}\ntrace: true',
  }
  const drafted = { ...files, ...schemasFor(files) }
  expect(diagnosticsOf(drafted)).toEqual([])
  expect(diagnosticsOf({ ...drafted, 'push/room@zone=sh.yaml': 'max: 2' })).toEqual([])
  expect(diagnosticsOf({ ...drafted, 'push/room@zone=sh.yaml': 'maximum: 2' }).join()).toContain('maximum')
})

test('a float is one by how it is written: in each format, behind an alias or a reference, and in an overlay', () => {
  const files = {
    '_shared/x.json': '{"f": 2.0, "i": 2}',
    'push/a.yaml': `a: &a 1.0\nb: *a\nc: 0xe1\nd: 1e3\ne: \${ref:_shared/x#/f}\nf: \${ref:_shared/x#/i}\ng: 1\nh: 1`,
    'push/a@zone=bj.toml': 'g = 1_0.0',
    'push/a.overlays.yaml': '- {when: {track: canary}, set: {h: 3.0}}',
  }
  const [f, i] = ['float64', 'int64']
  expect(fieldsOf(goFor(files).text)).toEqual({ a: f, b: f, c: i, d: f, e: f, f: i, g: f, h: f })
})

test.each([
  ['regions: {north: [a]}', 'map[string][]string'],
  ['hosts: {db: a, cache: b}', 'map[string]string'],
  ['owner: {1001: a}', 'map[string]string'],
  ['route: {api.example.org: 1.0}', 'map[string]float64'],
  ['shard: {db1: 5s, db2: 6s}', 'map[string]time.Duration'],
  ['plugins: {foo: {a: 1}, bar: {b: x}}', 'map[string]map[string]any'],
  ['labels: {}', 'map[string]any'],
  ['limits: {min: 1, max: 2}', 'PushRoomLimits'],
  ['redis: {addr: a, password: b}', 'PushRoomRedis'],
  ['points: [{lat: 1, lon: 2}]', '[]PushRoomPointsItem'],
  ['idle: 5m', 'time.Duration'],
  ['cpu: 500m', 'string'],
  ['resources: {cpu: 500m}', 'map[string]string'],
  ['timeouts: {upload: 5m, request: 1m}', 'map[string]time.Duration'],
  ['code: "0"', 'string'],
  ['keep: 7d', 'string'],
  ['user:', 'any'],
])('%s is a %s', (text, type) => {
  const files = { 'push/room.yaml': text }
  const generated = goFor(files).text
  expect(fieldsOf(generated)[text.split(':')[0]]).toBe(type)
  expect(goFor(files, generated)).toMatchObject({ text: generated, notes: [] })
  expect(goFor({ ...files, ...schemasFor(files) }).text).toBe(generated)
})

test('under a draft of 0.14.0, a key is optional in the types once a value lacks it', () => {
  const schema = { drafted: true, properties: { debug: { type: 'boolean' }, max: { type: 'integer' } } }
  const files = { 'push/room.schema.json': JSON.stringify(schema), 'push/room.yaml': 'max: 1' }
  expect(fieldsOf(goFor(files).text)).toEqual({ max: 'int64', debug: '*bool' })
  expect(typesOf(compiled(files), tree(files)).text).toMatch(/debug\?: boolean\s+readonly max: number/)
})

/** As the released `keeper types` wrote it. */
const released = `// Code generated by keeper types. DO NOT EDIT.

package configs

// PushRoom is config "push/room".
type PushRoom struct {
	Idle    string          \`json:"idle"\`
	Labels  PushRoomLabels  \`json:"labels"\`
	Rate    int64           \`json:"rate"\`
	Regions PushRoomRegions \`json:"regions"\`
}

type PushRoomLabels struct{}

type PushRoomRegions struct {
	North []string \`json:"north"\`
}
`

test('a file of a release is not stale, and its fields keep their types while new ones get the better ones', () => {
  const text = 'idle: 5s\nlabels: {}\nrate: 1.0\nregions: {north: [a]}\n'
  expect(goFor({ 'push/room.yaml': text }, released)).toMatchObject({
    text: released,
    notes: [expect.stringContaining("push/room keeps the file's types for /idle, /labels, /rate and 1 more")],
  })
  const edited = { 'push/room.yaml': `${text.replace('1.0', '0.5')}drain: 1m` }
  expect(fieldsOf(goFor(edited, released).text)).toMatchObject({
    idle: 'string',
    rate: 'float64',
    drain: 'time.Duration',
  })
})

test('an enum may list large ids', () => {
  const schema = '{"required": ["id"], "properties": {"id": {"format": "int64", "enum": [1, 9007199254740993]}}}'
  const files = { 'push/room.yaml': 'id: 1', 'push/room.schema.json': schema }
  expect(goFor(files).text).toContain('// One of 1, 9007199254740993.\n\tId int64')
  expect(typesOf(compiled(files), tree(files)).text).toContain('id: 1 | 9007199254740993n')
})

test('TypeScript takes a bigint where format int64 lets one pass', () => {
  const id = { type: 'integer', format: 'int64' }
  const schema = { properties: { id, small: { ...id, minimum: 0, maximum: 9 } } }
  const files = { 'push/room.yaml': '{}', 'push/room.schema.json': JSON.stringify(schema) }
  expect(typesOf(compiled(files), tree(files)).text).toMatch(/id\?: number \| bigint\s+readonly small\?: number\n/)
})

test('TypeScript takes a bigint where the format stands in another branch than the type', () => {
  const id = { format: 'int64', anyOf: [{ type: 'integer' }, { type: 'null' }] }
  const files = { 'push/room.yaml': '{}', 'push/room.schema.json': JSON.stringify({ properties: { id } }) }
  expect(typesOf(compiled(files), tree(files)).text).toContain('id?: number | bigint | null\n')
})

test('a TypeScript file of a release keeps number for format int64, until a value needs a bigint', () => {
  const filesWith = (id) => ({
    'push/room.yaml': `id: ${id}`,
    'push/room.schema.json': '{ "properties": { "id": { "type": "integer", "format": "int64" } } }',
  })
  const textFor = (id, existing) => typesOf(compiled(filesWith(id)), tree(filesWith(id)), existing).text
  const earlier = textFor('7').replace('number | bigint', 'number')
  expect(textFor('7', earlier)).toBe(earlier)
  expect(textFor('1823456789012345678', earlier)).toContain('id?: number | bigint')
})

test.each([
  ['quota: {alice: 1, bob: 2}', 'map[string]int64'],
  ['site: {alice: {ip: a}, beta: {ip: b, dc: c}}', 'map[string]PushRoomSiteValue'],
])('%s is a %s without a schema, and its draft refuses a misspelled key', (text, type) => {
  const files = { 'push/room.yaml': text }
  expect(fieldsOf(goFor(files).text)[text.split(':')[0]]).toBe(type)
  const misspelled = { ...schemasFor(files), 'push/room.yaml': text.replace('alice', 'alcie') }
  expect(diagnosticsOf(misspelled).join()).toContain('alcie')
})
