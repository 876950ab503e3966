import { beforeEach, describe, expect, test } from 'vitest'
import { silentLogger } from '../logger.js'
import { VirtualRuntime } from '../testing/virtual-runtime.js'
import { Lifecycle } from './lifecycle.js'

const none = {
  stopped: false,
  atOnce: false,
  hasSlots: false,
  slot: 0,
  epoch: '0',
  keepWhenCutOff: false,
  startMs: 0,
  drainMs: 0,
  stopMs: 0,
  reason: '',
}
const holds = (epoch, more = {}) => ({ ...none, hasSlots: true, slot: 1, epoch: String(epoch), ...more })

let runtime
let calls
let states
let aliveUntilMs
let lifecycle
let given

const life = {
  start: (task) => {
    given = task
    calls.push(task.slot ? `start ${task.slot.number}/${task.slot.epoch}` : 'start')
  },
  drain: () => void calls.push('drain'),
  stop: () => void calls.push('stop'),
}

beforeEach(() => {
  runtime = new VirtualRuntime()
  calls = []
  states = []
  aliveUntilMs = Number.POSITIVE_INFINITY
  lifecycle = new Lifecycle({
    starting: () => {},
    runtime,
    log: silentLogger,
    report: ({ state, epoch }) => states.push(epoch ? `${state} ${epoch}` : state),
    hidden: async () => void calls.push('hidden'),
    healthHang: () => undefined,
    endCommands: async () => {},
    outside: (run) => run(),
    rememberedPolicy: undefined,
    lease: {
      ttlMs: 6_000,
      get aliveUntilMs() {
        return aliveUntilMs
      },
    },
  })
})

describe('a process without a slot', () => {
  test('starts when a keeper wants it, and drains before it stops', async () => {
    lifecycle.run(life, false)
    await runtime.settle()
    expect(calls).toEqual([])
    lifecycle.assigned(none)
    await runtime.settle()
    expect(states).toEqual(['standby', 'starting', 'active'])
    lifecycle.assigned({ ...none, stopped: true })
    await runtime.settle()
    expect(given.signal.aborted).toBe(true)
    expect(calls).toEqual(['start', 'hidden', 'drain', 'stop'])
    lifecycle.assigned(none)
    await runtime.settle()
    expect(calls.at(-1)).toBe('start')
  })

  test('waits for no caller once the program that it stands for has ended', async () => {
    lifecycle.run(life, false)
    lifecycle.assigned(none)
    await runtime.settle()
    lifecycle.programEnded()
    await lifecycle.leave()
    expect(calls).toEqual(['start', 'stop'])
  })

  test('starts alone without keepers, and once only when they return', async () => {
    lifecycle.run(life, false)
    lifecycle.startAlone()
    await runtime.settle()
    lifecycle.assigned(none)
    await runtime.settle()
    expect(calls).toEqual(['start'])
  })

  test('is stopped at once when that is wanted', async () => {
    lifecycle.run(life, false)
    lifecycle.assigned(none)
    await runtime.settle()
    lifecycle.assigned({ ...none, stopped: true, atOnce: true })
    await runtime.settle()
    expect(calls).toEqual(['start', 'stop'])
  })

  test('tries a failed start again, with growing pauses', async () => {
    let fails = 2
    const start = () => {
      calls.push('start')
      if (fails-- > 0) throw new Error('no database')
    }
    lifecycle.run({ start }, false)
    lifecycle.assigned(none)
    await runtime.settle()
    expect(lifecycle.report).toMatchObject({ state: 'standby', reason: 'no database' })
    await runtime.advance(1_000)
    await runtime.advance(1_999)
    expect(calls).toHaveLength(2)
    await runtime.advance(1)
    expect(lifecycle.report).toMatchObject({ state: 'active', reason: '' })
  })

  test('is active within its start time if an outage ends well before that', async () => {
    const start = () => (runtime.monotonicMs() < endsAtMs ? Promise.reject(new Error('no database')) : undefined)
    const endsAtMs = runtime.monotonicMs() + 45_000
    lifecycle.run({ start }, false)
    lifecycle.assigned({ ...none, startMs: 60_000 })
    await runtime.settle()
    await runtime.advance(55_000)
    expect(lifecycle.report.state).toBe('active')
  })

  test('keeps the reason of the first failed start beside a later one', async () => {
    const reasons = ['bad level', 'lock is taken']
    lifecycle.run({ start: () => Promise.reject(new Error(reasons.shift())) }, false)
    lifecycle.assigned(none)
    await runtime.settle()
    await runtime.advance(1_000)
    expect(lifecycle.report.reason).toBe('lock is taken (the first try: bad level)')
  })

  test('has as much time to drain as it makes progress, and no more', async () => {
    let task
    const drain = (given) => {
      task = given
      return new Promise(() => {})
    }
    lifecycle.run({ ...life, drain }, false)
    lifecycle.assigned({ ...none, drainMs: 100 })
    await runtime.settle()
    lifecycle.assigned({ ...none, drainMs: 100, stopped: true })
    await runtime.settle()
    for (const share of [0.2, 0.4, 0.6]) {
      await runtime.advance(90)
      task.progress(share)
    }
    expect(calls).not.toContain('stop')
    task.progress(0.6)
    await runtime.advance(100)
    expect(task.signal.aborted).toBe(true)
    expect(calls.at(-1)).toBe('stop')
  })
})

