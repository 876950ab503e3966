import { globSync } from 'tinyglobby'
import { expect, test } from 'vitest'
import { CLUSTER_VERSION, previousRelease, sinceVersion } from '../keeper/src/base/cluster-versions.js'
import { version as ofNodeSdk } from '../sdk/src/version.js'
import { root, textOf } from './docs/pages.js'
import { newestRelease, releases } from './harness/older-keeper.js'

const { version, workspaces } = JSON.parse(textOf('package.json'))

test('every package and both SDKs have the number of the tree', () => {
  const manifests = globSync(
    workspaces.map((folder) => `${folder}/package.json`),
    { cwd: root },
  )
  const ofPackages = manifests.flatMap((file) => JSON.parse(textOf(file)).version ?? [])
  expect(new Set(ofPackages)).toEqual(new Set([version]))
  expect(ofNodeSdk).toBe(version)
  expect(textOf('sdk/go/client.go')).toContain(`const version = "${version}"`)
})

test.each(releases)('release $version has another number than the tree, and its commit in the changelog', (release) => {
  expect(release.version, 'raise the number in the first commit after a release').not.toBe(version)
  expect(textOf('CHANGELOG.md')).toContain(`## ${release.version}\n\nCommit \`${release.commit}\``)
})

test('the cluster version is the highest one in the table', () => {
  expect(Math.max(...Object.values(sinceVersion))).toBe(CLUSTER_VERSION)
})

test('the keeper serves the newest release, and no older one', () => {
  expect(previousRelease).toEqual({ number: newestRelease.version, clusterVersion: newestRelease.clusterVersion })
})
