import { expect, test } from 'vitest'
import { sinceVersion } from '../../keeper/src/base/cluster-versions.js'
import { keeperCommand } from '../harness/command-line.js'
import { lastReleaseBefore } from '../harness/older-keeper.js'
import { writeTree } from '../harness/tree.js'
import { describeReleases, Site } from './site.js'

describeReleases(
  (_release, built) => {
    test('this command line shows every changed path of a released keeper', async () => {
      const site = await Site.begin(built(), 1, 'released')
      const write = (value: number): Promise<string> =>
        writeTree(site.path('config'), { 'shop/till.yaml': `a: ${value}\nb: ${value}\n` })
      await keeperCommand(['apply', await write(1)], site.deployment.env)
      const config = await write(2)
      for (const args of [
        ['plan', config],
        ['plan', config, '--output', 'markdown'],
        ['diff', 'shop/till', '--live', config],
        ['apply', config],
        ['history', 'shop/till', '--diff'],
        ['history', '--changesets', '--diff'],
        ['diff', 'shop/till'],
      ])
        expect(await keeperCommand(args, site.deployment.env), args.join(' ')).toMatchObject({
          code: 0,
          stdout: expect.stringMatching(/\/a 1 → 2\n.*\/b 1 → 2\n/),
        })
    })
  },
  [lastReleaseBefore(sinceVersion.status)],
)
