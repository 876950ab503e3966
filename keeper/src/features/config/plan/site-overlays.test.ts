import { expect, test } from 'vitest'
import { compileTree } from '../../../compiler/config/compiler.js'
import { tree } from '../../../compiler/testing/tree.js'
import { digestOf } from '../records/digest.js'
import { withOperatingKeys } from './operating-keys.js'

const ROLE = '_keeper/roles/push/room'
const base = (version: number) => ({
  [`${ROLE}.yaml`]: `deploy: { command: [room], version: v${version}, count: 2 }\n`,
})
const overlay = (count: number) => ({ [`${ROLE}@site=bj.yaml`]: `deploy: { count: ${count} }\n` })
const compiled = (files: Record<string, string>) => compileTree(tree(files), { labels: { site: 'bj' } })

test.each([
  ['has added', {}],
  ['has changed', overlay(30)],
])('a rollout that goes back keeps the count of an overlay that a scale %s', (_, before) => {
  const [old, rolledOut, live] = [
    { ...base(1), ...before },
    { ...base(2), ...before },
    { ...base(2), ...overlay(40) },
  ].map(compiled)
  const blobs = new Map([...old.blobs, ...rolledOut.blobs, ...live.blobs])
  const revisions = { old: old.configs[0], rolledOut: rolledOut.configs[0], live: live.configs[0] }
  const reverted = withOperatingKeys({ blob: (hash) => blobs.get(hash) }, revisions, blobs)
  expect(digestOf(reverted)).toBe(digestOf(compiled({ ...base(1), ...overlay(40) }).configs[0]))
})

test('the overlay of a role is checked for each site, and keeps a version as it is written', () => {
  const versioned = compiled({
    ...base(1),
    [`${ROLE}.overlays.yaml`]: '- { when: { site: bj }, set: { deploy: { version: 1.10 } } }',
  })
  expect(Buffer.from(versioned.blobs.get(versioned.configs[0].variants[0].hash)).toString()).toContain('"1.10"')
  expect(compileTree(tree({ ...base(1), [`${ROLE}@site=sh.yaml`]: 'slots: many\n' })).ok).toBe(false)
})
