import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { noCertificates } from '../harness/certificates.js'
import { until } from '../harness/keeper-process.js'
import { World } from './world.js'

describe.skipIf(noCertificates())('the evidence of a wave', () => {
  let world: World
  const staging = () => world.site('staging')
  const applyByHand = (...more) => staging().command('apply', world.dir, '--source', 'config', '--wait', ...more)
  const harm = (some) => {
    for (const one of some)
      one.health(() => staging().rooms[0].value.max !== 2 && staging().rooms[0].value.password !== 'bad-value')
  }
  async function harmMost() {
    harm(staging().processes.slice(1))
    await until('the victims', async () => (await staging().command('ps')).match(/room-\d.*unhealthy/g)?.length >= 2)
  }
  async function failsInTheWatch(args, victims) {
    const running = world.start(...args, '--watch', '10m')
    await until('the watch', () => running.stderr.includes('watching'))
    expect(running.stderr).toContain('watching staging')
    harm(victims)
    expect(await running.ended()).toBe(5)
    return running.stdout
  }

  beforeEach(async () => {
    world = await World.begin({ staging: {}, bj: {} }, { waves: ['staging', 'bj'] })
    await world.publish({ max: 1 })
    await world.populate(3)
  })
  afterEach(() => world?.end())

  test('a site that has just got the files by hand is watched', async () => {
    await world.write({ max: 2 })
    await applyByHand()
    await failsInTheWatch(world.applyAll, staging().processes)
    expect(await world.live()).toEqual([1, 1])
  })

  test('the keepers go on watching without the command, and a second run watches nothing again', async () => {
    await world.write({ max: 2 })
    const running = world.start(...world.applyAll, '--watch', '3s')
    await until('the watch', () => running.stderr.includes('watching'))
    await running.kill()
    const second = world.start(...world.applyAll, '--watch', '10m')
    await until('the next wave', () => second.stderr.includes('watching bj'))
    expect(second.stdout).toMatch(/staging .*good since an earlier run/)
  })

  test('a site at which the role is stopped is inconclusive', async () => {
    await staging().command('stop', 'push/room', '--yes')
    await world.write({ max: 2 })
    const { code, stdout } = await world.run(...world.applyAll)
    expect([code, stdout]).toEqual([6, expect.stringMatching(/r\d+ is inconclusive, and stays: .*stopped by/)])
    expect(await world.live()).toEqual([2, 1])
  })

  test('a share does not allow for the only process that gets the change', async () => {
    await world.write({ max: 1 }, { 'push/room@instance=room-0.yaml': 'refusedAt: bj\n' })
    const { code, stdout } = await world.run(...world.applyAll, '--wait', '50%')
    expect([code, stdout]).toEqual([5, expect.stringContaining('taken back at staging, bj')])
  })

  test('the victims of those files do not count as sick before', async () => {
    await world.write({ max: 2 })
    await applyByHand('--now')
    await harmMost()
    const { code, stdout } = await world.run(...world.applyAll)
    expect(stdout).not.toContain('sick before')
    expect([code, await world.live()]).toEqual([5, [2, 1]])
  })

  test('the next commits do not carry a kept change past its victims, until one is the cure', async () => {
    await world.write({ max: 2 })
    await failsInTheWatch([...world.applyAll, '--keep'], staging().processes.slice(1))
    await world.write({ max: 2 }, { 'push/other.yaml': 'a: 1\n' })
    expect(await world.run(...world.applyAll)).toMatchObject({
      code: 5,
      stdout: expect.stringMatching(/the earlier (r\d+) is bad, and stays: .*keeper undo \1 --site staging\n/),
    })
    await world.write({ max: 2, pool: 1 })
    expect(await world.run(...world.applyAll)).toMatchObject({
      code: 6,
      stdout: expect.stringContaining('it has not cured room-1, room-2'),
    })
    expect(await world.live()).toEqual([2, 1])
    await world.publish({ max: 3 })
    await world.allHave(3)
  })

  test('a change that stays in doubt keeps only itself waiting, and a later run carries it on', async () => {
    let answer: () => void
    const answered = new Promise<void>((resolve) => {
      answer = resolve
    })
    staging().rooms[0].onUpdate(() => answered)
    await world.write({ max: 2 })
    const apply = () => world.run(...world.applyAll, '--timeout', '2s')
    expect((await apply()).code).toBe(6)
    await world.write({ max: 2 }, { 'push/gate.yaml': 'rate: 2\n' })
    const { code, stdout } = await apply()
    expect([code, stdout]).toEqual([4, expect.stringMatching(/left out: push\/room · halted: .*the rest is done/s)])
    expect([await world.site('bj').command('get', 'push/gate#/rate'), await world.live()]).toEqual(['2', [2, 1]])
    expect((await world.run('sites')).stdout).toMatch(/staging .*other files than elsewhere/)
    expect([(await apply()).code, await world.live()]).toEqual([6, [2, 1]])
    answer()
    expect([(await apply()).code, await world.live()]).toEqual([0, [2, 2]])
    expect((await world.run('sites')).stdout).not.toContain('other files')
  })

  test('a sick process of another role keeps no hold from ending', async () => {
    const roleFile = { '_keeper/roles/push/sick.yaml': 'deploy: { command: [/bin/false], count: 1 }\n' }
    await world.write({ max: 1 }, roleFile)
    for (const site of world.sites) await site.command('apply', world.dir, '--source', 'config')
    await world.write({ max: 2 }, roleFile)
    const apply = () => world.run(...world.applyAll, '--timeout', '3s')
    expect((await apply()).code).toBe(0)
    await world.run('undo', '--site', 'all')
    await world.write({ max: 1 }, roleFile)
    expect([(await apply()).code, (await world.run('sites')).stdout]).toEqual([0, expect.not.stringContaining('held')])
  })

  test('a good change passes that site, and a rerun does not watch it again', async () => {
    await world.write({ max: 2 })
    await applyByHand()
    expect(await world.publish({ max: 2 }, '--watch', '2s')).toMatch(/staging +has it already/)
    expect(await world.run(...world.applyAll, '--watch', '10m')).toMatchObject({ code: 0 })
    await world.allHave(2)
  })

  test('waves judge a secret that a site has just got by hand', async () => {
    const file = join(world.folder, 'password')
    async function secret(action, value, ...more) {
      await writeFile(file, value)
      return world.run('secret', action, 'push/password', '--from-file', file, ...more)
    }
    const passwords = () => [...new Set(world.sites.flatMap(({ rooms }) => rooms.map(({ value }) => value.password)))]
    await secret('put', 'first-value', '--site', 'all')
    await world.publish({ max: 1, password: `\${secret:push/password}` })
    await world.write({}, { '_keeper/roles/push/room.yaml': 'rollout: { steps: [100%], watch: 1s }' })
    await world.publish({ max: 1, password: `\${secret:push/password}` })
    await secret('rotate', 'good-value', '--site', 'all', '--now')
    await secret('rotate', 'bad-value', '--site', 'staging', '--wait', '--now')
    await harmMost()
    expect(await secret('rotate', 'bad-value', '--site', 'all', '--rollout')).toMatchObject({ code: 5 })
    await expect.poll(passwords).toEqual(['good-value'])
    expect(await world.run('undo', 'push/password', '--site', 'all', '--yes')).toMatchObject({ code: 1 })
  })

  test('an undo by hand at that site stops the waves', async () => {
    await world.write({ max: 2 })
    await applyByHand()
    const running = world.start(...world.applyAll, '--watch', '10m')
    await until('the watch', () => running.stderr.includes('watching'))
    await staging().command('undo')
    expect(await running.ended()).toBe(5)
    expect(running.stdout).toMatch(/taken back at staging · bj never had it\n$/)
    await world.allHave(1)
  })

  test('a share does not allow for a whole role that the change breaks', async () => {
    const write = (max) => world.write({ max }, { 'push/gate.yaml': `max: ${max}\n` })
    await write(1)
    await world.run(...world.applyAll)
    const gates = await Promise.all(['gate-0', 'gate-1'].map((name) => staging().joinAs('gate', name)))
    for (const gate of gates) await gate.config('push/gate')
    await staging().join('room-3')
    const sick = await staging().join('sick')
    sick.health(() => false)
    await until('the sickness', async () => /sick.*unhealthy/.test(await staging().command('ps')))
    await write(2)
    expect(await failsInTheWatch([...world.applyAll, '--wait', '51%'], gates)).not.toContain('not every process')
    expect(await world.live()).toEqual([1, 1])
  })
})
