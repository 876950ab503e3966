import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { createOutput } from './output.js'
import { whileSlow } from './while-slow.js'

beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'setTimeout', 'performance'] }))
afterEach(() => void vi.useRealTimers())

async function shownFor(ms, isTTY = true) {
  let shown = ''
  const stream = { isTTY, write: (text) => (shown += text) }
  const output = createOutput(false, stream, stream)
  const work = () => new Promise((resolve) => setTimeout(resolve, ms))
  const done = whileSlow(output, (seconds) => `${seconds} s`, work)
  await vi.advanceTimersByTimeAsync(ms)
  await done
  output.line('done')
  expect(vi.getTimerCount()).toBe(0)
  return shown.split('\r\x1b[2K')
}

test('quick work shows nothing, and neither does a pipe', async () => {
  expect(await shownFor(400)).toEqual(['done\n'])
  expect(await shownFor(3_000, false)).toEqual(['done\n'])
})

test('slow work shows a line, which the result replaces', async () => {
  expect(await shownFor(1_600)).toEqual(['', '1 s', '1 s', '1 s', '1 s', '2 s', 'done\n'])
})
