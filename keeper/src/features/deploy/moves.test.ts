import { describe, expect, test } from 'vitest'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import { hostOfPreflight } from '../../model/records/placing.js'
import { deployedPaths } from '../../model/role.js'
import { plan } from './plan.js'

const MINUTE = 60_000
const GiB = 2 ** 30

/** Hosts h0, h1, … whose agents answer trials by `results`, and start programs unless `failing` says how they fail. */
function world(count: number) {
  const all = Array.from({ length: count }, (_, at) => `h${at}`)
  const ability = { features: ['trials', 'data', 'process-values'], users: ['app'], defaultUser: 'app', storeEpoch: 1 }
  const hosts = new Map(all.map((name) => [name, { labels: {}, machine: name, state: 'up', sinceWallMs: 0 }]))
  const abilities = new Map(all.map((name) => [name, { ...ability, memoryBytes: 8 * GiB, data: [] }]))
  const fleet = {
    nowMs: 60 * MINUTE,
    ledSinceMs: 0,
    hosts,
    abilities,
    agents: new Map(),
    preflights: new Map(),
    roles: new Map(),
    instances: new Map(),
  }
  const [results, failing, moves] = [{}, {}, []]
  const names = () => [...fleet.instances.values()].flat()
  const named = (instance) => names().find(({ path }) => path.endsWith(`/${instance}`))
  const obey = (name) => {
    const { host, generation, leaving, program } = name.placement ?? {}
    if (!host || name.run?.generation === generation) return
    const addresses = Object.fromEntries(
      Object.entries(program.ports ?? {}).map(([port, range]) => [port, `${host}:${Number.parseInt(range, 10)}`]),
    )
    const run = { generation, sinceWallMs: fleet.nowMs, reason: '', exits: [], restarts: 0, addresses }
    const running = { state: 'running', pid: 7, ...failing[host]?.(fleet.nowMs) }
    name.run = { ...run, ...(leaving ? { state: 'stopped', pid: 0 } : running) }
  }
  /** Plans and obeys until nothing changes. */
  const settle = () => {
    for (let round = 0; round < 200; round++) {
      const { steps, preflights } = plan(fleet)
      const answered = new Map([...preflights.keys()].map((path) => [path, results[hostOfPreflight(path)]]))
      const isSame = [...answered.keys()].join() === [...fleet.preflights.keys()].join()
      const preflightOf = (result) => ({
        wallMs: fleet.nowMs,
        result: result === null ? undefined : { taken: [], ...result },
      })
      const before = JSON.stringify([...fleet.preflights.values()].map(({ result }) => result))
      fleet.preflights = new Map([...answered].map(([path, result]) => [path, preflightOf(result)]))
      if (
        steps.size === 0 &&
        isSame &&
        before === JSON.stringify([...fleet.preflights.values()].map(({ result }) => result))
      )
        return
      for (const name of names().filter(({ path }) => steps.has(path))) {
        const next = steps.get(name.path)
        if (next?.leaving && next.movesTo) moves.push(`${next.host}>${next.movesTo}`)
        if (next?.host !== name.placement?.host) name.run = undefined
        if (next?.host && next.program.data) name.pin ??= { host: next.host }
        name.placement = next
        obey(name)
      }
    }
    throw new Error('the plan does not settle')
  }
  const deploy = (role, program, settings = {}) => {
    const name = `push/${role}`
    const revision = (fleet.roles.get(name)?.releaseFor().revision ?? 0) + 1
    const release = { program: { command: ['x'], ...program }, revision }
    const defaults = { count: 1, away: 1, hosts: {}, apart: ['host'], hostLostMs: MINUTE, startMs: MINUTE }
    const functions = { releaseFor: () => release, isChangedSince: () => false, isReachedByRollout: () => false }
    fleet.roles.set(name, { name, ...defaults, ...functions, ...settings })
    if (!fleet.instances.has(name))
      fleet.instances.set(
        name,
        deployedPaths(name, settings.count ?? 1).map((path) => ({ path })),
      )
    settle()
  }
  return {
    fleet,
    hosts,
    abilities,
    results,
    failing,
    moves,
    named,
    deploy,
    settle,
    pass(minutes) {
      for (let done = 0; done < minutes; done += 0.5) {
        fleet.nowMs += MINUTE / 2
        settle()
      }
    },
    drain(host) {
      hosts.get(host).drained = {}
      settle()
    },
    places: () => names().map(({ placement }) => placement?.host),
    waitOf: (instance) => plan(fleet).waits.get(named(instance).path),
  }
}

