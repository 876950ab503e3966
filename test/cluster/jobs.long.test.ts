import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { Deployment } from '../harness/deployment.js'

const at = '0 0 29 2 *'
const job = (script, more = {}) => ({ stop: '1s', deploy: { at, command: ['sh', '-c', script], ...more } })

describe('jobs under a real agent', () => {
  let site: Deployment
  const file = (name) => join(site.folder, 'srv', name)
  const text = (name) => readFile(file(name), 'utf8').catch(() => '')
  const runs = async (target) =>
    (await site.keeper('runs', target, '--output', 'json')).stdout
      .split('\n')
      .filter(Boolean)
      .map((line) => JSON.parse(line))

  beforeAll(async () => {
    site = await Deployment.begin(1)
    await site.startAgent('h1')
    const applied = await site.apply({
      flaky: job('echo tried >> flaky; test -e cured', { retries: 1 }),
      hangs: job('trap "" TERM; sleep 600', { timeout: '1s', retries: 0 }),
      absent: { deploy: { at, command: ['./absent'], retries: 0 } },
      cut: job('test -e tried || { touch tried; sleep 600; }', { retries: 1 }),
      bill: job('echo began >> bill; until test -e go; do sleep 0.1; done; echo billed >> bill'),
    })
    expect(applied).toMatchObject({ code: 0 })
    await site.until('', ({ state }) => state === 'scheduled')
  })
  afterAll(() => site.end())

  test.concurrent('a run that uses up its retries is on record, and is a problem until a good run', async ({
    expect,
  }) => {
    expect((await site.keeper('runs', 'shop/flaky')).stdout).toContain('no runs yet')
    await site.keeper('restart', 'shop/flaky', '--no-wait')
    await expect
      .poll(async () => (await site.keeper('status')).stdout, { interval: 500 })
      .toContain('The job flaky-0 has failed')
    await expect.poll(() => runs('flaky-0')).toMatchObject([{ result: 'failed', attempts: 2, host: 'h1' }])
    expect((await site.keeper('ps', 'flaky-0')).stdout).toMatch(/scheduled .* its last run failed: exit code 1/)
    await writeFile(file('cured'), '')
    expect(await site.keeper('restart', 'shop/flaky')).toMatchObject({ code: 0 })
    await expect.poll(async () => (await site.keeper('status')).stdout, { interval: 500 }).not.toContain('flaky-0')
    expect((await site.keeper('runs', 'shop/flaky')).stdout).toMatch(
      /h1 +1 .* succeeded.*\n.* h1 +2 .* failed +exit code 1/,
    )
    expect((await site.keeper('runs', 'flaky-0', '-n', '1')).stdout).toContain('1 older row')
    expect(await text('flaky')).toBe('tried\n'.repeat(3))
  })

  test.concurrent('the timeout ends a job that ignores SIGTERM', async ({ expect }) => {
    await site.keeper('restart', 'shop/hangs', '--no-wait')
    await expect.poll(() => runs('shop/hangs')).toMatchObject([{ result: 'timed-out', attempts: 1 }])
    expect(site.pids('hangs-0')).toEqual([])
  })

  test.concurrent('`restart` fails for a job that cannot start', async ({ expect }) => {
    expect(await site.keeper('restart', 'shop/absent')).toMatchObject({
      code: 5,
      stderr: expect.stringContaining('no such command'),
    })
    await expect.poll(() => runs('shop/absent')).toMatchObject([{ result: 'failed', attempts: 1 }])
  })

  test('a job that ends while no agent runs is not repeated', async () => {
    await site.keeper('restart', 'shop/bill', '--no-wait')
    await expect.poll(() => text('bill')).toBe('began\n')
    await site.killAgent('h1', 'SIGTERM')
    await writeFile(file('go'), '')
    await expect.poll(() => text('bill')).toContain('billed')
    await site.startAgent('h1')
    await site.until('bill-0', ({ state }) => state === 'scheduled')
    expect([await text('bill'), await runs('shop/bill')]).toMatchObject([
      'began\nbilled\n',
      [{ attempts: 1, result: 'succeeded' }],
    ])
  })

  test('a run that a shutdown has cut is retried when its host is back', async () => {
    await site.keeper('restart', 'shop/cut')
    await expect.poll(() => existsSync(file('tried'))).toBe(true)
    await site.keeper('agent', 'shutdown', '--data-dir', join(site.folder, 'h1'))
    await site.killAgent('h1', 'SIGTERM')
    await site.startAgent('h1')
    await expect.poll(() => runs('shop/cut')).toMatchObject([{ result: 'succeeded', attempts: 2 }])
  })

  test('wrong input names its cause', async () => {
    expect((await site.keeper('runs', 'shop/nothing')).stderr).toContain('there is no job shop/nothing')
    expect((await site.keeper('runs', '-n', '0')).stderr).toContain('--limit: expected')
    const { stdout, stderr } = await site.apply({ web: { deploy: { command: ['true'], retries: 0 } } })
    expect(stdout + stderr).toContain('retries is about a job: add deploy.at')
  })
})
