import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { noCertificates } from '../harness/certificates.js'
import { keeperCommand } from '../harness/command-line.js'
import { until } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'
import { World } from './world.js'

describe.skipIf(noCertificates())('what stops a change before the first wave', () => {
  let world: World
  let good = 0
  const rest = { waves: ['a', 'b'] }
  const current = ['--site', 'a,b,c']
  const apply = (...more) => world.run('apply', world.dir, '--source', 'config', ...current, ...more)
  const live = () => Promise.all(['a', 'b', 'c'].map((name) => world.site(name).live()))
  const clusterOf = async (name) => JSON.parse(await world.site(name).command('status', '--output', 'json')).clusterId
  const refusals = (name) =>
    world
      .site(name)
      .cluster.process('n1')
      .errorOutput.match(/refused/g)?.length ?? 0

  async function expectStop(code, text, ...more) {
    await world.write({ max: 13 })
    const ended = await apply(...more)
    expect({ code: ended.code, text: ended.stdout + ended.stderr }).toMatchObject({
      code,
      text: expect.stringMatching(text),
    })
    expect(await live()).toEqual([good, good, good])
  }

  beforeAll(async () => {
    world = await World.begin({ a: {}, b: {}, c: {} }, rest)
  })
  beforeEach(async () => {
    await world.writeSites({}, rest)
    await world.write({ max: ++good })
    expect((await apply()).code).toBe(0)
  })
  afterAll(() => world?.end())

  test('two names for one keeper cluster', async () => {
    await world.writeSites({ c: { endpoints: world.site('b').endpoints } }, rest)
    await expectStop(2, /keeper-sites.yaml:\d+: sites.c.endpoints: b has .* too/)
    await writeFile(join(world.folder, 'copy'), world.site('b').tokens.ops)
    await world.writeSites({ c: { endpoints: world.site('b').cluster.endpoints, tokenFile: 'copy' } }, rest)
    await expectStop(2, /leads to the cluster \w+, which is the site [bc] \(E_WRONG_SITE\)/)
  })

  test('endpoints that lead to another cluster, which never gets the token', async () => {
    const before = refusals('b')
    const [own, other] = [world.site('c').endpoints, world.site('b').cluster.endpoints]
    const clusterId = await clusterOf('c')
    for (const endpoints of [other, [...own, ...other]]) {
      await world.writeSites({ c: { endpoints, clusterId } }, rest)
      await expectStop(2, /^c .*E_WRONG_SITE/m)
    }
    await world.writeSites({ c: { endpoints: other, clusterId } }, rest)
    expect(await world.run('ps', '--site', 'c')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(`its clusterId is ${clusterId}`),
    })
    // A site without an id of its own is refused at a cluster that the file names.
    await world.writeSites({ b: { clusterId: await clusterOf('b') }, c: { endpoints: other } }, rest)
    expect(await world.run('ps', '--site', 'c')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('which is the site b'),
    })
    // Without any id, the token tells which entry is wrong.
    for (const endpoints of [other, [...own, ...other]]) {
      await world.writeSites({ c: { endpoints } }, rest)
      await expectStop(2, /^c .*E_WRONG_SITE/m)
    }
    await world.writeSites({ c: { endpoints: other } }, rest)
    const render = `push/room=${join(world.folder, 'room.json')}`
    for (const command of [['ps'], ['exec', '--as', 'cluster=push,role=room', '--render', render, '--', 'true']])
      expect(await world.run('--site', 'c', ...command)).toMatchObject({
        code: 2,
        stderr: expect.stringContaining('which does not know the token of c'),
      })
    expect(refusals('b')).toBe(before)
    // The counter does see a foreign token.
    await keeperCommand(['ps'], { ...world.site('b').env, KEEPER_TOKEN: world.site('c').tokens.ops })
    await until('the refusal', () => refusals('b') > before)
  })

  test('a token that has ended at the last site', async () => {
    const token = await world.site('c').command('token', 'create', 'ops-short', '--ttl', '1s')
    await writeFile(join(world.folder, 'short'), token)
    await world.writeSites({ c: { tokenFile: 'short' } }, rest)
    await until('its end', async () => (await world.run('ps', '--site', 'c')).code !== 0)
    await expectStop(1, /^c .*E_UNAUTHENTICATED.*--skip c goes on without it/ms)
  })

  test('a token that could not take the change back, unless it is to be kept', async () => {
    await world.writeSites({ c: { tokenFile: 'c.ci' } }, rest)
    await expectStop(
      1,
      /token:ci lacks the permission undo on push\/room, which waves need to take a failed change back/,
    )
    expect((await apply('--keep')).code).toBe(0)
    expect(await world.run('undo', 'abcdefabcdef-1', ...current)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('no site has a change'),
    })
  })

  test('files that do not compile at one site', async () => {
    await writeTree(world.dir, { 'push/room@site=c.yaml': 'max: ${ref:push/none#/x}\n' })
    await expectStop(3, /room@site=c.yaml/)
    await writeTree(world.dir, { 'push/room@site=c.yaml': 'other: 1\n' })
  })

  test('a hold at the last site, and a silent site', async () => {
    await world.site('c').command('undo', 'push/room')
    await world.write({ max: 13 })
    expect(await apply()).toMatchObject({
      code: 4,
      stdout: expect.stringMatching(/^left out: push\/room · held: push\/room at c$/m),
    })
    await world.write({ max: good })
    expect((await apply('--release', 'push/room')).code).toBe(0)
    world.shape('c', { stalled: true })
    await expectStop(6, /^c +unknown: no answer in 3 s/m)
    world.links.heal()
  })

  describe('two operators', () => {
    const other = async (max, ...more) => {
      const dir = await writeTree(join(world.folder, `other-${max}`), { 'push/room.yaml': `max: ${max}\n` })
      return keeperCommand(['apply', dir, '--source', 'config', ...current, '--takeover', ...more], {
        KEEPER_SITES: world.file,
      })
    }

    // A change that concerns no process has no watch.
    beforeAll(async () => {
      await world.writeSites({}, rest)
      await world.write({ max: good })
      await apply()
      await world.populate(1)
    })

    test('the second is refused while the first change is on its way, and joins it with the same files', async () => {
      await world.write({ max: 21 })
      const first = world.start(
        'apply',
        world.dir,
        '--source',
        'config',
        ...current,
        '--watch',
        '10m',
        '--reason',
        'mine',
      )
      await until('the watch', () => first.stderr.includes('watching a'))
      expect(await other(22, '--watch', '10m')).toMatchObject({
        code: 4,
        stderr: expect.stringMatching(/another change is on its way: .*\(mine\)/),
      })
      expect(await live()).toEqual([21, good, good])
      const before = (await world.site('a').changeSets()).length
      const second = world.start('apply', world.dir, '--source', 'config', ...current)
      await until('the same watch', () => second.stderr.includes('watching a'))
      await second.kill()
      expect((await world.site('a').changeSets()).length).toBe(before)
      // A change without a watch overtakes it. The first command then stops, and takes nothing back.
      expect((await other(23)).code).toBe(0)
      expect(await first.ended()).toBe(4)
      expect(await live()).toEqual([23, 23, 23])
    })

    test('of two who begin at the same moment, one change is at all sites', async () => {
      const ended = await Promise.all([31, 32].map((max) => other(max, '--watch', '2s')))
      expect(ended.map(({ code }) => code).sort()).toEqual([0, 4])
      const winner = ended[0].code === 0 ? 31 : 32
      expect(await live()).toEqual([winner, winner, winner])
    })
  })
})

test.skipIf(noCertificates())('keeper exec refuses another cluster that has no quorum', async ({ onTestFinished }) => {
  const world = await World.begin({ a: {}, b: { members: 3 } })
  onTestFinished(() => world.end())
  const { clusterId } = JSON.parse(await world.site('a').command('status', '--output', 'json'))
  const { cluster } = world.site('b')
  await Promise.all(['n2', 'n3'].map((name) => cluster.kill(name, 'SIGKILL')))
  await world.writeSites({ a: { endpoints: [...world.site('a').endpoints, cluster.endpoints[0]], clusterId } })
  const joins = ['--as', 'cluster=push,role=room', '--render', `push/room=${join(world.folder, 'room.json')}`]
  await world.write({ max: 1 })
  await world.site('a').command('apply', world.dir, '--source', 'config')
  expect(await world.run('--site', 'a', 'exec', ...joins, '--', 'true')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(`its clusterId is ${clusterId}`),
  })
})
