import { AsyncResource } from 'node:async_hooks'
import { beforeEach, describe, expect, test } from 'vitest'
import { limits } from '../limits.js'
import { gate, outcomeOf, ScriptedControl } from './testing/scripted-control.js'

const fence = { task: 'push/room/1', attempt: 2 }
const event = { id: 'e1', kind: 'instance.left', labels: {} }
let scene: ScriptedControl

beforeEach(async () => {
  scene = new ScriptedControl()
  // Node's timers carry the context in which they were set.
  const { setTimer } = scene.runtime
  scene.runtime.setTimer = (delayMs, fire) => setTimer(delayMs, AsyncResource.bind(fire))
  await scene.welcomed()
})

async function handle(handler) {
  scene.keeper.onEvent({ kind: 'instance.left' }, handler)
  await scene.answer('handlers.serve', { task: { ...fence, event } }, true)
}

const kick = () => void outcomeOf(scene.keeper.command('push/gate', 'kick'))
const fences = () => scene.calls('command.run').map(({ body }) => body.handler)

describe('the fence of a handler', () => {
  test('goes with its commands', async () => {
    await handle(async () => {
      await null
      kick()
    })
    expect(fences()).toEqual([fence])
  })

  test('is not on the command of a debounce timer that fires after the handler has ended', async () => {
    await handle(() => void scene.runtime.setTimer(100, kick))
    await scene.live(100)
    expect(fences()).toEqual([undefined])
  })

  test('is not inherited by the timers of the SDK while the handler runs', async () => {
    await handle(() => scene.keeper.lock('jobs'))
    scene.keeper.onConnection(({ state }) => state === 'away' && kick())
    while (scene.attempts.length === 1) await scene.runtime.advance(100)
    await scene.welcome({ resumed: true })
    expect(fences()).toEqual([undefined])
  })

  test('is not on the commands of a stop that the handler causes', async () => {
    scene.keeper.run({ stop: kick })
    await scene.assign()
    await handle(() => scene.keeper.leave())
    await scene.answer('life.hidden')
    expect(fences()).toEqual([undefined])
  })
})

test('the fence is on the commands of a later handler too', async () => {
  await handle(async () => {
    await null
    kick()
  })
  await scene.answer('handlers.serve', { task: { ...fence, attempt: 3, event: { ...event, id: 'e2' } } }, true)
  expect(fences()).toEqual([fence, { ...fence, attempt: 3 }])
})

test('handlers that a keeper refused are registered again, with one warning', async () => {
  scene.keeper.onEvent({ kind: 'instance.left' }, () => {})
  for (const _ of [1, 2]) {
    await scene.refuse('handlers.serve', 'E_NO_SPACE')
    await scene.live(limits.handlersRetryMs)
  }
  expect([scene.calls('handlers.serve').length, scene.lines.length]).toEqual([3, 1])
})

test('the end of a handler is reported until a keeper accepts the report', async () => {
  await handle(() => {})
  await scene.refuse('handlers.done', 'E_NO_SPACE')
  await scene.live(100)
  expect(scene.calls('handlers.done')).toHaveLength(2)
})

test('an attempt that has failed and comes again is reported again, and does not run twice', async () => {
  let runs = 0
  await handle(() => {
    throw new Error(`run ${++runs}`)
  })
  await scene.answer('handlers.done')
  await scene.answer('handlers.serve', { task: { ...fence, event } }, true)
  expect(scene.calls('handlers.done').map(({ body }) => body.reason)).toEqual(['run 1', 'run 1'])
})

test('an event whose handler was removed is not reported as done', async () => {
  scene.keeper.onEvent({ kind: 'slot.free' }, () => {})
  await scene.answer('handlers.serve', { task: { ...fence, event } }, true)
  expect(scene.calls('handlers.done')[0]?.body.reason).toBe('its handler was removed')
})

test('leave waits for a running handler, so that no other process gets its event', async () => {
  const work = gate()
  await handle(() => work.opened)
  const left = outcomeOf(scene.keeper.leave())
  await scene.live(500)
  expect(scene.sent('leave')).toEqual([])
  work.open()
  await scene.answer('handlers.done')
  expect([left.now, scene.sent('leave').length]).toEqual([undefined, 1])
})
