import { describe, expect, test } from 'vitest'
import { ROLE_FILE, version } from '../room.js'
import { open, roleFile } from './deployed.js'
import { backUp } from './scene.js'

const PATH = 'push/room/room-0'
const reasonOf = async (fleet) =>
  (await fleet.ask('deploy', 'Placements', { target: 'push/room' }))[0].placements[0].reason
const changeHost = (fleet, name, action) => fleet.ask('deploy', 'ChangeHost', { name, action })
const changeData = (fleet, request) => fleet.ask('deploy', 'ChangeData', { name: 'room-0', ...request })

/** Publishes a role file, and approves it if a guard stops it. */
async function release(fleet, text) {
  const { parked } = await fleet.apply({ ...version(1, ''), [ROLE_FILE]: text })
  if (parked) await fleet.ask('control', 'Approve', { id: parked.id })
}

async function restartAgent(fleet, host, users) {
  host.losePower()
  host.users = users
  await fleet.pass(100)
  host.startAgent()
}

describe('placement', () => {
  test('a drain stops a singleton only when the next host has its artefact, across a change of the leader', async () => {
    const { fleet, hosts, all, hostOf } = await open(roleFile('v1', 1, ', artefact: { from: a.tgz }'), { count: 1 })
    let arrive: () => void
    const download = new Promise<void>((resolve) => {
      arrive = resolve
    })
    hosts[1].fetch = () => Promise.reject(new Error('a.tgz does not exist'))
    hosts[2].fetch = () => download
    await changeHost(fleet, 'h0', 'drain')
    await fleet.pass(5_000)
    fleet.leader.crash('kill')
    await fleet.pass(30_000)
    expect([all.length, hostOf(0).name]).toEqual([1, 'h0'])
    expect(await reasonOf(fleet)).toContain('waits for h2 to fetch and check')
    arrive()
    await fleet.until('the move', () => hostOf(0)?.name === 'h2', 2_000)
    await fleet.until('the end of all trials', () => fleet.records('trial').length === 0, 5_000)
  })

  test('a role that maintenance has crowded is a problem, until a restart has spread it within its budget', async () => {
    const { fleet, all, hostOf } = await open(roleFile('v1', 3, ', place: { apart: [host] }'))
    const hostsInUse = () => new Set([0, 1, 2].map((at) => hostOf(at)?.name))
    const problems = async () => (await fleet.ask('problems', 'List', {}))[0].problems
    for (const host of ['h1', 'h2']) await changeHost(fleet, host, 'drain')
    await fleet.until('all on h0', () => [...hostsInUse()].join() === 'h0')
    await fleet.pass(10_000)
    expect(await problems()).toEqual([])
    for (const host of ['h1', 'h2']) await changeHost(fleet, host, 'resume')
    await fleet.pass(10_000)
    expect(await problems()).toMatchObject([{ kind: 'crowded', command: ['keeper', 'restart', 'push/room'] }])

    let fewest = 3
    await fleet.ask('deploy', 'Restart', { target: 'push/room' })
    fleet.leader.crash('kill')
    await fleet.until('three hosts', () => {
      fewest = Math.min(fewest, all.filter(({ service, isActive }) => service.isAlive && isActive).length)
      return hostsInUse().size === 3 && !hostsInUse().has(undefined)
    })
    await fleet.pass(40_000)
    expect([fewest, await problems()]).toEqual([2, []])
  })

  test('the processes of a host move when it comes back without their user', async () => {
    const { fleet, hosts, hostOf } = await open(roleFile('v1', 3, ', user: app'))
    await restartAgent(fleet, hosts[1], ['other'])
    await fleet.until('three rooms', () => [0, 1, 2].every((at) => ['h0', 'h2'].includes(hostOf(at)?.name)), 20_000)
  })

  test('a role that no host can run starts with the version that cures it', async () => {
    const withArtefact = (from, count) => roleFile('v1', count, `, artefact: { from: ${from} }`)
    const { fleet, hosts, room } = await open(withArtefact('bad.tgz', 0), { count: 0 })
    for (const host of hosts)
      host.fetch = async ({ from }) => from === 'bad.tgz' && Promise.reject(new Error('bad.tgz does not exist'))
    await release(fleet, withArtefact('bad.tgz', 3))
    await fleet.pass(5_000)
    expect(await reasonOf(fleet)).toBe('no host can run it: h0, h1, h2: bad.tgz does not exist')
    await release(fleet, withArtefact('good.tgz', 3))
    await fleet.until('three rooms', () => room(0) && room(1) && room(2), 10_000)
    expect(await fleet.rolloutsEnded()).toBe('done')
  })

  test('a job that cannot start on its host runs on another', async () => {
    const job = roleFile('v1', 1, ', at: "0 0 29 2 *", artefact: { from: a.tgz }')
    const { fleet, hosts, hostOf } = await open(job, { count: 0 })
    await fleet.until('its place', () => fleet.record('placement', PATH)?.host === 'h0')
    hosts[0].fetch = () => Promise.reject(new Error('a.tgz does not exist'))
    await fleet.ask('deploy', 'Restart', { target: 'push/room' })
    await fleet.until('its run', () => hostOf(0)?.name === 'h1', 20_000)
  })

  test('a process that crashes on one host moves once, and one that crashes everywhere comes to rest', async () => {
    let isBroken = (_host: string) => false
    const onStart = ({ service }) => isBroken(service.computer.name) && service.clock.setTimer(5, () => service.exit(1))
    const { fleet, all, room, hostOf } = await open(roleFile('v1', 1), { count: 1, hosts: 4, onStart })
    const visited = () =>
      all.map(({ service }) => service.computer.name).filter((name, at, list) => name !== list[at - 1])
    isBroken = (host) => host === 'h0'
    room(0).service.exit(1)
    await fleet.until('the move', () => hostOf(0)?.name === 'h1', 40_000)
    isBroken = () => true
    room(0).service.exit(1)
    await fleet.pass(120_000)
    expect(visited()).toEqual(['h0', 'h1', 'h2'])
    expect(await reasonOf(fleet)).toContain('it failed on h0 and h1, too')
  })
})

