import { beforeEach, describe, expect, test } from 'vitest'
import { gate, outcomeOf, ScriptedControl, ttlMs } from './testing/scripted-control.js'

const slotOf = (epoch, more = {}) => ({ hasSlots: true, slot: 1, slots: 3, epoch, ...more })
const lost = expect.objectContaining({ code: 'E_SLOT_LOST' })
let scene: ScriptedControl
let calls
let tasks

beforeEach(async () => {
  scene = await new ScriptedControl().welcomed()
  calls = []
  tasks = {}
})

/** Runs with callbacks that note their calls and tasks, and return what `results` has for them. */
async function run(assignment, results = {}, needsSlot = false) {
  const note = (name) => (task) => {
    tasks[name] = task
    calls.push(task.slot ? `${name} ${task.slot.epoch}` : name)
    return results[name]?.(task)
  }
  scene.keeper.run({ needsSlot, start: note('start'), drain: note('drain'), stop: note('stop') })
  await (assignment ? scene.assign(assignment) : scene.runtime.settle())
}

describe('a start that resolves after its time limit', () => {
  const start = { now: gate() }
  beforeEach(() => {
    start.now = gate()
  })
  const slowOnce = () => (calls.length === 1 ? start.now.opened : undefined)

  test('gets its stop before the slot goes back', async () => {
    await run(slotOf(7, { startMs: 2_000 }), { start: slowOnce })
    await scene.live(3_000)
    expect([tasks.start.signal.aborted, scene.life]).toEqual([true, 'STOPPING 7'])
    start.now.open()
    await scene.runtime.settle()
    expect([calls, scene.life]).toEqual([['start 7', 'stop'], 'STANDBY 7'])
  })

  test('blocks the slot for one TTL at most, and gets its stop later', async () => {
    await run(slotOf(7, { startMs: 2_000 }), { start: slowOnce })
    await scene.live(2_000 + ttlMs)
    expect([calls, scene.life]).toEqual([['start 7'], 'STANDBY 7'])
    start.now.open()
    await scene.runtime.settle()
    expect(calls).toEqual(['start 7', 'stop'])
  })

  test('gets its stop after a second start, and the process starts anew', async () => {
    await run({ startMs: 2_000 }, { start: slowOnce })
    await scene.live(4_000)
    start.now.open()
    await scene.answer('life.hidden')
    expect(calls).toEqual(['start', 'start', 'drain', 'stop', 'stop', 'start'])
  })

  test('gets its stop after the process has left', async () => {
    await run({ startMs: 2_000 }, { start: slowOnce })
    const left = outcomeOf(scene.keeper.leave())
    await scene.live(2_100)
    start.now.open()
    await scene.runtime.settle()
    expect([left.now, calls]).toEqual([undefined, ['start', 'stop']])
  })
})

test('a stop that exceeds its time limit keeps the slot until it has ended', async () => {
  const stop = gate()
  await run(slotOf(7, { stopMs: 1_000 }), { stop: () => stop.opened })
  await scene.assign(slotOf(7, { stopMs: 1_000, stopped: true, atOnce: true }))
  await scene.live(5_000)
  expect([tasks.stop.signal.aborted, scene.life]).toEqual([true, 'STOPPING 7'])
  expect(() => tasks.start.slot.check()).toThrow(lost)
  stop.open()
  await scene.runtime.settle()
  expect(scene.life).toBe('STANDBY 7')
})

describe('a holder with whenCutOff: stop that is cut off', () => {
  const hanging = { stop: () => gate().opened }

  test('begins a short stop so early that its whole time limit ends before the TTL', async () => {
    await run(slotOf(7, { stopMs: 2_000 }), hanging)
    await scene.goDown()
    await scene.runtime.advance(0.95 * ttlMs - 2_001)
    expect(calls).toEqual(['start 7'])
    await scene.runtime.advance(1)
    expect([calls, tasks.stop.signal.aborted]).toEqual([['start 7', 'stop'], false])
  })

  test('has the signal of a long stop aborted before the TTL ends', async () => {
    await run(slotOf(7), hanging)
    await scene.goDown()
    await scene.runtime.advance(0.95 * ttlMs - 1)
    expect([calls, tasks.stop.signal.aborted]).toEqual([['start 7', 'stop'], false])
    scene.runtime.block(1)
    expect(tasks.stop.signal.reason).toEqual(lost)
  })

  test('during a stop that an operator asked for has its signal aborted too', async () => {
    await run(slotOf(7), hanging)
    await scene.assign(slotOf(7, { stopped: true, atOnce: true }))
    await scene.goDown()
    await scene.runtime.advance(0.95 * ttlMs)
    expect(tasks.stop.signal.reason).toEqual(lost)
  })

  test('gives stop all its time when the keepers return within the TTL', async () => {
    await run(slotOf(7), hanging)
    await scene.runtime.advance(0.9 * ttlMs)
    await scene.reconnect()
    await scene.live(ttlMs)
    expect([tasks.stop.signal.aborted, scene.life]).toEqual([false, 'STOPPING 7'])
  })

  test('gives stop no time when its session has ended', async () => {
    await run(slotOf(7), hanging)
    await scene.reconnect({ resumed: false })
    expect(tasks.stop.signal.reason).toEqual(lost)
  })
})

