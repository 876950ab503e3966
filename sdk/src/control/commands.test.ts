import { beforeEach, describe, expect, test } from 'vitest'
import { limits } from '../limits.js'
import { gate, outcomeOf, ScriptedControl } from './testing/scripted-control.js'

let scene: ScriptedControl
let runs

beforeEach(async () => {
  scene = await new ScriptedControl().welcomed()
  runs = []
})

async function serve(handler, assignment = {}) {
  scene.keeper.onCommand('kick', (args, task) => {
    runs.push(task)
    return handler(args, task)
  })
  scene.keeper.run()
  await scene.assign(assignment)
}

describe('another attempt under the same id', () => {
  test('gets the done answer again, also in a new session', async () => {
    await serve(() => 'ok')
    await scene.deliver('a/1', 'kick')
    await scene.reconnect({ resumed: false })
    await scene.deliver('a/2', 'kick')
    expect([runs.length, scene.answers]).toEqual([1, ['a/2 APPLIED "ok"']])
  })

  test('runs a failed command again, but a repeated attempt does not', async () => {
    await serve(() => (runs.length === 1 ? Promise.reject(new Error('busy')) : 'ok'))
    for (const id of ['a/1', 'a/1', 'a/2']) await scene.deliver(id, 'kick')
    expect(scene.answers).toEqual(['a/1 FAILED busy', 'a/1 FAILED busy', 'a/2 APPLIED "ok"'])
  })

  test.each([
    ['before', ['attempt', 'end']],
    ['after', ['end', 'attempt']],
  ])('that comes %s the end of a late run gets its answer', async (_, steps) => {
    const work = gate()
    await serve(() => work.opened)
    await scene.deliver('a/1', 'kick', { timeoutMs: 1_000 })
    await scene.live(1_500)
    for (const step of steps) {
      if (step === 'end') work.open('ok')
      await (step === 'end' ? scene.runtime.settle() : scene.deliver('a/2', 'kick'))
    }
    expect([runs.length, scene.answers]).toEqual([1, ['a/2 APPLIED "ok"']])
  })

  test.each([
    ['is too large', 'x'.repeat(limits.commandBytesMax)],
    ['is no JSON', 1n],
  ])('does not run a command again whose result %s', async (_, result) => {
    await serve(() => result)
    for (const id of ['a/1', 'a/2']) await scene.deliver(id, 'kick')
    expect([runs.length, scene.answers[1]]).toEqual([1, expect.stringMatching(/^a\/2 FAILED done, but its result/)])
  })

  test('with other arguments never gets the old result', async () => {
    await serve((args) => args)
    for (const args of ['1', '2']) await scene.deliver('a/1', 'kick', { payload: Buffer.from(args) })
    expect(scene.answers).toEqual(['a/1 APPLIED 1', 'a/1 APPLIED 2'])
  })
})

describe('a running command', () => {
  const work = { now: gate() }
  beforeEach(async () => {
    work.now = gate()
    await serve(() => work.now.opened, { hasSlots: true, epoch: 7 })
    await scene.deliver('a/1', 'kick')
  })

  test('is aborted and awaited by leave, before the slot goes back', async () => {
    const left = outcomeOf(scene.keeper.leave())
    await scene.answer('life.hidden')
    expect([runs[0].signal.aborted, left.now, scene.life]).toEqual([true, 'pending', 'STOPPING 7'])
    work.now.open('ok')
    await scene.runtime.settle()
    expect([left.now, scene.answers]).toEqual([undefined, ['a/1 APPLIED "ok"']])
  })

  test('that ignores its signal delays leave only for a short time', async () => {
    const left = outcomeOf(scene.keeper.leave())
    await scene.answer('life.hidden')
    await scene.live(limits.handlersEndMs)
    expect(left.now).toBeUndefined()
  })

  test('is aborted when the process is fenced', async () => {
    await scene.fence()
    expect(runs[0].signal.aborted).toBe(true)
  })
})
