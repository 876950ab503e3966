import { expect, onTestFinished, test } from 'vitest'
import { argumentsOf, blocksFor } from '../docs/tested-blocks.js'
import { Deployment } from '../harness/deployment.js'
import { writeTree } from '../harness/tree.js'

const NAME = '_keeper/roles/shop/web'
const web = (version, count) => `# the shop\ndeploy:\n  count: ${count} # enough\n  command: [sleep, ${version}]\n`

test('`keeper scale` edits the count during a rollout, and the undo of the rollout keeps it', async () => {
  const site = await Deployment.begin(1)
  onTestFinished(() => site.end())
  const apply = async (text, ...flags) =>
    site.keeper('apply', await writeTree(`${site.folder}/config`, { [`${NAME}.yaml`]: text }), ...flags)
  const running = async () => (await site.until('shop/web', ({ pid }) => pid > 0)).length
  await site.startAgent('h1')
  await apply(web(601, 2))
  await running()
  const { changeSet } = JSON.parse((await apply(web(602, 2), '--output', 'json')).stdout)

  const [scale] = argumentsOf(blocksFor('docs/reference/rollouts.md', import.meta.filename), {
    'push/room': 'shop/web',
    40: '3',
  })
  const scaled = await site.keeper(...scale)
  expect(scaled).toMatchObject({ code: 0, stdout: expect.stringContaining(`${NAME} is held`) })
  expect(scaled.stdout).toContain('and the next apply ends the hold')
  expect(await running()).toBe(3)
  expect((await site.keeper('rollout')).stdout).toContain('step 1 of 2')
  expect((await site.keeper('scale', 'shop/web', '3')).stdout).toContain('3 already')

  expect(await site.keeper('undo', changeSet, '--reason', 'too slow')).toMatchObject({ code: 0 })
  expect((await site.keeper('pull', NAME)).stdout).toBe(web(601, 3))
  expect(await site.keeper('scale', 'shop/web', '1')).toMatchObject({
    code: 4,
    stderr: expect.stringContaining('lowers the count of shop/web from 3 to 1'),
  })
  for (const [role, count, cause] of [
    ['shop/none', '1', 'shop/none has no role file'],
    ['web', '1', 'expected cluster/role'],
    ['shop/web', '2.5', 'expected a whole number'],
  ])
    expect((await site.keeper('scale', role, count)).stderr).toContain(cause)
})
