import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { noCertificates } from '../harness/certificates.js'
import { until } from '../harness/keeper-process.js'
import { World } from './world.js'

const waves = ['staging', 'bj', 'sh']
const GOOD = 1

describe.skipIf(noCertificates())('waves that are interrupted', () => {
  let world: World
  let bad = 100
  const writeBad = () => world.write({ max: ++bad, refusedAt: 'sh' })
  const countAt = async (name) => (await world.site(name).changeSets()).length

  beforeAll(async () => {
    world = await World.begin({ staging: {}, bj: { members: 3 }, sh: {}, gz: {} }, { waves })
    await world.publish({ max: GOOD })
    await world.populate(1)
  })
  beforeEach(() => world.publish({ max: GOOD }))
  afterAll(() => world?.end())

  /** Kills the command when it has sent `pieces` pieces to the sites. Returns how many it has sent. */
  async function killAfter(pieces) {
    const running = world.start(...world.applyAll)
    let sent = 0
    world.links.onPiece = () => ++sent === pieces && running.signal('SIGKILL')
    await running.ended()
    world.links.onPiece = undefined
    return sent
  }

  /** Kills the command when it has undone the change at bj, and not at staging. */
  async function killInTakeBack() {
    // The whole take-back follows within moments of the refusal at sh, so a process there stalls the link.
    const witness = await world.site('sh').join('witness', ({ max }) => {
      if (max === bad) world.shape('staging', { stalled: true })
      return false
    })
    world.site('sh').rooms.pop()
    const running = world.start(...world.applyAll, '--watch', '1s')
    await running.says('wave 2')
    await until('the undo at bj', async () => (await world.site('bj').live()) === GOOD)
    running.signal('SIGKILL')
    await running.ended()
    await witness.leave()
    world.links.reset()
    world.links.heal()
  }

  test('end a take-back that one site has missed', async () => {
    await writeBad()
    await killInTakeBack()
    expect(await world.site('staging').live()).toBe(bad)
    expect(await world.run(...world.applyAll)).toMatchObject({
      code: 5,
      stdout: expect.stringContaining('taken back at staging, bj, sh · gz never had it'),
    })
    await world.allHave(GOOD)
  })

  test('name the stragglers of a site that the first run has undone', async ({ onTestFinished }) => {
    await writeBad()
    let isStubborn = false
    const stubborn = await world.site('bj').join('stubborn', ({ max }) => {
      isStubborn ||= max === bad
      return isStubborn && max !== bad
    })
    world.site('bj').rooms.pop()
    onTestFinished(() => stubborn.leave())
    await killInTakeBack()
    expect(await world.run(...world.applyAll)).toMatchObject({
      code: 5,
      stdout: expect.stringContaining('but not every process has the values from before: keeper ledger --site bj\n'),
    })
  })

  test('continue after Ctrl-C with the wave that was watched', async () => {
    await world.write({ max: 2 })
    const before = await countAt('staging')
    const running = world.start(...world.applyAll, '--watch', '2s')
    await until('the watch', () => running.stderr.includes('watching bj'))
    running.signal('SIGINT')
    expect(await running.ended()).toBe(1)
    expect(running.stdout).toContain('live at staging, bj · sh, gz never had it\ninterrupted')
    const { code, stdout } = await world.run(...world.applyAll)
    expect({ code, stdout }).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/staging .*good since an earlier run\nwave 2 /),
    })
    expect(await countAt('staging')).toBe(before + 1)
    await world.allHave(2)
  })

  test.each(['watching staging', 'watching bj'])('go on when a leader dies while %s', async (moment) => {
    const { cluster } = world.site('bj')
    const leader = await world.site('bj').leader()
    await writeBad()
    const running = world.start(...world.applyAll, '--watch', '1s')
    await until(moment, () => running.stderr.includes(moment))
    await cluster.kill(leader, 'SIGKILL')
    expect(await running.ended(), running.stdout + running.stderr).toBe(5)
    expect(running.stdout).toContain('taken back at staging, bj, sh · gz never had it')
    await cluster.start(leader)
    await world.allHave(GOOD)
  })

  test('stop at a site that falls silent, and say what each site has', async () => {
    await world.write({ max: 3 })
    const running = world.start(...world.applyAll, '--watch', '2s')
    await until('the watch', () => running.stderr.includes('watching sh'))
    world.shape('sh', { stalled: true })
    expect(await running.ended()).toBe(6)
    expect(running.stdout).toContain(
      'live at staging, bj · gz never had it · unknown at sh\nthe same command continues',
    )
    world.links.heal()
    expect(await world.live()).toEqual([3, 3, 3, GOOD])
    expect((await world.run(...world.applyAll)).code).toBe(0)
    await world.allHave(3)
  })

  test.each([
    ['at once', {}],
    ['by a rollout', { '_keeper/roles/push/room.yaml': 'rollout: { steps: [100%], watch: 100ms }\n' }],
  ])('end the same after a kill at any step, if the change goes %s', { timeout: 900_000 }, async (_, files) => {
    await world.write({ max: GOOD }, files)
    await world.publish({ max: GOOD })
    const atLast = await countAt('gz')
    await writeBad()
    const all = await killAfter(Number.POSITIVE_INFINITY)
    const kills = Number(process.env.KEEPER_KILLS ?? 12)
    // The first third is the check, which changes nothing.
    for (let kill = 0; kill < kills; kill++) {
      await world.publish({ max: GOOD })
      await writeBad()
      const pieces = Math.ceil(all / 3 + (((2 * all) / 3) * (kill + 0.5)) / kills)
      await killAfter(pieces)
      const { code, stdout } = await world.run(...world.applyAll)
      // It is 4 if the first run has taken all back.
      expect([4, 5], `after ${pieces} of ${all} pieces: ${stdout}`).toContain(code)
      expect(await world.live(), `after ${pieces} of ${all} pieces: ${stdout}`).toEqual([GOOD, GOOD, GOOD, GOOD])
      await world.allHave(GOOD)
    }
    expect(await countAt('gz')).toBe(atLast)
  })
})
