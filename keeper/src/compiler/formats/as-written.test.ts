import { expect, test } from 'vitest'
import { baseValueOf, compiledAsStored, diagnosticsOf, valueOfFiles } from '../testing/effective.js'

test.each([
  ['07:32:00.123456', '07:32:00.123456'],
  ['1969-12-31 23:59:59.999999999-07:00', '1969-12-31T23:59:59.999999999-07:00'],
  ['2026-05-27T00:32:00.000010', '2026-05-27T00:32:00.000010'],
  ['2026-05-27T00:32:00.120000Z', '2026-05-27T00:32:00.120Z'],
  ['07:32:00', '07:32:00.000'],
])('the TOML time %s is %s', (written, time) => {
  const text = `a = ${written}\r\n[[t]]\r\n"b c" = [1, { d = ${written} }]`
  expect(valueOfFiles({ 'push/a.toml': text })).toEqual({ a: time, t: [{ 'b c': [1, { d: time }] }] })
})

test.each([
  ['<<: {a: [1]}\n<<: {a: [2]}', [expect.stringMatching(/^error .*:2:1 \/a: two <</)]],
  ['<<: {a: [1]}\n<<: {a: [1]}', []],
  ['<<: [{a: [1]}, {a: [2]}]\n<<: {}', []],
  ['<<: {a: 2}\n<<: {a: 3}\na: [1]', []],
])('%j is refused only if the winner is in doubt', (text, errors) => {
  expect(diagnosticsOf({ 'push/a.yaml': text })).toEqual(errors)
  expect(baseValueOf(compiledAsStored({ 'push/a.yaml': text }))).toEqual({ a: [1] })
})
