/** Each scene does what an operator or a fault would do, checks the outcome, and leaves the cluster whole. */

import assert from 'node:assert/strict'
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { ask, until } from './ask.js'
import type { Cluster } from './cluster.js'
import { logIn } from './phone.js'
import type { World } from './world.js'

export interface Scene {
  readonly title: string
  /** In all other scenes, a phone that loses its connection is a failure. */
  readonly dropsPhones?: true
  /** Resolves with the outcome in words. Rejects when the outcome is not the expected one. */
  readonly play: (cluster: Cluster, world: World) => Promise<string>
}

const ROOM_CONFIG = 'config/push/room.yaml'
const ROOM_ROLE = 'config/_keeper/roles/push/room.yaml'

const apply = (reason: string): string => `apply config --wait 100% --reason ${reason}`
const since = (beganMs: number): string => `${((performance.now() - beganMs) / 1_000).toFixed(1)} s`

/** Sets a key in a YAML file. Returns the way to restore the file. */
function edit(cluster: Cluster, file: string, key: string, value: string): () => void {
  const before = readFileSync(cluster.path(file), 'utf8')
  const pattern = new RegExp(`\\b${key}: \\S+`)
  assert(pattern.test(before), `${file} has no ${key}`)
  console.log(`edit ${file} · ${key}: ${value}`)
  writeFileSync(cluster.path(file), before.replace(pattern, `${key}: ${value}`))
  return () => {
    console.log(`edit ${file} · ${pattern.exec(before)}`)
    writeFileSync(cluster.path(file), before)
  }
}

/** Checks the answer of each room of a zone to a new phone. */
async function expectAnswer(world: World, zone: string, user: string, expected: string): Promise<void> {
  for (const { name, addresses } of world.active('room').filter(({ labels }) => labels.zone === zone)) {
    const answer = await logIn(addresses.telecom ?? '', user).then(
      ({ socket }) => socket.destroy() && 'welcome',
      (error: Error) => error.message,
    )
    console.log(`${name} in ${zone} to ${user}: ${answer}`)
    assert.equal(answer, expected)
  }
}

/** Waits until the registers know the room of every phone. */
async function allRegistered(world: World): Promise<void> {
  const phones = world.phones.values()
  const check = async (): Promise<void> => {
    for (const { user } of phones)
      await until(
        `${user} is registered`,
        async () => (await world.center<{ room: unknown }>(`/status?user=${user}`)).room,
      )
  }
  await Promise.all(Array.from({ length: 4 }, check))
}

async function rebalance(cluster: Cluster, world: World): Promise<void> {
  await world.whole()
  await cluster.show('cmd push/room rebalance')
}

async function zoneLimit(cluster: Cluster, world: World): Promise<string> {
  const overlay = 'config/push/room@zone=sh.yaml'
  console.log(`write ${overlay} · maxConnections: 10`)
  writeFileSync(cluster.path(overlay), 'maxConnections: 10\n')
  try {
    await cluster.show(apply('limit-sh'))
    await expectAnswer(world, 'sh', 'guest', 'full')
    await expectAnswer(world, 'sh', 'vip', 'welcome')
    await expectAnswer(world, 'bj', 'guest', 'welcome')
  } finally {
    console.log(`remove ${overlay}`)
    rmSync(cluster.path(overlay))
  }
  await cluster.show(apply('lift-limit'))
  await expectAnswer(world, 'sh', 'guest', 'welcome')
  return 'under the limit, the rooms of sh admitted only the whitelist, and those of bj everybody'
}

/** Publishes a bad value for the rooms, and expects the keepers to take it back for the given reason. */
async function publishMistake(cluster: Cluster, key: string, value: string, reason: RegExp): Promise<void> {
  const live = async (): Promise<string> => await cluster.show(`get push/room#/${key} --as room-0`)
  const before = await live()
  const restore = edit(cluster, ROOM_CONFIG, key, value)
  try {
    assert.match(await cluster.show(apply('mistake'), 5), reason)
    assert.equal(await live(), before)
  } finally {
    restore()
  }
  await cluster.show('release push/room')
}

async function refusedConfig(cluster: Cluster): Promise<string> {
  await publishMistake(cluster, 'maxConnections', '1000000', /room-0 refused.*may open \d+ files/)
  return 'room-0 refused more connections than it has files, and the old value stayed'
}