describe('a name with data', () => {
  const withData = (count = 1, more = '') => roleFile('v1', count, `, data: true, place: { hostLost: 2s }${more}`)
  const folders = (hosts) => hosts.flatMap(({ data, computer }) => (data.has(PATH) ? computer.name : []))

  test('comes back to its host after a loss, a forget and a smaller count', async () => {
    const { fleet, hosts, hostOf } = await open(withData(), { count: 1 })
    hosts[0].losePower()
    await fleet.pass(20_000)
    expect(await reasonOf(fleet)).toContain('h0 is silent, and has its data')
    await changeHost(fleet, 'h0', 'forget')
    await release(fleet, withData(0))
    await fleet.until('no placement', () => !fleet.record('placement', PATH))
    await release(fleet, withData())
    await fleet.pass(5_000)
    expect(await reasonOf(fleet)).toContain('its data is on h0, which is forgotten')
    hosts[0].startAgent()
    await fleet.until('the return', () => hostOf(0)?.name === 'h0')
    expect(folders(hosts)).toEqual(['h0'])
  })

  test('does not start with an empty folder in the place of a lost one, until an operator says so', async () => {
    const { fleet, hosts, room } = await open(withData(), { count: 1, hosts: 1 })
    hosts[0].data.clear()
    room(0).service.exit(1)
    await fleet.pass(30_000)
    expect(await reasonOf(fleet)).toMatch(/its data folder .* is missing/)
    expect(folders(hosts)).toEqual([])
    await changeData(fleet, { action: 'move', empty: true })
    await fleet.until('the start', () => room(0), 3_000)
  })

  test('is not started on its old host between the move of its data and its own', async () => {
    const { fleet, hosts, all, hostOf } = await open(withData(), { count: 1 })
    const setStopped = (stopped) => fleet.ask('operations', 'SetStopped', { target: PATH, stopped })
    await setStopped(true)
    await fleet.until('the stop', () => fleet.record('run', PATH).state === 'stopped')
    // The pause keeps the scheduler behind the two commands.
    await fleet.ask('operations', 'SetPaused', { paused: true })
    hosts[1].data.add(PATH)
    await changeData(fleet, { action: 'move', host: 'h1' })
    await setStopped(false)
    await fleet.pass(5_000)
    expect(fleet.record('run', PATH)).toMatchObject({ state: 'stopped', reason: 'its data has moved to another host' })
    await fleet.ask('operations', 'SetPaused', { paused: false })
    await fleet.until('the move', () => hostOf(0)?.name === 'h1', 5_000)
    expect(all).toHaveLength(2)
  })

  test('leaves a dead host by a command, and a restore does not take it back', async () => {
    const { fleet, hosts, all, hostOf } = await open(withData(), { count: 1 })
    const restored = await backUp(fleet)
    hosts[0].losePower()
    await fleet.until('the silence', () => fleet.record('host', 'h0').state === 'silent')
    await changeData(fleet, { action: 'move', empty: true })
    await fleet.until('the move', () => hostOf(0)?.name === 'h1', 5_000)
    hosts[0].startAgent()
    await fleet.pass(5_000)
    await restored()
    expect([all.length, hostOf(0).name, fleet.record('pin', PATH).host]).toEqual([2, 'h1', 'h1'])
    await expect(changeData(fleet, { action: 'delete', host: 'h1' })).rejects.toThrow('uses its data')
    await changeData(fleet, { action: 'delete', host: 'h0' })
    expect(folders(hosts)).toEqual(['h1'])
  })

  test('finds its folder after the restore of a snapshot that is older than the folder', async () => {
    const { fleet, hosts, hostOf } = await open(withData(0), { count: 0 })
    await fleet.until('all hosts', () => fleet.records('ability').length === 3)
    const restored = await backUp(fleet)
    await changeHost(fleet, 'h0', 'drain')
    await release(fleet, withData())
    await fleet.until('the start', () => hostOf(0)?.name === 'h1')
    await release(fleet, withData(0))
    await fleet.until('no placement', () => !fleet.record('placement', PATH))
    await restored()
    await release(fleet, withData())
    await fleet.until('the start', () => hostOf(0))
    expect(folders(hosts)).toEqual(['h1'])
  })
})
