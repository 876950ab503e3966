import { EventEmitter } from 'node:events'
import { afterEach, expect, test, vi } from 'vitest'
import { limits } from '../base/limits.js'
import { stopOnSignals } from './stop-signals.js'

afterEach(() => vi.useRealTimers())

test('a repeated signal counts once, and a later one finds no listener, so it ends the process', () => {
  vi.useFakeTimers()
  const [source, stop] = [new EventEmitter(), vi.fn()]
  stopOnSignals(source, stop)
  source.emit('SIGINT')
  vi.advanceTimersByTime(limits.signalRepeatMs - 1)
  expect([source.emit('SIGINT'), source.emit('SIGTERM')]).toEqual([true, true])
  vi.advanceTimersByTime(1)
  expect([source.eventNames(), stop.mock.calls.length]).toEqual([[], 1])
})