const crashing = (wallMs) => {
  const exit = { wallMs, reason: 'exit code 1' }
  return { state: 'backoff', pid: 0, restarts: 9, exits: [exit, exit] }
}

describe('placing', () => {
  test('a name goes to a host that allows its user and has its artefact', () => {
    const { abilities, results, deploy, places } = world(3)
    abilities.get('h0').users = ['other']
    results.h1 = { fault: 'a.tgz does not exist' }
    deploy('room', { user: 'app' }, { count: 2 })
    expect(places()).toEqual(['h2', 'h2'])
  })

  test('a name that no host can run has the reasons of all, and is placed when one can', () => {
    const { abilities, results, deploy, places, waitOf, settle } = world(3)
    Object.assign(abilities.get('h0'), { users: ['a', 'b'], defaultUser: undefined })
    results.h1 = results.h2 = { fault: 'a.tgz does not exist' }
    deploy('room', {})
    expect(waitOf('room-0').why).toBe(
      'no host can run it: h0: deploy.user is missing: its agent allows a, b; h1, h2: a.tgz does not exist',
    )
    results.h2 = {}
    settle()
    expect(places()).toEqual(['h2'])
  })

  test('a host with the command is preferred, and a command that none has is started to fail', () => {
    const { results, deploy, places } = world(2)
    results.h0 = { commandFault: 'no such command' }
    deploy('room', {})
    results.h1 = results.h0
    deploy('gate', {})
    expect(places()).toEqual(['h1', 'h0'])
  })

  test('the ports of other names and of other programs count', () => {
    const { results, deploy, places, waitOf } = world(3)
    results.h0 = { taken: [80, 81] }
    deploy('gate', { ports: { http: 80 } })
    deploy('web', { ports: { http: 80 } }, { count: 2 })
    deploy('api', { ports: { a: '80-81', b: '80-81' } })
    expect(places()).toEqual(['h1', 'h2', '', ''])
    expect(waitOf('web-1').why).toContain('h1: ports.http: every port of 80 is taken, by gate-0')
  })

  test('memory ranks hosts, and keeps no name from running', () => {
    const { abilities, deploy, places } = world(2)
    abilities.get('h0').memoryBytes = GiB
    deploy('room', { limits: { memory: 6 * GiB } }, { count: 2 })
    deploy('huge', { limits: { memory: 100 * GiB } })
    expect(places()).toEqual(['h1', 'h1', 'h1'])
  })

  test.each([
    ['0.1.0', '', /agent runs 0.2.0, and must be upgraded/],
    ['0.12.0', '', /agent runs 0.12.0, and must be upgraded/],
    ['0.12.0', '0.12.0+0123abcd', undefined],
  ])('an agent with the SDK %s and the version "%s" is refused: %s', (number, version, why) => {
    const { fleet, deploy, places, waitOf } = world(1)
    const [cluster, role] = AGENT_ROLE.split('/')
    fleet.agents.set('h0', { cluster, role, instance: 'h0', sdk: `@keeper/sdk ${number} node 20`, version })
    deploy('room', {})
    expect(places()).toEqual([why ? '' : 'h0'])
    if (why) expect(waitOf('room-0').why).toMatch(why)
  })
})

