import { describe, expect, test } from 'vitest'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { room, settled, TestClient } from '../testing/test-client.js'
import { makeHub, makeHubAndLog } from '../testing/test-hub.js'

describe('processes that come back together', () => {
  async function crowd(hello: object) {
    const fixture = makeHubAndLog({ limits: { admissionBatchMin: 50, admissionBatchMax: 50 } })
    fixture.log.announce(1, '10.0.0.1:7400')
    const before = fixture.member.store.appliedIndex
    const clients = Array.from({ length: 200 }, (_, at) => {
      const client = new TestClient(fixture.hub)
      client.hello({ identity: room(`room-${at}`), ...hello })
      return client
    })
    await settled()
    const pass = async (ms: number) => {
      fixture.clock.advance(ms)
      await settled()
      return [clients.filter((client) => client.welcome).length, fixture.member.store.appliedIndex - before]
    }
    return { ...fixture, clients, pass }
  }

  test('share entries of the log, and hear that the queue moves', async () => {
    const { clients, hub, pass } = await crowd({ features: 8 })
    expect(await pass(0)).toEqual([50, 1])
    expect(await pass(500)).toEqual([100, 2])
    expect(clients.at(-1)?.got('queued')).toMatchObject([{ ahead: 149, nextWithinMs: 5_000 }])
    expect(hub.stats()).toMatchObject({ hellos: 200, hellosWaiting: 100 })
    await pass(25)
    expect(await pass(25)).toEqual([200, 4])
  })

  test('with an SDK that knows no queue are sent away politely, with a time each', async () => {
    const { clients, pass } = await crowd({})
    expect(await pass(500)).toEqual([100, 2])
    const away = clients.filter((client) => !client.welcome)
    expect(new Set(away.map((client) => client.frames.map(({ kind }) => kind).join()))).toEqual(new Set(['goodbye']))
    expect(new Set(away.map((client) => client.goodbye))).toEqual(new Set(['E_UNAVAILABLE']))
    expect(away.every((client) => client.connection.error === undefined)).toBe(true)
    expect(new Set(away.map((client) => client.got('goodbye')[0]?.reconnectAfterMs)).size).toBe(100)
  })

  test('and give up cost no write', async () => {
    const { clients, pass } = await crowd({ features: 8 })
    for (const client of clients.slice(50)) client.disconnect()
    expect(await pass(25)).toEqual([50, 1])
  })

  test('postpone the expiry of sessions, which a few do not', async () => {
    const { clients, hub, member, pass } = await crowd({ features: 8 })
    const postponed: number[] = []
    member.postponeSessionExpiry = (ms) => void postponed.push(ms)
    for (let ticks = 0; ticks < 3; ticks++) await pass(25)
    const resume = (at: number) => TestClient.join(hub, `room-${at}`, clients[at]?.credentials)
    for (let at = 0; at < 49; at++) await resume(at)
    expect(postponed).toEqual([])
    await resume(49)
    expect(postponed).toEqual([3_000])
  })

  test('are told to wait as long as it takes to take them all in', async () => {
    const { hub } = makeHubAndLog({ limits: { reconnectsPerSecond: 100 } })
    const first = await TestClient.join(hub, 'room-0')
    for (let at = 1; at < 40; at++) await TestClient.join(hub, `room-${at}`)
    first.say({ heartbeat: { sequence: 1 } })
    await settled()
    expect(first.welcome).toMatchObject({ silenceMs: 600, reconnectDelayMs: 50 })
    expect(first.got('heartbeat')).toMatchObject([{ reconnectDelayMs: 200 }])
  })
})

