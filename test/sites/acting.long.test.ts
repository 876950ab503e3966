/** `stop`, `start`, `restart` and `token revoke` at several sites. */

import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { stringify } from 'yaml'
import { keeperCommand } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { until } from '../harness/keeper-process.js'
import { RunningCommand } from '../harness/running-command.js'
import { onTerminal } from '../harness/terminal.js'
import { jsonLines } from './world.js'

const program = `import { Keeper } from '@keeper/sdk'
  const keeper = await Keeper.join()
  keeper.run({})`

describe('sites with agents', () => {
  let a: Deployment
  let b: Deployment
  let c: Deployment
  const env = () => ({ KEEPER_SITES: join(a.folder, 'keeper-sites.yaml') })
  const run = (...args) => keeperCommand([...args, '--site', 'all'], env())
  const pids = async (site) => (await site.placements('shop/web')).map(({ pid }) => pid)
  const writeSites = (ofC = {}) => {
    const entry = ({ cluster }) => ({ endpoints: cluster.endpoints })
    const sites = { a: entry(a), b: entry(b), c: { ...entry(c), ...ofC } }
    return writeFile(env().KEEPER_SITES, stringify({ sites, waves: ['b', 'a'], watch: '0s' }))
  }

  beforeAll(async () => {
    a = await Deployment.begin(1, { extra: ['--label', 'site=a'] })
    b = await Deployment.begin(1, { extra: ['--label', 'site=bj'] })
    c = await Deployment.begin(1)
    await writeSites()
    await Promise.all([a.startAgent('h1'), b.startAgent('h1', ['--label', 'site=b'])])
    const deploy = async (site, count) => {
      await writeFile(join(site.folder, 'srv/web.mjs'), program)
      await site.apply({ web: { deploy: { count, command: [process.execPath, 'web.mjs'] } } })
      await site.until('shop/web')
    }
    await Promise.all([deploy(a, 2), deploy(b, 1)])
  })
  afterAll(() => Promise.all([a, b, c].map((site) => site?.end())))

  test('keeper sites warns of keepers and agents without the label of their site', async () => {
    const { code, stdout } = await run('sites')
    expect(code).toBe(0)
    expect(stdout.match(/^warning .*/gm)).toEqual([
      expect.stringMatching(/a: the agents of h1 lack the label site=a: .*--label site=a$/),
      expect.stringMatching(/b: its keepers have site=bj in place of site=b.*--label site=b, or correct the entry$/),
      expect.stringMatching(/c: its keepers lack the label site=c/),
    ])
  })

  test('a stop asks once with the counts, and a site without the role is no failure', async () => {
    const question = 'Stop 3 processes (shop/web): 2 at a, 1 at b, 0 at c?'
    expect(await run('stop', 'shop/web')).toMatchObject({ code: 2, stderr: expect.stringContaining(question) })
    const args = ['stop', 'shop/web', '--wait', '--site', 'all']
    const { code, shown } = await onTerminal(args, env(), { prompt: question, typed: 'y\n' })
    expect(code, shown).toBe(0)
    expect(shown).toContain('`keeper start shop/web --site all`')
    expect(shown).toMatch(/^c +has no process of shop\/web/m)
    expect([...a.pids(), ...b.pids()]).toEqual([])

    expect(jsonLines(await run('start', 'shop/web', '--output', 'json'))).toMatchObject([
      { site: 'a', stopped: false },
      { site: 'b', stopped: false },
      { site: 'c', state: 'absent' },
    ])
    await Promise.all([a.until('shop/web'), b.until('shop/web')])
  })

  test.each([['stop'], ['start'], ['restart'], ['token', 'revoke']])('%s fails if no site has it', async (...args) => {
    expect(await run(...args, 'nobody')).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/there is no .*nobody.* at a, b, c/),
    })
  })

  test('a restart goes by the waves of the file', async () => {
    const before = [...(await pids(a)), ...(await pids(b))]
    const { code, stdout, stderr } = await run('restart', 'shop/web', '--yes')
    expect(code, stdout + stderr).toBe(0)
    expect(stdout).toMatch(/WAVE 1\nb .*has restarted\n.*WAVE 2\na .*has restarted/s)
    expect([...(await pids(a)), ...(await pids(b))].filter((pid) => before.includes(pid))).toEqual([])
  })

  test('a process that exits twice during the watch stops the restart before the next wave', async () => {
    const before = await pids(a)
    const restart = new RunningCommand(['restart', 'shop/web', '--yes', '--watch', '10m', '--site', 'all'], env())
    try {
      await until('the watch', () => restart.stderr.includes('is watched for 10 min'))
      const [first] = await pids(b)
      process.kill(first, 'SIGKILL')
      const [{ pid }] = await b.until('web-0', (one) => one.up && one.pid !== first)
      process.kill(pid, 'SIGKILL')
      expect(await restart.ended()).toBe(5)
    } finally {
      await restart.kill()
    }
    expect(restart.stderr).toMatch(/^b: the restart is bad: shop\/web: web-0: exited twice/m)
    expect(restart.stderr).toContain('not done at a, b · to finish: keeper restart shop/web --site a,b')
    expect(await pids(a)).toEqual(before)
    await b.until('shop/web')
  })

  test('a site that is out of service keeps its token, and the command says so', async () => {
    for (const site of [a, c]) await site.keeper('token', 'create', 'li')
    await writeSites({ outOfService: 'flooded' })
    const revoked = await run('token', 'revoke', 'li', '--output', 'json')
    expect(revoked.code).toBe(0)
    expect(revoked.stderr).toContain('not done at c · when it is back: keeper token revoke li --site c')
    expect(jsonLines(revoked)).toMatchObject([
      { site: 'a', state: 'revoked' },
      { site: 'b', state: 'absent' },
      { site: 'c', outOfService: 'flooded' },
    ])
    await writeSites()
  })

  test('a silent site is not done: a stop goes on without it, and a restart needs --skip', async () => {
    await c.cluster.kill('n1', 'SIGKILL')
    const before = await pids(b)
    expect(await run('restart', 'shop/web', '--yes')).toMatchObject({
      code: 6,
      stderr: expect.stringContaining('nothing was restarted · --skip c'),
    })
    expect(await pids(b)).toEqual(before)
    expect(await run('restart', 'shop/web', '--skip', 'a,c')).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('keeper restart shop/web --site a,c'),
    })
    expect(await run('stop', 'shop/web', '--yes', '--now')).toMatchObject({
      code: 6,
      stdout: expect.stringMatching(/^c +unknown/m),
      stderr: expect.stringContaining('not done at c · to finish: keeper stop shop/web --now --site c'),
    })
    await a.until('shop/web', ({ state }) => state === 'stopped')
    expect(await run('token', 'revoke', 'li')).toMatchObject({
      code: 6,
      stderr: expect.stringContaining('to finish: keeper token revoke li --site c'),
    })
  })
})
