import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const manifest = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'))

test('package.json keeps its empty `bundleDependencies`, which `npm install NAME` removes', () => {
  // Without it, a project that installs Keeper by npm cannot import the SDK: see test/README.md.
  expect(manifest.bundleDependencies).toEqual([])
})
