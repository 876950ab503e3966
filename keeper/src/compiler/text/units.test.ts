import { expect, test } from 'vitest'
import { isGoDuration, quantityPattern, toUnit, units } from './units.js'

test.each([
  ['300ms', 'ms', 300],
  ['300s', 's', 300],
  ['5m', 's', 300],
  ['5min', 'ms', 300_000],
  ['1.5h', 'min', 90],
  ['1d', 'h', 24],
  ['250ms', 's', 0.25],
  ['1.1s', 'ms', 1100],
  ['4.35s', 'ms', 4350],
  ['-5s', 'ms', -5000],
  ['0s', 'ms', 0],
  [' 10 s ', 'ms', 10_000],
  ['1m30s', 's', 90],
  ['1d 12h', 'h', 36],
  ['.5s', 'ms', 500],
  ['5.s', 's', 5],
  ['+1h0.5m', 's', 3630],
  ['-1m30s', 's', -90],
  ['1500us', 'ms', 1.5],
  ['30\u00b5s', 'ms', 0.03],
  ['30\u03bcs', 'ms', 0.03],
  ['1ns', 's', 1e-9],
  ['0', 's', 0],
  ['-0', 's', 0],
  ['64KiB', 'bytes', 65_536],
  ['10MB', 'bytes', 10_000_000],
  ['1.5GiB', 'bytes', 1_610_612_736],
  ['7B', 'bytes', 7],
])('%s in %s is %d', (text, unit, expected) => {
  expect(toUnit(text, unit)).toBe(expected)
  expect(text.trim()).toMatch(new RegExp(quantityPattern(units[unit] as never)))
})

test.each([
  ['300', 'ms'],
  ['lots', 'ms'],
  ['1m30', 's'],
  ['1m-30s', 's'],
  ['.s', 's'],
  ['1MB1B', 'bytes'],
  ['5M', 's'],
  ['5 parsecs', 's'],
  ['64KiB', 'ms'],
  ['1e3s', 'ms'],
  ['9999999999999TiB', 'bytes'],
  ['1constructor', 'ms'],
  ['5s', 'fortnight'],
  ['', 'ms'],
])('%j is no quantity in %s', (text, unit) => {
  expect(toUnit(text, unit)).toBeUndefined()
})

test.each(['0', '+0', '1m30s', '-.5h', '5.s', '1\u00b5s', '2562047h47m16.854775807s', '-9223372036854775808ns'])(
  'Go reads the duration %j',
  (text) => expect(isGoDuration(text)).toBe(true),
)

test.each(['', '-', '00', '30', '1d', '5min', '5 s', ' 5s', '5S', '.s', '1e3s', '9223372036854775808ns'])(
  'Go refuses the duration %j',
  (text) => expect(isGoDuration(text)).toBe(false),
)
