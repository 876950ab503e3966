import { describe, expect, test, vi } from 'vitest'
import { limits } from '../../../../keeper/src/base/limits.js'
import { tokenHash } from '../../../../keeper/src/model/records/access.js'
import { rollBack } from '../../archivist.js'
import { AgentHost } from '../agent-host.js'
import { ROLE_FILE, version } from '../room.js'
import { backUp, openScene } from './scene.js'

// A firing takes a simulated minute, which costs seconds of CPU. The deadlines of these tests are in simulated time.
vi.setConfig({ testTimeout: 120_000 })

const PATH = 'push/room/room-0'
const MINUTE = 60_000
const [EVERY_MINUTE, SELDOM] = ['* * * * *', '0 0 29 2 *']
const files = (at, more = '') => ({
  ...version(1, ''),
  [ROLE_FILE]: `stop: 1s\ndeploy: { at: '${at}', command: [bill], place: { hostLost: 20s }${more} }`,
})

/** A job on two hosts. Each of its processes takes `job.ms`, and exits with `job.code`. */
async function open(at, more = '', job = { ms: 1_000, code: 0 }) {
  const fleet = await openScene(files(at, more))
  await fleet.ask('access', 'CreateToken', { name: 'ops', hash: tokenHash('ops') })
  const starts = []
  const program = async (service, { terminated }) => {
    const { ms, code } = job
    starts.push(service)
    service.exit(await Promise.race([service.sleep(ms).then(() => code), terminated.then(() => 143)]))
  }
  const hosts = ['h0', 'h1'].map((name) => new AgentHost(fleet, name, program, 'ops'))
  for (const host of hosts) host.startAgent()
  const placed = () => fleet.record('placement', PATH)?.host
  await fleet.until('a host', placed)
  const problems = () =>
    fleet
      .records('problem')
      .flatMap(({ record }) => (!record.endedMs && record.kind.startsWith('job') ? record.kind : []))
  const runs = async () => (await fleet.ask('deploy', 'Runs', { target: 'push/room' }))[0].runs.reverse()
  return {
    fleet,
    job,
    starts,
    placed,
    runs,
    host: () => hosts.find(({ computer }) => computer.name === placed()),
    results: async () => (await runs()).map(({ result, attempts, skipped }) => `${result} ${skipped || attempts}`),
    started: (count) => fleet.until(`start ${count}`, () => starts.length >= count, 5 * MINUTE),
    recorded: (count) => fleet.until(`${count} records`, () => fleet.records('jobrun').length >= count, 5 * MINUTE),
    listed: (...kinds) => fleet.until(`the problems [${kinds}]`, () => problems().join() === kinds.join()),
    restart: () => fleet.ask('deploy', 'Restart', { target: 'push/room', author: 'ann' }),
    drain: () => fleet.ask('deploy', 'ChangeHost', { name: placed(), action: 'drain' }),
  }
}

/** Pauses all keepers. */
async function withoutKeepers(fleet, ms) {
  for (const process of fleet.keepers.processes) process.pause(ms)
  await fleet.pass(ms - 100)
}

test('each firing has one run, also when leaders die', async () => {
  const { fleet, starts, started, recorded, runs } = await open(EVERY_MINUTE)
  for (const count of [1, 2]) {
    await started(count)
    fleet.leader.crash('kill')
  }
  await recorded(2)
  const all = await runs()
  expect(all).toMatchObject(Array(2).fill({ result: 'succeeded', attempts: 1, host: starts[0].computer.name }))
  expect([starts.length, all.map(({ firingMs }) => firingMs - all[0].firingMs)]).toEqual([2, [0, MINUTE]])
  expect(all[1].endedMs - all[1].startedMs).toBeGreaterThanOrEqual(1_000)
})

test('a failing run with many retries is retried until the next firing, and is a problem until a good run', async () => {
  const { job, recorded, listed, runs } = await open(EVERY_MINUTE, ', retries: 100', { ms: 7_000, code: 3 })
  await listed('job-failed')
  await recorded(1)
  job.code = 0
  await listed()
  const [first, second] = await runs()
  expect(first).toMatchObject({ result: 'failed', reason: expect.stringContaining('exit code 3') })
  expect(first.attempts).toBeGreaterThan(3)
  expect([second.result, second.firingMs - first.firingMs]).toEqual(['succeeded', MINUTE])
})

