import { kvWatchResponse } from '@keeper/proto/wire'
import { describe, expect, test } from 'vitest'
import { outcomeOf, ScriptedControl } from './control/testing/scripted-control.js'
import { type WatchCalls, watchKeys } from './kv-watch.js'

/** A watch from r5 whose keeper the test plays. `resumesAt` is the revision that a new stream would ask for. */
function watching() {
  const keeper = { send: (_message: object) => {}, resumesAt: () => 0 }
  const calls: WatchCalls = {
    call: (_method, body, parts) => {
      keeper.send = (message) => parts?.onPart?.(kvWatchResponse.decode(kvWatchResponse.encode(message)))
      keeper.resumesAt = () => Number(body().startRevision)
      return new Promise(() => {})
    },
  }
  const watch = watchKeys(calls, { prefix: '' }, { fromRevision: 5 })
  const keys = Promise.all([1, 2, 3].map(async () => Buffer.from((await watch.next()).value.key).toString()))
  return { keeper, keys }
}

const put = (key: string, modRevision: number) => ({ kv: { key: Buffer.from(key), modRevision } })

test('a watch of the past whose stream breaks at once skips nothing', () => {
  const { keeper } = watching()
  keeper.send({ created: true, revision: 90 })
  expect(keeper.resumesAt()).toBe(5)
})

test('a watch whose stream breaks within a large revision repeats nothing', async () => {
  const { keeper, keys } = watching()
  keeper.send({ created: true, revision: 6 })
  keeper.send({ revision: 5, events: [put('a', 5), put('b', 6)] })
  expect(keeper.resumesAt()).toBe(6)
  keeper.send({ created: true, revision: 6 })
  keeper.send({ revision: 5, events: [put('b', 6)] })
  keeper.send({ revision: 6, events: [put('c', 6)] })
  expect(await keys).toEqual(['a', 'b', 'c'])
})

describe('a watch that nobody has read yet', () => {
  async function opened() {
    const scene = await new ScriptedControl().welcomed()
    const tell = (message) => scene.answer('kv.watch', message, true)
    return { scene, tell, watch: scene.keeper.kv.watch({ prefix: '' }) }
  }

  test('is open before a later read is sent, and keeps its changes', async () => {
    const { scene, tell, watch } = await opened()
    outcomeOf(scene.keeper.kv.get('a'))
    await scene.runtime.settle()
    expect(scene.sent('requests')).toHaveLength(0)
    await tell({ created: true, revision: 5 })
    expect(scene.sent('requests')).toHaveLength(1)
    await tell({ revision: 6, events: [put('a', 6)] })
    expect((await watch.next()).value).toMatchObject({ revision: 6 })
  })

  test('delays no request once it is refused', async () => {
    const { scene, watch } = await opened()
    outcomeOf(scene.keeper.kv.get('a'))
    await scene.refuse('kv.watch', 'E_PERMISSION')
    expect(scene.sent('requests')).toHaveLength(1)
    await expect(watch.next()).rejects.toMatchObject({ code: 'E_PERMISSION' })
  })

  test.each([
    ['return', { done: true, value: undefined }],
    ['throw', 'RangeError'],
  ])('ends at %s, with a pending read', async (name, result) => {
    const { scene, tell, watch } = await opened()
    await tell({ created: true, revision: 5 })
    const read = outcomeOf(watch.next())
    const ended = outcomeOf(watch[name](name === 'throw' ? new RangeError('enough') : undefined))
    await scene.runtime.settle()
    expect([read.now, ended.now]).toEqual([{ done: true, value: undefined }, result])
    expect(scene.sent('calls').at(-1)?.calls).toMatchObject([{ cancel: true }])
  })
})