describe('an attachment under a change of leadership', () => {
  test('is made all the same, and the process knows of nothing', async () => {
    const { hub, member } = makeHubAndLog()
    const propose = member.propose.bind(member)
    const refusals = ['E_PROPOSAL_DROPPED', 'E_UNCERTAIN'] as const
    let asked = 0
    member.propose = async (command) => {
      const refusal = refusals[asked++]
      if (refusal === 'E_UNCERTAIN') await propose(command)
      if (refusal) throw new KeeperError(refusal, 'leadership changed')
      return propose(command)
    }
    const client = await TestClient.join(hub, 'room-1')
    expect([client.goodbye, asked, hub.instances().length]).toEqual([undefined, 3, 1])
    expect([...member.store.leases('system')].map(({ id }) => String(id))).toEqual([client.welcome?.sessionId])
  })

  test('is not made for a stream that is gone', async () => {
    const { hub, member, log } = makeHubAndLog()
    const client = new TestClient(hub)
    const propose = member.propose.bind(member)
    member.propose = async (command) => {
      member.propose = propose
      client.disconnect()
      throw new KeeperError('E_PROPOSAL_DROPPED', command.principal)
    }
    client.hello({ identity: room('room-1') })
    await settled()
    log.flush()
    expect([...member.store.leases('system')]).toEqual([])
  })

  test('that was delayed does not fence a newer one of the same process', async () => {
    const { hub, log, clock } = makeHubAndLog({}, ['n1', 'n2'])
    const [, second] = log.members
    if (!second) throw new Error('two members')
    const before = await TestClient.join(hub, 'room-1', { attempt: 1 })
    before.disconnect()
    const newest = await TestClient.join(hub, 'room-1', { ...before.credentials, attempt: 3 })
    const delayed = await TestClient.join(makeHub(second, clock), 'room-1', { ...before.credentials, attempt: 2 })
    expect([newest.goodbye, delayed.goodbye]).toEqual([undefined, 'E_FENCED'])
    expect(delayed.got('goodbye')[0]?.status?.detailsJson).toBe('{"by":"attachment"}')
  })

  test('that a newer one overtakes in the log does not fence its process for good', async () => {
    const { hub } = makeHubAndLog()
    const { credentials } = await TestClient.join(hub, 'room-1', { attempt: 1 })
    const [older] = await Promise.all(
      [2, 3].map((attempt) => TestClient.join(hub, 'room-1', { ...credentials, attempt })),
    )
    expect(older.got('goodbye')[0]?.status).toMatchObject({ code: 'E_FENCED', streamReplaced: true })
  })

  test('of a process whose session ended does not fence the process that came meanwhile', async () => {
    const { hub } = makeHubAndLog()
    const newer = await TestClient.join(hub, 'room-1')
    const identity = { ...room('room-1'), incarnation: 'older' }
    const older = await TestClient.join(hub, 'room-1', {
      identity,
      hadSession: true,
      clusterId: newer.welcome?.clusterId,
    })
    expect([newer.goodbye, older.goodbye]).toEqual([undefined, 'E_FENCED'])
  })

  test('that was delayed does not end the first session of its own process', async () => {
    const { hub, log, clock } = makeHubAndLog({}, ['n1', 'n2'])
    const [, second] = log.members
    if (!second) throw new Error('two members')
    const identity = room('room-1')
    const newest = await TestClient.join(hub, 'room-1', { identity, attempt: 2 })
    const delayed = await TestClient.join(makeHub(second, clock), 'room-1', { identity, attempt: 1 })
    expect([newest.goodbye, delayed.goodbye]).toEqual([undefined, 'E_FENCED'])
    expect(delayed.got('goodbye')[0]?.status?.detailsJson).toBe('{"by":"attachment"}')
  })
})

describe('endpoints', () => {
  test('of all members come with the welcome, those of the others with a goodbye, as the log has them now', async () => {
    const { hub, log } = makeHubAndLog({}, ['n1', 'n2', 'n3'])
    log.announce(1, '10.0.0.1:7400')
    log.announce(2, '10.0.0.2:7400')
    const client = await TestClient.join(hub, 'room-1')
    expect(client.welcome?.endpoints).toEqual(['10.0.0.1:7400', '10.0.0.2:7400'])
    log.announce(2)
    log.announce(3, '10.0.0.3:7400', '192.168.0.3:7400')
    hub.drain({ reconnectAfterMs: 1_000 })
    expect(client.got('goodbye')).toMatchObject([{ endpoints: ['10.0.0.3:7400', '192.168.0.3:7400'] }])
    expect(client.got('goodbye')[0]?.reconnectAfterMs).toBeLessThan(10)
  })
})