test('a run that began before a change and fails does not take it back', async () => {
  const { fleet, started, restart, recorded } = await open(SELDOM, '', { ms: 20_000, code: 1 })
  await restart()
  await started(1)
  await fleet.pass(2_000)
  await fleet.apply(files(SELDOM, ', env: { MENDED: "yes" }'))
  await recorded(1)
  await fleet.pass(2 * MINUTE)
  expect(JSON.stringify(fleet.record('placement', PATH).program)).toContain('MENDED')
})

test('a job that loses its schedule waits for an approval, and does not start', async () => {
  const { fleet, starts } = await open(SELDOM)
  await fleet.apply({ ...files(SELDOM), [ROLE_FILE]: 'deploy: { command: [bill] }' }).catch(() => {})
  await fleet.pass(10_000)
  expect([starts, JSON.stringify(fleet.records('pending').map(({ record }) => record))]).toEqual([
    [],
    expect.stringContaining('loses `at`'),
  ])
})

test('a run that hangs skips firings in one row, and is overdue until a good run', async () => {
  const { fleet, job, started, listed, results, restart } = await open(EVERY_MINUTE, '', { ms: 60 * MINUTE, code: 0 })
  await started(1)
  await fleet.pass(2 * MINUTE + 10_000)
  await listed('job-overdue')
  expect(await results()).toEqual(['running 1', 'skipped 2'])
  job.ms = 1_000
  await restart()
  await listed()
  expect(await results()).toEqual(['stopped 1', 'skipped 2', 'succeeded 1'])
})

test('a firing that no host takes is overdue, and has failed at the next one', async () => {
  const { fleet, listed, recorded, runs, starts } = await open(EVERY_MINUTE)
  for (const name of ['h0', 'h1']) await fleet.ask('deploy', 'ChangeHost', { name, action: 'drain' })
  await listed('job-overdue')
  await recorded(1)
  await listed('job-failed', 'job-overdue')
  expect(await runs()).toMatchObject([
    { result: 'failed', attempts: 0, reason: expect.stringContaining('could not start') },
    { result: 'pending' },
  ])
  await fleet.ask('deploy', 'ChangeHost', { name: 'h1', action: 'resume' })
  await listed()
  expect(starts).toHaveLength(1)
})

test('a run that every host refuses has failed with their reason', async () => {
  const { fleet, restart, recorded, runs } = await open(SELDOM)
  await fleet.apply(files(SELDOM, ', user: stranger'))
  for (const _ of [1, 2]) {
    await fleet.pass(1_000)
    await restart()
  }
  await recorded(1)
  expect((await runs())[0]).toMatchObject({ result: 'failed', reason: expect.stringContaining('stranger') })
})

test('the firings of a stopped job are skipped, and a new schedule counts from its publish', async () => {
  const { fleet, recorded, results, starts } = await open(EVERY_MINUTE)
  await fleet.ask('operations', 'SetStopped', { target: 'push/room', stopped: true })
  await recorded(1)
  await fleet.apply(files(SELDOM))
  await fleet.ask('operations', 'SetStopped', { target: 'push/room', stopped: false })
  await fleet.pass(MINUTE + 5_000)
  await fleet.apply(files(EVERY_MINUTE))
  await fleet.pass(3_000)
  expect([await results(), starts.length]).toEqual([['skipped 1'], 0])
})

test('a name keeps its newest runs, and only a reader of its role sees them', async () => {
  const { fleet, restart, started, runs } = await open(SELDOM, '', { ms: 1, code: 0 })
  for (let count = 1; count <= limits.jobRunsKept + 2; count++) {
    await restart()
    await started(count)
  }
  await fleet.pass(1_000)
  expect(fleet.records('jobrun')).toHaveLength(limits.jobRunsKept)
  expect((await runs()).at(-1).firingMs).toBe(String(fleet.record('placement', PATH).job.last.firingWallMs))

  await fleet.ask('access', 'CreateToken', { name: 'guest', hash: tokenHash('guest') })
  fleet.operator.token = 'ops'
  const access = '- { who: token:ops, may: [all] }\n- { who: token:guest, may: [read], on: [shop/] }'
  await fleet.apply({ ...files(SELDOM), '_keeper/access.yaml': access })
  fleet.operator.token = 'guest'
  expect(await fleet.ask('deploy', 'Runs', {})).toEqual([{ runs: [], more: 0 }])
  await expect(runs()).rejects.toThrow('there is no job push/room')
})

