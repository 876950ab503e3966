/** The keepers decide by the causes in an agent's reports, whatever its sentences say. */

import { describe, expect, test } from 'vitest'
import { readHealth } from '../../../../keeper/src/model/health.js'
import { readProcess } from '../../../../keeper/src/model/process.js'
import { readRecord } from '../../../../keeper/src/model/read.js'
import { tokenHash } from '../../../../keeper/src/model/records/access.js'
import { DEFAULT_NAMESPACE } from '../../../../keeper/src/model/records.js'
import { isBad } from '../../../../keeper/src/model/timeline/folding.js'
import { AgentHost } from '../agent-host.js'
import { ROLE_FILE, version } from '../room.js'
import { openScene } from './scene.js'

const PATH = 'push/room/room-0'
const NEVER = '0 0 29 2 *'

const mapped = (change) => (report) => JSON.parse(JSON.stringify(report), change)
const scrambled = mapped((key, value) => (key === 'reason' ? [...value].reverse().join('') : value))

/** One program without the SDK under one agent. It exits with 0 after `program.ms`, or on SIGTERM. */
async function open(deploy, rewrite) {
  const fleet = await openScene({ ...version(1, ''), [ROLE_FILE]: `stop: 1s\ndeploy: { command: [bill], ${deploy} }` })
  await fleet.ask('access', 'CreateToken', { name: 'ops', hash: tokenHash('ops') })
  const program = { ms: 60_000, starts: 0 }
  const run = async (service, { terminated }) => {
    program.starts++
    service.exit(await Promise.race([service.sleep(program.ms).then(() => 0), terminated.then(() => 143)]))
  }
  const host = new AgentHost(fleet, 'h0', run, 'ops')
  host.rewrite = rewrite
  host.startAgent()
  await fleet.until('a report', () => fleet.record('run', PATH))
  return {
    fleet,
    host,
    program,
    started: (count) => fleet.until(`start ${count}`, () => program.starts >= count),
    onHost: (request) => fleet.awaited(host.local.answer(request)),
    start: () => fleet.ask('operations', 'SetStopped', { target: 'push/room', stopped: false }),
    health: () => {
      const { store } = fleet.leader.member
      return readHealth(store, readProcess(store, PATH), {
        nowMs: fleet.record('run', PATH).sinceWallMs,
        ledSinceMs: 0,
      })
    },
  }
}

describe('an agent that reports scrambled sentences', () => {
  test('gets the true result for each run of a job', async () => {
    const { fleet, host, program, started, onHost, start } = await open(`at: '${NEVER}', retries: 1`, scrambled)
    const runs = () => fleet.records('jobrun').map(({ record }) => record)
    const runOnce = () => fleet.ask('deploy', 'Restart', { target: 'push/room', author: 'ann' })
    await runOnce()
    await started(1)
    await onHost({ kind: 'stop', path: PATH })
    await fleet.until('the first result', () => runs().length === 1)
    await start()

    await runOnce()
    await started(2)
    await onHost({ kind: 'shutdown' })
    await fleet.pass(1_000)
    host.agent.exit(0)
    program.ms = 500
    host.startAgent()
    await fleet.until('the second result', () => runs().length === 2)

    expect(runs()).toMatchObject([
      { result: 'stopped', attempts: 1, endCause: { kind: 'stopped-on-host' } },
      { result: 'succeeded', attempts: 2 },
    ])
    const exits = fleet
      .records('event')
      .flatMap(({ record }) => record.entries.filter(({ ending }) => ending === 'reported'))
    expect(exits.map(isBad)).toEqual([false])
  })

  test('gets the true health for a process that passes its memory limit, and for one stopped on its host', async () => {
    const { fleet, host, started, onHost, health } = await open('limits: { memory: 100MB }', scrambled)
    await started(1)
    host.rssBytes = 90e6
    await fleet.until('the warning', () => fleet.record('run', PATH).highMemory)
    expect(fleet.record('run', PATH).highMemory).toEqual({ usedBytes: 90e6, limitBytes: 100e6 })
    host.rssBytes = 120e6
    await fleet.until('the second kill', () => fleet.record('run', PATH).restarts === 2)
    expect(health()).toMatchObject({ state: 'unhealthy', origin: { kind: 'memory-limit', limitBytes: 100e6 } })
    expect(fleet.record('run', PATH).highMemory).toBeUndefined()
    await onHost({ kind: 'stop', path: PATH })
    await fleet.until('the stop', () => fleet.record('run', PATH).state === 'stopped')
    expect(health()).toMatchObject({ state: 'stopped', origin: { kind: 'stopped-on-host' } })
  })
})

test('`keeper start` ends a stop on the host, or says what to do while the agent is away', async () => {
  const { fleet, host, program, started, onHost, start } = await open('count: 1', scrambled)
  await started(1)
  await onHost({ kind: 'stop', path: PATH })
  await fleet.until('the stop', () => fleet.record('run', PATH).state === 'stopped')
  const stops = async () => (await fleet.ask('cluster', 'Status', {}))[0].stopped
  expect(await stops()).toMatchObject([{ name: PATH, author: 'somebody on h0' }])
  host.agent.exit(0)
  await expect(start()).rejects.toThrow(/h0 does not answer: run `keeper agent start room-0` on h0/)
  host.startAgent()
  await fleet.pass(5_000)
  expect(program.starts).toBe(1)
  await start()
  await started(2)
  await fleet.until('the report of the start at each keeper', () =>
    fleet.keepers.processes.every(
      ({ member }) => readRecord(member.store, DEFAULT_NAMESPACE, 'run', PATH).record.state !== 'stopped',
    ),
  )
  expect(await stops()).toEqual([])
})

test('a process that is stopped while its agent is away may still run', async () => {
  const { fleet, host, started } = await open('count: 1', scrambled)
  await started(1)
  const reasons = async () => (await fleet.ask('deploy', 'Placements', {}))[0].placements.map(({ reason }) => reason)
  host.agent.exit(0)
  await fleet.ask('operations', 'SetStopped', { target: 'push/room', stopped: true })
  await fleet.pass(30_000)
  expect(await reasons()).toEqual([expect.stringContaining('it may still run')])
  host.startAgent()
  await fleet.until('the stop', () => fleet.record('run', PATH).state === 'stopped')
  host.agent.exit(0)
  await fleet.pass(30_000)
  expect(await reasons()).toEqual([expect.not.stringContaining('it may still run')])
})

test('a greater memory limit is no suspect of the next shortage', async () => {
  const { fleet, host, started } = await open('limits: { memory: 100MB }', scrambled)
  await started(1)
  const file = 'stop: 1s\nrollout: { watch: 1s }\ndeploy: { command: [bill], limits: { memory: 200MB } }'
  const { revision } = await fleet.apply({ ...version(1, ''), [ROLE_FILE]: file })
  await fleet.rolloutsEnded(60_000)
  host.rssBytes = 190e6
  await fleet.pass(15_000)
  const [{ problems }] = await fleet.ask('problems', 'List', {})
  expect(problems).toMatchObject([{ kind: 'memory', undo: '' }])
  expect(problems[0].suspects.map((one) => one.revision)).not.toContain(revision)
})
