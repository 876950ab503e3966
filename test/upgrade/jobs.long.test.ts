/** Jobs run beside a release that keeps no runs. */

import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { sinceVersion } from '../../keeper/src/base/cluster-versions.js'
import { Deployment } from '../harness/deployment.js'
import { lastReleaseBefore } from '../harness/older-keeper.js'
import { describeReleases, eventually, longTtlMs, outputOf } from './site.js'

/** Its second attempt succeeds. */
const bill = { deploy: { at: '0 0 29 2 *', command: ['sh', '-c', 'echo x >> tried; test $(wc -l < tried) = 2'] } }

describeReleases(
  (_release, built) => {
    test.each(['agent', 'keepers'])('a job is retried until it succeeds, with its %s', async (older) => {
      const site = await Deployment.begin(1, older === 'keepers' ? { keepers: built().program } : {})
      onTestFinished(() => site.end())
      const tried = () => readFile(join(site.folder, 'srv/tried'), 'utf8').catch(() => '')
      await site.startAgent(
        'h1',
        [],
        { KEEPER_TTL_MS: String(longTtlMs) },
        older === 'agent' ? built().program : undefined,
      )
      outputOf(await site.apply({ bill }))
      await site.until('bill-0', ({ state }) => state === 'scheduled')
      outputOf(await site.keeper('restart', 'bill-0'))
      await expect.poll(tried, eventually).toBe('x\nx\n')
      await site.until('bill-0', ({ reason }) => reason.startsWith('runs at'))
      expect(await tried()).toBe('x\nx\n')
      if (older === 'keepers') expect((await site.keeper('runs')).stderr).toContain('E_UNSUPPORTED')
      else
        expect(await site.client.call('deploy', 'Runs', {})).toMatchObject({
          runs: [{ result: 'succeeded', attempts: 2, host: 'h1' }],
        })
    })
  },
  [lastReleaseBefore(sinceVersion.jobRuns)],
)
