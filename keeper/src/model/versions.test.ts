import { expect, test } from 'vitest'
import { version as own } from '../base/version.js'
import { agentVersion, isMixed, versionGroups } from './versions.js'

const sdk = (number) => `@keeper/sdk ${number} node 20.19.0 +stacks`

test.each([
  [sdk(own.split('+')[0]), own, own],
  [sdk('0.12.0'), undefined, '0.12.0'],
  [sdk('0.12.0'), '0.12.0+0123abcd', '0.13.0+0123abcd'],
  // An old agent reports KEEPER_VERSION of its environment.
  [sdk('0.12.0'), '7.1.0+0123abcd', '0.12.0'],
  [sdk('0.1.0'), '', '0.2.0'],
  ['keeper-go 0.12.0', own, ''],
  ['', own, ''],
])('an agent with the SDK "%s" and the version %s runs "%s"', (sdk, version, runs) => {
  expect(agentVersion({ sdk, version })).toBe(runs)
})

const members = [
  { name: 'n1', version: '0.12.0', active: true },
  { name: 'n2', version: '0.2.0', active: false },
]

test('a silent keeper and a host without an agent are unknown, and make no mix', () => {
  const groups = versionGroups({ members, oldSinceMs: '0' }, [{ name: 'h1', version: '' }])
  expect(groups).toEqual([
    { version: '0.12.0', keepers: ['n1'], agents: [] },
    { version: '', keepers: ['n2'], agents: ['h1'] },
  ])
  expect(isMixed(groups)).toBe(false)
})

test('an agent of another version makes a mix, but not with keepers that have no quorum', () => {
  const hosts = [{ name: 'h1', version: '0.2.0' }]
  expect(['0', '5'].map((oldSinceMs) => isMixed(versionGroups({ members, oldSinceMs }, hosts)))).toEqual([true, false])
})
