/** The session that an agent holds for a program, with a real keeper and a real agent. */

import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { Deployment } from '../harness/deployment.js'
import { until } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'

const programs = {
  'srv/stubborn.sh': `trap '' TERM; echo ready; exec sleep 600`,
  'srv/both.mjs': `import { Keeper } from '@keeper/sdk'
    const keeper = await Keeper.join()
    keeper.run({ start: () => setTimeout(() => console.log('runs on'), 3000) })`,
}
const timeout = 90_000
let site: Deployment

beforeAll(async () => {
  site = await Deployment.begin(1)
  await writeTree(site.folder, programs)
  await site.startAgent('h1', [], { KEEPER_TTL_MS: '4000' })
  const { code, stderr } = await site.apply({
    both: { deploy: { command: ['node', 'both.mjs'], render: {} } },
    single: { slots: 1, stop: '10m', deploy: { command: ['sh', 'stubborn.sh'], render: {} } },
  })
  expect(code, stderr).toBe(0)
}, timeout)
afterAll(() => site.end())

const logOf = async (name) => (await site.keeper('agent', 'logs', name, '--data-dir', join(site.folder, 'h1'))).stdout
const logs = (name, line) => until(line, async () => (await logOf(name)).includes(line), 30_000)

test('a program that has the SDK takes the name from the agent, and runs on', { timeout }, async () => {
  await logs('both-0', 'runs on')
  expect(await logOf('both-0')).not.toContain('stops')
})

test('a holder that is cut off is killed before a successor may start', { timeout }, async () => {
  await logs('single-0', 'ready')
  await site.cluster.kill('n1', 'SIGKILL')
  await logs('single-0', 'killed for the loss of its slot')
  expect(site.pids('single-0')).toEqual([])
})
