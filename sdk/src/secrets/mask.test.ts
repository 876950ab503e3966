import { inspect } from 'node:util'
import { expect, test } from 'vitest'
import { Mask } from './mask.js'

const pem = '-----BEGIN KEY-----\nMIIEvQIBADANBgkqhkiG9w0BAQEFAASC\nAQAB\n-----END KEY-----\n'
const base64 = (text: string): string => Buffer.from(text).toString('base64')

test.each([
  [
    'as JSON, a URL and base64 write it',
    ['p"ä ss/word'],
    `p\\"ä ss/word p%22%C3%A4%20ss%2Fword ${base64('p"ä ss/word')}`,
    '*** *** ***',
  ],
  ["as Python's quote writes it", ['Qm9/kL+2vNw='], '%3AQm9/kL%2B2vNw%3D%40', '%3A***%40'],
  ['inside a Basic login', ['long-password'], `Basic ${base64('bot:long-password')}`, 'Basic Ym90Omxv***cmQ='],
  ['that begins like another', ['abc', 'abcdef'], 'neither abc nor abcdef', 'neither *** nor ***'],
  ['that overlaps another', ['first-middle', 'middle-last'], '(first-middle-last)', '(***)'],
  [
    'that is short, as a word only',
    ['a', 'pw1'],
    'a bad pw12, :pw1@ \\npw1 %3Apw1',
    '*** bad pw12, :***@ \\n*** %3A***',
  ],
  ['with a colour inside', ['long-password'], 'a \x1b[1mlong-\x1b[0mpassword b', 'a \x1b[1m*** b'],
  ['that grep has highlighted', ['long-password'], 'long-\x1b[01;31m\x1b[Kpass\x1b[m\x1b[Kword!', '***!'],
  ['with the reset of tput', ['long-password'], 'long-\x1b(B\x1b[mpassword', '***'],
  ['line by line', [pem], '1 | MIIEvQIBADANBgkqhkiG9w0BAQEFAASC\n', '1 | ***\n'],
  ['in front of a cut', ['long-password-1'], 'got "long-passwo…", then long-pass', 'got "***…", then ***'],
  ['behind a cut', ['long-password-1'], 'a … password-1 is bad', 'a … *** is bad'],
  ['next to a mask', ['a mule at noon with horse battery'], 'a mule at *** horse battery!', '*** *** ***!'],
  ['whose white space was folded', ['two  words\tand more'], '(two words and more)', '(***)'],
  [
    'and not its start in the middle of a text',
    ['postgres://u:pw@db'],
    'postgres://u:x is bad',
    'postgres://u:x is bad',
  ],
])('a secret is hidden %s', (_how, secrets, text, shown) => {
  expect(new Mask(secrets).text(text)).toBe(shown)
})

test('a stream shows the same wherever its pages end', () => {
  const mask = new Mask(['pässword-pässword!', pem])
  const bytes = Buffer.from(`a pässword-pässword-pässword! b\n${pem}c päss\npäss\x1b[1;31mword-pässword\x1b[m!\x1b[m\n`)
  for (let size = 1; size <= bytes.length; size++) {
    const parts: Buffer[] = []
    let held: Buffer = Buffer.alloc(0)
    for (let at = 0; at < bytes.length; at += size) {
      const page = mask.page(Buffer.concat([held, bytes.subarray(at, at + size)]), false)
      parts.push(page.shown)
      held = page.held
    }
    expect(Buffer.concat(parts).toString()).toBe('a pässword-*** b\n***c päss\n***\x1b[m\n')
  }
})

test('a stream that begins inside a secret does not show the rest', () => {
  expect(new Mask(['long-password']).page(Buffer.from('g-password@db\n'), true).shown.toString()).toBe('***@db\n')
})

test.each([`pass'q"w\\e\`r<t`, `pass'q\\e"word`, 'pass"q\\e-word'])(
  '%s is masked where a program has quoted it',
  (secret) => {
    const json = JSON.stringify(secret)
    for (const text of [inspect(secret), json, JSON.stringify(json), json.replace('<', '\\u003c')])
      expect(new Mask([secret]).text(text)).toMatch(/^\W{1,3}\*\*\*\W{1,3}$/)
  },
)
