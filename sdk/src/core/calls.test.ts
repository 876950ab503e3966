import { beforeEach, describe, expect, test } from 'vitest'
import { outcomeOf, ScriptedControl } from '../control/testing/scripted-control.js'

const receipt = { part: 0, answers: [] }
const done = [{ instance: 'gate-1', state: 'done' }]
let scene: ScriptedControl

const kick = (options = {}, args = {}) => outcomeOf(scene.keeper.command('push/gate', 'kick', args, options))
const cancels = () => scene.sent('calls').flatMap(({ calls }) => calls.filter(({ cancel }) => cancel))

async function finish() {
  await scene.answer('command.run', { part: 0, answers: done }, true)
  await scene.answer('command.run')
}

describe('a command with timeoutMs', () => {
  beforeEach(async () => {
    scene = await new ScriptedControl().welcomed()
  })

  test('rejects when no keeper is there, and is never sent', async () => {
    await scene.goDown()
    const call = kick({ timeoutMs: 2_000 })
    await scene.runtime.advance(1_999)
    expect(call.now).toBe('pending')
    await scene.runtime.advance(1)
    await scene.comeBack()
    expect([call.now, scene.calls('command.run')]).toEqual(['E_TIMEOUT', []])
  })

  test('rejects and is cancelled when its keeper does not accept it', async () => {
    const call = kick({ timeoutMs: 2_000 })
    await scene.live(2_000)
    expect([call.now, cancels().length]).toEqual(['E_TIMEOUT', 1])
  })

  test('rejects when the keepers refuse it all the time', async () => {
    const call = kick({ timeoutMs: 2_000 })
    for (let passed = 0; passed < 2_000; passed += 500) {
      await scene.refuse('command.run', 'E_UNAVAILABLE', true)
      await scene.live(500)
    }
    expect(call.now).toBe('E_TIMEOUT')
  })

  test.each([
    ['a receipt', receipt],
    ['a receipt without bytes', undefined],
  ])('takes as long as its targets need after %s', async (_, part) => {
    const call = kick({ timeoutMs: 2_000 })
    await scene.answer('command.run', part, true)
    await scene.live(6_000)
    await finish()
    expect([call.now, scene.calls('command.run')[0]?.body.timeoutMs]).toEqual([done, 2_000])
  })

  test('of a few milliseconds gives a connected keeper time to accept it', async () => {
    const call = kick({ timeoutMs: 5 })
    await scene.live(500)
    await finish()
    expect(call.now).toEqual(done)
  })

  test('rejects when the keepers go away after they have accepted it', async () => {
    const call = kick({ timeoutMs: 2_000 })
    await scene.answer('command.run', receipt, true)
    await scene.live(5_000)
    await scene.goDown()
    await scene.runtime.advance(2_000)
    expect(call.now).toBe('E_TIMEOUT')
  })

  test('ends at its signal, also after a receipt', async () => {
    const caller = new AbortController()
    const call = kick({ timeoutMs: 2_000, signal: caller.signal })
    await scene.answer('command.run', receipt, true)
    caller.abort()
    const late = kick({ signal: caller.signal })
    await scene.runtime.settle()
    expect([call.now, late.now, scene.calls('command.run').length]).toEqual(['AbortError', 'AbortError', 1])
  })

  test('is repeated with the arguments that it had at the call', async () => {
    const args = { user: 1 }
    kick({ timeoutMs: 2_000 }, args)
    args.user = 2
    await scene.reconnect()
    expect(scene.calls('command.run')[0]?.body.argsJson).toBe('{"user":1}')
  })
})

describe('a hung keeper', () => {
  beforeEach(async () => {
    scene = await new ScriptedControl({ endpoints: ['a:1', 'b:1'] }).welcomed()
    await scene.live(6_000)
  })

  test.each([
    ['a command', () => kick(), 0],
    ['a command that has run for long', () => kick({ timeoutMs: 60_000 }), 12_000],
    ['a lock', () => outcomeOf(scene.keeper.lock('jobs')), 0],
    ['a lock that another has held for long', () => outcomeOf(scene.keeper.lock('jobs')), 12_000],
    ['a watch that opens', () => scene.keeper.kv.watch({ prefix: '' }), 0],
  ])('is left within 1 s by %s', async (_, call, waitedMs) => {
    call()
    await scene.live(waitedMs)
    expect(scene.attempts).toHaveLength(1)
    await scene.runtime.advance(1_000)
    expect(scene.attempts).toHaveLength(2)
  })

  test('is not looked for by an open watch or by handlers', async () => {
    scene.keeper.kv.watch({ prefix: '' })
    scene.keeper.onEvent({ kind: 'slot.free' }, () => {})
    await scene.answer('kv.watch', { created: true, revision: 5 }, true)
    const before = scene.sent('heartbeat').length
    await scene.live(2_500)
    expect(scene.sent('heartbeat').length - before).toBeLessThanOrEqual(1)
  })
})
