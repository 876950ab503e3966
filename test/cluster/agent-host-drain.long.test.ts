/** What `keeper host drain` reports of the processes that it moves. */

import { rm } from 'node:fs/promises'
import { describe, test } from 'vitest'
import { writeTree } from '../harness/tree.js'
import { scene } from './files-scene.js'

// The file `broken` ends each later start, and `slow` delays it.
const service = `import { existsSync } from 'node:fs'
  import { Keeper } from '@keeper/sdk'
  if (existsSync('broken')) process.exit(7)
  while (existsSync('slow')) await new Promise((resolve) => setTimeout(resolve, 50))
  const keeper = await Keeper.join({ handleSignals: true })
  keeper.run()`
const command = ['node', 'service.mjs']

/** The role `shop/app` runs on h1, and h2 is free. */
async function serving(expect, role) {
  const all = await scene(expect)
  await writeTree(all.site.folder, { 'srv/service.mjs': service })
  expect(await all.change({}, role)).toMatchObject({ code: 0 })
  await all.site.startAgent('h2')
  return all
}

describe.concurrent('a drain', () => {
  test('fails if the only process does not come up on its new host', async ({ expect }) => {
    const { site } = await serving(expect, { deploy: { command } })
    await writeTree(site.folder, { 'srv/broken': '' })
    const { code, stdout, stderr } = await site.keeper('host', 'drain', 'h1', '--output', 'json')
    expect([code, JSON.parse(stdout)]).toEqual([5, { host: 'h1', action: 'drain', processes: 1 }])
    expect(stderr).toMatch(/the drain is bad: .*exit code 7.*\n +app-0 on h2: .*keeper logs app-0\nh1 is empty/s)
  })

  test('moves no further process of a role while a moved one is down', async ({ expect }) => {
    const { site, srv } = await serving(expect, { deploy: { command, count: 2 } })
    const [, { pid }] = await site.until('shop/app')
    await writeTree(site.folder, { 'srv/broken': '' })
    const { code, stderr } = await site.keeper('host', 'drain', 'h1')
    expect([code, stderr]).toEqual([
      5,
      expect.stringMatching(/app-0: exited twice: exit code 7.*\nh1 still has app-1/s),
    ])
    expect(await site.placements('app-1')).toMatchObject([{ host: 'h1', up: true, pid }])
    await rm(srv('broken'))
    await site.keeper('restart', 'app-0')
    await site.until('shop/app', ({ host, up }) => up && host === 'h2')
  })

  test('ends when its host is resumed', async ({ expect }) => {
    const { site, eventually } = await serving(expect, { deploy: { command, place: { hosts: { host: 'h1' } } } })
    const drain = site.keeper('host', 'drain', 'h1')
    await eventually(async () => (await site.keeper('host', 'list')).stdout).toContain('draining')
    await site.keeper('host', 'resume', 'h1')
    expect(await drain).toMatchObject({ code: 4, stderr: expect.stringContaining('h1 was resumed') })
  })

  test('names a process that is still starting when its timeout passes', async ({ expect }) => {
    const { site } = await serving(expect, { deploy: { command } })
    await writeTree(site.folder, { 'srv/slow': '' })
    const { code, stderr } = await site.keeper('host', 'drain', 'h1', '--timeout', '8s')
    expect([code, stderr]).toEqual([6, expect.stringMatching(/not done, .*\n +app-0 on h2: .*keeper logs app-0/)])
  })

  test('succeeds beside a sick process, a stopped one, a job and a standby', async ({ expect }) => {
    const { site, change } = await scene(expect)
    await writeTree(site.folder, { 'srv/service.mjs': service })
    expect(await change({}, { slots: 1, deploy: { command, count: 2 } })).toMatchObject({ code: 0 })
    const others = {
      sick: { deploy: { command: ['sh', '-c', 'exit 7'] } },
      idle: { deploy: { command } },
      job: { deploy: { command: ['false'], at: '0 0 1 1 *' } },
    }
    expect(await site.apply(others)).toMatchObject({ code: 0 })
    await site.until('shop/idle')
    await site.keeper('stop', 'shop/idle', '--wait')
    await site.until('shop/sick', ({ restarts }) => restarts > 1)
    await site.startAgent('h2')
    const { code, stdout, stderr } = await site.keeper('host', 'drain', 'h1')
    expect([code, stdout]).toEqual([0, expect.stringContaining('h1 is empty')])
    expect(stderr).toMatch(/sick before the drain, and not up:\n +sick-0 on h2/)
    expect(await site.placements('shop/app')).toMatchObject(Array(2).fill({ host: 'h2', up: true }))
  })
})
