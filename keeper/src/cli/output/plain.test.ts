import { expect, test } from 'vitest'
import { plain } from './plain.js'

test('JSON has the version of a key as a number, and that of a keeper as text', () => {
  expect(plain([{ version: '3' }, { version: '0.1.0' }])).toEqual([{ version: 3 }, { version: '0.1.0' }])
})
