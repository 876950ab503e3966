import { expect, test } from 'vitest'
import { syntaxOf } from '../formats/syntax.js'
import { printFile } from './print-file.js'

const through = (path: string, file: string, value, format?: string) =>
  printFile(file, value, syntaxOf({ path, hash: '', ...(format && { format }) }))
const value = { server: { port: '80' } }
const json = `${JSON.stringify(value, null, 2)}\n`

test.each([
  ['a/app.ini', undefined, '/etc/App.INI', '[server]\nport = 80\n'],
  ['a/my.cnf', 'ini', 'my.cnf', '[server]\nport = 80\n'],
  ['a/app.conf', 'conf', 'x.conf', '[server]\nport 80\n'],
  ['a/sshd_config', 'conf', '/etc/ssh.d/sshd_config', '[server]\nport 80\n'],
  ['a/app.conf', 'toml', 'x.conf', '[server]\nport = "80"\n'],
  ['a/app.conf', 'yaml', 'x.conf', 'server:\n  port: "80"\n'],
  ['a/app.cfg', 'properties', 'x.cfg', 'server.port=80\n'],
  ['a/app.jsonc', undefined, 'x.jsonc', json],
])('%s of the format %s comes out in its syntax as %s', (path, format, file, text) => {
  expect(through(path, file, value, format)).toBe(text)
})

test.each([
  ['a/app.yaml', undefined, 'x.ini'],
  ['a/app.json', undefined, 'x.conf'],
  ['a/app.toml', undefined, 'x.csv'],
  ['a/app.ini', undefined, 'x.conf'],
  ['a/app.ini', undefined, 'x.json'],
  ['a/app.json', 'yaml', 'x.json'],
  ['a/app.conf', 'format-of-a-newer-keeper', 'x.conf'],
])('%s of the format %s still gives JSON as %s', (path, format, file) => {
  expect(through(path, file, value, format)).toBe(json)
})

test('a part that cannot be the top of its format stays text or JSON', () => {
  expect(through('a/app.ini', 'x.ini', 'a\nb')).toBe('a\nb')
  expect(through('a/app.csv', 'x.csv', value)).toBe(json)
})

test('INI has keys before sections, lists, several lines, and quotes only where it needs them', () => {
  const ini = { a: { b: { on: true } }, empty: {}, list: [1, 2], none: null, s: { lines: '\nx\n\ny', note: 'a ; b' } }
  expect(through('a/a.ini', 'a.ini', ini)).toBe(
    'list[] = 1\nlist[] = 2\nnone =\n\n[a.b]\non = true\n\n[empty]\n\n[s]\nlines =\n    x\n\n    y\nnote = "a ; b"\n',
  )
})

test('conf repeats the key of a list, says yes, and has the block for all hosts last', () => {
  const conf = { Host: { '*': { User: 'a' }, b: { User: 'b' } }, on: true, save: ['9 1', '3 1'], logfile: '' }
  expect(through('a/a.conf', 'a.conf', conf, 'conf')).toBe(
    'on yes\nsave 9 1\nsave 3 1\nlogfile ""\n\nHost b\n    User b\n\nHost *\n    User a\n',
  )
})

test('CSV has a column for each key, and quotes by RFC 4180', () => {
  expect(through('a/a.csv', 'a.csv', [{ b: 'x,"y"', a: 1 }, { c: [1] }])).toBe('a,b,c\n1,"x,""y""",\n,,[1]\n')
  expect(through('a/a.csv', 'a.csv', [{ a: '' }])).toBe('a\n""\n')
})

test('.env keeps the names of an .env source, beside the names in capitals', () => {
  const variables = { A: '1', a: '2', http_proxy: 'p', 'db.host': 'h' }
  expect(through('a/a.env', '.env', variables)).toBe('A=1\na=2\nhttp_proxy=p\nDB_HOST=h\nHTTP_PROXY=p\n')
  expect(through('a/a.yaml', '.env', { http_proxy: 'p' })).toBe('HTTP_PROXY=p\n')
})

test.each([
  ['ini', { s: { a: 'hunter2\nadmin = yes' } }, 'the key or the text of /s/a'],
  ['ini', { a: 'hunter2\r[admin]' }, 'the key or the text of /a'],
  ['ini', { 'a=b': 'hunter2' }, 'the key or the text of /a=b'],
  ['ini', { 'a.b': { c: 'hunter2' } }, 'the section /a.b'],
  ['ini', { a: [{ b: 'hunter2' }] }, 'the lists or objects in the list /a'],
  ['conf', { a: 'hunter2\nadmin yes' }, 'the key or the text of /a'],
  ['conf', { 'a b': 'hunter2' }, 'the key or the text of /a b'],
  ['conf', { a: 'hunter2\0' }, 'the key or the text of /a'],
  ['csv', ['hunter2'], '/0, which is no object'],
])('%s refuses %j by its place, and names text', (format, given, place) => {
  const print = () => through(`a/a.${format}`, `a.${format}`, given, format)
  expect(print).toThrow(`cannot hold ${place}: change the config, give it the format text`)
  expect(print).not.toThrow('hunter2')
})
