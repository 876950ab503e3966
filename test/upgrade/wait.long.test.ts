import { expect, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { releases } from '../harness/older-keeper.js'
import { writeTree } from '../harness/tree.js'
import { describeReleases, Site } from './site.js'

const withoutHealth = releases.filter(({ lacksHealth }) => lacksHealth)

describeReleases((release, built) => {
  test('`--wait` of this command line waits for configs at its keeper, and says that it sees no health', async () => {
    const site = await Site.begin(built(), 1, 'released')
    await site.publish({ 'shop/till.yaml': 'limit: 1' })
    await (await site.join('till-1')).config('shop/till')
    const roles = release.isConfigOnly ? {} : { '_keeper/roles/shop/till.yaml': 'stop: 9s' }
    const config = await writeTree(site.path('config'), { 'shop/till.yaml': 'limit: 2', ...roles })
    const apply = () => keeperCommand(['apply', config, '--wait', '100%'], site.deployment.env)
    const stderr = release.isConfigOnly ? '' : expect.stringContaining('too old to report health')
    expect(await apply()).toMatchObject({ code: 0, stdout: expect.stringContaining('1/1 applied'), stderr })
    expect(await apply()).toMatchObject({ code: 0, stdout: expect.stringContaining('nothing to change'), stderr })
  })
}, withoutHealth)