describe('a process that needs a slot', () => {
  beforeEach(() => lifecycle.run(life, true))

  test('stands by until it gets one, also when no keeper answers', async () => {
    lifecycle.startAlone()
    lifecycle.assigned(holds(0))
    await runtime.settle()
    expect(calls).toEqual([])
    lifecycle.assigned(holds(7))
    await runtime.settle()
    expect(calls).toEqual(['start 1/7'])
    expect(states.at(-1)).toBe('active 7')
    expect(() => given.slot.check(7)).not.toThrow()
    expect(() => given.slot.check(6)).toThrow(expect.objectContaining({ code: 'E_SLOT_LOST' }))
  })

  test('that is cut off stops without draining when a caller shows a greater epoch, and does not take the old one again', async () => {
    lifecycle.assigned(holds(7, { keepWhenCutOff: true }))
    aliveUntilMs = 0
    await runtime.settle()
    expect(() => given.slot.check(8)).toThrow(expect.objectContaining({ code: 'E_SLOT_LOST' }))
    expect(given.signal.aborted).toBe(true)
    aliveUntilMs = Number.POSITIVE_INFINITY
    await runtime.settle()
    lifecycle.assigned(holds(7))
    await runtime.settle()
    expect(calls).toEqual(['start 1/7', 'stop'])
    lifecycle.assigned(holds(9))
    await runtime.settle()
    expect(calls.at(-1)).toBe('start 1/9')
  })

  test('ends by itself when no keeper confirms it in time', async () => {
    aliveUntilMs = runtime.monotonicMs() + 1_000
    lifecycle.assigned(holds(7))
    await runtime.advance(900)
    aliveUntilMs += 500
    lifecycle.confirmed()
    await runtime.advance(500)
    expect(calls).toEqual(['start 1/7'])
    await runtime.advance(100)
    expect(calls).toEqual(['start 1/7', 'stop'])
  })

  test('takes a slot only once the keepers have confirmed it, after it was cut off', async () => {
    aliveUntilMs = runtime.monotonicMs() - 1
    lifecycle.assigned(holds(7))
    await runtime.settle()
    expect(calls).toEqual([])
    aliveUntilMs = runtime.monotonicMs() + 1_000
    lifecycle.confirmed()
    await runtime.settle()
    expect(calls).toEqual(['start 1/7'])
  })

  test('is refused the slot after a suspension, before any timer has fired', async () => {
    aliveUntilMs = runtime.monotonicMs() + 1_000
    lifecycle.assigned(holds(7))
    await runtime.settle()
    aliveUntilMs = runtime.monotonicMs() - 1
    expect(() => given.slot.check()).toThrow(expect.objectContaining({ code: 'E_SLOT_LOST' }))
  })

  test('goes on when cut off, where its role says so', async () => {
    aliveUntilMs = runtime.monotonicMs() + 1_000
    lifecycle.assigned(holds(7, { keepWhenCutOff: true }))
    await runtime.advance(10_000)
    expect(() => given.slot.check()).not.toThrow()
  })

  test('gives the slot back when it leaves, after it has drained', async () => {
    lifecycle.assigned(holds(7))
    await runtime.settle()
    await lifecycle.leave()
    expect(calls).toEqual(['start 1/7', 'hidden', 'drain', 'stop'])
    expect(states.at(-1)).toBe('standby 7')
  })

  test('stops when its name went to another process', async () => {
    lifecycle.assigned(holds(7))
    await runtime.settle()
    await lifecycle.fenced()
    expect(calls).toEqual(['start 1/7', 'stop'])
  })
})

describe('a callback under way', () => {
  const hanging = (task) =>
    new Promise(() => {
      given = task
    })

  async function assign(...assignments) {
    for (const assignment of assignments) {
      lifecycle.assigned(assignment)
      await runtime.settle()
    }
  }

  test.each([
    ['stop --now', holds(5, { stopped: true, atOnce: true })],
    ['the loss of the slot', holds(0)],
  ])('drain is cut short by %s', async (_, next) => {
    lifecycle.run({ ...life, drain: hanging }, true)
    await assign(holds(5), holds(5, { stopped: true }), next)
    expect([given.signal.aborted, calls.at(-1)]).toEqual([true, 'stop'])
  })

  test.each([
    ['stop', holds(5, { stopped: true })],
    ['the loss of the slot', holds(0)],
  ])('start has its signal aborted by %s', async (_, next) => {
    lifecycle.run({ start: hanging }, true)
    await assign(holds(5), next)
    expect(given.signal.aborted).toBe(true)
  })

  test('progress after start has resolved starts no time limit', async () => {
    lifecycle.run(life, false)
    await assign(none)
    given.progress(1)
    await runtime.advance(120_000)
    expect(given.signal.aborted).toBe(false)
  })
})

test('a process that is stopped before it starts gives its slot back', async () => {
  lifecycle.run(life, true)
  lifecycle.assigned(holds(5, { stopped: true }))
  await runtime.settle()
  expect([calls, states.at(-1)]).toEqual([[], 'standby 5'])
})
