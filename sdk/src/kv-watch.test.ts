import { kvWatchResponse } from '@keeper/proto/wire'
import { expect, test } from 'vitest'
import { type WatchCalls, watchKeys } from './kv-watch.js'

/** A watch from r5 whose keeper the test plays. `resumesAt` is the revision that a new stream would ask for. */
function watching() {
  const keeper = { send: (_message: object) => {}, resumesAt: () => 0 }
  const calls: WatchCalls = {
    call: (_method, body, parts) => {
      keeper.send = (message) => parts?.onPart?.(Buffer.from(kvWatchResponse.encode(message)))
      keeper.resumesAt = () => (body as () => { startRevision: number })().startRevision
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
