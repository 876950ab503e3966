/** Configs that 0.14.0 has stored, and that this release would refuse or render otherwise. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { writeTree } from '../harness/tree.js'
import { describeReleases, eventually, longTtlMs, outputOf, Site } from './site.js'

const newProgram = join(import.meta.dirname, '../../keeper/bin/keeper.js')

describeReleases((_release, built) => {
  test('they are served and rendered as before until they change, and a change can be undone', async () => {
    const site = await Site.begin(built(), 1, 'released')
    const { deployment } = site
    const config = site.path('config')
    const files = () =>
      ['web.yaml', 'php.ini'].map((name) => readFileSync(site.path(`h1/data/shop,web,web-0/${name}`), 'utf8'))
    const pids = async () => (await deployment.placements('')).map(({ pid }) => pid).filter(Boolean)
    const startAgent = (program?: string) =>
      deployment.startAgent('h1', [], { KEEPER_TTL_MS: String(longTtlMs) }, program)
    const source = '# Web\nz: 0640\nMax: 5\n'
    await writeTree(config, {
      'shop/web.yaml': source,
      'shop/web.schema.json': '{"properties": {"max": {"type": "integer"}}}',
      'shop/web/php.ini': '; PHP\nz = "1"\n[s]\na = 2\n',
    })
    await startAgent()
    const render = { 'shop/web': '{data}/web.yaml', 'shop/web/php': '{data}/php.ini' }
    const web = { deploy: { command: ['sleep', '600'], data: true, render, onChange: 'restart' } }
    outputOf(await deployment.apply({ web }, '--wait'))
    const printed = ['Max: 5\nz: 640\n', 'z = "1"\n\n[s]\na = 2\n']
    await expect.poll(files, eventually).toEqual(printed)
    await expect.poll(pids, eventually).toHaveLength(1)
    const before = await pids()

    await site.restartAsNew('n1')
    await deployment.killAgent('h1', 'SIGTERM')
    await startAgent(newProgram)
    await expect.poll(() => site.runNew('ledger shop/web'), eventually).toContain('1/1 applied')
    const refused = await keeperCommand(['apply', config], deployment.env)
    expect(refused).toMatchObject({ code: 3, stderr: expect.stringContaining('web.yaml:3') })
    expect(JSON.parse(await site.runNew('get shop/web'))).toEqual({ Max: 5, z: 640 })
    expect([files(), await pids()]).toEqual([printed, before])

    const mended = source.replace('Max', 'max')
    await site.publish({ 'shop/web.yaml': mended }, '--now', '--wait')
    await expect.poll(files, eventually).toEqual([mended, printed[1]])
    await site.runNew('undo --wait')
    await expect.poll(files, eventually).toEqual(printed)
  })
})
