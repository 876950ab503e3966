/** When `scripts/build.mjs` builds. Its steps are stubs here. */

import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { writeTree } from '../harness/tree.js'

const script = join(import.meta.dirname, '../../scripts/build.mjs')
let cwd: string

const builds = (): boolean => execFileSync(process.execPath, [script], { cwd, encoding: 'utf8' }) !== ''

function putWithOldTime(file: string, text: string): void {
  writeFileSync(join(cwd, file), text)
  utimesSync(join(cwd, file), 0, 0)
}

beforeEach(async () => {
  cwd = await writeTree(mkdtempSync(join(tmpdir(), 'keeper-build-')), {
    'tsconfig.json': '{ "references": [{ "path": "keeper" }] }',
    'node_modules/typescript/bin/tsc': 'console.log("built")',
    'keeper/src/main.ts': '',
    'keeper/dist/main.js': '',
    ...Object.fromEntries(['id', 'imports', 'cjs', 'bundles', 'web'].map((step) => [`scripts/build-${step}.mjs`, ''])),
  })
  putWithOldTime('keeper/src/main.ts', 'a')
  expect(builds()).toBe(true)
})
afterEach(() => rmSync(cwd, { recursive: true }))

test('a build without a change does nothing, also after the command has cached its code', async () => {
  await writeTree(cwd, { 'keeper/dist/bundles/cache/get': 'code' })
  expect(builds()).toBe(false)
})

test.each([
  ['a source that keeps its size and time', () => putWithOldTime('keeper/src/main.ts', 'b')],
  ['the installed libraries', () => putWithOldTime('node_modules/.package-lock.json', '{}')],
  ['an output', () => rmSync(join(cwd, 'keeper/dist/main.js'))],
])('a change of %s causes a build', (_, change) => {
  change()
  expect(builds()).toBe(true)
})
