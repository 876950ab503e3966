import { describe, expect, onTestFinished, test } from 'vitest'
import { limits } from '../../../../keeper/src/base/limits.js'
import { tokenHash } from '../../../../keeper/src/model/records/access.js'
import { AgentHost } from '../agent-host.js'
import { ROLE_FILE, version } from '../room.js'
import { open, roleFile } from './deployed.js'
import { openScene } from './scene.js'

const [MINUTE, HOUR] = [60_000, 3_600_000]
const directions = [
  ['ahead of', HOUR],
  ['behind', -HOUR],
]

const problems = (fleet) => fleet.records('problem').flatMap(({ record }) => (record.endedMs ? [] : record))
const listed = (fleet) => problems(fleet).map(({ kind, subject }) => `${kind} ${subject}`)
const stepAll = (fleet, byMs) => {
  for (const { clock } of [...fleet.keepers.processes, ...fleet.computers]) clock.jumpWall(byMs)
}
/** A clock that nobody steps. */
const trueMs = (fleet) => 1_700_000_000_000 + fleet.keepers.time.now

/** How far the timestamp of a change that is published now is from the true time, in seconds. */
async function stampError(fleet) {
  await fleet.apply({ 'other/stamp.json': `[${fleet.keepers.time.now}]` }, { source: 'stamp' })
  return Math.round((fleet.records('changeset').at(-1).record.wallMs - trueMs(fleet)) / 1_000) + 0
}

/** Minutes of virtual time cost seconds of CPU. */
function stepSoon() {
  const { clockStepAfterMs } = limits
  Object.assign(limits, { clockStepAfterMs: 5_000 })
  onTestFinished(() => void Object.assign(limits, { clockStepAfterMs }))
}

const stepped = (fleet) =>
  fleet.pass(4_000).then(() => fleet.settle(() => listed(fleet).find((one) => one.startsWith('clock'))))

describe.each(directions)('a clock an hour %s the others', (word, byMs) => {
  test.each(['leader', 'follower'])(
    'at the %s harms no rollout, is listed, and ends with its correction',
    async (who) => {
      const { fleet, all, reach, step } = await open()
      const wrong = fleet.keepers.processes.find((one) => (one === fleet.leader) === (who === 'leader'))
      await fleet.apply(version(2, roleFile('v2')))
      await fleet.until('a new process', () => all.length === 4 && step() === 1)
      wrong.clock.jumpWall(byMs)
      await fleet.until('the problem', () => problems(fleet).length > 0, 15_000)
      expect(problems(fleet)).toMatchObject([{ kind: 'clock', subject: wrong.name, suspects: [] }])
      expect(problems(fleet)[0].reason).toContain(`60 min ${word} the cluster time`)
      await reach('v2:2 v2:2 v2:2')
      expect([await fleet.rolloutsEnded(), all.length, await stampError(fleet)]).toEqual(['done', 6, 0])
      wrong.clock.jumpWall(-byMs)
      await fleet.settle(() => listed(fleet)[0], 15_000)
      expect(fleet.records('problem').map(({ record }) => record.kind)).toEqual(['clock'])
    },
  )

  test('does not become the cluster time when its keeper starts and leads', async () => {
    const fleet = await openScene(version(1, '{}'))
    await fleet.pass(2_000)
    const wrong = fleet.leader
    wrong.clock.jumpWall(byMs)
    wrong.crash('kill')
    await fleet.pass(1_000)
    await fleet.settle(() => fleet.keepers.unwell())
    await fleet.ask('members', 'TransferLeadership', { name: wrong.name })
    await fleet.until('its lead', () => fleet.leader === wrong)
    await fleet.until('the problem', () => listed(fleet).includes(`clock ${wrong.name}`), 15_000)
    expect([await stampError(fleet), listed(fleet)]).toEqual([0, [`clock ${wrong.name}`]])
  })

  test('on a host is listed, and its processes take a rollout', async () => {
    const { fleet, hostOf, all, reach } = await open()
    const host = hostOf(0)
    await fleet.apply(version(2, roleFile('v2')))
    await fleet.until('a new process', () => all.length === 4)
    host.clock.jumpWall(byMs)
    await fleet.until('the problem', () => problems(fleet).length > 0, 15_000)
    await reach('v2:2 v2:2 v2:2')
    expect([await fleet.rolloutsEnded(), listed(fleet)]).toEqual(['done', [`clock ${host.name}`]])
    const [{ rows }] = await fleet.ask('configs', 'Ledger', { name: 'push/room' })
    expect(rows.map(({ atUnixMs }) => Math.abs(trueMs(fleet) - atUnixMs) < MINUTE)).toEqual([true, true, true])
    host.clock.jumpWall(-byMs)
    await fleet.settle(() => listed(fleet)[0], 20_000)
  })
})

