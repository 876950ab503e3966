/** Names, sessions, configs, lifecycle, discovery and strategies. */

import type { Instance, JoinOptions } from '@keeper/sdk'
import { expect } from 'vitest'
import { activate, type Case, codeOf, eventually, gate, reaches, recorded, served } from '../contract.js'

const namesOf = (instances: readonly Instance[]): string[] => instances.map(({ name }) => name).sort()

export const processCases: readonly Case[] = [
  {
    name: 'join refuses names, labels and addresses beyond the limits',
    async run({ join }) {
      const labels = (count: number) => Object.fromEntries(Array.from({ length: count }, (_, at) => [`l${at}`, 'x']))
      const wrong: JoinOptions[] = [
        { instance: 'x'.repeat(129) },
        { role: '..' },
        { labels: labels(33) },
        { labels: { zone: 'x'.repeat(257) } },
        { labels: { '': 'x' } },
        { addresses: { tcp: 'a\nb' } },
        { version: 'x'.repeat(257) },
        { namespace: '_own' },
      ]
      for (const options of wrong) expect(await codeOf(join('room', 'room-1', options))).toBe('E_BAD_NAME')
      expect(await codeOf(join('room', 'x'.repeat(128), { labels: labels(32) }))).toBe('ok')
    },
  },
  {
    name: 'join finds no namespace but the default one',
    isTimed: true,
    async run({ join }) {
      const joining = join('room', 'room-1', { namespace: 'other', joinTimeoutMs: 1_000 })
      await expect(joining).rejects.toMatchObject({ code: 'E_CONNECTION', cause: { code: 'E_NOT_FOUND' } })
    },
  },
  {
    name: 'only a process with the same cluster, role and instance fences another, which then stops',
    async run({ join }) {
      const life = recorded()
      const first = await activate(await join('room', 'one'), life)
      const others = [await join('gate', 'one'), await join('chat/room', 'one')]
      expect(await codeOf(first.kv.put('a', 'b'))).toBe('ok')
      const second = await join('room', 'one')
      await eventually(() => expect(life.calls).toEqual(['start', 'drain', 'stop']))
      expect([first, second, ...others].map(({ status }) => status.state)).toEqual(['fenced', 'live', 'live', 'live'])
      expect(await codeOf(first.kv.put('a', 'b'))).toBe('E_FENCED')
    },
  },
  {
    name: 'a process that was away does not take its name back from a newer one',
    async run({ join, disconnect, reconnect }) {
      const first = await join('room', 'one')
      await disconnect(first)
      const second = await join('room', 'one')
      await reconnect(first)
      expect([first.status.state, second.status.state]).toEqual(['fenced', 'live'])
    },
  },
  {
    name: 'a config comes with sorted keys, follows changes, and keeps its value when validate refuses',
    configs: { 'push/room': { max: 1, idle: { b: 1, a: 2 } } },
    async run({ join, publish }) {
      const seen: number[] = []
      const validate = ({ max }: { max: number }): void => {
        seen.push(max)
        if (max > 9) throw new Error('too many')
      }
      const room = await (await join('room', 'room-1')).config<{ max: number }>('push/room', { validate })
      expect(JSON.stringify(room.value)).toBe('{"idle":{"a":2,"b":1},"max":1}')
      await publish('push/room', { max: 2 })
      await eventually(() => expect(room.value).toEqual({ max: 2 }))
      await publish('push/room', { max: 10 })
      await eventually(() => expect(seen).toEqual([1, 2, 10]))
      expect(room.value).toEqual({ max: 2 })
    },
  },
  {
    name: 'a config with a malformed name is refused, and a missing one is not found',
    isTimed: true,
    async run({ join }) {
      const keeper = await join('room', 'room-1')
      const names = ['push//room', 'push/..', `push/${'x'.repeat(129)}`, 'push/room']
      const codes = names.map((name) => codeOf(keeper.config<unknown>(name, { timeoutMs: 1_000 })))
      expect(await Promise.all(codes)).toEqual(['E_BAD_NAME', 'E_BAD_NAME', 'E_BAD_NAME', 'E_NOT_FOUND'])
    },
  },
  {
    name: 'processes discover each other with labels, addresses, state and load',
    async run({ join }) {
      const place = { labels: { zone: 'bj' }, addresses: { tcp: '127.0.0.1:443' } }
      const room = await join('room', 'room-1', place)
      await join('chat/room', 'room-2')
      const rooms = await (await join('gate', 'gate-1')).discover('push/room')
      expect(rooms.all).toEqual([{ name: 'room-1', role: 'push/room', state: 'joined', load: 0, ...place }])
      expect(rooms.pick()).toBeUndefined()
      room.load(() => 0.42)
      room.run()
      await eventually(() => expect(rooms.pick()).toMatchObject({ name: 'room-1', state: 'active', load: 0.4 }))
      await room.leave()
      await eventually(() => expect(rooms.all).toEqual([]))
    },
  },
  {
    name: 'a list begins in the order of names, and later processes come last',
    async run({ join }) {
      const [keeper] = [await join('room', 'm'), await join('room', 'c')]
      const rooms = await keeper.discover('push/room')
      await join('room', 'a')
      await eventually(() => expect(rooms.all.map(({ name }) => name)).toEqual(['c', 'm', 'a']))
    },
  },
  {
    name: 'no process picks one that drains',
    async run({ join }) {
      const rooms = await (await join('gate', 'gate-1')).discover('push/room')
      const seen: unknown[] = []
      const drain = () => seen.push(rooms.all[0]?.state, rooms.pick())
      await (await activate(await join('room', 'room-1'), { drain })).leave()
      expect(seen).toEqual(['draining', undefined])
    },
  },
  {
    name: 'a process without a connection is not picked, is dropped after its TTL, and may return',
    isTimed: true,
    async run({ join, disconnect, reconnect, shortTtlMs }) {
      for (const name of ['room-1', 'room-2']) await activate(await join('room', name))
      const life = recorded()
      const away = await activate(await join('room', 'room-3', { ttlMs: shortTtlMs }), life)
      const rooms = await (await join('gate', 'gate-1')).discover('push/room')
      await disconnect(away)
      await eventually(() => expect([rooms.pickMany(9).length, rooms.all.length]).toEqual([2, 3]))
      await eventually(() => expect(namesOf(rooms.all)).toEqual(['room-1', 'room-2']))
      await reconnect(away)
      await eventually(() => expect(rooms.pickMany(9)).toHaveLength(3))
      expect(life.calls).toEqual(['start'])
    },
  },
  {
    name: 'a stopped process drains, stops and stands by until it is started',
    async run({ join, stop, start }) {
      const life = recorded()
      const keeper = await activate(await join('room', 'room-1'), life)
      await stop(keeper)
      await reaches(keeper, 'standby')
      await start(keeper)
      await reaches(keeper, 'active')
      expect(life.calls).toEqual(['start', 'drain', 'stop', 'start'])
    },
  },
  {
    name: 'the role file limits the time of drain, and no process can read it',
    configs: { '_keeper/roles/push/room': { drain: 50 } },
    async run({ join }) {
      const { opened, open } = gate()
      const reasons: unknown[] = []
      const keeper = await activate(await join('room', 'room-1'), {
        async drain({ signal }) {
          signal.addEventListener('abort', () => reasons.push(signal.reason.message))
          await opened
        },
        stop: open,
      })
      expect(await codeOf(keeper.config<unknown>('_keeper/roles/push/room'))).toBe('E_NOT_IN_AUDIENCE')
      await keeper.leave()
      expect(reasons).toEqual(['no progress for 50 ms'])
    },
  },
  {
    name: 'a named strategy of one process chooses among the active instances for another',
    async run({ join }) {
      for (const name of ['a', 'b', 'c']) await activate(await join('room', name, { labels: { carrier: name } }))
      await join('room', 'idle')
      const server = await join('strategies', 's-1')
      server.strategy('others', (all, { key }) => all.filter(({ labels }) => labels.carrier !== key))
      await served(server)
      const rooms = await (await join('gate', 'gate-1')).discover('push/room', { strategy: 'others' })
      expect(namesOf(await rooms.pickMany(9, { key: 'b' }))).toEqual(['a', 'c'])
      expect(await rooms.pickMany(1, { key: 'a' })).toEqual([
        { name: 'b', role: 'push/room', state: 'active', labels: { carrier: 'b' }, addresses: {}, load: 0 },
      ])
    },
  },
  {
    name: 'a strategy that throws, names a stranger or is not served fails with its code',
    async run({ join }) {
      const keeper = await activate(await join('room', 'room-1'))
      keeper.strategy('throws', () => JSON.parse('{'))
      keeper.strategy('stranger', (all) => all.map((one) => ({ ...one, name: 'other' })))
      await served(keeper)
      const codes = ['throws', 'stranger', 'missing'].map(async (strategy) =>
        codeOf((await keeper.discover('push/room', { strategy })).pick()),
      )
      expect(await Promise.all(codes)).toEqual(['E_STRATEGY', 'E_STRATEGY', 'E_NOT_FOUND'])
    },
  },
]
