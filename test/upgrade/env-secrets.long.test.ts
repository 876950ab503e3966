/** The newest release knows no secret in `deploy.env`. It must never start a program with the placeholder. */

import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { Deployment } from '../harness/deployment.js'
import { until } from '../harness/keeper-process.js'
import { describeReleases, newKeyFile, outputOf } from './site.js'

const roles = { api: { deploy: { command: ['sleep', '600'], env: { PASSWORD: '${secret:db}' } } } }

async function begin(keepers?: string): Promise<Deployment> {
  const folder = await mkdtemp(join(tmpdir(), 'keeper-key-'))
  const site = await Deployment.begin(1, { keepers, extra: ['--secret-key-file', await newKeyFile(folder)] })
  onTestFinished(() => site.end().then(() => rm(folder, { recursive: true })))
  await writeFile(join(folder, 'value'), 'hunter2')
  outputOf(await site.keeper('secret', 'put', 'db', '--from-file', join(folder, 'value')))
  return site
}

describeReleases((_release, built) => {
  test('its keeper refuses the role file', async () => {
    const site = await begin(built().program)
    const { code, stderr } = await site.apply(roles)
    expect([code !== 0, stderr]).toEqual([true, expect.stringContaining('a secret is not allowed in deploy')])
  })

  test('its agent gets no such instance, and does not start one from the state of a newer agent', async () => {
    const site = await begin()
    await site.startAgent('h1', [], {}, built().program)
    outputOf(await site.apply(roles))
    await site.until('api-0', ({ reason }) => reason.includes('its agent is too old for a secret in deploy.env'))
    await site.killAgent('h1', 'SIGTERM')
    await site.startAgent('h1')
    await site.until('api-0', ({ pid }) => pid > 0)

    await site.cluster.kill('n1', 'SIGKILL')
    await site.killAgent('h1', 'SIGTERM')
    await site.killAll()
    await site.startAgent('h1', [], {}, built().program)
    await until('its refusal', () =>
      site.said.includes('deploy.env may not set a secret, until this agent is upgraded'),
    )
    expect(site.pids()).toEqual([])
  })
})
