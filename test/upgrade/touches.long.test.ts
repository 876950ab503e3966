import { expect, test } from 'vitest'
import { sinceVersion } from '../../keeper/src/base/cluster-versions.js'
import { keeperCommand } from '../harness/command-line.js'
import { lastReleaseBefore } from '../harness/older-keeper.js'
import { writeTree } from '../harness/tree.js'
import { describeReleases, Site } from './site.js'

describeReleases(
  (_release, built) => {
    test('this command line prints no count of processes for a role file, because the keeper has none', async () => {
      const site = await Site.begin(built(), 1, 'released')
      const files = { '_keeper/roles/shop/till.yaml': 'deploy: { command: [till] }' }
      const config = await writeTree(site.path('config'), files)
      for (const command of ['plan', 'apply']) {
        const { code, stdout } = await keeperCommand([command, config], site.deployment.env)
        expect({ code, stdout }).toEqual({ code: 0, stdout: expect.stringContaining('too old to count the processes') })
        expect(stdout).not.toMatch(/\b0 (of|processes)|no live process/)
      }
    })
  },
  [lastReleaseBefore(sinceVersion.status)],
)
