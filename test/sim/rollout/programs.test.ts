import { expect, test } from 'vitest'
import type { DeployedProcess } from '../../../keeper/src/features/rollout/types.js'
import { readRecord } from '../../../keeper/src/model/read.js'
import { readRoleFiles } from '../../../keeper/src/model/records/rollout.js'
import { by, Fleet } from './fleet.js'
import { ROLE_FILE, settled, version } from './worlds.js'

const roleFile = (program: string, count = 3) =>
  `rollout: { watch: 1s }\ndeploy: { count: ${count}, command: [${program}] }`

/** Three rooms whose agent is the test. */
async function open() {
  const fleet = new Fleet({ seed: 1 })
  await fleet.start(version(1, roleFile('v1')))
  const rooms = fleet.add(3)
  const runs: DeployedProcess[] = []
  fleet.deployments.processes = () => runs
  const restart = async (at: number) => {
    const instance = `room-${at}`
    const revision = readRoleFiles(fleet.store, 'push/room').meantFor(instance)?.modRevision ?? 0
    rooms[at]?.start({ deployed: String(revision) })
    runs[at] = { instance, revision, reachable: true, up: true, exits: 0 }
    await fleet.until(instance, () => rooms[at]?.value)
  }
  for (const at of rooms.keys()) await restart(at)
  const after = async (ms: number) => {
    await fleet.pass(ms)
    const { ended, roles } = fleet.rollouts[0]?.record ?? {}
    return `${ended?.as ?? `step ${roles?.[0]?.step}`}: ${rooms.map(({ value }) => value?.own).join('')}`
  }
  const report = (at: number, news: Partial<DeployedProcess>) => Object.assign(runs[at] ?? {}, news)
  return { fleet, restart, after, report }
}

test('a new program starts with its config, and the old one never sees it', async () => {
  const { fleet, restart, after, report } = await open()
  fleet.deployments.fetching = () => ({ missing: ['h2'] })
  await fleet.apply(version(2, roleFile('v2')))
  expect(await after(2_000)).toBe('step 0: 111')
  fleet.deployments.fetching = () => ({ missing: [] })
  expect(await after(2_000)).toBe('step 1: 111')
  await restart(1)
  await restart(0)
  expect(await after(2_000)).toBe('step 2: 211')
  await restart(1)
  report(2, { reachable: false })
  expect(await after(2_000)).toBe('done: 221')
  await restart(2)
  expect(await after(0)).toBe('done: 222')
})

test('after a bad program the next one waits for its held config, and comes with it', async () => {
  const { fleet, restart, after, report } = await open()
  await fleet.apply(version(2, roleFile('v2')))
  await after(500)
  await restart(0)
  report(0, { exits: 2 })
  expect(await after(1_000)).toBe('reverted: 111')
  const next = await fleet.apply(version(2, roleFile('v3')), { release: ['_keeper/roles/push/room', 'push/common'] })
  expect(next.parked?.guards).toMatchObject([{ kind: 'hold', behind: 'push/room' }])
  await fleet.ask((publisher) => publisher.release({ name: 'push/room' }))
  await after(500)
  await restart(0)
  expect(await after(0)).toBe('step 1: 211')
})

test('a process that still runs a program gets its config when the program comes again', async () => {
  const { fleet, restart, after } = await open()
  const { changeSet, deltas } = await fleet.apply(version(2, roleFile('v2')))
  await after(500)
  await restart(0)
  await fleet.ask((publisher) => publisher.undo({ changeSet, ...by }))
  await fleet.apply(version(2, roleFile('v2')), { release: deltas.map(({ name }) => name) })
  expect(await after(2_000)).toBe('step 2: 211')
})

test('a wrong sum ends a rollout before any process stops, and the access file stays', async () => {
  const { fleet } = await open()
  fleet.deployments.fetching = () => ({ missing: [], fault: 'h2: wrong sum' })
  await fleet.apply({ ...version(1, roleFile('v2')), '_keeper/access.yaml': '- { who: "token:ops", may: [all] }' })
  await settled(fleet)
  expect(fleet.rollouts[0]?.record).toMatchObject({ roles: [{ step: 0 }], ended: { reason: 'h2: wrong sum' } })
  expect(readRecord(fleet.store, 'default', 'config', '_keeper/access')?.record.variants).toHaveLength(1)
})

test('without `rollout` a program goes to one process for ten minutes, and fewer processes need approval', async () => {
  const { fleet } = await open()
  const plan = (text: string) => fleet.apply({ ...version(1, ''), [ROLE_FILE]: text }, { dryRun: true })
  expect((await plan('deploy: { count: 3, command: [v2] }')).rollouts).toMatchObject([
    { turns: [['room-0'], ['room-1', 'room-2']], watchMs: 600_000, restarts: { count: 3, atOnce: 1 } },
  ])
  expect((await plan(roleFile('v1', 4))).rollouts).toBeUndefined()
  for (const text of [roleFile('v1', 2), 'drain: 1s'])
    expect((await plan(text)).parked?.guards).toMatchObject([{ kind: 'removes' }])
})

test('a program that is approved beside a rollout keeps its config from the old one, too', async () => {
  const { fleet, restart, after } = await open()
  await fleet.apply({ ...version(1, roleFile('v1')), 'push/common.json': '{"n":2}' })
  const { parked } = await fleet.apply(version(2, roleFile('v2')))
  await fleet.ask((publisher) => publisher.approve({ id: parked?.id ?? '', ...by }))
  await restart(2)
  expect(await after(500)).toBe('done: 112')
})
