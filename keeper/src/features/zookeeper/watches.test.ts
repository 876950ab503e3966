import { expect, test } from 'vitest'
import { EventType } from '../../store/tree/types.js'
import { Watch, ZnodeWatches } from './watches.js'

test('watches are refused beyond the limits, and those that fire or are forgotten make room', () => {
  const watches = new ZnodeWatches({ zkWatchBytesMax: 1_000, zkConnectionWatchBytesMax: 700 })
  const newWatcher = () => ({ maySee: () => true, notify() {} })
  const [first, second] = [newWatcher(), newWatcher()]
  const add = (watcher: typeof first) => ['/a', '/b', '/c'].map((path) => watches.add(watcher, path, Watch.data))
  expect(add(first)).toEqual([true, true, false])
  expect(add(second)).toEqual([true, false, false])
  watches.fire({ type: EventType.deleted, path: '/b', acl: [] })
  expect(add(second)).toEqual([true, true, false])
  watches.forget(second)
  expect(add(first)).toEqual([true, true, false])
})
