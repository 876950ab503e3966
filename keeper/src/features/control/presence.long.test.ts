import { afterEach, describe, expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { silentLogger } from '../../base/logger.js'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { Controllers } from '../../runtime/controller.js'
import { room, settled, TestClient } from '../../session/testing/test-client.js'
import { makeHubAndLog } from '../../session/testing/test-hub.js'
import { controlFeature } from './feature.js'

const stops = []
afterEach(() => Promise.all(stops.splice(0).map((stop) => stop())))

/** A keeper's discovery on a clock that the test turns. */
function keeper() {
  const { clock, log, member, hub } = makeHubAndLog()
  const quorum = { moment: () => ({ nowMs: clock.wall(), ledSinceMs: 0 }) }
  const platform = { member, clock, quorum, hub, logger: silentLogger, random: seededRandom(1) }
  const control = controlFeature(platform, hub.sessions)
  hub.add(control.sessions)
  const controllers = new Controllers(platform)
  for (const one of control.controllers) if (/^(lives|discovery)/.test(one.name)) stops.push(controllers.run(one))
  const pass = async (ms) => {
    await settled()
    clock.advance(ms)
    await settled()
  }
  const follow = (client) => client.say({ discover: { role: 'push/room' } })
  return {
    log,
    member,
    pass,
    follow,
    join: (name) => TestClient.join(hub, name),
    async follower(name = 'gate') {
      const client = await TestClient.join(hub, name, { identity: room(name, {}, 'gate') })
      follow(client)
      return client
    },
    /** Reports a state, and waits until it is in the log. */
    async report(client, state) {
      client.say({ life: { state: `LIFE_STATE_${state}` } })
      await pass(limits.lifeBatchMs)
    },
    async startStorm() {
      for (let at = 0; at < limits.presenceBurstMax + 1; at++) await TestClient.join(hub, `early-${at}`)
    },
  }
}

/** The list that a client has, by the rules of proto/PROTOCOL.md. */
function listOf(client) {
  const known = new Map()
  for (const { whole, peers } of client.got('presence')) {
    if (whole) known.clear()
    for (const peer of peers) {
      const before = known.get(peer.number)
      if (peer.fields & 8) known.delete(peer.number)
      else if (peer.fields & 4) known.set(peer.number, peer)
      else if (before && peer.fields & 1) known.set(peer.number, { ...before, state: peer.state, away: peer.away })
    }
  }
  const words = ({ name, state, away }) => `${name} ${state.slice(11).toLowerCase()}${away ? ' away' : ''}`
  return Array.from(known.values(), words)
}

describe('a quiet role', () => {
  test('sends each step of a process at once', async () => {
    const { join, follower, report, log } = keeper()
    const gate = await follower()
    const one = await join('room-1')
    expect(listOf(gate)).toEqual(['room-1 joined'])
    for (const state of ['STANDBY', 'STARTING', 'ACTIVE', 'DRAINING', 'STOPPING']) {
      await report(one, state)
      expect(listOf(gate)).toEqual([`room-1 ${state.toLowerCase()}`])
    }
    log.revokeLease(BigInt(one.welcome.sessionId))
    await settled()
    expect(listOf(gate)).toEqual([])
  })

  test('sends the changes of one log entry in one frame', async () => {
    const { join, follower, pass } = keeper()
    const rooms = await Promise.all(['a', 'b', 'c'].map(join))
    const gate = await follower()
    for (const one of rooms) one.say({ life: { state: 'LIFE_STATE_ACTIVE' } })
    await pass(limits.lifeBatchMs)
    expect(gate.got('presence').map(({ peers }) => peers.length)).toEqual([3, 3])
  })
})

describe('a storm', () => {
  test('costs each follower one frame for each pause', async () => {
    const { join, follow, report, pass } = keeper()
    const rooms = []
    for (let at = 0; at < 100; at++) {
      rooms.push(await join(`room-${at}`))
      follow(rooms[at])
    }
    for (const one of rooms) await report(one, 'ACTIVE')
    await pass(limits.presenceBatchMs)
    const pauses = (100 * limits.lifeBatchMs) / limits.presenceBatchMs + 1
    for (const one of rooms) {
      expect(one.got('presence').length).toBeLessThanOrEqual(1 + limits.presenceBurstMax + pauses)
      expect(listOf(one)).toEqual(rooms.map((_, at) => `room-${at} active`))
    }
  })

  test('is encoded once for all followers, and so is the whole list', async () => {
    const { follower, startStorm, pass } = keeper()
    const gates = [await follower('gate-1'), await follower('gate-2')]
    await startStorm()
    await pass(limits.presenceBatchMs)
    expect(gates[0].connection.sent.at(-1)).toBe(gates[1].connection.sent.at(-1))
    const late = [await follower('gate-3'), await follower('gate-4')]
    expect(late[0].got('presence')).toMatchObject([{ whole: true }])
    expect(late[0].connection.sent.at(-1)).toBe(late[1].connection.sent.at(-1))
  })

  test('leaves the same list with followers that came before, during, or were slow', async () => {
    const { join, follower, startStorm, pass, log } = keeper()
    const [early, slow] = [await follower('early'), await follower('slow')]
    slow.connection.stalled = true
    await startStorm()
    const brief = await join('room-1')
    const during = await follower('during')
    expect(listOf(during)).toContain('room-1 joined')
    expect(listOf(early)).not.toContain('room-1 joined')
    log.revokeLease(BigInt(brief.welcome.sessionId))
    await join('room-2')
    await pass(limits.presenceBatchMs)
    slow.connection.stalled = false
    slow.connection.drain()
    const wanted = listOf(await follower('after'))
    expect(wanted.filter((one) => one.startsWith('room'))).toEqual(['room-2 joined'])
    for (const one of [early, during, slow]) expect(listOf(one)).toEqual(wanted)
  })

  test('splits a large batch, and sends a new number of slots before it', async () => {
    const { join, follower, startStorm, pass, log } = keeper()
    const gate = await follower()
    await startStorm()
    for (let at = 0; at < limits.presencePerFrame; at++) await join(`room-${at}`)
    log.publish({ '_keeper/roles/push/room': { value: { slots: 3 } } })
    await pass(limits.presenceBatchMs)
    const frames = gate.got('presence').slice(-2)
    expect(frames.map(({ peers, slots, more }) => [peers.length, slots, more])).toEqual([
      [limits.presencePerFrame, 4, false],
      [1, 0, false],
    ])
  })

  test('pauses longer for many followers, but not while a process waits to drain', async () => {
    const { join, follower, report, startStorm, pass, member } = keeper()
    const one = await join('room-1')
    await report(one, 'ACTIVE')
    const gates = []
    const count = (2.5 * limits.presenceBatchMs * limits.presenceFramesPerSecond) / 1_000
    for (let at = 0; at < count; at++) {
      gates.push(await follower(`gate-${at}`))
      if (at % 100 === 0) await pass(1_000)
    }
    await startStorm()
    await report(one, 'DRAINING')
    await pass(limits.presenceBatchMs)
    expect(listOf(gates.at(-1))).toContain('room-1 active')

    let listAtAnswer
    const revision = Buffer.from(String(member.store.revision('system')))
    void member.ask(1, 'control.seen', revision).then(() => {
      listAtAnswer = listOf(gates.at(-1))
    })
    await pass(limits.presenceBatchMs)
    expect(listAtAnswer).toContain('room-1 draining')
  })
})

describe('metadata and weight', () => {
  const weightsOf = (client) =>
    client.got('presence').flatMap(({ peers }) => peers.flatMap(({ weight }) => weight ?? []))

  test('reach callers at most once a second, and at once with a new state', async () => {
    const { join, follower, pass } = keeper()
    const [gate, one] = [await follower(), await join('room-1')]
    const say = async (weight, state = 'LIFE_STATE_ACTIVE') => {
      one.say({ life: { state, weight, metadata: { reason: `w${weight}` } } })
      await pass(limits.lifeBatchMs)
    }
    for (let weight = 0; weight < 50; weight++) await say(weight)
    expect(weightsOf(gate)).toEqual([0])
    await pass(limits.advertEveryMs)
    await pass(limits.lifeBatchMs)
    expect(weightsOf(gate)).toEqual([0, 49])
    await say(7, 'LIFE_STATE_DRAINING')
    expect(gate.got('presence').at(-1).peers).toMatchObject([{ weight: 7, metadata: { reason: 'w7' } }])
  })

  test.each([
    [{ weight: limits.weightMax + 1 }, 'E_TOO_LARGE'],
    [{ metadata: Object.fromEntries(Array.from({ length: 17 }, (_, at) => [at, 'x'.repeat(256)])) }, 'E_TOO_LARGE'],
    [{ metadata: { a: '\n' } }, 'E_BAD_NAME'],
  ])('beyond the limits end the stream', async (life, code) => {
    const { join, pass } = keeper()
    const one = await join('room-1')
    one.say({ life })
    await pass(limits.lifeBatchMs)
    expect(one.got('goodbye')).toMatchObject([{ status: { code } }])
  })
})
