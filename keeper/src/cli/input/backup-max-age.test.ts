import { expect, test } from 'vitest'
import { parseBackupMaxAge } from './backup-max-age.js'

test('--backup-max-age takes a duration or off', () => {
  expect([undefined, 'off', '1s', '1.5h', '8d'].map(parseBackupMaxAge)).toEqual([undefined, 0, 1e3, 54e5, 6912e5])
})

test.each(['0s', '999ms', '26', '-1h', 'never', `${'9'.repeat(20)}d`])('--backup-max-age refuses %s', (text) => {
  expect(() => parseBackupMaxAge(text)).toThrow(/expected off, or a duration of at least 1 s/)
})
