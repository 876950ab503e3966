import { expect, onTestFinished, test, vi } from 'vitest'
import { freePort } from './free-address.js'

test('a port that is drawn twice is given out once', async () => {
  const first = await freePort()
  const random = vi.spyOn(Math, 'random').mockReturnValueOnce((first - 23_000 + 0.5) / 9_000)
  onTestFinished(() => random.mockRestore())
  expect(await freePort()).not.toBe(first)
  expect(random.mock.calls.length).toBeGreaterThan(1)
})
