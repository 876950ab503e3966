import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { serverFrame, startOnlyChanges } from '@keeper/proto/wire'
import { describe, expect, test } from 'vitest'
import { Hold } from './control/hold.js'
import { PeerList, peersOf } from './control/peer-list.js'
import { hash, mix, slotOf } from './control/pick.js'
import { slotEndsAtMs, stopEndsAtMs } from './control/role-policy.js'
import { isLater } from './core/config-version.js'
import { expandDelta } from './core/delta.js'
import { aliveMs } from './core/liveness.js'
import { processValues } from './core/process-values.js'
import { hashOf } from './core/values.js'

const vectors = (name) => JSON.parse(readFileSync(new URL(`../../proto/vectors/${name}.json`, import.meta.url), 'utf8'))
const received = (frame) => serverFrame.decode(Buffer.from(serverFrame.encode(frame)))
const namesOf = (instances) => instances.map(({ name }) => name)

function listOf(peers, role = 'push/room', slots = 0) {
  const list = new PeerList(role)
  list.update(received({ presence: { role, whole: true, peers, slots: slots + 1 } }).presence)
  return list
}

test('keys have their hashes and slots', () => {
  const { slotCounts, keys, invalidUtf8, namesInOrder } = vectors('keys')
  for (const { key, hex = Buffer.from(key).toString('hex'), ...expected } of [...keys, ...invalidUtf8]) {
    expect(Buffer.from(hex, 'hex').toString()).toBe(key)
    const slots = slotCounts.map((count) => slotOf(key, count))
    expect({ hash: hash(key) >>> 0, mixed: mix(hash(key)), slots }, key).toEqual(expected)
  }
  const peers = namesInOrder.map((name, number) => ({ number, name, state: 'LIFE_STATE_ACTIVE', fields: 4 }))
  expect(namesOf(peersOf(listOf(peers.reverse()), {}).pickMany(peers.length))).toEqual(namesInOrder)
})

test.each(vectors('choosable').cases)('choosable: $name', ({ peers, choosable }) => {
  expect(namesOf(listOf(peers).choosable)).toEqual(choosable)
})

const { role, lists } = vectors('pick')
test.each(lists)('pick: $name', ({ peers, slots, pick, pickMany }) => {
  for (const order of [peers, peers.toReversed()]) {
    const list = peersOf(listOf(order, role, slots), {})
    for (const { key, chosen } of pick) expect(list.pick(key)?.name ?? null, key).toBe(chosen)
    for (const { count, chosen, ...ask } of pickMany)
      expect(namesOf(list.pickMany(count, ask)), JSON.stringify({ count, ...ask })).toEqual(chosen)
  }
})

test('100,000 keys have their slots and instances', () => {
  const { role, count, prefixes, slots, peers, pickManyCount, pickManyEvery, sha256 } = vectors('many-keys')
  const keys = Array.from({ length: count }, (_, at) => `${prefixes[at % prefixes.length]}${at}`)
  const list = peersOf(listOf(peers, role), {})
  const digest = (lines) => createHash('sha256').update(lines.join('\n')).update('\n').digest('hex')
  const some = keys.filter((_, at) => at % pickManyEvery === 0)
  expect({
    slotOf: digest(keys.map((key) => slotOf(key, slots))),
    pick: digest(keys.map((key) => list.pick(key).name)),
    pickMany: digest(some.map((key) => namesOf(list.pickMany(pickManyCount, { key })).join())),
  }).toEqual(sha256)
})

test.each(vectors('presence').cases)('presence: $name', ({ steps }) => {
  const list = new PeerList('push/room')
  for (const { presence, ...expected } of steps) {
    list.update(received({ presence }).presence)
    const instances = list.remembered.known
      .map(({ instance: { role: _, state, slot = null, ...rest }, away }) => {
        return { ...rest, state: `LIFE_STATE_${state.toUpperCase()}`, slot, away }
      })
      .sort((a, b) => (a.name < b.name ? -1 : 1))
    expect({ slots: list.slots, instances }).toEqual(expected)
  }
})

describe('leases', () => {
  const { times, holds } = vectors('lease')

  test.each(times)('TTL $ttlMs, stop $stopMs', (times) => {
    const lease = { ttlMs: times.ttlMs, aliveUntilMs: times.confirmedMs + aliveMs(times.ttlMs) }
    expect(lease.aliveUntilMs).toBeCloseTo(times.aliveMs, 3)
    expect(stopEndsAtMs(lease)).toBeCloseTo(times.stopEndsMs, 3)
    expect(slotEndsAtMs(lease, times)).toBeCloseTo(times.slotEndsMs, 3)
  })

  test.each(holds)('$name', ({ epoch, keepWhenCutOff, checks }) => {
    let [step] = checks
    const hold = new Hold(epoch, {
      runtime: { monotonicMs: () => step.nowMs, setTimer: () => () => {} },
      untilMs: () => step.untilMs,
      what: 'slot 0',
      code: 'E_SLOT_LOST',
      outlivesLease: () => keepWhenCutOff,
    })
    for (step of checks) {
      if (step.passes) hold.check(step.epoch)
      else expect(() => hold.check(step.epoch)).toThrow(expect.objectContaining({ code: 'E_SLOT_LOST' }))
      expect(hold.isLost).toBe(step.ended)
    }
  })
})

test.each(vectors('config-order').cases)('order: $name', ({ held, change, isLater: expected }) => {
  expect(isLater(change, held ?? undefined)).toBe(expected)
})

test.each(vectors('deltas').cases)('delta: $name', ({ base, pushRevision, change: given, result }) => {
  const [delta, check] = [given.delta, given.check ?? ''].map((text) => Buffer.from(text, 'base64'))
  const [change] = received({ push: { changes: [{ ...given, delta, check }] } }).push.changes
  const held = base === null ? undefined : { bytes: Buffer.from(base), hash: hashOf(Buffer.from(base)) }
  const resolve = () => expandDelta(change, held, String(pushRevision))
  if (result === null) return expect(resolve).toThrow(expect.objectContaining({ code: 'E_FRAME_GARBAGE' }))
  const { value, hash, revision } = resolve()
  expect({ value: value.toString(), hash, revision: Number(revision) }).toEqual(result)
})

test.each(vectors('start-only').cases)('start-only keys: $name', ({ rules, before, after, keys }) => {
  expect(startOnlyChanges(JSON.parse(before), JSON.parse(after), rules)).toEqual(keys)
})

const { instance, env, cases: placeholders } = vectors('process-values')
test.each(placeholders)('process values: $name', ({ value, filled }) => {
  const fill = () => processValues(instance, env)({ name: 'push/room', bytes: Buffer.from(value) }).value
  if (filled === null) expect(fill).toThrow(/KEEPER_PORT_ADMIN/)
  else expect(fill()).toEqual(JSON.parse(filled))
})
