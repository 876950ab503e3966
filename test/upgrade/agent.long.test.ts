/** The agents of the newest release and of this tree work for each other's keepers, and adopt each other's processes. */

import { join } from 'node:path'
import { test } from 'vitest'
import { newestRelease } from '../harness/older-keeper.js'
import { describeReleases, eventually, longTtlMs, Site } from './site.js'

const newProgram = join(import.meta.dirname, '../../keeper/bin/keeper.js')

describeReleases(
  (_release, built) => {
    test.concurrent.for(['new', 'released'] as const)(
      'at a %s keeper, the agent of the other version runs, updates and stops a process, which the next agent adopts',
      async (keepers, { expect, onTestFinished }) => {
        const site = await Site.open(built(), 1, keepers)
        onTestFinished(() => site.end())
        const { deployment } = site
        const [first, next] = keepers === 'new' ? [built().program, newProgram] : [newProgram, built().program]
        const startAgent = (program) => deployment.startAgent('h1', [], { KEEPER_TTL_MS: String(longTtlMs) }, program)
        const log = async () =>
          String((await deployment.client.call('deploy', 'Logs', { target: 'web-0', lines: 100 })).text)
        const runs = async (wanted) => {
          const [{ pid }] = await deployment.until('shop/web', ({ up, version }) => up && version.includes(wanted))
          return pid
        }
        await startAgent(first)
        await site.deploy(1, '100ms')
        await runs('web-1')
        expect(await site.run('host list')).toMatch(/h1 +up/)
        await expect.poll(log, eventually).toContain('serving')
        expect(await site.run('logs web-0')).toContain('serving')
        await site.deploy(2, '100ms', '--wait', '100%')
        await runs('web-2')
        expect(await site.run('ps shop/web')).toMatch(/web-0 .*active .*web-2/)
        await site.run('stop web-0')
        await expect.poll(() => deployment.pids(), eventually).toEqual([])
        await deployment.until('shop/web', ({ up }) => !up)
        await site.run('start web-0')
        const pid = await runs('web-2')

        await deployment.killAgent('h1', 'SIGTERM')
        await startAgent(next)
        await expect.poll(log, eventually).toContain(`adopted pid ${pid}`)
        expect([await runs('web-2'), deployment.pids()]).toEqual([pid, [pid]])
        await site.deploy(3, '100ms')
        const replaced = await runs('web-3')
        expect(replaced).not.toBe(pid)
        await expect.poll(() => deployment.pids(), eventually).toEqual([replaced])
      },
    )
  },
  [newestRelease],
)