describe('a running process', () => {
  test('stays on a drained host until another has passed its trial', () => {
    const { abilities, results, deploy, drain, settle, moves, waitOf } = world(3)
    deploy('room', {})
    abilities.get('h1').users = []
    results.h2 = { fault: 'a.tgz does not exist' }
    drain('h0')
    expect(waitOf('room-0').why).toMatch(/^it cannot leave h0: no host can run it: h1: user app .*; h2: a.tgz/)
    results.h2 = null
    settle()
    expect([moves, waitOf('room-0').why]).toEqual([[], 'host h0 is drained: waits for h2 to check its program'])
    results.h2 = {}
    settle()
    expect(moves).toEqual(['h0>h2'])
  })

  test('does not move to a host whose agent has not said yet what it can run', () => {
    const { fleet, hosts, abilities, deploy, drain, moves, pass } = world(2)
    deploy('room', {})
    abilities.delete('h1')
    hosts.get('h1').sinceWallMs = fleet.nowMs
    drain('h0')
    expect(moves).toEqual([])
    pass(1)
    expect(moves).toEqual(['h0>h1'])
  })

  test('takes its own fixed port along to another agent of its machine, but not to a machine where that is taken', () => {
    const { hosts, results, deploy, drain, moves } = world(3)
    deploy('room', { ports: { http: 80 } })
    hosts.get('h2').machine = 'h0'
    results.h1 = results.h2 = { taken: [80] }
    drain('h0')
    expect(moves).toEqual(['h0>h2'])
  })

  test.for([
    [{ user: 'other' }, {}, 'user other is not allowed'],
    [{ artefact: { from: 'b.tgz' } }, { fault: 'b.tgz does not exist' }, 'b.tgz does not exist'],
    [{ ports: { http: 81 } }, { taken: [81] }, 'every port of 81 is taken'],
  ])('is not stopped for %j that no host can run, and moves when one can', ([program, result, why]) => {
    const { abilities, results, deploy, named, waitOf, settle, moves } = world(2)
    deploy('room', { ports: { http: 80 } })
    results.h0 = results.h1 = result
    deploy('room', program)
    expect(named('room-0').placement.revision).toBe(1)
    expect(waitOf('room-0').fault).toContain(why)
    results.h1 = {}
    abilities.get('h1').users = ['app', 'other']
    settle()
    expect([moves, named('room-0').placement.revision]).toEqual([['h0>h1'], 2])
  })

  test('is not restarted on a host that has stopped allowing its user', () => {
    const { abilities, deploy, named, settle, moves } = world(2)
    deploy('room', {})
    abilities.get('h0').users = []
    settle()
    expect(moves).toEqual([])
    named('room-0').placement.restart = 'restart by ops'
    settle()
    expect(moves).toEqual(['h0>h1'])
  })
})

describe('a process that keeps failing', () => {
  test('leaves a host that cannot start it', () => {
    const { results, deploy, named, pass, moves, fleet } = world(2)
    deploy('room', {})
    Object.assign(named('room-0').run, { state: 'failed', pid: 0, sinceWallMs: fleet.nowMs })
    results.h0 = { fault: 'a.tgz does not exist' }
    pass(1)
    expect(moves).toEqual(['h0>h1'])
  })

  test('stays while its next process lives', () => {
    const { failing, deploy, pass, moves } = world(3)
    failing.h1 = (wallMs) => ({ ...crashing(wallMs), state: 'launching', pid: 7 })
    deploy('room', {}, { count: 3 })
    pass(30)
    expect(moves).toEqual([])
  })

  test('leaves the one host on which it crashes, but not at once', () => {
    const { failing, deploy, pass, moves, named } = world(3)
    failing.h1 = crashing
    deploy('room', {}, { count: 3 })
    expect(moves).toEqual([])
    pass(30)
    expect(moves).toEqual(['h1>h0'])
    expect(named('room-1').placement.wasCrashing).toBe(true)
  })

  test.for([
    [1, ['h0>h1', 'h1>h2'], 'it failed on h0 and h1, too'],
    [3, [], 'its role fails on every host'],
  ])('everywhere comes to rest, with a count of %d', ([count, wanted, why]) => {
    const { failing, deploy, pass, moves, waitOf } = world(4)
    for (const host of ['h0', 'h1', 'h2', 'h3']) failing[host] = crashing
    deploy('room', {}, { count })
    pass(60)
    expect(moves).toEqual(wanted)
    expect(waitOf('room-0').why).toContain(why)
  })

  test.for([
    ['has data', { data: true }, {}],
    ['is in a rollout', {}, { isRollingOut: true }],
  ])('stays while it %s', ([, program, settings]) => {
    const { failing, deploy, pass, moves } = world(2)
    failing.h0 = crashing
    deploy('room', program, settings)
    pass(10)
    expect(moves).toEqual([])
  })
})

