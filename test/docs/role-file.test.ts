import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { roleFilePage, roleFilePath } from './write-role-file.js'

test('docs/reference/role-file.md describes every key of the schema', () => {
  expect(readFileSync(roleFilePath, 'utf8'), 'run `npm run docs`').toBe(roleFilePage())
})