describe.each(directions)('all clocks an hour %s the cluster time', (_word, byMs) => {
  test('are followed only after the rollout, and health is judged as before', async () => {
    stepSoon()
    const slow = (program) => roleFile(program).replace('1s', '5s')
    const { fleet, all, room, reach } = await open(slow('v1'))
    await fleet.apply(version(2, slow('v2')))
    await fleet.until('a new process', () => all.length === 4)
    stepAll(fleet, byMs)
    await fleet.pass(8_000)
    expect([listed(fleet).length, fleet.rollouts[0].record.ended]).toEqual([3, undefined])
    await reach('v2:2 v2:2 v2:2')
    expect(await fleet.rolloutsEnded()).toBe('done')
    await stepped(fleet)
    expect([await stampError(fleet), all.length]).toEqual([byMs / 1_000, 6])
    room(0).service.hang()
    await fleet.until('the hang', () => listed(fleet).includes('blocked push/room'), 40_000)
    await fleet.apply(version(3, slow('v3')))
    await reach('v3:3 v3:3 v3:3')
  })
})

describe('a job and a schedule of each minute', () => {
  async function openTimed() {
    const fleet = await openScene({ ...version(1, ''), [ROLE_FILE]: "deploy: { at: '* * * * *', command: [bill] }" })
    await fleet.ask('access', 'CreateToken', { name: 'ops', hash: tokenHash('ops') })
    const [ofJob, ofSchedule] = [[], []]
    const program = async (service) => {
      ofJob.push(fleet.record('placement', 'push/room/room-0').job.run.firingWallMs)
      await service.sleep(100)
      service.exit(0)
    }
    new AgentHost(fleet, 'h0', program, 'ops').startAgent()
    const [center] = fleet.add(1, 'center')
    center.onJoin = (keeper) => keeper.onSchedule('* * * * *', {}, ({ at }) => void ofSchedule.push(at.getTime()))
    center.follow = async () => {}
    center.start()
    const fired = (count) =>
      fleet.until(`firing ${count}`, () => Math.min(ofJob.length, ofSchedule.length) >= count, 2 * MINUTE)
    await fired(1)
    const minutes = () => [ofJob, ofSchedule].map((some) => some.map((ms) => (ms - some[0]) / MINUTE))
    return { fleet, fired, minutes }
  }

  test('take no notice of a step that is soon corrected', async () => {
    const { fleet, fired, minutes } = await openTimed()
    stepAll(fleet, HOUR)
    await fleet.pass(20_000)
    stepAll(fleet, -HOUR)
    await fired(2)
    expect(minutes()).toEqual(Array(2).fill([0, 1]))
  })

  test('fire again after the cluster time has gone ahead and back, and repeat no firing', async () => {
    stepSoon()
    const { fleet, fired, minutes } = await openTimed()
    stepAll(fleet, 2 * MINUTE)
    await fired(2)
    await stepped(fleet)
    stepAll(fleet, -2 * MINUTE)
    await fired(3)
    expect(minutes()).toEqual(Array(2).fill([0, 2, 1]))
    await fleet.pass(MINUTE)
    await fired(4)
    expect(minutes()).toEqual(Array(2).fill([0, 2, 1, 3]))
  })
})