describe('a name with data', () => {
  test.for([
    ['drained', (hosts) => Object.assign(hosts.get('h0'), { drained: {} }), 'h0'],
    ['silent', (hosts) => Object.assign(hosts.get('h0'), { state: 'silent' }), 'h0'],
    ['drained and silent', (hosts) => Object.assign(hosts.get('h0'), { state: 'silent', drained: {} }), 'h0'],
    ['labelled anew', (hosts) => Object.assign(hosts.get('h0'), { labels: {} }), 'h0'],
    ['forgotten', (hosts) => hosts.delete('h0'), ''],
  ])('waits for a command when its host is %s', ([, harm, place]) => {
    const { hosts, deploy, pass, places, waitOf, named } = world(2)
    for (const host of hosts.values()) host.labels = { disk: 'ssd' }
    deploy('db', { data: true }, { hosts: { disk: 'ssd' } })
    harm(hosts)
    pass(10)
    expect(places()).toEqual([place])
    expect(waitOf('db-0').why).toContain('keeper data move db-0')
    named('db-0').pin = { host: 'h1' }
    pass(1)
    expect(places()).toEqual(['h1'])
  })

  test('goes to the one host that has a folder for it, and waits if there are two', () => {
    const { abilities, deploy, places, waitOf } = world(3)
    abilities.get('h1').data = ['push/db/db-1']
    abilities.get('h2').data = ['push/db/db-0', 'push/db/db-1']
    deploy('db', { data: true }, { count: 2 })
    expect(places()).toEqual(['h2', ''])
    expect(waitOf('db-1').why).toContain('h1, h2 each have a data folder')
  })

  test('is not pinned anew after a restore while a host may have its folder', () => {
    const { fleet, abilities, deploy, places, waitOf } = world(2)
    fleet.storeEpoch = abilities.get('h0').storeEpoch = 2
    deploy('db', { data: true })
    expect([places(), waitOf('db-0').why]).toEqual([[''], expect.stringContaining('h1 may have its data')])
  })
})

describe('a role that is not spread', () => {
  /** Deploys `count` processes while only h0 takes them. `zones` has the zone of each host. */
  function crowded(zones, count, program = {}, settings = {}) {
    const one = world(zones.length)
    for (const [at, host] of [...one.hosts.values()].entries())
      Object.assign(host, { labels: { zone: zones[at] }, drained: at > 0 ? {} : undefined })
    one.deploy('web', program, { count, apart: ['zone', 'host'], ...settings })
    for (const host of one.hosts.values()) host.drained = undefined
    const restart = () => {
      for (const instance of one.fleet.instances.get('push/web')) instance.placement.restart = 'restart by ops'
      one.settle()
      return one.places().sort().join()
    }
    return { ...one, restart, warning: () => plan(one.fleet).crowded.get('push/web') }
  }

  test.each([
    ['ab', 2, 'h0,h1', 1],
    ['ab', 3, 'h0,h0,h1', 1],
    ['aaa', 6, 'h0,h0,h1,h1,h2,h2', 4],
    ['aab', 2, 'h0,h2', 1],
    ['aab', 4, 'h0,h1,h2,h2', 3],
    ['abbb', 6, 'h0,h0,h0,h1,h2,h3', 3],
  ])('in the zones %s, with %i processes, is spread by one restart', (zones, count, places, moveCount) => {
    const { restart, warning, moves, settle } = crowded(zones, count)
    settle()
    expect([warning()?.isPinned, moves]).toEqual([false, []])
    expect([restart(), moves.length, warning()]).toEqual([places, moveCount, undefined])
  })

  test('keeps its data folders where they are, and the warning says so', () => {
    const { restart, warning } = crowded('ab', 2, { data: true })
    expect([restart(), warning()?.isPinned]).toEqual(['h0,h0', true])
  })

  test('restarts where it is if the other host fails its trial', () => {
    const { restart, results, named } = crowded('ab', 2)
    results.h1 = { fault: 'no artefact' }
    expect([restart(), named('web-0').placement.why]).toEqual(['h0,h0', 'restart by ops'])
  })

  test.each([
    ['is down', ({ hosts }) => Object.assign(hosts.get('h1'), { state: 'silent' })],
    ['lacks its user', ({ abilities }) => Object.assign(abilities.get('h1'), { users: ['other'] })],
    ['is too small', ({ abilities }) => Object.assign(abilities.get('h1'), { memoryBytes: GiB })],
    [
      'another process has failed on',
      ({ named }) => Object.assign(named('web-1').placement, { failedOn: { hosts: ['h1'] } }),
    ],
    ['is not asked for', ({ fleet }) => Object.assign(fleet.roles.get('push/web'), { apart: [] })],
  ])('has no warning and no move for a host that %s', (_, spoil) => {
    const one = crowded('ab', 2, { limits: { memory: 2 * GiB } })
    spoil(one)
    expect([one.warning(), one.restart()]).toEqual([undefined, 'h0,h0'])
  })
})
