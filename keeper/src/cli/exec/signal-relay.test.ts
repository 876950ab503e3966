import { expect, onTestFinished, test, vi } from 'vitest'
import { isPosix } from '../../../../test/harness/system.js'
import { limits } from '../../base/limits.js'
import { SignalRelay } from './signal-relay.js'

test.runIf(isPosix)('a wrapper’s copy of a stop signal is not forwarded, and a later signal is', async () => {
  vi.useFakeTimers({ toFake: ['performance'] })
  const relay = await SignalRelay.open()
  onTestFinished(() => {
    relay.close()
    vi.useRealTimers()
  })
  const forwarded = []
  relay.listen((signal) => forwarded.push(signal))
  // The relay's listener is called directly, because a real signal would reach the test runner too.
  const raise = (signal) => process.listeners(signal).at(-1)(signal)
  for (const signal of ['SIGTERM', 'SIGHUP', 'SIGTERM', 'SIGHUP']) await raise(signal)
  vi.advanceTimersByTime(limits.signalRepeatMs)
  await raise('SIGTERM')
  expect(forwarded).toEqual(['SIGTERM', 'SIGHUP', 'SIGHUP', 'SIGTERM'])
})
