import type { JoinOptions, Keeper } from '@keeper/sdk'
import { expect } from 'vitest'
import { type Case, eventually, reaches, recorded } from '../contract.js'
import type { Configs, Subject } from '../subject.js'

const ROLE_FILE = '_keeper/roles/push/register'
const oneSlot: Configs = { [ROLE_FILE]: { slots: 1 } }

type Register = ReturnType<typeof recorded> & { readonly keeper: Keeper }

/** Joins registers that write their callbacks into one list, and waits for the state of each. */
function registersOf({ join }: Subject) {
  const calls: string[] = []
  const add = async (name: string, state: 'active' | 'standby', options?: JoinOptions): Promise<Register> => {
    const keeper = await join('register', name, options)
    const life = recorded(calls, `${name} `)
    keeper.run({ ...life, needsSlot: true })
    await reaches(keeper, state)
    return { ...life, keeper }
  }
  return { calls, add }
}

export const slotCases: readonly Case[] = [
  {
    name: 'the longest standby gets the slot of a holder that left, after its stop and with a greater epoch',
    configs: oneSlot,
    async run(subject) {
      const { calls, add } = registersOf(subject)
      const [a, c] = [await add('a', 'active'), await add('c', 'standby'), await add('b', 'standby')]
      await a.keeper.leave()
      await reaches(c.keeper, 'active')
      expect(calls).toEqual(['a start 0', 'a drain', 'a stop', 'c start 0'])
      expect(c.slots[0]?.epoch).toBeGreaterThan(a.slots[0]?.epoch ?? Infinity)
    },
  },
  {
    name: 'a list shows the holder of the slot of a key, or that it has none',
    configs: { [ROLE_FILE]: { slots: 2 } },
    async run(subject) {
      const registers = await (await subject.join('gate', 'gate-1')).discover('push/register')
      const keyOf = (slot: number) => [...'abcdefgh'].find((key) => registers.slot(key).number === slot) ?? ''
      const { slots } = await registersOf(subject).add('a', 'active')
      await eventually(() => expect(registers.pick(keyOf(0))?.slot).toEqual({ number: 0, epoch: slots[0]?.epoch }))
      expect(registers.slot(keyOf(1))).toEqual({ number: 1, holder: undefined })
    },
  },
  {
    name: 'a process that needs a slot stands by until its role has slots',
    async run(subject) {
      const { calls, add } = registersOf(subject)
      await add('a', 'standby')
      expect(calls).toEqual([])
      await subject.publish(ROLE_FILE, { slots: 1 })
      await eventually(() => expect(calls).toEqual(['a start 0']))
    },
  },
  {
    name: 'a stopped holder gives its slot to a standby',
    configs: oneSlot,
    async run(subject) {
      const { calls, add } = registersOf(subject)
      const [a] = [await add('a', 'active'), await add('b', 'standby')]
      await subject.stop(a.keeper)
      await eventually(() => expect(calls).toEqual(['a start 0', 'a drain', 'a stop', 'b start 0']))
    },
  },
  {
    name: 'the slot of a process whose start fails goes to another',
    configs: oneSlot,
    async run(subject) {
      const { add } = registersOf(subject)
      const holder = await add('a', 'active')
      const broken = await subject.join('register', 'broken')
      let starts = 0
      broken.run({ needsSlot: true, start: () => Promise.reject(new Error(`no redis at start ${++starts}`)) })
      await reaches(broken, 'standby')
      const next = await add('b', 'standby')
      await holder.keeper.leave()
      await reaches(next.keeper, 'active')
      expect(starts).toBe(1)
    },
  },
  {
    name: 'a holder that is cut off stops before a standby starts',
    configs: oneSlot,
    isTimed: true,
    async run(subject) {
      const { calls, add } = registersOf(subject)
      const [a] = [await add('a', 'active', { ttlMs: subject.shortTtlMs }), await add('b', 'standby')]
      await subject.disconnect(a.keeper)
      await eventually(() => expect(calls).toEqual(['a start 0', 'a stop', 'b start 0']))
      expect(a.slots[0]?.signal.reason).toMatchObject({ code: 'E_SLOT_LOST' })
    },
  },
  {
    name: 'with whenCutOff: keep, a holder works beside its successor until it hears of it',
    configs: { [ROLE_FILE]: { slots: 1, whenCutOff: 'keep' } },
    isTimed: true,
    async run(subject) {
      const { calls, add } = registersOf(subject)
      const [a] = [await add('a', 'active', { ttlMs: subject.shortTtlMs }), await add('b', 'standby')]
      await subject.disconnect(a.keeper)
      await eventually(() => expect(calls).toEqual(['a start 0', 'b start 0']))
      await subject.reconnect(a.keeper)
      await eventually(() => expect(calls).toEqual(['a start 0', 'b start 0', 'a stop']))
    },
  },
  {
    name: 'with whenCutOff: keep, a holder that returns after its TTL keeps a slot that no other has had',
    configs: { [ROLE_FILE]: { slots: 1, whenCutOff: 'keep' } },
    isTimed: true,
    async run(subject) {
      const { calls, add } = registersOf(subject)
      const a = await add('a', 'active', { ttlMs: subject.shortTtlMs })
      const registers = await (await subject.join('gate', 'gate-1')).discover('push/register')
      await subject.disconnect(a.keeper)
      await eventually(() => expect(registers.all).toEqual([]))
      await subject.reconnect(a.keeper)
      await eventually(() => expect(registers.pick('user')?.slot?.epoch).toBe(a.slots[0]?.epoch))
      expect(calls).toEqual(['a start 0'])
    },
  },
  {
    name: 'the slot of a holder that a namesake replaced waits for the TTL',
    configs: oneSlot,
    isTimed: true,
    async run(subject) {
      const { calls, add } = registersOf(subject)
      const old = await add('a', 'active', { ttlMs: subject.shortTtlMs })
      await subject.disconnect(old.keeper)
      await add('a', 'standby')
      await add('a', 'active')
      expect(calls).toEqual(['a start 0', 'a stop', 'a start 0'])
    },
  },
  {
    name: 'when slots changes, all holders stop before any starts anew with slot.of and a greater epoch',
    configs: { [ROLE_FILE]: { slots: 2 } },
    async run(subject) {
      const { calls, add } = registersOf(subject)
      const all = [await add('a', 'active'), await add('b', 'active'), await add('c', 'standby')]
      const before = all.flatMap(({ slots }) => slots.splice(0))
      calls.length = 0
      await subject.publish(ROLE_FILE, { slots: 3 })
      await eventually(() => expect(calls).toHaveLength(7))
      const after = all.flatMap(({ slots }) => slots)
      expect(calls.slice(0, 4).sort()).toEqual(['a drain', 'a stop', 'b drain', 'b stop'])
      expect([...before, ...after].map(({ of }) => of)).toEqual([2, 2, 3, 3, 3])
      expect(after.map(({ number }) => number).sort()).toEqual([0, 1, 2])
      for (const { number, epoch } of before)
        expect(after.find((one) => one.number === number)?.epoch).toBeGreaterThan(epoch)
    },
  },
]