async function badRollout(cluster: Cluster, world: World): Promise<string> {
  // Errors need some seconds to count, and the example watches a step for only one.
  const restore = edit(cluster, ROOM_ROLE, 'watch', '1m')
  try {
    await cluster.show(apply('watch-longer'))
    await publishMistake(cluster, 'upstreamBytesMax', '16', /went back.*with the change/)
  } finally {
    restore()
  }
  await cluster.show(apply('watch-shorter'))
  await until(
    'the location of every phone is accepted',
    () => {
      const refused = world.phones.filter(({ wasRefused }) => wasRefused)
      for (const phone of refused) phone.sendLocation()
      return refused.length === 0
    },
    500,
  )
  return '16 bytes in place of 16KiB made room-0 fail, and the change went back by its error rate'
}

async function killRegister(cluster: Cluster, world: World): Promise<string> {
  const registers = world.peers('register')
  const old = await until('the slot is held', () => registers.pick('user-0'))
  const [row] = await cluster.rows<{ pid: number }>(`ps ${old.name}`)
  assert(row?.pid, `keeper ps shows no pid of ${old.name}`)
  console.log(`kill -9 ${row.pid} · ${old.name}, slot ${old.slot?.number}, epoch ${old.slot?.epoch}`)
  process.kill(row.pid, 'SIGKILL')
  const beganMs = performance.now()
  const next = await until('the slot has a new holder', () => {
    const holder = registers.pick('user-0')
    return (holder?.slot?.epoch ?? 0) > (old.slot?.epoch ?? 0) && holder
  })
  const took = since(beganMs)
  const users = world.phones.filter(({ user }) => registers.slot(user).number === old.slot?.number).length
  const log = await cluster.show(`logs ${next.name} --lines 3`)
  const [, sessions] = new RegExp(`${next.slot?.epoch}: (\\d+) sessions from (\\d+) of \\2 rooms`).exec(log) ?? []
  assert(Number(sessions) >= users, `${next.name} did not get ${users} sessions from all rooms`)
  await allRegistered(world)
  return `${next.name} had the slot and its ${users} sessions after ${took}`
}

async function newVersion(cluster: Cluster, world: World): Promise<string> {
  const version = `push-1.${readdirSync(cluster.path('releases')).length}`
  await cluster.release(version)
  edit(cluster, ROOM_ROLE, 'from', version)
  const moves = world.phones.map((phone) => phone.moves)
  const beganMs = performance.now()
  await cluster.show(apply(version))
  const took = since(beganMs)
  const rooms = await cluster.rows<{ version: string }>('ps push/room')
  assert.deepEqual(new Set(rooms.map((room) => room.version)), new Set([version]))
  assert(
    world.phones.every((phone, at) => phone.moves > (moves[at] ?? 0)),
    'a phone did not move',
  )
  await rebalance(cluster, world)
  return `${rooms.length} rooms ran ${version} after ${took}, and every phone moved before its room stopped`
}

async function killLeader(cluster: Cluster, world: World): Promise<string> {
  const members = (): Promise<{ name: string; role: string; active: boolean }[]> => cluster.rows('member list')
  const leader = async (): Promise<Cluster['members'][number] | undefined> => {
    const name = (await members()).find(({ role }) => role === 'leader')?.name
    return cluster.members.find((member) => member.name === name)
  }
  // The broadcast shall last about three seconds, however many phones there are.
  const restore = edit(cluster, ROOM_CONFIG, 'broadcastsPerSecond', `${Math.ceil(world.phones.length / 12)}`)
  await cluster.show(apply('slow-broadcast'))
  const old = await until('a keeper leads', leader)
  const { id } = await world.center<{ id: string }>('/broadcast', 'Hello, everybody')
  const reached = (): number => world.phones.filter(({ lastBroadcast }) => lastBroadcast === id).length
  await until('the broadcast begins', reached)
  cluster.signal(old.name, 'SIGKILL')
  try {
    console.log(`kill -9 ${old.name} · the broadcast has reached ${reached()} of ${world.phones.length} phones`)
    assert(reached() < world.phones.length, 'the broadcast ended before the leader was killed')
    await until('every phone has the broadcast', () => reached() === world.phones.length)
    restore()
    await cluster.show(apply('with-two-keepers'))
  } finally {
    cluster.startKeeper(old)
  }
  await until(`${old.name} is back`, async () => (await fetch(`http://${old.http}/readyz`)).ok, 200)
  await cluster.show('member list')
  return `all ${reached()} phones got the broadcast, and the keepers published a change without ${old.name}`
}