describe('a keeper that stops', () => {
  const ask = (client: TestClient, sequence: number) =>
    client.say({ requests: { requests: [{ sequence, range: {} }] } })

  test('answers what was asked before it says goodbye, and takes nothing new', async () => {
    const asked: (() => void)[] = []
    const { hub } = makeHubAndLog({
      executeRequests: (_session, { requests }) =>
        new Promise((resolve) => asked.push(() => resolve(requests.map(({ sequence }) => ({ sequence }))))),
    })
    const client = await TestClient.join(hub, 'room-1')
    ask(client, 1)
    hub.drain({ reconnectAfterMs: 1_000 })
    ask(client, 2)
    await settled()
    expect([client.goodbye, asked.length]).toEqual([undefined, 1])
    asked[0]?.()
    await settled()
    expect(client.frames.map(({ kind }) => kind)).toEqual(['welcome', 'replies', 'goodbye'])
  })

  test('does not wait for an answer for ever', async () => {
    const { hub, clock } = makeHubAndLog({ executeRequests: () => new Promise(() => {}) })
    const client = await TestClient.join(hub, 'room-1')
    ask(client, 1)
    hub.drain({ reconnectAfterMs: 1_000 })
    clock.advance(1_000)
    expect(client.goodbye).toBe('E_STOPPED')
  })
})

test('a member that knows no leader says for how long', async () => {
  const { hub, member, clock } = makeHubAndLog()
  const client = await TestClient.join(hub, 'room-1')
  const status = member.status.bind(member)
  const beat = (leader: number) => {
    member.status = () => ({ ...status(), leader })
    client.say({ heartbeat: { sequence: 1 } })
    clock.advance(700)
  }
  for (const leader of [1, 0, 0, 1, 0]) beat(leader)
  await settled()
  const replies = client.got('heartbeat').slice(0, 5)
  expect(replies.map(({ leaderlessMs }) => leaderlessMs)).toEqual([0, 0, 700, 0, 0])
})

/** A process that has resumed its session at a member whose status and renewals the test decides. */
async function resumed() {
  const { hub, member, clock } = makeHubAndLog()
  const first = await TestClient.join(hub, 'room-1')
  const client = await TestClient.join(hub, 'room-1', { ...first.credentials, attempt: 2 })
  const status = member.status()
  const set = (more: object) => {
    member.status = () => ({ ...status, ...more })
  }
  const renewed = async () => {
    clock.advance(limits.renewBatchMs)
    await settled()
  }
  return { client, member, clock, set, renewed }
}

test('a process that has moved learns at once that its heartbeat is confirmed, and is not sent on', async () => {
  const { client, set, renewed } = await resumed()
  set({ unansweredMs: 2_000 })
  client.say({ heartbeat: { sequence: 7 } })
  await renewed()
  expect(client.got('heartbeat')).toMatchObject([
    { confirmed: '0', leaderlessMs: 0 },
    { confirmed: '7', leaderlessMs: 2 * limits.renewBatchMs },
  ])
})

test('a heartbeat is not confirmed if the leader has not renewed the session', async () => {
  const { client, member, renewed } = await resumed()
  member.renewLeases = async (_keyspace, ids) => ids
  for (const sequence of [1, 2]) {
    client.say({ heartbeat: { sequence } })
    await renewed()
  }
  expect(client.got('heartbeat').map(({ confirmed }) => confirmed)).toEqual(['0', '0'])
})

test('a slow keeper sends its processes away, but lets one stay for a while that has come during its trouble', async () => {
  const { client, clock, set } = await resumed()
  const lastReply = async (lastedMs: number) => {
    set({ trouble: { kind: 'disk-slow', reason: 'slow', clients: 'move', lastedMs } })
    client.say({ heartbeat: { sequence: 1 } })
    await settled()
    return client.got('heartbeat').at(-1)
  }
  const leave = { leaderlessMs: limits.leaveKeeperMs, trouble: 'slow' }
  clock.advance(1_000)
  expect(await lastReply(500)).toMatchObject(leave)
  expect(await lastReply(5_000)).toMatchObject({ leaderlessMs: 0, trouble: '' })
  clock.advance(limits.slowKeeperStayMs)
  expect(await lastReply(60_000)).toMatchObject(leave)
})
