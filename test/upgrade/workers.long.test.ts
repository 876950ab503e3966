/** The SDK merges the workers of a program itself, so the keepers and agents of the newest release see one instance. */

import { expect, onTestFinished, test } from 'vitest'
import { Deployment } from '../harness/deployment.js'
import { writeTree } from '../harness/tree.js'
import { describeReleases, outputOf } from './site.js'

const service = `import cluster from 'node:cluster'
  import { Keeper } from '@keeper/sdk'
  if (cluster.isPrimary) for (const _ of [1, 2, 3]) cluster.fork()
  else {
    const keeper = await Keeper.join()
    const app = await keeper.config('shop/app', { validate: ({ refuser }) => refuser !== cluster.worker.id })
    app.onUpdate(({ refuser }) => console.log('has', refuser), { initial: true })
    keeper.run()
  }`

describeReleases((_release, built) => {
  test('its keeper and agent count a change only when each worker has it', async () => {
    const { program } = built()
    const site = await Deployment.begin(1, { keepers: program })
    onTestFinished(() => site.end())
    await writeTree(site.folder, { 'srv/service.mjs': service, 'config/shop/app.json': '{"refuser": 8}' })
    await site.startAgent('h1', [], {}, program)
    outputOf(await site.apply({ app: { deploy: { command: ['node', 'service.mjs'] } } }))
    const said = async (text) => (await site.keeper('logs', 'app-0')).stdout.split(text).length - 1
    await expect.poll(() => said('has 8')).toBe(3)
    const publish = async (refuser) => {
      await writeTree(site.folder, { 'config/shop/app.json': JSON.stringify({ refuser }) })
      return await site.apply({}, '--wait')
    }
    expect((await site.apply({}, '--now')).stderr).toContain('which does not know --now')
    outputOf(await publish(9))
    expect(await said('has 9')).toBe(3)
    for (const refuser of [1, 2, 3]) expect((await publish(refuser)).stdout).toContain('0/1 applied, 1 rejected')
    expect(await site.placements('shop/app')).toMatchObject([{ up: true, restarts: 0 }])
  })
})
