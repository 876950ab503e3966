import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { explainValue } from '../refs/explain.js'
import { compiled, diagnosticsOf, effective, valueOfFiles } from '../testing/effective.js'

const [string, integer, boolean, number] = ['string', 'integer', 'boolean', 'number'].map((type) => ({ type }))
const of = (properties: object) => ({ properties })
const files = (text: string, schema?: object, extension = 'yaml') => ({
  [`push/a.${extension}`]: text,
  ...(schema && { 'push/a.schema.json': JSON.stringify(schema) }),
})

const decided = [
  ...['0640', '0089', '1.10', '58899e0', 'off', '22:30', '1_000', '0x1F'].map((text) => [text, string, text]),
  ['off', boolean, false],
  ['Yes', { anyOf: [boolean, { type: 'null' }] }, true],
  ['1_000', integer, 1000],
  ['0089', integer, 89],
  ['007', integer, 7],
  ['1.10', number, 1.1],
  ['1.10', { enum: ['1.9', '1.10'] }, '1.10'],
] as [string, object, unknown][]

test.each(decided)('%s as %j is %j', (text, schema, tag) => {
  expect(valueOfFiles(files(`tag: ${text}`, of({ tag: schema })))).toEqual({ tag })
})

test.each([
  ['0640', integer],
  ['-0640', number],
  ['22:30', integer],
  ['off', { type: ['string', 'boolean'] }],
  ['0089', {}],
])('%s as %j is an error with the line to write', (text, schema) => {
  expect(diagnosticsOf(files(`a: ${text}`, of({ a: schema })))).toContainEqual(
    expect.stringMatching(new RegExp(`^error push/a.yaml:1:4 /a: .*\`a: "${text}"\``)),
  )
})

test.each([
  'tag: 1.10',
  'imageTag: 2.0',
  'python: 3.10',
  'release: 24.10',
  'versions: [3.9, 3.10]',
  'v: &v 1.10\nversion: *v',
])('%j is an error without a schema', (text) =>
  expect(diagnosticsOf(files(text))).toEqual([expect.stringMatching(/^error .*would become the number/)]),
)

test('numbers that every reader gives alike need no schema', () => {
  const value = { ratio: 0.5, stage: 1, percentage: 2.5, tag: 1.1, mask: 31, rate: 0.001 }
  expect(valueOfFiles(files('ratio: 0.50\nstage: 1.0\npercentage: 2.50\ntag: 1.1\nmask: 0x1F\nrate: 1e-3'))).toEqual(
    value,
  )
})

test.each([{ if: { required: ['a'] }, else: of({ a: string }) }, { anyOf: [of({ a: string }), { required: ['a'] }] }])(
  'a value that %j accepts as a number does not become a text',
  (schema) => {
    expect(diagnosticsOf(files('a: 0089', schema))).toEqual([expect.stringMatching(/^error .*the number 89/)])
  },
)

test('the schema decides through references, aliases, merge keys, documents and overlays', () => {
  const random = seededRandom(3)
  for (let round = 0; round < 40; round++) {
    const [text, type, a] = decided[random.below(decided.length)]
    const schema = {
      $defs: { part: { type: 'object', ...of({ a: type }) } },
      ...of({
        merged: { anyOf: [{ $ref: '#/$defs/part' }, { type: 'null' }] },
        list: { items: type },
        ...Object.fromEntries(['profile', 'file', 'listed'].map((key) => [key, type])),
      }),
    }
    const output = compiled({
      ...files(
        `x: &x { a: &a ${text} }\nmerged: { <<: *x }\nlist: [*a]\n---\nspring.config.activate.on-profile: dev\nprofile: ${text}`,
        schema,
      ),
      'push/a@zone=bj.yaml': `file: ${text}`,
      'push/a.overlays.yaml': `- { when: { track: no }, set: { listed: ${text} } }`,
    })
    const wanted = { x: { a }, merged: { a }, list: [a], profile: a, file: a, listed: a }
    expect(effective(output, 'push/a', 'cluster=push role=a env=dev zone=bj track=no'), text).toEqual(wanted)
  }
})

test('the limit of warnings neither stops the schema nor hides a doubt', () => {
  const list = `list: [${'off, '.repeat(limits.warningsPerFileMax * 2)}]`
  const schema = of({ list: { items: boolean } })
  expect(diagnosticsOf(files(`${list}\na: off`, schema))).toEqual([expect.stringMatching(/^error push\/a.yaml:2:4/)])
})

test('explain shows the value that the schema decided', () => {
  const output = compiled(files('a: 0640', of({ a: string })))
  const source = { config: () => output.configs[0], blob: (hash: string) => output.blobs.get(hash) }
  expect(explainValue({ name: 'push/a', pointer: '/a', labels: {} }, source).layers).toMatchObject([{ value: '0640' }])
})

test('a role file keeps its commands as written', () => {
  const role = 'deploy:\n  command: [run, 0640, off, 1_000]\n  env: { DEBUG: no, TAG: 1.10 }'
  expect(valueOfFiles({ '_keeper/roles/push/a.yaml': role })).toMatchObject({
    deploy: { command: ['run', '0640', 'off', '1_000'], env: { DEBUG: 'no', TAG: '1.10' } },
  })
})

test.each(['ini', 'env', 'properties'])('an integer in .%s that may be octal is an error', (extension) => {
  const schema = of({ a: integer, b: { type: 'array', items: integer } })
  expect(valueOfFiles(files('a=0089\nb=07,0', schema, extension))).toEqual({ a: 89, b: [7, 0] })
  for (const text of ['a=0640', 'b=1,0640'])
    expect(diagnosticsOf(files(text, schema, extension))).toEqual([expect.stringMatching(/^error .*write 416 or 640/)])
})
