import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { noCertificates } from '../harness/certificates.js'
import { keeperCommand, keeperProcess } from '../harness/command-line.js'
import { until } from '../harness/keeper-process.js'
import { onTerminal } from '../harness/terminal.js'
import { jsonLines, World } from './world.js'

describe.skipIf(noCertificates())('commands at three sites', () => {
  let world: World
  const sitesIn = async (...args) =>
    jsonLines(await world.run(...args, '--site', 'all', '--output', 'json')).map(({ site }) => site)

  beforeAll(async () => {
    world = await World.begin({ staging: {}, bj: {}, sh: {} })
    await world.write({ max: 1 }, { 'push/room@site=sh.yaml': 'max: 7\n' })
    await world.publish({ max: 1 })
    await world.populate(1)
  })
  afterAll(() => world?.end())

  test('--site takes the site’s credentials, and none from the variables', async () => {
    const env = {
      KEEPER_SITES: world.file,
      KEEPER_ENDPOINTS: '127.0.0.1:1',
      KEEPER_TOKEN: 'kpr_other',
      KEEPER_CERT: '/nowhere',
    }
    expect(await keeperCommand(['get', 'push/room#/max', '--site', 'sh'], env)).toMatchObject({
      code: 0,
      stdout: '7\n',
    })
    expect(await keeperCommand(['get', 'push/room#/max'], { ...env, KEEPER_SITE: 'bj' })).toMatchObject({
      stdout: '1\n',
    })
    expect(await world.run('token', 'list', '--site', 'bj')).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('ops'),
    })
  })

  test('a command finds the file above its folder, and a token in a variable', async () => {
    await world.writeSites({ sh: { tokenFile: undefined, tokenEnv: 'SH_TOKEN' } })
    const run = (env) =>
      keeperProcess(
        ['get', 'push/room#/max', '--site', 'sh'],
        { ...env, KEEPER_STATE_DIR: world.folder },
        undefined,
        join(world.dir, 'push'),
      )
    expect(await run({ SH_TOKEN: world.site('sh').tokens.ops })).toMatchObject({ code: 0, stdout: '7\n' })
    expect(await run({})).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('SH_TOKEN: that variable is empty or not set'),
    })
    await world.writeSites({})
  })

  test('keeper exec joins with the site’s token', async () => {
    const file = join(world.folder, 'room.json')
    const args = [
      'exec',
      '--site',
      'sh',
      '--as',
      'cluster=push,role=room,instance=x',
      '--render',
      `push/room=${file}`,
      '--',
      'true',
    ]
    expect(
      await keeperProcess(args, {
        KEEPER_SITES: world.file,
        KEEPER_TOKEN: 'kpr_other',
        KEEPER_STATE_DIR: world.folder,
      }),
    ).toMatchObject({ code: 0 })
    expect(JSON.parse(await readFile(file, 'utf8')).max).toBe(7)
  })

  test('equal values are shown once', async () => {
    expect((await world.run('get', 'push/room#/max', '--site', 'all')).stdout).toMatch(
      /^SITE +VALUE\nstaging,bj +1\nsh +7\n$/,
    )
    expect((await world.run('get', 'push/room#/max', '--site', 'bj,staging')).stdout).toMatch(/\nstaging,bj +1\n$/)
  })

  test.each([['status'], ['ps'], ['ledger'], ['get', 'push/room'], ['history', 'push/room'], ['events']])(
    '%s has a column SITE, and its JSON a field site',
    async (...args) => {
      expect(await world.run(...args, '--site', 'all')).toMatchObject({
        code: 0,
        stdout: expect.stringMatching(/^SITE /m),
      })
      expect([...new Set(await sitesIn(...args))].sort()).toEqual(['bj', 'sh', 'staging'])
    },
  )

  test.each([['rollout'], ['host', 'list'], ['pending']])('%s says once that no site has any', async (...args) => {
    expect(await world.run(...args, '--site', 'all')).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/^all +no /m),
    })
  })

  test('events --follow prints the news of each site', async () => {
    const following = world.start('events', '--follow', '--last', '1', '--site', 'all')
    await following.says('staging ')
    await world.site('bj').command('control', 'pause', '--reason', 'a look')
    await until('the event', () => /^bj .*a look/m.test(following.stdout))
    await world.site('bj').command('control', 'resume')
    following.signal('SIGINT')
    expect(await following.ended()).toBe(0)
  })

  test('the plan is shown once, and then where a site differs', async () => {
    await world.write({ max: 2 })
    const plan = (...more) => world.run('plan', world.dir, '--source', 'config', '--site', 'all', ...more)
    const { code, stdout } = await plan()
    expect(code).toBe(0)
    expect(stdout.match(/max 1 → 2/g)).toHaveLength(1)
    expect(stdout).toMatch(/differ between sites\n~ push\/room {2}only at staging,bj\n.*max 1 → 2/)
    expect(stdout).toMatch(/^sh +on r\d+: 1 changed · 0 of/m)
    expect((await plan('--output', 'markdown')).stdout).toMatch(/^### Plan of .* at 3 sites/)
    expect((await plan('--check')).code).toBe(1)
    expect(await plan('--out', 'plan')).toMatchObject({ code: 2 })
  })

  test('keeper sites shows a site that was left out as behind, until it catches up', async () => {
    await world.publish({ max: 2 }, '--skip', 'bj', '--reason', 'more rooms')
    const { code, stdout } = await world.run('sites')
    expect(code).toBe(0)
    expect(stdout).toMatch(/^SITE +KEEPERS +PROCESSES +PROBLEMS +SOURCE access +SOURCE config +VERSION\n/)
    expect(stdout).toMatch(/^bj +1\/1 +1 +\d .* ago +1 change behind/m)
    expect(stdout.match(/behind/g)).toHaveLength(1)
    expect(stdout).toMatch(/: more rooms\n {2}live at staging, sh · bj never had it/)
    await world.publish({ max: 2 })
    expect((await world.run('sites')).stdout).not.toMatch(/behind|never had it/)
  })

  test('the advice of a command names its site', async () => {
    await world.site('bj').command('undo', 'push/room')
    expect((await world.run('status', '--site', 'all')).stdout).toMatch(/^bj .*keeper release push\/room --site bj$/m)
    expect((await world.run('release', 'push/room', '--site', 'all')).stdout).toMatch(/^bj +push\/room released/m)
  })

  test('other commands refuse several sites, but KEEPER_SITE does not concern a local one', async () => {
    for (const args of [
      ['logs', 'room-0'],
      ['secret', 'rotate'],
      ['check', world.dir],
    ])
      expect(await world.run(...args, '--site', 'all')).toMatchObject({
        code: 2,
        stderr: expect.stringContaining('name one'),
      })
    expect(await keeperCommand(['check', world.dir], { KEEPER_SITE: 'all' })).toMatchObject({ code: 0 })
    expect(await world.run('ps', '--site', 'bk')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('only staging, bj, sh'),
    })
    expect(await world.run('ps', '--site', 'bj', '--token-file', 'x')).toMatchObject({ code: 2 })
    expect(await world.run('apply', world.dir, '--site', 'bj', '--keep')).toMatchObject({ code: 2 })
  })

  test('a silent site is unknown, and the others are printed before it is given up', async () => {
    world.shape('bj', { stalled: true })
    const asking = world.start('ps', '--site', 'all')
    await asking.says('staging  room-0')
    expect(asking.stdout).not.toContain('unknown')
    expect(await asking.ended()).toBe(6)
    expect(asking.stdout).toMatch(/^bj +unknown: no answer in 3 s$/m)
    expect(jsonLines(await world.run('sites', '--output', 'json'))).toContainEqual(
      expect.objectContaining({ site: 'bj', unknown: true }),
    )
    const { code, shown } = await onTerminal(['status', '--site', 'all'], { KEEPER_SITES: world.file, NO_COLOR: '1' })
    expect(code).toBe(6)
    expect(shown).toMatch(/^.*UNKNOWN:? at bj/)
    expect(shown).toMatch(/^site bj · UNKNOWN.*\n {2}no answer in 3 s/m)
    world.links.heal()
  })
})
