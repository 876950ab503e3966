import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { noCertificates } from '../harness/certificates.js'
import { until } from '../harness/keeper-process.js'
import { World } from './world.js'

describe.skipIf(noCertificates())('the way back in waves', () => {
  let world: World
  let good = 0
  const apply = (...more) => world.run(...world.applyAll, ...more)
  async function watchedAtStaging() {
    await world.write({ max: good + 1 })
    const running = world.start(...world.applyAll, '--watch', '10m')
    await until('the watch', () => running.stderr.includes('watching staging'))
    return running
  }

  beforeAll(async () => {
    world = await World.begin({ staging: {}, bj: {} }, { waves: ['staging', 'bj'], watch: '10m' })
    await world.publish({ max: good })
    await world.populate(2)
  })
  beforeEach(async () => {
    good += 10
    await world.publish({ max: good })
  })
  afterAll(() => world?.end())

  test('a revert by two operators ends the command of the bad change, and sets no hold', async () => {
    const bad = await watchedAtStaging()
    const atBj = await world.site('bj').changeSets()
    await world.write({ max: good + 2 })
    expect(await apply('--only-revert')).toMatchObject({ code: 0, stdout: expect.stringContaining('revert no change') })
    expect(await apply()).toMatchObject({ code: 4, stderr: expect.stringContaining('keeper undo') })
    await world.write({ max: good })
    expect(await apply('--dry-run')).toMatchObject({ code: 0, stdout: expect.stringContaining('would be taken back') })
    expect(await world.live()).toEqual([good + 1, good])
    const both = await Promise.all([apply(), apply()])
    expect(both).toMatchObject([{ code: 0 }, { code: 0 }])
    expect(both.filter(({ stdout }) => stdout.includes('taken back at staging\n'))).toHaveLength(1)
    expect(await bad.ended()).toBe(5)
    await world.allHave(good)
    expect(await world.site('bj').changeSets()).toEqual(atBj)
    expect((await world.run('sites')).stdout).not.toContain('behind')
    await world.publish({ max: good + 1 })
    await world.allHave(good + 1)
  })

  test('a cure that keeps an undone line is told the line, and the option that publishes it', async () => {
    await world.publish({ max: good + 1, pool: 'wrong' })
    expect(await world.run('undo', '--site', 'all')).toMatchObject({ code: 0 })
    await world.write({ max: good + 1, pool: 'right' })
    const atOneSite = world.applyAll.map((word) => (word === 'all' ? 'bj' : word))
    const advice = /undone: push\/room.yaml:2 \(if that is right, add `--release (\S+)` to this command/
    const refused = await apply()
    for (const one of [refused, await world.run(...atOneSite)])
      expect([one.code, one.stdout + one.stderr]).toEqual([4, expect.stringMatching(advice)])
    const [, name] = advice.exec(refused.stderr)
    expect(await apply('--release', name, '--watch', '0s')).toMatchObject({ code: 0 })
    await world.allHave(good + 1)
  })

  test('after a take-back, a wait at one site fails, and an undo leaves the change before it', async () => {
    await world.write({ max: good + 1, refusedAt: 'staging' })
    expect(await apply()).toMatchObject({ code: 5 })
    const atStaging = world.applyAll.map((word) => (word === 'all' ? 'staging' : word))
    for (const format of [[], ['--output', 'json']]) {
      const { code, stdout, stderr } = await world.run(...atStaging, '--wait', ...format)
      expect([code, stdout + stderr]).toEqual([4, expect.stringMatching(/held.*push\/room/)])
    }
    const refused = { code: 1, stderr: expect.stringContaining('has gone back already') }
    expect(await world.run('undo', '--site', 'staging')).toMatchObject(refused)
    await world.site('staging').command('secret', 'put', 'unrelated', '--from-file', world.file)
    for (const site of ['staging', 'all'])
      expect(await world.run('undo', 'push/room', '--site', site)).toMatchObject(refused)
    await world.allHave(good)
  })

  test('waves say that a site has the bad files from an apply of its own', async () => {
    await world.write({ max: good + 1, refusedAt: 'staging' })
    await world.site('staging').command('apply', world.dir, '--source', 'config', '--now')
    expect(await apply()).toMatchObject({
      code: 5,
      stdout: expect.stringMatching(
        /keeper undo r\d+ --site staging\n.*live at staging by an earlier change · bj never had it/s,
      ),
    })
  })

  test('a revert takes halted waves back, and its other files go in waves', async ({ onTestFinished }) => {
    await (await watchedAtStaging()).kill()
    await world.write({ max: good }, { 'shop/cart.yaml': 'a: 1\n' })
    onTestFinished(() => rm(join(world.dir, 'shop'), { recursive: true }))
    expect(await apply('--watch', '0s')).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/taken back at staging\nchecked at 2 sites · \S+ changes shop\/cart\n/),
    })
    await world.allHave(good)
    expect(await world.site('bj').command('get', 'shop/cart#/a')).toBe('1')
  })

  test('a revert of two changes takes the waves of the second back, and then goes in waves', async () => {
    await world.publish({ max: good + 2 })
    const bad = await watchedAtStaging()
    await world.write({ max: good })
    expect(await apply('--only-revert')).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('taken back at staging'),
    })
    expect(await bad.ended()).toBe(5)
    await world.allHave(good + 2)
    await world.publish({ max: good })
    await world.allHave(good)
  })

  test('a revert drops a change that is still parked', async () => {
    await world.write({ max: good + 1 })
    const bad = world.start(...world.applyAll, '--max-affected', '10%')
    await until('the parking', () => bad.stderr.includes('keeper approve'))
    await world.write({ max: good })
    expect(await apply('--watch', '0s')).toMatchObject({ code: 0 })
    expect(await bad.ended()).toBe(4)
    await world.allHave(good)
  })

  test('waves for most processes wait for the rollout, and those for a few say that it goes on', async () => {
    const file = (steps) => ({ '_keeper/roles/push/room.yaml': `rollout: { steps: [${steps}], watch: 1h }\n` })
    await world.write({ max: good + 1 }, file('100%'))
    const most = await apply('--wait', '60%', '--watch', '0s', '--timeout', '3s')
    expect([most.code, await world.live()]).toEqual([6, [good + 1, good]])
    const few = await apply('--wait', '1', '--watch', '0s')
    expect(few).toMatchObject({ code: 0, stdout: expect.not.stringContaining('nothing tried it') })
    expect(few.stdout + few.stderr).toContain('may still go back: keeper rollout --site bj')
    expect(await world.run('undo', '--site', 'all')).toMatchObject({ code: 0 })
    await rm(join(world.dir, '_keeper/roles'), { recursive: true })
  })

  test('the revert of a change that is done is an ordinary change', async () => {
    await world.publish({ max: good + 1 })
    await world.write({ max: good })
    expect(await apply('--only-revert')).toMatchObject({ code: 0 })
    await world.allHave(good + 1)
  })

  test('a skipped site that fails takes a finished change from no other', async () => {
    await world.publish({ max: good + 1, refusedAt: 'bj' }, '--skip', 'bj')
    expect(await apply()).toMatchObject({ code: 5, stdout: expect.stringContaining('so stays at staging') })
    expect(await apply()).toMatchObject({ code: 4 })
    expect(await world.live()).toEqual([good + 1, good])
  })

  test('that holds for a secret too, and a plain rotation names the steps that it skips', async () => {
    const file = join(world.folder, 'value')
    const put = async (value, ...more) => {
      await writeFile(file, value)
      return world.run('secret', 'put', 'push/word', '--from-file', file, '--site', ...more)
    }
    const everywhere = ['all', '--watch', '0s']
    await put('one', ...everywhere)
    await world.write({}, { '_keeper/roles/push/room.yaml': 'rollout: { steps: [1], watch: 100ms }\n' })
    await world.publish({ max: good, refusedAt: '${secret:push/word}' })
    const noted = { code: 0, stderr: expect.stringContaining('--rollout sends it by the steps of push/room') }
    expect(await put('two', 'staging', '--now')).toMatchObject(noted)
    expect(await put('bj', ...everywhere, '--skip', 'bj', '--now')).toMatchObject(noted)
    expect(await put('bj', ...everywhere, '--rollout')).toMatchObject({ code: 5 })
    expect(world.sites.map(({ rooms }) => rooms[0].value.refusedAt)).toEqual(['bj', 'one'])
  })
})
