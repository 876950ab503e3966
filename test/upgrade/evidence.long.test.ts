/** This tree says what it cannot know while a release without problems, stacks and kept evidence takes part. */

import { expect, test } from 'vitest'
import { sinceVersion } from '../../keeper/src/base/cluster-versions.js'
import { keeperCommand } from '../harness/command-line.js'
import { until } from '../harness/keeper-process.js'
import { lastReleaseBefore } from '../harness/older-keeper.js'
import { writeTree } from '../harness/tree.js'
import { describeReleases, eventually, longTtlMs, outputOf, Site } from './site.js'

const service = `
import { Keeper } from '@keeper/sdk'
const keeper = await Keeper.join()
console.log('serving')
setInterval(function waitForDisk() { Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50) }, 100)
keeper.run({})`

const deploy = { command: [process.execPath, 'web.mjs'] }

describeReleases(
  (_release, built) => {
    test('`status --check` and the console say what they lack during an upgrade, and keep its evidence', async () => {
      const site = await Site.begin(built(), 3, 'released')
      const { deployment } = site
      const { cluster } = deployment
      const atN1 = ['--endpoints', cluster.process('n1').endpoint]
      const check = () => keeperCommand(['status', '--check', ...atN1])
      const checks = (expected) => expect.poll(check, { ...eventually, interval: 500 }).toMatchObject(expected)
      const get = async (route) =>
        (await fetch(`http://${cluster.process('n1').ready.http}/v1/console/${route}`)).json()
      const shows = (route, expected) => expect.poll(() => get(route), eventually).toMatchObject(expected)

      await writeTree(deployment.folder, { 'srv/web.mjs': service })
      await deployment.startAgent('h1', [], { KEEPER_TTL_MS: String(longTtlMs) })
      outputOf(await deployment.apply({ web: { deploy } }))
      await deployment.until('shop/web')
      await site.run('profile web-0 --seconds 1')
      const { id } = await until('a kept profile', async () => (await get('profiles')).profiles[0], eventually.timeout)
      const frames = expect.arrayContaining([expect.arrayContaining(['waitForDisk'])])
      expect(await check()).toMatchObject({ code: 1, stdout: expect.stringContaining('keeps no list of problems') })

      await site.restartAsNew('n1')
      await checks({ code: 1, stdout: expect.stringContaining('reports no problems: n2, n3') })
      await shows(`profile?id=${id}`, { profile: { frames, wall: true } })
      await shows('series?name=shop/web/web-0', {
        losses: expect.arrayContaining([expect.objectContaining({ cause: 'release' })]),
      })
      const refused = await deployment.apply({ web: { deploy: { ...deploy, stacks: true } } }, ...atN1)
      expect(refused.stdout + refused.stderr).toMatch(/n[23].* would ignore deploy.stacks/)
      const lines = "- { who: 'token:admin', may: [all] }\n- { who: 'token:backup', may: [backup] }\n"
      const access = await writeTree(`${deployment.folder}/access`, { '_keeper/access.yaml': lines })
      const narrow = await keeperCommand(['apply', access, '--source', 'access', ...atN1])
      expect(narrow.stdout + narrow.stderr).toMatch(/n[23].* would ignore the permission backup/)

      for (const name of ['n2', 'n3']) await site.restartAsNew(name)
      await checks({ code: 0 })
      await shows(`profile?id=${id}`, { profile: { frames, wall: true, pauseUnknown: true } })
      expect(outputOf(await keeperCommand(['profile', 'shop/web', '--since', '1h', ...atN1]))).toContain('waitForDisk')
      await shows('exits?name=web-0', { missing: [expect.stringContaining('agent of h1 is older')] })
      await shows('roles', { rows: [{ role: 'shop/web', wanted: 1, healthy: 1 }] })
      await expect.poll(async () => atob((await get('logs?name=web-0')).base64 ?? ''), eventually).toContain('serving')
      expect(await site.run('profile web-0 --seconds 1')).toContain('waitForDisk')
    })
  },
  [lastReleaseBefore(sinceVersion.problems)],
)
