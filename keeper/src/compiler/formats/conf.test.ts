import { expect, test } from 'vitest'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { parseConfig } from './parse.js'

test.each([
  [
    '# a\n[base]\ntcp.bind localhost:7000,b:1\r\nname\t two words ',
    { base: { 'tcp.bind': 'localhost:7000,b:1', name: 'two words' } },
  ],
  ['save 900 1\nport 1\nsave 300 10', { save: ['900 1', '300 10'], port: '1' }],
  ['logfile ""\npass "a # b" # why\ncolor #fff\nflag', { logfile: '', pass: 'a # b', color: '#fff', flag: '' }],
  ['Port=22 # ssh\nUser = a=b', { Port: '22', User: 'a=b' }],
  ['X11 yes\nMatch User git\nX11 no', { X11: 'yes', Match: { 'User git': { X11: 'no' } } }],
  ['Host a\n  Port 1\nHost *\n  Port 2', { Host: { a: { Port: '1' }, '*': { Port: '2' } } }],
  ['Host a\n  Port 1\nHost b\n  # none\nHost c\nPort 2', { Host: { a: { Port: '1' }, c: { Port: '2' } } }],
  ['user a "b  # c"  # d\nflag  # e', { user: 'a "b  # c"', flag: '' }],
  ['Host db\nmatch ^a', { Host: 'db', match: '^a' }],
])('reads %j', (text, value) => {
  expect(parseConfig('conf', text)).toEqual({ value, issues: [] })
})

test.each([
  ['http {\n  gzip on;\n}', 'conf/block', undefined],
  ['<VirtualHost *:80>', 'conf/block', undefined],
  ['[base', 'conf/syntax', undefined],
  ['a 1\n[a]', 'text/conflict', undefined],
  ['__proto__ 1', 'value/unsafe-key', undefined],
  ['<<<<<<< HEAD\na 1\n=======\na 2\n>>>>>>> b', 'text/merge-conflict', 'error'],
  ['port 80\t#http', 'conf/value', 'warning'],
  ['port 80 ; http', 'conf/value', 'warning'],
  ['Host a\nPort 1\nHost b\nUser c', 'conf/indent', 'warning'],
  ['port: 80', 'conf/value', 'warning'],
  ['backend a\n  server b', 'conf/indent', 'warning'],
])('%j is reported as %s', (text, rule, severity) => {
  const [issue] = parseConfig('conf', text).issues
  expect([issue?.rule, issue?.severity]).toEqual([rule, severity])
})

test('any lines give their values, with repeated keys in order', () => {
  const random = seededRandom(57)
  const any = (items: string | string[]) => items[random.below(items.length)] ?? ''
  const keys = ['a', 'b.c', 'd-e']
  for (let round = 0; round < 300; round++) {
    const lines = Array.from({ length: random.below(8) }, () => {
      return { key: any(keys), text: `x${Array.from({ length: random.below(9) }, () => any('a1 ,:=/[;"é')).join('')}y` }
    })
    const text = lines.map(({ key, text }) => key + any([' ', '\t', ' = ']) + text + any(['\n', '\r\n', '\n\n# c\n']))
    const value = parseConfig('conf', text.join('')).value as object
    for (const key of keys)
      expect([Reflect.get(value, key) ?? []].flat()).toEqual(
        lines.filter((one) => one.key === key).map((one) => one.text),
      )
  }
})
