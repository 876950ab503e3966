/** The scheduler knows what the agent of a release without data folders can run. */

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { sinceVersion } from '../../keeper/src/base/cluster-versions.js'
import { Deployment } from '../harness/deployment.js'
import { lastReleaseBefore } from '../harness/older-keeper.js'
import { describeReleases, longTtlMs, outputOf } from './site.js'

const command = ['sleep', '600']

describeReleases(
  (_release, built) => {
    test('its agent gets no role with data, and gets the others', async () => {
      const site = await Deployment.begin(1)
      onTestFinished(() => site.end())
      await site.startAgent('h1', [], { KEEPER_TTL_MS: String(longTtlMs) }, built().program)
      outputOf(await site.apply({ db: { deploy: { command, data: true } }, web: { deploy: { command } } }))
      await site.until('shop/web', ({ pid }) => pid > 0)
      await site.until('shop/db', ({ reason }) => reason.includes('0.12.0'))
      expect([site.pids('db-0'), existsSync(join(site.folder, 'h1/data'))]).toEqual([[], false])
    })
  },
  [lastReleaseBefore(sinceVersion.placing)],
)
