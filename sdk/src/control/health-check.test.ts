import { beforeEach, describe, expect, test } from 'vitest'
import { limits } from '../limits.js'
import { gate, ScriptedControl, ttlMs } from './testing/scripted-control.js'

const { healthEveryMs, healthTimeoutMs, healthFailures, refuseSlotAfterMs } = limits
const overdue = 'the health function did not return within 2 s'
const slotOf = (epoch, more = {}) => ({ hasSlots: true, slots: 1, epoch, drainMs: 1_000, stopMs: 1_000, ...more })
const handOver = (epoch) => slotOf(epoch, { stopped: true, resized: true })
let scene: ScriptedControl
let signals: AbortSignal[]

beforeEach(async () => {
  scene = await new ScriptedControl().welcomed()
  signals = []
})

const report = () => scene.sent('life').at(-1)
const checks = (count: number) => scene.live(count * healthEveryMs)
const checkBy = (answer: () => unknown) =>
  scene.keeper.health(({ signal }) => {
    signals.push(signal)
    return answer()
  })

test.each([
  ['throws', () => JSON.parse('{'), expect.stringMatching(/^the health function failed: .*JSON/)],
  ['rejects', () => Promise.reject('no database'), 'the health function failed: no database'],
  ['returns an error', async () => new Error('no database'), 'the health function failed: no database'],
  ['returns false', () => false, 'the health function returned false'],
  ['blocks past its timeout', () => scene.runtime.block(healthTimeoutMs + 1), overdue],
])('a function that %s three times in a row makes the process unhealthy, until it passes', async (_, fail, fault) => {
  const answers = [fail, fail, () => true, fail, fail, fail, fail, () => {}]
  checkBy(() => answers.shift()?.())
  const faults = []
  while (answers.length > 0) {
    for (const before = signals.length; signals.length === before;) await scene.live(100)
    faults.push(report().probeFault)
  }
  expect(faults).toEqual(['', '', '', '', '', fault, fault, ''])
  expect(scene.lines).toEqual([expect.stringContaining('is unhealthy'), expect.stringContaining('healthy again')])
})

test('a fault is cut to the limit of a reason, and is reported once', async () => {
  checkBy(() => new Error(`${signals.length}`.repeat(100_000)))
  await checks(2 * healthFailures)
  const faults = scene.sent('life').flatMap(({ probeFault }) => probeFault || [])
  expect(faults.map(({ length }) => length)).toEqual([limits.reasonBytesMax])
})

test('a check that passes sends one report, in which only the count changes', async () => {
  checkBy(() => {})
  await scene.runtime.settle()
  const first = report()
  const before = scene.sent('life').length
  await checks(2)
  expect(scene.sent('life').slice(before)).toEqual([2, 3].map((probes) => ({ ...first, probes })))
  expect(first.probes).toBe(1)
})

test('a call that hangs is aborted, fails each check, and is not repeated until it returns', async () => {
  const hang = gate()
  checkBy(() => hang.opened)
  await checks(healthFailures + 2)
  expect([signals.length, signals[0].reason.code, report().probeFault]).toEqual([1, 'E_TIMEOUT', overdue])
  hang.open()
  await scene.runtime.settle()
  expect(report().probeFault, 'a late result is no pass').toBe(overdue)
  await checks(1)
  expect([signals.length, report().probeFault]).toEqual([2, ''])
})

test('the function is called only while the process is active, and a fault ends on standby', async () => {
  const start = gate()
  const drain = gate()
  checkBy(() => false)
  scene.keeper.run({ start: () => start.opened, drain: () => drain.opened })
  await checks(2)
  await scene.assign({})
  await checks(2)
  expect(signals).toEqual([])
  start.open()
  await scene.runtime.settle()
  await checks(healthFailures)
  await scene.assign({ stopped: true })
  await checks(2)
  expect(report()).toMatchObject({ state: 'LIFE_STATE_DRAINING', probeFault: 'the health function returned false' })
  await scene.answer('life.hidden')
  drain.open()
  await checks(2)
  expect(report()).toMatchObject({ state: 'LIFE_STATE_STANDBY', probeFault: '', probes: 0 })
  expect(signals).toHaveLength(healthFailures)
})

test('removing the function ends its calls and its fault, but not those of a later one', async () => {
  const removeFirst = checkBy(() => true)
  const removeSecond = checkBy(() => false)
  removeFirst()
  await checks(healthFailures)
  expect(report().probeFault).not.toBe('')
  removeSecond()
  await checks(2)
  expect([signals.length, report().probeFault, report().probes]).toEqual([healthFailures, '', 0])
})

describe('a holder that is told to hand over', () => {
  test.each([
    ['health function', overdue],
    ['stop', 'its last stop has not returned'],
  ])('is unhealthy and refuses slots while its %s hangs', async (which, fault) => {
    const hang = gate()
    const epochs = []
    if (which !== 'stop') checkBy(() => hang.opened)
    scene.keeper.run({
      start: ({ slot }) => epochs.push(slot.epoch),
      drain: () => hang.opened,
      stop: () => which === 'stop' && hang.opened,
    })
    await scene.assign(slotOf(7))
    await checks(healthFailures)
    await scene.assign(handOver(7))
    await scene.answer('life.hidden')
    await scene.live(which === 'stop' ? 2_000 + ttlMs : 1_000)
    const hung = { state: 'LIFE_STATE_STANDBY', probeFault: fault, reason: fault }
    expect(report()).toMatchObject({ ...hung, epoch: '7' })
    await scene.assign(slotOf(8))
    await scene.live(refuseSlotAfterMs)
    expect(report()).toMatchObject({ ...hung, epoch: '8' })

    hang.open()
    await scene.runtime.settle()
    expect(report()).toMatchObject({ probeFault: '', reason: '' })
    await scene.assign(slotOf(9))
    expect(epochs).toEqual([7, 9])
  })
})