describe('a holder with whenCutOff: keep that was cut off beyond its TTL', () => {
  const kept = (epoch) => slotOf(epoch, { keepWhenCutOff: true })
  beforeEach(async () => {
    await run(kept(7))
    await scene.goDown()
    await scene.runtime.advance(3 * ttlMs)
  })

  test('reports its slot in a new session, and runs on when it keeps it', async () => {
    await scene.comeBack({ resumed: false })
    expect(scene.life).toBe('ACTIVE 7')
    await scene.assign(kept(7))
    expect([calls, tasks.start.signal.aborted]).toEqual([['start 7'], false])
  })

  test('stops when another has the slot, with all the time for stop', async () => {
    await scene.comeBack({ resumed: false })
    await scene.assign(kept(0))
    expect([calls, tasks.stop.signal.aborted]).toEqual([['start 7', 'stop'], false])
  })

  test('stops when a caller shows a greater epoch, and does not take the old one again', async () => {
    expect(() => tasks.start.slot.check(8)).toThrow(lost)
    await scene.comeBack({ resumed: false })
    await scene.assign(kept(7))
    expect([calls, scene.life]).toEqual([['start 7', 'stop'], 'STANDBY 7'])
  })
})

test.each([
  ['with a keeper', async () => {}],
  ['between two keepers', () => scene.goDown()],
])('a confirmed holder %s refuses the greater epoch of another slot, and goes on', async (_, prepare) => {
  await run(slotOf(7))
  await prepare()
  expect(() => tasks.start.slot.check(8)).toThrow(lost)
  await scene.runtime.settle()
  expect(() => tasks.start.slot.check(7)).not.toThrow()
  expect(calls).toEqual(['start 7'])
})

test.each([
  ['slot.signal.aborted', ({ slot }) => slot.signal.aborted],
  ['task.signal.aborted', ({ signal }) => signal.aborted],
  ['task.signal.reason', ({ signal }) => signal.reason !== undefined],
])('%s reads the clock in a busy loop', async (_, isLost) => {
  await run(slotOf(7))
  expect(isLost(tasks.start)).toBe(false)
  scene.runtime.block(0.9 * ttlMs)
  expect(isLost(tasks.start)).toBe(true)
})

describe('when the number of slots changes', () => {
  test('a holder drains, gives its slot back, and starts with the new number', async () => {
    await run(slotOf(7))
    const first = tasks.start
    await scene.assign(slotOf(7, { stopped: true, resized: true }))
    await scene.answer('life.hidden')
    expect([first.signal.reason.details, scene.life]).toEqual([{ resized: true }, 'STANDBY 7'])
    await scene.assign(slotOf(8, { slots: 4 }))
    expect(calls).toEqual(['start 7', 'drain', 'stop', 'start 8'])
    expect([first.slot.of, tasks.start.slot.of]).toEqual([3, 4])
  })

  test.each([
    ['from none', {}, slotOf(0)],
    ['to none', slotOf(7), { epoch: 7 }],
  ])('%s, the signal of start says so too', async (_, before, after) => {
    await run(before)
    const { signal } = tasks.start
    await scene.assign(after)
    await scene.answer('life.hidden')
    expect(signal.reason.details).toEqual({ resized: true })
  })
})

describe('a process that starts while no keeper answers', () => {
  async function restart(assignment, results) {
    const saves = scene.goodChanges
    await run(assignment)
    expect(scene.goodChanges).toBe(saves + 1)
    scene = new ScriptedControl({ memory: scene.client.memory })
    calls = []
    scene.client.startDisconnected()
    await run(undefined, results)
  }

  test('stands by if its role had slots, says why, and still remembers that', async () => {
    await restart(slotOf(7))
    expect([calls, scene.client.memory.policy?.hasSlots]).toEqual([[], true])
    expect(scene.lines).toEqual([expect.stringContaining('needs a slot and no keeper can give it one')])
  })

  test('has the time limits of its role', async () => {
    await restart({ startMs: 300_000 }, { start: () => gate().opened })
    await scene.runtime.advance(299_000)
    expect([calls, tasks.start.signal.aborted]).toEqual([['start'], false])
  })
})

test('a process that needs a slot in a role without slots says so once', async () => {
  await run({}, {}, true)
  await scene.assign({ drainMs: 5 })
  expect([calls, scene.lines]).toEqual([[], [expect.stringContaining('set `slots` in _keeper/roles/')]])
})

test.each([-0.01, 1.01, Number.NaN])('progress(%d) does not end a drain', async (share) => {
  await run({}, { drain: ({ progress }) => progress(share) ?? gate().opened })
  await scene.assign({ stopped: true })
  await scene.answer('life.hidden')
  expect([calls, scene.lines]).toEqual([['start', 'drain'], []])
})

describe('a fenced process', () => {
  test('drains and stops, and does not start again', async () => {
    await run({})
    await scene.fence()
    await scene.runtime.advance(60_000)
    expect([calls, tasks.start.signal.reason.code]).toEqual([['start', 'drain', 'stop'], 'E_FENCED'])
  })

  test('picks peers while it drains, and nobody afterwards', async () => {
    const drain = gate()
    await run({}, { drain: () => drain.opened })
    const found = scene.keeper.discover('push/gate')
    const peer = { number: 1, name: 'gate-1', state: 'LIFE_STATE_ACTIVE', fields: 4 } as const
    await scene.send({ presence: { role: 'push/gate', whole: true, peers: [peer] } })
    const gates = await found
    const waiting = outcomeOf(scene.keeper.discover('push/other'))
    await scene.fence()
    expect(gates.pick('user')?.name).toBe('gate-1')
    drain.open()
    await scene.runtime.settle()
    expect([gates.pick('user'), gates.all, waiting.now]).toEqual([undefined, [], 'E_FENCED'])
    await expect(scene.keeper.discover('push/gate')).rejects.toMatchObject({ code: 'E_FENCED' })
  })
})
