import { join } from 'node:path'
import { expect, test } from 'vitest'
import { Deployment } from '../harness/deployment.js'
import { until, withFolder } from '../harness/keeper-process.js'
import { compileRelease, isInClone } from '../harness/older-keeper.js'
import { writeTree } from '../harness/tree.js'

const release = { commit: '2112856d' }

const service = `
import { Keeper } from '@keeper/sdk'
const keeper = await Keeper.join()
console.log('serving')
setInterval(function waitForDisk() { Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50) }, 100)
keeper.run({})`

test.skipIf(!isInClone(release) || process.platform !== 'linux')(
  'the console reads the evidence of 0.10.0 during and after an upgrade, and says what it lacks',
  () =>
    withFolder(async (old) => {
      await compileRelease(release, old)
      const site = await Deployment.begin(3, { keepers: join(old, 'keeper/bin/keeper.js'), clients: old })
      const { cluster } = site
      const get = async (route) =>
        (await fetch(`http://${cluster.process('n1').ready.http}/v1/console/${route}`)).json()
      const shows = (route, expected) => expect.poll(() => get(route), { timeout: 30_000 }).toMatchObject(expected)
      const upgrade = async (name) => {
        await cluster.kill(name, 'SIGTERM')
        await cluster.start(name, { program: undefined })
      }
      try {
        await writeTree(site.folder, { 'srv/web.mjs': service })
        await site.startAgent('h1')
        const deploy = { command: [process.execPath, 'web.mjs'] }
        await site.apply({ web: { deploy } })
        await site.until('shop/web')
        await site.keeper('profile', 'web-0', '--seconds', '1')
        const { id } = await until('a kept profile', async () => (await get('profiles')).profiles[0])
        const frames = expect.arrayContaining([expect.arrayContaining(['waitForDisk'])])

        await upgrade('n1')
        await shows(`profile?id=${id}`, { profile: { frames, wall: true } })
        await shows('series?name=shop/web/web-0', {
          losses: expect.arrayContaining([expect.objectContaining({ cause: 'release' })]),
        })
        const refused = await site.apply(
          { web: { deploy: { ...deploy, stacks: true } } },
          '--endpoints',
          cluster.process('n1').endpoint,
        )
        expect(refused.stdout + refused.stderr).toMatch(/n[23].* would ignore deploy.stacks/)

        for (const name of ['n2', 'n3']) await upgrade(name)
        await shows(`profile?id=${id}`, { profile: { frames, wall: true, pauseUnknown: true } })
        await shows('exits?name=web-0', { missing: [expect.stringContaining('agent of h1 is older')] })
        await shows('roles', { rows: [{ role: 'shop/web', wanted: 1, healthy: 1 }] })
        await until('its log', async () => atob((await get('logs?name=web-0')).base64 ?? '').includes('serving'))
        expect((await site.keeper('profile', 'web-0', '--seconds', '1')).stdout).toContain('waitForDisk')
      } finally {
        await site.end()
      }
    }),
)
