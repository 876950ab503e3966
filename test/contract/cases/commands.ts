import { setTimeout as sleep } from 'node:timers/promises'
import type { Answer, CommandOptions, Keeper, Labels, Task } from '@keeper/sdk'
import { expect } from 'vitest'
import { activate, type Case, codeOf, eventually, gate } from '../contract.js'
import type { Subject } from '../subject.js'

/** An active room that serves the command `work`. */
async function room<Args>(
  { join }: Subject,
  name: string,
  handler: (args: Args, task: Task) => unknown,
  options?: CommandOptions,
): Promise<Keeper> {
  const keeper = await join('room', name)
  keeper.onCommand('work', handler, options)
  return activate(keeper)
}

const sorted = (answers: readonly Answer[]): Answer[] =>
  [...answers].sort((a, b) => a.instance.localeCompare(b.instance))

/** Two rooms and a gate of `push`, and a room of `chat`. Gives the instances that a target reaches. */
async function fleet({ join }: Subject): Promise<(to: string | Labels) => Promise<string>> {
  const all = [
    await join('room', 'a', { labels: { zone: 'bj' } }),
    await join('room', 'b'),
    await join('gate', 'c', { labels: { zone: 'bj' } }),
    await join('chat/room', 'd'),
  ]
  for (const keeper of all) keeper.run()
  const sender = await join('center', 'sender')
  return async (to) => String(sorted(await sender.command(to, 'work')).map(({ instance }) => instance))
}

const schema = {
  type: 'object',
  required: ['n'],
  additionalProperties: false,
  properties: {
    n: { type: 'integer', minimum: 1, exclusiveMaximum: 9 },
    mode: { enum: ['fast', 'slow'] },
    users: { type: 'array', maxItems: 2, items: { type: ['string', 'null'], pattern: '^u', minLength: 2 } },
  },
}

