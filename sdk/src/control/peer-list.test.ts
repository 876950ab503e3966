import { describe, expect, test } from 'vitest'
import { PeerList, peersOf } from './peer-list.js'

const peer = (number, more = {}) => ({
  number,
  name: `room-${number}`,
  labels: { zone: `z${number % 3}` },
  addresses: { tcp: `10.0.0.${number}:${7000 + (number % 2)}` },
  state: 'LIFE_STATE_ACTIVE',
  away: false,
  load: 1,
  slot: 0,
  epoch: '0',
  fields: 4,
  ...more,
})
const presence = (peers, more = {}) => ({
  role: 'push/room',
  delta: Buffer.alloc(0),
  whole: false,
  peers,
  slots: 0,
  ...more,
})
const numbers = (count) => Array.from({ length: count }, (_, at) => at + 1)

function rooms(count, unit = () => 0.5) {
  const list = new PeerList('push/room')
  list.update(
    presence(
      numbers(count).map((number) => peer(number)),
      { whole: true },
    ),
  )
  return { list, peers: peersOf(list, { unit }) }
}
const picks = (peers) => numbers(10_000).map((key) => peers.pick(`user-${key}`)?.name)

describe('pick with a key', () => {
  test('is even, and moves only the keys of one that leaves', () => {
    const { list, peers } = rooms(100)
    const before = picks(peers)
    const shares = list.all.map(({ name }) => before.filter((picked) => picked === name).length)
    expect(Math.min(...shares)).toBeGreaterThan(50)
    expect(Math.max(...shares)).toBeLessThan(150)
    list.update(presence([peer(42, { fields: 8 })]))
    const moved = picks(peers).filter((name, at) => name !== before[at])
    expect(moved.length).toBe(before.filter((name) => name === 'room-42').length)
    expect(moved.length).toBeLessThan(150)
  })

  test('leaves out one whose connection closed, and gives it its keys back', () => {
    const { list, peers } = rooms(10)
    const before = picks(peers)
    list.update(presence([peer(3, { fields: 1, away: true })]))
    expect(picks(peers)).not.toContain('room-3')
    expect(peers.all).toHaveLength(10)
    list.update(presence([peer(3, { fields: 1 })]))
    expect(picks(peers)).toEqual(before)
  })

  test('is the holder of the slot in a role with slots', () => {
    const { list, peers } = rooms(2)
    list.update(presence([peer(2, { fields: 1, slot: 1, epoch: '9' })], { slots: 4 }))
    const slots = numbers(300).map((key) => peers.slot(`user-${key}`))
    expect([...new Set(slots.map(({ number }) => number))].sort()).toEqual([0, 1, 2])
    for (const [at, { number, holder }] of slots.entries()) {
      expect(holder?.name).toBe(number === 1 ? 'room-2' : undefined)
      expect(peers.pick(`user-${at + 1}`)).toBe(holder)
    }
  })
})

describe('pickMany with a key in a role with slots', () => {
  const holders = (count) => numbers(count).map((number) => peer(number, { slot: number - 1, epoch: '9' }))
  const keys = numbers(200).map((key) => `user-${key}`)

  test('gives what pick gives for a count of 1, also for a slot without a holder', () => {
    const { list, peers } = rooms(0)
    list.update(presence(holders(3), { slots: 5 }))
    expect(keys.map((key) => peers.pickMany(1, { key })[0])).toEqual(keys.map((key) => peers.pick(key)))
  })

  test('begins with the holder, and scatters the others away from it', () => {
    const { list, peers } = rooms(0)
    list.update(presence(holders(12), { slots: 13 }))
    for (const key of keys) {
      const two = peers.pickMany(2, { key })
      expect(two[0]).toBe(peers.pick(key))
      expect(two[1].labels.zone).not.toBe(two[0].labels.zone)
      expect(peers.pickMany(12, { key, except: { instance: two[0].name } })).not.toContain(two[0])
    }
  })
})

describe('a change', () => {
  test('does not touch the other instances until the list is read', () => {
    let reads = 0
    const known = rooms(1_000).list.remembered.known.map(({ instance, away }) => ({
      away,
      get instance() {
        reads++
        return instance
      },
    }))
    const list = new PeerList('push/room', { slots: 0, known })
    reads = 0
    for (const number of numbers(50)) list.update(presence([peer(1_000 + number)]))
    expect(reads).toBe(0)
    expect(list.all).toHaveLength(1_050)
    expect(list.all).toBe(list.all)
    expect(reads).toBe(1_000)
  })

  test('leaves the lists and instances that were handed out as they are', () => {
    const { list, peers } = rooms(3)
    const handedOut = [peers.all, list.choosable, peers.pickMany(3)]
    const copies = structuredClone(handedOut)
    list.update(presence([peer(1, { fields: 8 }), peer(2, { fields: 1, state: 'LIFE_STATE_DRAINING' }), peer(4)]))
    expect(peers.all.map(({ name, state }) => `${name} ${state}`)).toEqual([
      'room-2 draining',
      'room-3 active',
      'room-4 active',
    ])
    expect(handedOut).toEqual(copies)
  })
})

test('pick without a key is the less loaded of two', () => {
  const chances = [0, 0.9]
  const { list, peers } = rooms(2, () => chances.shift() ?? 0)
  list.update(presence([peer(1, { fields: 2, load: 11 })]))
  expect(peers.pick()).toMatchObject({ name: 'room-2', load: 0 })
})

test('several are scattered over zones, hosts and ports, and are the same for a key', () => {
  const { peers } = rooms(12)
  const three = peers.pickMany(3, { key: '+4917' })
  expect(new Set(three.map(({ labels }) => labels.zone)).size).toBe(3)
  expect(peers.pickMany(3, { key: '+4917' })).toEqual(three)
  const near = peers.pickMany(2, { key: '+4917', near: { zone: 'z1' } })
  expect(near.map(({ labels }) => labels.zone)).toEqual(['z1', 'z1'])
  expect(peers.pickMany(99, { except: { zone: 'z1' } })).toHaveLength(8)
})

test('those that drain or start are not picked; when most are away, the others are', () => {
  const { list, peers } = rooms(4)
  list.update(presence([peer(1, { fields: 1, state: 'LIFE_STATE_DRAINING' })]))
  expect(peers.pickMany(9)).toHaveLength(3)
  list.update(presence([2, 3].map((number) => peer(number, { fields: 1, away: true }))))
  expect(peers.pickMany(9)).toHaveLength(3)
  list.update(presence([2, 3, 4].map((number) => peer(number, { fields: 8 }))))
  expect(peers.pickMany(9)).toEqual([])
})
