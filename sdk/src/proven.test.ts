import { describe, expect, test } from 'vitest'
import type { Memory } from './core/client-deps.js'
import { join } from './join.js'
import { Keeper } from './keeper.js'
import { limits } from './limits.js'
import { silentLogger } from './logger.js'
import { resolveOptions } from './options.js'
import { MemoryKeeper } from './testing/memory-keeper.js'
import { memoryTransport } from './testing/memory-transport.js'
import { VirtualRuntime } from './testing/virtual-runtime.js'

const never = (): Promise<void> => new Promise(() => {})

/** The runs of one instance, under virtual time, with its last-good file. */
class Instance {
  readonly keepers = new MemoryKeeper()
  readonly runtime = Object.assign(new VirtualRuntime(), { defer: queueMicrotask })
  #file: Memory | undefined

  /** The values that a start without keepers would get. */
  get saved(): Record<string, unknown> {
    return Object.fromEntries([...(this.#file?.good ?? [])].map(([name, { value }]) => [name.slice(-1), value]))
  }

  async start(): Promise<Keeper> {
    const { runtime } = this
    const options = resolveOptions({ cluster: 'push', role: 'room', instance: 'room-1', logger: silentLogger }, {})
    const save = async (memory: Memory): Promise<void> => {
      await new Promise<void>((resolve) => runtime.setTimer(10, resolve))
      this.#file = memory
    }
    const transport = memoryTransport((peer) => this.keepers.attach(peer), runtime.defer)
    const store = { load: async () => this.#file, save }
    return new Keeper(await join(options, { runtime, transport, store }))
  }

  /** Publishes values, and lets the process save. */
  async publish(values: Record<string, number>): Promise<void> {
    this.keepers.publish(Object.fromEntries(Object.entries(values).map(([name, value]) => [`push/${name}`, value])))
    await this.pass()
  }

  async pass(ms: number = 5 * limits.saveAfterMs): Promise<void> {
    await this.runtime.settle()
    await this.runtime.advance(ms)
  }

  /** Starts a run that uses the configs a and b, both 1. */
  async running() {
    await this.publish({ a: 1, b: 1 })
    const keeper = await this.start()
    const a = await keeper.config<number>('push/a')
    const b = await keeper.config<number>('push/b')
    await this.pass()
    return { keeper, a, b }
  }

  /** Starts a second run, after both configs have become 2. */
  async restarted(): Promise<Keeper> {
    const left = (await this.running()).keeper.leave()
    await this.pass()
    await left
    await this.publish({ a: 2, b: 2 })
    return this.start()
  }
}

describe('a pushed value', () => {
  test('is saved at once by a service without callbacks', async () => {
    const instance = new Instance()
    await instance.running()
    await instance.publish({ a: 2 })
    expect(instance.saved).toEqual({ a: 2, b: 1 })
  })

  test('is saved with its change set, when the last callback has completed', async () => {
    const instance = new Instance()
    const { a, b } = await instance.running()
    let complete = (): void => {}
    a.onUpdate(() => {})
    b.onUpdate(() => new Promise<void>((resolve) => (complete = resolve)))
    await instance.publish({ a: 2, b: 2 })
    expect(instance.saved).toEqual({ a: 1, b: 1 })
    await instance.publish({ a: 3 })
    expect(instance.saved).toEqual({ a: 1, b: 1 })
    complete()
    await instance.pass()
    expect(instance.saved).toEqual({ a: 3, b: 2 })
  })

  test('does not wait for the callback of another change set', async () => {
    const instance = new Instance()
    const { b } = await instance.running()
    b.onUpdate(never)
    await instance.publish({ b: 2 })
    await instance.publish({ a: 2 })
    expect(instance.saved).toEqual({ a: 2, b: 1 })
  })

  test('of a failed change set is saved with the push that mends the set', async () => {
    const instance = new Instance()
    const { b } = await instance.running()
    b.onUpdate((next) => (next === 2 ? Promise.reject(new Error('no')) : undefined))
    await instance.publish({ a: 2, b: 2 })
    expect(instance.saved).toEqual({ a: 1, b: 1 })
    await instance.publish({ b: 3 })
    expect(instance.saved).toEqual({ a: 2, b: 3 })
  })

  test('is not saved when the process leaves during its callback', async () => {
    const instance = new Instance()
    const { keeper, a } = await instance.running()
    a.onUpdate(() => keeper.leave().then(never))
    await instance.publish({ a: 2 })
    expect([keeper.status.state, instance.saved]).toEqual(['left', { a: 1, b: 1 }])
  })
})

describe('an `initial` callback', () => {
  test('that is registered late finds the set of the last run in the file, until it completes', async () => {
    const instance = new Instance()
    const keeper = await instance.restarted()
    const [, b] = await Promise.all([keeper.config('push/a'), keeper.config('push/b')])
    await instance.pass()
    expect(instance.saved).toEqual({ a: 2, b: 2 })
    const seen: unknown[] = []
    b.onUpdate(() => seen.push(instance.saved), { initial: true })
    b.onUpdate(() => seen.push(instance.saved), { initial: true })
    await instance.pass()
    expect(seen).toEqual([
      { a: 1, b: 1 },
      { a: 1, b: 1 },
    ])
    expect(instance.saved).toEqual({ a: 2, b: 2 })
  })

  test('that still runs holds back the configs that the start reads after it', async () => {
    const instance = new Instance()
    const keeper = await instance.restarted()
    const a = await keeper.config('push/a')
    a.onUpdate(never, { initial: true })
    await keeper.config('push/b')
    await instance.pass()
    expect(instance.saved).toEqual({ a: 1, b: 1 })
  })

  test.each([
    ['still runs', never],
    ['throws', () => Promise.reject(new Error('no'))],
  ])('that %s at a first start leaves its config without a good value', async (_what, callback) => {
    const instance = new Instance()
    const { b } = await instance.running()
    b.onUpdate(callback, { initial: true })
    await instance.pass()
    expect(instance.saved).toEqual({ a: 1 })
  })

  test('takes nothing back from a process that has run with the value for long', async () => {
    const instance = new Instance()
    const { b } = await instance.running()
    await instance.pass(limits.openingMs)
    b.onUpdate(never, { initial: true })
    await instance.pass()
    expect(instance.saved).toEqual({ a: 1, b: 1 })
  })
})

describe('a callback that throws for the first values of a start', () => {
  test.each([true, false])('is repeated with the live set, which is good only then (initial: %s)', async (initial) => {
    const instance = new Instance()
    const keeper = await instance.restarted()
    const names = ['push/a', 'push/b']
    if (initial) await Promise.all(names.map((name) => keeper.config(name)))
    let isDown = true
    const applied: Record<string, unknown> = {}
    const picky = ({ values }: { values: Record<string, unknown> }): void => {
      if (isDown && 'push/b' in values) throw new Error('no')
      applied.picky = Object.values(values)
    }
    keeper.onChange(names, picky, { initial })
    keeper.onChange(names, ({ values }) => (applied.other = Object.values(values)), { initial })
    const ready = keeper.config('push/b').then(async () => {
      await keeper.ready()
      return { ...applied }
    })
    await instance.pass()
    expect([await ready, instance.saved]).toEqual([{ other: [2, 2] }, { a: 1, b: 1 }])
    isDown = false
    await instance.pass(limits.retryFirstMs)
    expect([applied.picky, instance.saved]).toEqual([[2, 2], { a: 2, b: 2 }])
  })

  test('leaves the configs of another change set as they are', async () => {
    const instance = new Instance()
    const keeper = await instance.restarted()
    await instance.publish({ a: 3 })
    const [a, b] = await Promise.all([keeper.config('push/a'), keeper.config('push/b')])
    b.onUpdate((next) => (next === 2 ? Promise.reject(new Error('no')) : undefined), { initial: true })
    await instance.pass()
    expect([a.value, b.value, instance.saved]).toEqual([3, 2, { a: 3, b: 1 }])
  })

  test('holds back a config of its change set that the start reads after the failure', async () => {
    const instance = new Instance()
    const keeper = await instance.restarted()
    const a = await keeper.config('push/a')
    a.onUpdate(() => Promise.reject(new Error('no')), { initial: true })
    await instance.pass()
    await keeper.config('push/b')
    await instance.pass()
    expect(instance.saved).toEqual({ a: 1, b: 1 })
  })
})

describe('a refused change set', () => {
  async function refusing() {
    const instance = new Instance()
    const { keeper, a, b } = await instance.running()
    const validator = { isDown: true, refusals: 0 }
    const validate = (value: unknown): void => {
      if (value === 2 && validator.isDown) throw new Error(`refusal ${++validator.refusals}`)
    }
    await keeper.config('push/b', { validate })
    await instance.publish({ a: 2, b: 2 })
    return { instance, keeper, a, b, validator }
  }

  test('is offered again after 1 s, 2 s, up to 30 s, and then applied whole', async () => {
    const { instance, a, b, validator } = await refusing()
    await instance.pass(121_000)
    expect([validator.refusals, a.value, b.value]).toEqual([9, 1, 1])
    validator.isDown = false
    await instance.pass(limits.retryMsMax + 1_000)
    expect([a.value, b.value, instance.saved]).toEqual([2, 2, { a: 2, b: 2 }])
  })

  test('is not offered after a change has replaced it', async () => {
    const { instance, a, b, validator } = await refusing()
    await instance.publish({ b: 3 })
    validator.isDown = false
    await instance.pass(2 * limits.retryMsMax)
    expect([validator.refusals, a.value, b.value]).toEqual([1, 2, 3])
  })

  test('reaches a later run that does not request the refused config', async () => {
    const { instance, keeper } = await refusing()
    void keeper.leave()
    await instance.pass()
    const a = await (await instance.start()).config('push/a')
    await instance.pass(limits.openingMs - 1_000)
    expect(a.value).toBe(1)
    await instance.pass(limits.retryMsMax)
    expect(a.value).toBe(2)
  })
})
