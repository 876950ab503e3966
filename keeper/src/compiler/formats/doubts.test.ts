import { expect, test } from 'vitest'
import { diagnosticsOf, valueOfFiles } from '../testing/effective.js'

const files = (extension: string, text: string, schema?: object) => ({
  [`push/a.${extension}`]: text,
  ...(schema && { 'push/a.schema.json': JSON.stringify(schema) }),
})
const rendering = (extension: string) => ({
  '_keeper/roles/push/a.yaml': `deploy: { command: [run], onChange: restart, render: { push/a: a.${extension} } }`,
})
const list = { properties: { a: { type: 'array' } } }

test.each([
  ['yaml', 'a: 0640', /octal/],
  ['env', 'A=#abc', /write A='…'/],
  ['env', 'A = #abc', /write A='…'/],
  ['env', 'A=`x`', /backticks/],
  ['env', 'A=1\nA=2', /duplicate key "A"/],
  ['properties', 'a=1\na=2', /duplicate key "a"/],
  ['ini', 'a = `x#y`', /backticks/],
  ['ini', 'a[] = """x"""', /triple quotes/],
  ['ini', 'a = x #y', /begin a comment/],
  ['ini', 'a = ;y', /begin a comment/],
  ['ini', '[s]\na = 1\na = 2', /duplicate key "s.a"/],
])('.%s with %j is an error, unless a role renders it', (extension, text, message) => {
  expect(diagnosticsOf(files(extension, text))).toEqual([expect.stringMatching(message)])
  expect(diagnosticsOf(files(extension, text))[0]).toMatch(/^error /)
  expect(diagnosticsOf({ ...files(extension, text), ...rendering(extension) })).toEqual([])
})

test.each([
  ['yaml', 'a: [bj，sh]', /full-width comma/],
  ['yaml', 'a: [北京、上海, 广州]', /full-width comma/],
  ['env', 'a=bj，sh', /full-width comma/, list],
  ['yaml', `b: [${'no, '.repeat(500)}]\na: [bj，sh]`, /full-width comma/],
  ['env', 'A=${secret:a}\nA=2', /duplicate key/],
  ['yaml', 'a: [1]\na: [2]', /duplicate key/],
  ['yaml', 'a: 0640\na: 640', /duplicate key/],
  ['json', '{"a": {"b": 1}, "a": {"b": 2}}', /duplicate key/],
  ['ini', `a = 1\n[a]\n${Array.from({ length: 137 }, (_, at) => `k${at} = 1`).join('\n')}`, /:2:1 .*rename one/],
  [
    'json',
    JSON.stringify([...Array(500).fill({ port: 1 }), { Port: 1 }]),
    /\/500\/Port: the schema spells/,
    { items: { properties: { port: {} } } },
  ],
])('a slip is one error, also in a rendered file: %#', (extension, text, message, schema?: object) => {
  const diagnostics = diagnosticsOf({ ...files(extension, text, schema), ...rendering(extension) })
  expect(diagnostics).toEqual([expect.stringMatching(message)])
  expect(diagnostics[0]).toMatch(/^error /)
})

test.each([
  ['yaml', 'a: [1]\nb: 0.50\na: [1]\nb: 0.50', { a: [1], b: 0.5 }],
  ['json', '{"a": {"b": [1]}, "a": {"b": [1]}}', { a: { b: [1] } }],
  ['properties', 'a=1\na : 1', { a: '1' }],
  ['env', "A=1\nA='1'\nB= # none\nC=x#y", { A: '1', B: '', C: 'x#y' }],
  ['ini', 'a = 1\na = 1\nb = 2 #端口\nc = 3\t;x\nd = egg:a#b', { a: '1', b: '2', c: '3', d: 'egg:a#b' }],
  ['ini', 'setenv =\n  HOME=/tmp', { setenv: '\nHOME=/tmp' }],
  [
    'yaml',
    'a: 你好，世界\nb: ["你好，世界", 你好，世界。]\nc:\n- 你好，世界',
    { a: '你好，世界', b: ['你好，世界', '你好，世界。'], c: ['你好，世界'] },
  ],
  ['env', 'a=["你好，世界"]\nb=你好，世界', { a: ['你好，世界'], b: '你好，世界' }, list],
])('.%s with %j is ordinary', (extension, text, value, schema?: object) => {
  expect(diagnosticsOf(files(extension, text, schema))).toEqual([])
  expect(valueOfFiles(files(extension, text, schema))).toEqual(value)
})

test('an ambiguous value stays an error if a role also renders its file in another format', () => {
  const other = { '_keeper/roles/push/b.yaml': 'deploy: { command: [run], render: { push/a: a.json } }' }
  expect(diagnosticsOf({ ...files('yaml', 'a: 0640'), ...rendering('yaml'), ...other })).toEqual([
    expect.stringMatching(/^error .*octal/),
  ])
})
