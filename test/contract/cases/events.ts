import type { Event, Keeper } from '@keeper/sdk'
import { expect } from 'vitest'
import { activate, type Case, codeOf, eventually, gate, reaches, recorded, served } from '../contract.js'

/** Resolves, once the keeper knows the handlers, with the list that they write the events into. */
async function listen(keeper: Keeper, kinds: readonly string[], role?: string): Promise<Event[]> {
  const events: Event[] = []
  for (const kind of kinds) keeper.onEvent({ kind, ...(role && { role }) }, (event) => events.push(event))
  await served(keeper)
  return events
}

const instancesOf = (events: readonly Event[]): string => String(events.map(({ instance }) => instance).sort())
const id = expect.stringMatching(/^[\w.:-]+$/)

export const eventCases: readonly Case[] = [
  {
    name: 'a handler gets the life of each instance of the role that it names',
    async run({ join }) {
      const kinds = ['instance.active', 'instance.draining', 'instance.left']
      const events = await listen(await join('center', 'c'), kinds, 'push/room')
      await activate(await join('gate', 'gate-1'))
      const drain = () => eventually(() => expect(events).toHaveLength(2))
      const room = await activate(await join('room', 'room-1', { labels: { zone: 'bj' } }), { drain })
      await eventually(() => expect(events).toHaveLength(1))
      await room.leave()
      const about = { id, role: 'push/room', instance: 'room-1', labels: { zone: 'bj' } }
      await eventually(() => expect(events).toEqual(kinds.map((kind) => ({ kind, ...about }))))
    },
  },
  {
    name: 'a silent process is lost after its TTL, and a replaced one is neither lost nor left',
    isTimed: true,
    async run({ join, disconnect, shortTtlMs }) {
      const events = await listen(await join('center', 'c'), ['instance.lost', 'instance.left'])
      await join('room', 'replaced', { ttlMs: shortTtlMs })
      await join('room', 'replaced')
      await disconnect(await join('room', 'silent', { ttlMs: shortTtlMs }))
      await eventually(() => expect(events).toMatchObject([{ kind: 'instance.lost', instance: 'silent' }]))
    },
  },
  {
    name: 'a handler learns that a slot is taken and that it is free',
    configs: { '_keeper/roles/push/register': { slots: 1 } },
    async run({ join, stop }) {
      const events = await listen(await join('center', 'c'), ['slot.taken', 'slot.free'])
      const life = recorded()
      await stop(await activate(await join('register', 'a', { labels: { zone: 'bj' } }), life))
      const about = { id, role: 'push/register', instance: 'a', slot: { number: 0, epoch: life.slots[0]?.epoch } }
      await eventually(() =>
        expect(events).toEqual([
          { kind: 'slot.taken', labels: { zone: 'bj' }, ...about },
          { kind: 'slot.free', labels: {}, ...about },
        ]),
      )
    },
  },
  {
    name: 'a handler learns that a config is published and that a process refused it',
    configs: { 'push/room': { max: 1 } },
    async run({ join, publish }) {
      const events = await listen(await join('center', 'c'), ['config.published', 'config.refused'])
      await (await join('room', 'room-1')).config<{ max: number }>('push/room', { validate: ({ max }) => max < 2 })
      await publish('push/room', { max: 2 })
      const about = { id, configs: ['push/room'], labels: {}, revision: expect.any(Number) }
      await eventually(() =>
        expect(events).toEqual([
          { kind: 'config.published', ...about },
          { kind: 'config.refused', instance: 'room-1', ...about },
        ]),
      )
    },
  },
  {
    name: 'each role gets an event once, at the process that has served longest',
    async run({ join }) {
      const lists: Event[][] = []
      for (const [role, name] of [
        ['center', 'z'],
        ['center', 'a'],
        ['audit', 'a'],
      ] as const)
        lists.push(await listen(await join(role, name), ['instance.left'], 'push/room'))
      for (const name of ['r1', 'r2']) await (await join('room', name)).leave()
      await eventually(() => expect(lists.map(instancesOf)).toEqual(['r1,r2', '', 'r1,r2']))
      expect(new Set(lists.flat().map((event) => event.id)).size).toBe(4)
    },
  },
  {
    name: 'an event goes to a process that handles its kind and is not stopped, an active one first',
    async run({ join, stop }) {
      const [other, idle, active] = [await join('center', 'o'), await join('center', 'i'), await join('center', 'a')]
      await listen(await activate(other), ['host.lost'])
      const atIdle = await listen(idle, ['instance.left'])
      const atActive = await listen(await activate(active), ['instance.left'])
      await (await join('room', 'r1')).leave()
      await eventually(() => expect(instancesOf(atActive)).toBe('r1'))
      await activate(idle)
      await stop(active)
      await stop(idle)
      await reaches(idle, 'standby')
      await (await join('room', 'r2')).leave()
      const atLate = await listen(await join('center', 'l'), ['instance.left'])
      await eventually(() => expect([atIdle, atActive, atLate].map(instancesOf)).toEqual(['', 'r1', 'r2']))
    },
  },
  {
    name: 'a handler that throws is called again after a second, with the same id',
    async run({ join }) {
      const keeper = await join('center', 'c')
      const calls: { id: string; atMs: number }[] = []
      keeper.onEvent({ kind: 'instance.left' }, (event) => {
        if (calls.push({ id: event.id, atMs: performance.now() }) === 1) throw new Error('no redis')
      })
      await served(keeper)
      await (await join('room', 'r1')).leave()
      await eventually(() => expect(calls).toHaveLength(2))
      expect(calls[1]?.id).toBe(calls[0]?.id)
      expect((calls[1]?.atMs ?? 0) - (calls[0]?.atMs ?? 0)).toBeGreaterThan(900)
    },
  },
  {
    name: 'the next process gets the unfinished event of a lost one, whose handler can then send no command',
    isTimed: true,
    async run({ join, disconnect, reconnect, shortTtlMs }) {
      const first = await join('center', 'a', { ttlMs: shortTtlMs })
      const resumed = gate()
      const seen: string[] = []
      first.onEvent({ kind: 'instance.left' }, async (event) => {
        seen.push(await codeOf(first.command('push/room', 'work')), event.id)
        await resumed.opened
        seen.push(await codeOf(first.command('push/room', 'work')))
      })
      await served(first)
      const taken = await listen(await join('center', 'b'), ['instance.left'])
      await (await join('room', 'r1')).leave()
      await eventually(() => expect(seen).toHaveLength(2))
      await disconnect(first)
      await eventually(() => expect(taken).toHaveLength(1))
      await reconnect(first)
      resumed.open()
      await eventually(() => expect(seen).toEqual(['ok', taken[0]?.id, 'E_FENCED']))
      expect(await codeOf(first.command('push/room', 'work'))).toBe('ok')
    },
  },
  {
    name: 'a timer that a handler leaves behind can send commands',
    async run({ join }) {
      const keeper = await join('center', 'c')
      const codes: string[] = []
      const send = async () => codes.push(await codeOf(keeper.command('push/room', 'work')))
      keeper.onEvent({ kind: 'instance.left' }, () => void setTimeout(send, 100))
      await served(keeper)
      await (await join('room', 'r1')).leave()
      await eventually(() => expect(codes).toEqual(['ok']))
    },
  },
  {
    name: 'a role gets at most 10 events a minute of one instance',
    async run({ join }) {
      const events = await listen(await join('center', 'c'), ['instance.left'])
      for (let count = 1; count <= 11; count++) {
        await (await join('room', 'flapping')).leave()
        await eventually(() => expect(events).toHaveLength(Math.min(count, 10)))
      }
      await (await join('room', 'other')).leave()
      await eventually(() => expect(events.slice(10)).toMatchObject([{ instance: 'other' }]))
    },
  },
]
