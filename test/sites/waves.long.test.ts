import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { argumentsOf, blocksFor } from '../docs/tested-blocks.js'
import { noCertificates } from '../harness/certificates.js'
import { until } from '../harness/keeper-process.js'
import { jsonLines, World } from './world.js'

const waves = ['staging', 'bj', 'sh']
const guide = blocksFor('docs/operating/sites.md', import.meta.filename)
const [, undoEverywhere, releaseEverywhere] = argumentsOf(guide)
const rollout = { '_keeper/roles/push/room.yaml': 'rollout: { steps: [1, 100%], watch: 200ms }\n' }

describe.skipIf(noCertificates())('a change in waves', () => {
  let world: World
  let good = 0
  const apply = (...more) => world.run(...world.applyAll, ...more)
  const idIn = (text) => /[0-9a-f]{12}-\d+/.exec(text)?.[0]
  const having = async (id) => {
    const all = await Promise.all(
      world.sites.map(async (site) => (await site.changeSets()).some((set) => set.id === id) && site.name),
    )
    return all.filter(Boolean)
  }

  beforeAll(async () => {
    world = await World.begin({ staging: {}, bj: {}, sh: {}, gz: {} }, { waves })
    await world.publish({ max: good })
    await world.populate(2)
  })
  // The revert of a failed change ends its holds.
  beforeEach(async () => {
    await world.publish({ max: good })
    good += 100
    await world.publish({ max: good })
  })
  afterAll(() => world?.end())

  test('reaches the sites in order, under one id, and a second run changes nothing', async () => {
    await world.write({ max: ++good })
    const [command] = argumentsOf(guide, { './config': world.dir })
    const { code, stdout } = await world.run(...command, '--watch', '1s')
    expect(code).toBe(0)
    expect(stdout).toMatch(
      /^checked at 4 sites.*\nwave 1 {2}staging {2}r\d+ {2}2\/2 applied · good for 1 s\nwave 2 {2}bj /,
    )
    const newest = await Promise.all(world.sites.map(async (site) => (await site.changeSets())[0]))
    expect(newest.map(({ id }) => id)).toEqual(Array(4).fill(idIn(stdout)))
    for (const at of [1, 2, 3]) expect(newest[at].wallMs - newest[at - 1].wallMs).toBeGreaterThanOrEqual(1_000)
    expect(jsonLines(await apply('--output', 'json')).at(-1)).toMatchObject({ result: 'done', changeSet: idIn(stdout) })
    expect(await Promise.all(world.sites.map(async (site) => (await site.changeSets())[0]))).toEqual(newest)
  })

  test('reaches every site in another namespace, where keepers give no verdict', async () => {
    await world.publish({ max: 1 }, '--namespace', 'other')
    expect(await world.run('get', 'push/room#/max', '--site', 'all', '--namespace', 'other')).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/^all +1$/m),
    })
  })

  test('that the third wave refuses reaches no later site, and is back and held at the earlier ones', async () => {
    await world.write({ max: 13, refusedAt: 'sh' })
    const { code, stdout } = await apply()
    expect(code).toBe(5)
    expect(stdout).toMatch(/wave 3 {2}sh .*not enough memory.*\ntaken back at staging, bj, sh · gz never had it\n$/s)
    await world.allHave(good)
    expect(await having(idIn(stdout))).toEqual(['staging', 'bj', 'sh'])
    expect(await world.site('staging').command('status')).toContain('held by undo')
    expect(await apply()).toMatchObject({ code: 4, stdout: expect.stringContaining('E_HELD') })
    // Without the held config, another change would pass the first waves, and bring the bad one to gz.
    await world.write({ max: 13, refusedAt: 'sh' }, { 'push/gate.yaml': 'a: 1\n' })
    expect((await apply()).code).toBe(4)
    await rm(join(world.dir, 'push/gate.yaml'))
  })

  test('is tried again under a new id after a release, and --keep leaves it', async () => {
    await world.write({ max: 14, refusedAt: 'bj' })
    const first = await apply()
    expect((await world.run(...releaseEverywhere)).code).toBe(0)
    const second = await apply('--keep')
    expect([first.code, second.code]).toEqual([5, 5])
    expect(idIn(second.stdout)).toBe(idIn(first.stdout).replace(/1$/, '2'))
    expect(second.stdout).toContain('live at staging, bj · sh, gz never had it')
    expect(await world.live()).toEqual([14, 14, good, good])
    // The newest change of sh and gz is an older one, which must stay.
    const undone = await world.run('undo', '--site', 'all', '--wait')
    expect(undone).toMatchObject({ code: 0, stdout: expect.stringMatching(/^sh,gz +never had this change/m) })
    await world.allHave(good)
    expect(await world.run('undo', '--site', 'all')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('--yes'),
    })
    expect(await world.run('undo', idIn(second.stdout), '--site', 'all')).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('taken back already'),
    })
    expect(await world.run('undo', 'r12', '--site', 'all')).toMatchObject({ code: 2 })
    expect(await world.live()).toEqual([good, good, good, good])
  })

  test('stays at all sites if its role has `takeBack: false`, also in a second run', async ({ onTestFinished }) => {
    onTestFinished(() => rm(join(world.dir, '_keeper/roles'), { recursive: true }))
    await world.write({ max: good }, { '_keeper/roles/push/room.yaml': 'takeBack: false\n' })
    await world.publish({ max: good })
    await world.write({ max: 22, refusedAt: 'bj' })
    const stays = { code: 5, stdout: expect.stringMatching(/r\d+ is bad, and stays: .*\nlive at staging, bj · sh/s) }
    expect([await apply(), await apply()]).toMatchObject([stays, stays])
    expect(await world.live()).toEqual([22, 22, good, good])
  })

  test('is taken back without approval, also if that removes a config which processes hold', async () => {
    await world.write(
      { max: 15, refusedAt: 'bj' },
      {
        'push/room/extra.yaml': 'a: 1\n',
        '_keeper/settings.yaml': 'audiences: { push/room/extra: { cluster: push } }\n',
      },
    )
    expect(await apply()).toMatchObject({ code: 5, stdout: expect.stringContaining('taken back at staging, bj') })
    for (const path of ['push/room', '_keeper/settings.yaml']) await rm(join(world.dir, path), { recursive: true })
  })

  test('is corrected without a flag after its take-back, as a rollout is', async () => {
    await world.write({ max: ++good, refusedAt: 'bj' })
    expect((await apply()).code).toBe(5)
    await world.write({ max: ++good })
    expect((await apply()).code).toBe(0)
    await world.allHave(good)
  })

  test('says so if a process does not take the values from before', async ({ onTestFinished }) => {
    let isStubborn = false
    const stubborn = await world.site('staging').join('stubborn', ({ max }) => {
      isStubborn ||= max === 20
      return isStubborn && max !== 20
    })
    world.site('staging').rooms.pop()
    onTestFinished(() => stubborn.leave())
    await world.write({ max: 20, refusedAt: 'bj' })
    const last = /but not every process has the values from before: keeper ledger --site staging\n$/
    expect(await apply()).toMatchObject({ code: 5, stdout: expect.stringMatching(last) })
  })

  describe('during which a program crashes that is not started again, so that no problem opens', () => {
    // Each has its own name, because an instance that has just crashed was sick before the next change.
    let crashes = 0

    /** Runs the command while a reader of push/room at staging crashes. */
    async function withCrash(...command) {
      const [file, crash] = [join(world.folder, 'room.json'), join(world.folder, 'crash')]
      await rm(crash, { force: true })
      const script = `while [ ! -e '${crash}' ]; do sleep 0.1; done; exit 139`
      const identity = ['--site', 'staging', '--as', `cluster=push,role=room,instance=edge-${++crashes}`]
      const exec = world.start(
        'exec',
        ...identity,
        '--render',
        `push/room=${file}`,
        '--on-change',
        'reread',
        '--',
        'sh',
        '-c',
        script,
      )
      await until('the program', async () =>
        /edge-\d .*(written|applied)/.test(await world.site('staging').command('ledger')),
      )
      const running = world.start(...command, '--watch', '5s')
      await until('the watch', () => running.stderr.includes('watching staging'))
      await writeFile(crash, '')
      expect(await exec.ended()).toBe(139)
      return { code: await running.ended(), stdout: running.stdout }
    }

    const failed = {
      code: 5,
      stdout: expect.stringMatching(
        /push\/room: edge-\d: has ended and is not back: .*139.*\ntaken back at staging · bj, sh, gz never/s,
      ),
    }

    test.for([
      ['at once', {}],
      ['by a rollout', rollout],
    ])('fails if the program has got a changed config %s', async ([, files], { onTestFinished }) => {
      await world.write({ max: good }, files)
      onTestFinished(() => rm(join(world.dir, '_keeper/roles'), { recursive: true, force: true }))
      await world.publish({ max: good })
      await world.write({ max: 21 })
      expect(await withCrash(...world.applyAll)).toMatchObject(failed)
    })

    test('fails if the program has got a changed secret', async () => {
      const file = join(world.folder, 'secret.txt')
      const command = (verb) => ['secret', verb, 'push/key', '--from-file', file, '--site', 'all']
      await writeFile(file, 'one')
      expect((await world.run(...command('put'))).code).toBe(0)
      await world.publish({ max: good, refusedAt: '${secret:push/key}' })
      await writeFile(file, 'two')
      expect(await withCrash(...command('rotate'), '--rollout')).toMatchObject(failed)
    })

    test('goes on if only other processes get the change', async ({ onTestFinished }) => {
      await world.write({ max: good }, { 'push/gate.yaml': 'a: 1\n' })
      onTestFinished(() => rm(join(world.dir, 'push/gate.yaml')))
      await world.publish({ max: good })
      const gate = await world.site('staging').joinAs('gate', 'gate-1')
      onTestFinished(() => gate.leave())
      await gate.config('push/gate')
      await world.write({ max: good }, { 'push/gate.yaml': 'a: 2\n' })
      expect(await withCrash(...world.applyAll)).toMatchObject({ code: 0 })
    })
  })

  test('waits for the approval of a parked change set, and fails at its rejection', async () => {
    await world.write({ max: 17 })
    const running = world.start(...world.applyAll, '--max-affected', '10%')
    await until('staging', () => running.stderr.includes('--site staging'))
    const id = idIn(running.stdout)
    await world.site('staging').command('approve', id)
    await until('bj', () => running.stderr.includes(`keeper reject ${id} --site bj`))
    await world.site('bj').command('reject', id, '--reason', 'not before the weekend')
    expect(await running.ended()).toBe(5)
    expect(running.stdout).toMatch(
      /not before the weekend\ntaken back at staging · rejected at bj · sh, gz never had it/,
    )
    await world.allHave(good)
  })

  test('ends when somebody undoes it everywhere meanwhile, and is then not left parked', async () => {
    await world.write({ max: 18 })
    const running = world.start(...world.applyAll, '--max-affected', '10%')
    await until('staging', () => running.stderr.includes('--site staging'))
    await world.site('staging').command('approve', idIn(running.stdout))
    await until('bj', () => running.stderr.includes('--site bj'))
    expect((await world.run(...undoEverywhere)).code).toBe(0)
    expect(await running.ended()).toBe(5)
    expect(await world.site('bj').command('pending')).toContain('rejected by')
    await world.allHave(good)
  })

  test('waits for each rollout, and follows one that goes back by itself', async () => {
    await world.write({ max: good }, rollout)
    expect((await apply()).code).toBe(0)
    await world.write({ max: 19, refusedAt: 'bj' })
    const { code, stdout } = await apply()
    expect(code).toBe(5)
    expect(stdout).toMatch(/wave 2 {2}bj +r\d+ went back: .*not enough memory/)
    await world.allHave(good)
    await world.write({ max: ++good })
    expect(await apply()).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/wave 2 {2}bj +r\d+ {2}2\/2 applied.*\nwave 3 /),
    })
    await world.allHave(good)
    await rm(join(world.dir, '_keeper/roles'), { recursive: true })
  })

  describe('of a secret', () => {
    const secret = async (verb, value, ...more) => {
      const file = join(world.folder, 'secret.txt')
      await writeFile(file, value)
      return world.run('secret', verb, 'push/word', '--from-file', file, '--site', 'all', ...more)
    }
    const inProcesses = () => world.sites.map(({ rooms }) => rooms[1].value.refusedAt)

    test('must be at every site before a config names it, rotates in waves, and goes back', async () => {
      await world.write({ max: good, refusedAt: '${secret:push/word}' })
      expect(await secret('rotate', 'one')).toMatchObject({
        code: 1,
        stdout: expect.stringContaining('there is no secret'),
      })
      expect((await secret('put', 'one', '--skip', 'gz')).code).toBe(0)
      expect(await apply()).toMatchObject({ code: 1, stdout: expect.stringMatching(/^gz .*E_SECRET_UNKNOWN/m) })
      expect((await secret('put', 'one')).code).toBe(0)
      const listed = jsonLines({ stdout: await world.site('bj').command('secret', 'list', '--output', 'json') })
      expect(listed).toContainEqual(expect.objectContaining({ name: 'push/word', version: 1 }))
      expect((await apply()).code).toBe(0)
      expect(await secret('rotate', 'sh')).toMatchObject({
        code: 5,
        stdout: expect.stringMatching(/is bad, and stays: .*live at staging, bj, sh · gz never had it/s),
      })
      expect((await world.run('undo', 'push/word', '--site', 'all')).code).toBe(0)
      await expect.poll(inProcesses).toEqual(['one', 'one', 'one', 'one'])
      await world.write({ max: good, refusedAt: '${secret:push/word}' }, rollout)
      expect((await apply()).code).toBe(0)
      expect(await secret('rotate', 'sh', '--rollout')).toMatchObject({
        code: 5,
        stdout: expect.stringContaining('taken back at staging, bj, sh · gz never had it'),
      })
      await expect.poll(inProcesses).toEqual(['one', 'one', 'one', 'one'])
      await rm(join(world.dir, '_keeper/roles'), { recursive: true })
      expect((await apply()).code).toBe(0)
      const { code, stdout } = await secret('rotate', 'two')
      expect([code, ...inProcesses()]).toEqual([0, 'two', 'two', 'two', 'two'])
      // The id says nothing about the value.
      expect(idIn(stdout).slice(0, 12)).toBe(idIn((await secret('rotate', 'three')).stdout).slice(0, 12))
      expect((await world.run('undo', 'push/word', '--site', 'all', '--wait')).code).toBe(0)
      expect(inProcesses()).toEqual(['two', 'two', 'two', 'two'])
      // A value that only some sites got comes back there.
      await secret('rotate', 'four', '--skip', 'sh,gz')
      await secret('rotate', 'five')
      expect((await world.run('undo', 'push/word', '--site', 'all')).stderr).toMatch(
        /may differ between sites.* at staging, bj; .* at sh, gz/,
      )
      expect((await world.run('sites')).stdout).toMatch(
        /of secret push\/word .*\n {2}live at staging, bj · sh, gz never had it/,
      )
    })
  })

  test('fails if a process becomes unhealthy during the watch, though --wait has passed', async () => {
    await world.write({ max: 16 })
    const running = world.start(...world.applyAll, '--watch', '10m')
    await until('the watch', () => running.stderr.includes('watching staging'))
    const [process] = world.site('staging').processes
    process.health(() => {
      throw new Error('its pool is empty')
    })
    expect(await running.ended()).toBe(5)
    expect(running.stdout).toMatch(/its pool is empty.*taken back at staging · bj, sh, gz never had it/s)
  })
})
