/** The agent of a release works for a keeper of this tree, and the agent of this tree takes over its processes. */

import { join } from 'node:path'
import { expect, test } from 'vitest'
import { releasesOfRun } from '../harness/older-keeper.js'
import { describeReleases, eventually, longTtlMs, Site } from './site.js'

const newProgram = join(import.meta.dirname, '../../keeper/bin/keeper.js')
const withAgent = releasesOfRun.filter(({ isConfigOnly }) => !isConfigOnly)

describeReleases((_release, built) => {
  test('its agent runs, updates and stops a process, which the new agent then adopts and replaces', async () => {
    const site = await Site.begin(built(), 1, 'new')
    const { deployment } = site
    const log = async () =>
      String((await deployment.client.call('deploy', 'Logs', { target: 'web-0', lines: 100 })).text)
    const runs = async (wanted) => {
      const [{ pid }] = await deployment.until('shop/web', ({ up, version }) => up && version.includes(wanted))
      return pid
    }
    await site.startAgent()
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
    await deployment.startAgent('h1', [], { KEEPER_TTL_MS: String(longTtlMs) }, newProgram)
    await expect.poll(log, eventually).toContain(`adopted pid ${pid}`)
    expect([await runs('web-2'), deployment.pids()]).toEqual([pid, [pid]])
    await site.deploy(3, '100ms')
    const next = await runs('web-3')
    expect(next).not.toBe(pid)
    await expect.poll(() => deployment.pids(), eventually).toEqual([next])
  })
}, withAgent)
