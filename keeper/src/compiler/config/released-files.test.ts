/** Files that a release compiled. */

import { expect, test } from 'vitest'
import { baseValueOf, compiled, compiledAsStored, diagnosticsOf } from '../testing/effective.js'

test.each([
  ['ini', 'a = 1\n  b =\n    c = 3\n  [s]\n\td = 4', { a: '1', b: '', c: '3', s: { d: '4' } }],
  ['ini', 'a =\n  [s]\na = 2', { a: '', s: { a: '2' } }],
  ['ini', 'a = `x`\nb = """y"""\nc = x #y\nd = ;z', { a: '`x`', b: '"""y"""', c: 'x', d: '' }],
  ['env', 'A=#abc\nB=`x`', { A: '', B: 'x' }],
  [
    'yaml',
    'a: [0640, 58899e0, off, 1_000]\ntag: 1.10\nb: [x，y]',
    { a: [640, 58899, 'off', '1_000'], tag: 1.1, b: ['x，y'] },
  ],
  ['yaml', 'spring.a: 1\nm: { db1-1: a }\n---\nm: { db-11: b }', { 'spring.a': 1, m: { 'db1-1': 'b' } }],
  ['env', 'SEP=a\0b', { SEP: 'a\0b' }],
  ['yaml', '\u3000: space', { '\u3000': 'space' }],
  ['csv', 'allow|deny\nallow', [{ 'allow|deny': 'allow' }]],
  ['csv', 'name;\nroom', [{ name: 'room' }]],
  ['csv', 'user agent\na;b\nc;d', [{ 'user agent': 'a;b' }, { 'user agent': 'c;d' }]],
  ['csv', ' ,b\n1,2', [{ ' ': '1', b: '2' }]],
])('a stored .%s reads %j', (extension, text, value) => {
  expect(baseValueOf(compiledAsStored({ [`push/a.${extension}`]: text }))).toEqual(value)
})

test.each([
  ['a =\n  b = 2', /^error .*:2:3: .*continues the value/],
  ['a = 1\n  b = 2\nc =\n  more', /^error .*:2:3: .*indented/],
  ['a = x\ry\nb = 2', /^error .*carriage return/],
])('the INI text %j has two readings, and the message says why', (text, message) => {
  expect(diagnosticsOf({ 'push/a.ini': text })).toEqual([expect.stringMatching(message)])
})

test.each([
  ['roles/README.md', []],
  ['access.md', []],
  ['access.example.yaml', [{ rule: 'name/ignored', severity: 'note' }]],
])('_keeper/%s is ignored, with a note unless it is a document', (path, notes) => {
  const { configs, diagnostics } = compiled({ [`_keeper/${path}`]: 'owner: ops', 'push/a.yaml': '{}' })
  expect(configs.map(({ name }) => name)).toEqual(['push/a'])
  expect(diagnostics).toMatchObject(notes)
})

test.each([
  '_keeper/roles/all.yaml',
  '_keeper/roles/push/room.yaml',
  '_keeper/roles/push/room/x.yaml',
  '_keeper/roles/push/gate@site=bj.yaml',
  '_keeper/role/push/room.yaml',
  '_keeper/settings.yml',
  '_keeper/acess.yaml',
  '_Keeper/access.yaml',
])('the unknown file %s is an error', (path) => {
  expect(diagnosticsOf({ [path]: 'owner: ops', 'push/a.yaml': '{}' })[0]).toMatch(`error ${path}`)
})

test.each(['slot: 2', 'Slots: 2', 'delpoy: {}', 'command: [run]', 'slots: 2\nowner: ops'])(
  'the role file %j is an error',
  (text) => {
    expect(diagnosticsOf({ '_keeper/roles/push/room.yaml': text })).toContainEqual(
      expect.stringMatching(/^error .*unknown property/),
    )
  },
)
