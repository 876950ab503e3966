import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { Deployment } from '../harness/deployment.js'
import { releases } from '../harness/older-keeper.js'
import { describeReleases, outputOf } from './site.js'

const command = ['sleep', '600']

describeReleases((_release, built) => {
  test('its agent gets no role with data, and gets the others', async () => {
    const site = await Deployment.begin(1)
    onTestFinished(() => site.end())
    await site.startAgent('h1', [], {}, built().program)
    outputOf(await site.apply({ db: { deploy: { command, data: true } }, web: { deploy: { command } } }))
    await site.until('shop/web', ({ pid }) => pid > 0)
    await site.until('shop/db', ({ reason }) => reason.includes('0.6.0'))
    expect([site.pids('db-0'), existsSync(join(site.folder, 'h1/data'))]).toEqual([[], false])
  })
}, releases.slice(-1))