async function profiling(cluster: Cluster, world: World): Promise<string> {
  edit(cluster, ROOM_ROLE, 'profile', '5%')
  await cluster.show(apply('profiling'))
  console.log('a profile takes 10 s')
  const http = cluster.members[0]?.http
  const kept = async (): Promise<{ id: string; instance: string }[]> =>
    (await ask<{ profiles: [] }>(http, '/v1/console/profiles?target=push/room')).profiles
  const { id, instance } = await until('a profile is kept', async () => (await kept())[0], 500)
  const { profile } = await ask<{ profile: { samples: number } }>(
    http,
    `/v1/console/profile?id=${encodeURIComponent(id)}`,
  )
  console.log(`${instance}: ${profile.samples} samples · http://${http}/#/profiles`)
  const rooms = new Set((await kept()).map((one) => one.instance)).size
  return `the keepers have a profile of ${rooms} of ${world.active('room').length} rooms`
}

async function cutZone(cluster: Cluster, world: World): Promise<string> {
  const cutOff = world.phones.filter(({ zone }) => zone === 'sh')
  assert(cutOff.length > 0, 'no phone is in sh: run `keeper cmd push/room rebalance`')
  console.log(`kill -STOP keeper n3, agent host-sh and its processes · ${cutOff.length} phones hear nothing more`)
  cluster.signalZone('sh', 'SIGSTOP')
  const beganMs = performance.now()
  let outcome: string
  try {
    await until('a phone notices', () => cutOff.some(({ zone }) => zone !== 'sh'))
    const noticed = since(beganMs)
    await until('all phones are in bj', () => world.phones.every(({ zone }) => zone === 'bj'))
    outcome = `the first of ${cutOff.length} phones noticed after ${noticed}, and all were back in bj after ${since(beganMs)}`
    await until(
      'bj holds both slots',
      () => world.active('register').filter(({ labels }) => labels.zone === 'bj').length === 2,
    )
    await until('the keepers miss sh', () => world.active('center').every(({ labels }) => labels.zone === 'bj'))
    await allRegistered(world)
    await cluster.show('discover push/room')
  } finally {
    console.log('kill -CONT · sh is back')
    cluster.signalZone('sh', 'SIGCONT')
  }
  await rebalance(cluster, world)
  await until('phones return to sh', () => cutOff.some(({ zone }) => zone === 'sh'))
  await allRegistered(world)
  return outcome
}

export const scenes: Readonly<Record<string, Scene>> = {
  'zone-limit': { title: 'a limit for one zone', play: zoneLimit },
  'refused-config': { title: 'a config that rooms refuse', play: refusedConfig },
  'bad-rollout': { title: 'a rollout that goes back', play: badRollout },
  'kill-register': { title: 'a register is killed', play: killRegister },
  'new-version': { title: 'a new version of the rooms, with drain', play: newVersion },
  'kill-leader': { title: 'the leading keeper is killed during a broadcast', play: killLeader },
  profiling: { title: 'profiling for 5 % of the rooms', play: profiling },
  'cut-zone': { title: 'a zone is cut off', dropsPhones: true, play: cutZone },
}

export const measurements: Readonly<Record<string, Scene>> = {
  steady: { title: 'ten seconds of the usual traffic', play: () => sleep(10_000, 'nothing was changed') },
  flood: {
    title: 'ten seconds of unicasts from 64 senders without a pause',
    async play(_cluster, world) {
      const endMs = performance.now() + 10_000
      const send = async (): Promise<void> => {
        // The pause lets other work run when a request fails at once.
        while (performance.now() < endMs) await Promise.all([world.unicast(), sleep(1)])
      }
      await Promise.all(Array.from({ length: 64 }, send))
      return 'each sender waited for one answer before its next request'
    },
  },
}
