import { Mask } from '@keeper/agent/mask'
import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { systemRandom } from '../../base/random.js'
import { ManualClock } from '../../session/testing/manual-clock.js'
import { Offers } from './offers.js'
import { shownStack } from './shown.js'

const path = 'shop/web/web-0'
const frames = [{ name: 'spin', file: 'a.js', line: 3 }]

function begin() {
  const clock = new ManualClock()
  const offers = new Offers({ clock, random: systemRandom })
  const request = { namespace: '', instance: path, host: 'h1', pid: 7, blockedMs: '5', id: '', frames: [], error: '' }
  return { clock, offers, offer: (more = {}) => offers.hold({ ...request, ...more }, new AbortController().signal) }
}

test('callers share a capture, and an offer from an earlier hang does not use it up', async () => {
  const { clock, offers, offer } = begin()
  const stale = offer()
  const taken = [offers.take({ path }), offers.take({ path })]
  await stale
  void offer({ ...(await offer()), frames })
  expect(await Promise.all(taken)).toMatchObject([{ frames }, { frames }])
  offers.stop()
  expect(clock.pending).toBe(0)
})

test('a process that lost the name is not asked, and a stack that nobody asked for is dropped', async () => {
  const { clock, offers, offer } = begin()
  const taken = offers.take({ path, holder: { host: 'h1', pid: 8 } })
  const held = offer({ frames })
  clock.advance(limits.stackOfferMs)
  expect([await taken, await held, offers.paths]).toEqual([undefined, { id: '' }, []])
})

test('a stack is masked before it is cut, and counts what it leaves out', () => {
  const name = `${'x'.repeat(limits.stackNameChars - 5)} hunter2-secret`
  const threads = Array(50).fill({ count: 1, omittedFrames: 0, frames: Array(100).fill({ name, file: '', line: 1 }) })
  const stack = { instance: path, wallMs: 1, kind: 'goroutines', threads, error: '', blockedMs: 0, omittedThreads: 0 }
  const shown = shownStack(stack, new Mask(['hunter2-secret']))
  expect(JSON.stringify(shown)).not.toContain('hunt')
  expect(shown).toMatchObject({ omittedThreads: 48, threads: [{ omittedFrames: 36 }, { omittedFrames: 36 }] })
})
