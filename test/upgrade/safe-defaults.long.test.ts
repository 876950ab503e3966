/** `keeper upgrade check` names the programs that the defaults of this release treat differently from 0.14.0. */

import { expect, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { writeTree } from '../harness/tree.js'
import { describeReleases, eventually, longTtlMs, outputOf, Site } from './site.js'

const command = ['sleep', '600']

describeReleases((_release, built) => {
  test('the check names programs that ignore their slots or share a file, and new keepers stop none', async () => {
    const site = await Site.begin(built(), 1, 'released')
    const { deployment } = site
    const pids = async () => (await deployment.placements('')).map(({ pid }) => pid).filter(Boolean)
    await writeTree(site.path('config'), { 'shop/page.json': '{"n":1}' })
    await deployment.startAgent('h1', [], { KEEPER_TTL_MS: String(longTtlMs) })
    const page = { deploy: { count: 2, command, render: { 'shop/page': 'page.json' } } }
    outputOf(await deployment.apply({ page, bill: { slots: 1, deploy: { count: 2, command } } }))
    await expect.poll(pids, eventually).toHaveLength(4)
    const before = await pids()

    const { code, stdout } = await keeperCommand(['upgrade', 'check'], deployment.env)
    expect(code).toBe(1)
    expect(stdout).toContain('shop/bill has `slots`, and its programs ask for none')
    expect(stdout).toMatch(/page-0.*page-1 share page.json on h1.*page-\{instance\}.json/)

    await site.restartAsNew('n1')
    await expect.poll(() => site.runNew('ledger shop/page'), eventually).toContain('2/2 applied')
    await writeTree(site.path('config'), { 'shop/page.json': '{"n":2}' })
    await site.runNew('apply --wait', site.path('config'))
    await site.runNew('undo')
    expect(await pids()).toEqual(before)
  })
})