describe('while all keepers are down', () => {
  test('the timeout and the retries hold', async () => {
    const { fleet, starts, started, restart, listed, runs } = await open(SELDOM, ', timeout: 3s, retries: 2', {
      ms: 60 * MINUTE,
      code: 0,
    })
    await restart()
    await started(1)
    await withoutKeepers(fleet, 40_000)
    expect(starts.map(({ isAlive }) => isAlive)).toEqual([false, false, false])
    await fleet.until('the record', () => fleet.records('jobrun').length > 0)
    await listed('job-failed')
    expect(await runs()).toMatchObject([{ result: 'timed-out', attempts: 3, cause: 'restart by ann' }])
  })

  test('retries end at the next firing, and only the last missed firing gets a run', async () => {
    const { fleet, job, starts, started, recorded, results } = await open(EVERY_MINUTE, ', retries: 100', {
      ms: 100,
      code: 1,
    })
    await started(1)
    await withoutKeepers(fleet, 2 * MINUTE + 20_000)
    expect(starts).toHaveLength(7)
    job.code = 0
    await recorded(3)
    expect(await results()).toEqual(['failed 7', 'skipped 1', 'succeeded 1'])
  })
})

describe('a drain', () => {
  test('waits for an attempt in flight', async () => {
    const { fleet, started, restart, drain, placed, results } = await open(SELDOM, '', { ms: 20_000, code: 0 })
    const first = placed()
    await restart()
    await started(1)
    await drain()
    await fleet.until('the move', () => placed() && placed() !== first)
    await fleet.pass(5_000)
    expect(await results()).toEqual(['succeeded 1'])
  })

  test('moves a failing run with the retries that it has left', async () => {
    const { starts, started, restart, drain, recorded, results } = await open(SELDOM, ', retries: 3', {
      ms: 3_000,
      code: 1,
    })
    await restart()
    await started(2)
    await drain()
    await recorded(1)
    const [first, other] = new Set(starts.map(({ computer }) => computer.name))
    expect(starts.map(({ computer }) => computer.name)).toEqual([first, first, other, other])
    expect(await results()).toEqual(['failed 4'])
  })
})

describe('a job that may have finished does not run again', () => {
  test('after the loss of its host', async () => {
    const { fleet, host, starts, started, restart, listed, placed, results } = await open(SELDOM)
    await restart()
    await started(1)
    await fleet.pass(300)
    const { computer } = host()
    computer.isCutOff = true
    await listed('job-failed')
    computer.isCutOff = false
    await fleet.pass(20_000)
    expect([await results(), starts.length, placed() === computer.name]).toEqual([['unknown 1'], 1, false])
  })

  test('after a power failure of its host', async () => {
    const { fleet, host, starts, started, restart, recorded, results } = await open(SELDOM)
    await restart()
    await started(1)
    host().losePower()
    host().startAgent()
    await recorded(1)
    await fleet.pass(5_000)
    expect([await results(), starts.length]).toEqual([['unknown 1'], 1])
  })

  test.each([
    ['runs', false],
    ['is gone', true],
  ])('after a restore from the time of its run, when its host %s', async (_, isGone) => {
    const { fleet, host, starts, started, restart, recorded, runs } = await open(SELDOM, '', { ms: 5_000, code: 0 })
    await restart()
    await started(1)
    const restored = await backUp(fleet)
    await recorded(1)
    await fleet.pass(1_000)
    if (isGone) host().losePower()
    await restored()
    await fleet.pass(20_000)
    expect([starts.length, await runs()]).toMatchObject([1, [{ result: 'unknown' }]])
    await restart()
    await started(2)
  })

  test("after the keepers' history went back behind its firing", async () => {
    const { fleet, starts, started, recorded, results } = await open('*/3 * * * *')
    const rolledBack = await backUp(fleet, rollBack)
    await recorded(1)
    await fleet.pass(1_000)
    await rolledBack()
    expect([starts.length, await results()]).toEqual([1, ['succeeded 1']])
    await started(2)
  })

  test('after a restore from before its firing, when its host is gone', async () => {
    const { fleet, host, starts, recorded, runs } = await open('*/3 * * * *')
    const restored = await backUp(fleet)
    await recorded(1)
    host().losePower()
    await restored()
    expect([starts.length, await runs()]).toEqual([1, []])
  })
})