export const commandCases: readonly Case[] = [
  {
    name: 'a command gets one answer of each process: done, failed or refused',
    async run(subject) {
      const sender = await room(subject, 'a', ({ n }: { n: number }) => 2 * n)
      await room(subject, 'b', () => {})
      await room(subject, 'c', () => Promise.reject(new Error('no redis')))
      await activate(await subject.join('room', 'd'))
      expect(sorted(await sender.command('push/room', 'work', { n: 2 }))).toStrictEqual([
        { instance: 'a', state: 'done', result: 4 },
        { instance: 'b', state: 'done' },
        { instance: 'c', state: 'failed', reason: 'no redis' },
        { instance: 'd', state: 'refused', reason: 'it serves no command work; there are: none' },
      ])
    },
  },
  {
    name: 'the target of a command is a role, an instance or labels',
    async run(subject) {
      const targets = ['push/room', 'c', 'push/room/b', 'zone=bj, role=room', { zone: 'bj' }, { role: 'room' }, 'room']
      const reached = await Promise.all(targets.map(await fleet(subject)))
      expect(reached).toEqual(['a,b', 'c', 'b', 'a', 'a,c', 'a,b,d', ''])
    },
  },
  {
    name: 'the label role of a target may name the cluster, too',
    async run(subject) {
      const targets = [{ role: 'push/room' }, { role: 'push/room', zone: 'bj' }, 'role=chat/room']
      expect(await Promise.all(targets.map(await fleet(subject)))).toEqual(['a,b', 'a', 'd'])
    },
  },
  {
    name: 'a command with a malformed target, name or id is refused',
    async run({ join }) {
      const keeper = await join('center', 'sender')
      const calls = [
        ...['', 'a//b', 'a/b/c/d', '=bj', {}].map((to) => keeper.command(to, 'work')),
        keeper.command('push/room', 'two words'),
        keeper.command('push/room', 'keeper:profile'),
        keeper.command('push/room', 'work', {}, { id: 'a/b' }),
      ]
      expect(await Promise.all(calls.map(codeOf))).toEqual(calls.map(() => 'E_INVALID_ARGUMENT'))
    },
  },
  {
    name: 'arguments and results have at most 64 KiB',
    async run(subject) {
      const keeper = await room(subject, 'a', (text: string) => `${text}x`)
      const send = (bytes: number) => keeper.command('a', 'work', 'x'.repeat(bytes - 2))
      expect(await codeOf(send(65_537))).toBe('E_TOO_LARGE')
      expect([await send(65_536), await send(65_535)].flat()).toMatchObject([{ state: 'failed' }, { state: 'done' }])
    },
  },
  {
    name: 'a process may send 20 commands at once, and more as time passes',
    async run({ join }) {
      const [keeper, other] = [await join('center', 'a'), await join('center', 'b')]
      const codes = await Promise.all(Array.from({ length: 60 }, () => codeOf(keeper.command('push/room', 'work'))))
      expect([...new Set(codes.slice(0, 20)), ...new Set(codes.slice(20).filter((code) => code !== 'ok'))]).toEqual([
        'ok',
        'E_TOO_MANY',
      ])
      expect(await other.command('push/room', 'work')).toEqual([])
      await eventually(() => keeper.command('push/room', 'work'))
    },
  },
  {
    name: 'a repeated id asks only processes that have not answered done',
    async run(subject) {
      const runs = { a: 0, b: 0 }
      const sender = await room(subject, 'a', () => ++runs.a)
      await room(subject, 'b', () => (++runs.b === 1 ? Promise.reject(new Error('not yet')) : runs.b))
      const send = async () => sorted(await sender.command('push/room', 'work', {}, { id: 'once' }))
      expect(await send()).toMatchObject([{ result: 1 }, { state: 'failed' }])
      expect(await send()).toMatchObject([{ result: 1 }, { result: 2 }])
      expect(await send()).toMatchObject([{ result: 1 }, { result: 2 }])
      expect(await codeOf(sender.command('push/room', 'other', {}, { id: 'once' }))).toBe('E_CONFLICT')
    },
  },
  {
    name: 'an id takes other arguments only until a process has answered done',
    async run(subject) {
      const keeper = await room(subject, 'a', (n: number) => n || Promise.reject(new Error('zero')))
      const send = (n: number) => keeper.command('a', 'work', n, { id: 'once' })
      expect([await send(0), await send(1)].flat()).toMatchObject([{ state: 'failed' }, { result: 1 }])
      expect(await codeOf(send(2))).toBe('E_CONFLICT')
    },
  },
  {
    name: 'atOnce bounds the processes that run a command at a time',
    async run(subject) {
      let [running, most] = [0, 0]
      const full = gate()
      const work = async (): Promise<void> => {
        most = Math.max(most, ++running)
        if (running === 2) full.open()
        await full.opened.then(() => sleep(20))
        running--
      }
      for (const name of 'abcd') await room(subject, name, work)
      const answers = await (await subject.join('center', 'sender')).command('push/room', 'work', {}, { atOnce: 2 })
      expect([answers.length, most]).toEqual([4, 2])
    },
  },
  {
    name: 'a command waits until its process has called run',
    async run({ join }) {
      const keeper = await join('room', 'a')
      keeper.onCommand('work', () => 'worked')
      const answers = keeper.command('a', 'work')
      expect(await Promise.race([answers, sleep(100, 'waits')])).toBe('waits')
      keeper.run()
      expect(await answers).toMatchObject([{ result: 'worked' }])
    },
  },
  {
    name: 'a command without progress for timeoutMs ends as unknown, and its signal aborts',
    isTimed: true,
    async run(subject) {
      const signals: AbortSignal[] = []
      const end = gate()
      const keeper = await room(subject, 'a', (_args, { signal }) => signals.push(signal) && end.opened)
      expect(await keeper.command('a', 'work', {}, { timeoutMs: 50 })).toEqual([
        { instance: 'a', state: 'unknown', reason: 'no answer within 50 ms' },
      ])
      end.open()
      expect(signals.map(({ aborted }) => aborted)).toEqual([true])
    },
  },
  {
    name: 'a command runs once while its sender and its process reconnect',
    async run(subject) {
      let runs = 0
      const end = gate()
      const target = await room(subject, 'a', () => ++runs && end.opened.then(() => 'worked'))
      const sender = await subject.join('center', 'sender')
      const answers = sender.command('a', 'work')
      await eventually(() => expect(runs).toBe(1))
      for (const keeper of [sender, target]) await subject.disconnect(keeper)
      end.open()
      for (const keeper of [sender, target]) await subject.reconnect(keeper)
      expect([await answers, runs]).toMatchObject([[{ result: 'worked' }], 1])
    },
  },
  {
    name: 'a command whose process is replaced meanwhile ends as unknown',
    async run(subject) {
      const [begun, end] = [gate(), gate()]
      await room(subject, 'a', () => {
        begun.open()
        return end.opened
      })
      const answers = (await subject.join('center', 'sender')).command('a', 'work')
      await begun.opened
      await subject.join('room', 'a')
      expect(await answers).toMatchObject([{ instance: 'a', state: 'unknown' }])
      end.open()
    },
  },
  {
    name: 'arguments that break the schema of a command are refused with the place and the rule',
    async run(subject) {
      const keeper = await room(subject, 'a', () => {}, { schema })
      const reasons: [args: unknown, reason: string | undefined][] = [
        [{ n: 1, mode: 'fast', users: ['u1', null] }, undefined],
        [undefined, "arguments must have required property 'n'"],
        [[], 'arguments must be object'],
        [{ n: 0, x: 1 }, 'arguments must NOT have additional properties'],
        [{ n: 1.5 }, 'arguments/n must be integer'],
        [{ n: 0 }, 'arguments/n must be >= 1'],
        [{ n: 9 }, 'arguments/n must be < 9'],
        [{ n: 1, mode: 'x' }, 'arguments/mode must be equal to one of the allowed values'],
        [{ n: 1, users: [1, 2, 3] }, 'arguments/users must NOT have more than 2 items'],
        [{ n: 1, users: ['u1', 2] }, 'arguments/users/1 must be string,null'],
        [{ n: 1, users: ['😀'] }, 'arguments/users/0 must NOT have fewer than 2 characters'],
        [{ n: 1, users: ['xx'] }, 'arguments/users/0 must match pattern "^u"'],
      ]
      for (const [args, reason] of reasons)
        expect(await keeper.command('a', 'work', args)).toEqual([
          { instance: 'a', state: reason ? 'refused' : 'done', reason },
        ])
    },
  },
]
