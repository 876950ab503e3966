import { expect, test } from 'vitest'
import { FIRST_WINDOW_BYTES, ReceiveWindow } from './receive-window.js'

const FRAME_BYTES = 16_384
const MAX_BYTES = 8 * 1024 * 1024
/** Node's default of `maxOutstandingSettings`. */
const UNACKNOWLEDGED_SETTINGS_MAX = 10

function opened() {
  const seen = { stream: FIRST_WINDOW_BYTES, connection: FIRST_WINDOW_BYTES, settings: 0 }
  const session = {
    closed: false,
    destroyed: false,
    settings({ initialWindowSize = 0 }) {
      seen.stream = initialWindowSize
      seen.settings++
    },
    setLocalWindowSize(bytes: number) {
      seen.connection = bytes
    },
  }
  return { seen, session, window: new ReceiveWindow(session, MAX_BYTES) }
}

test.each([100, 300])('8 MB arrive in five windows if a round trip takes %i ms', (roundTripMs) => {
  const { seen, window } = opened()
  let trips = 0
  for (let left = 8_000_000; left > 0; trips++) {
    const flight = Math.min(seen.stream, seen.connection)
    for (let at = 0; at < flight; at += FRAME_BYTES)
      window.received(Math.min(FRAME_BYTES, flight - at), trips * roundTripMs)
    left -= flight
  }
  expect(trips).toBe(5)
  expect(seen.stream).toBeLessThanOrEqual(MAX_BYTES)
})

test.each([10_000, 100_000, 1_000_000])(
  'at %i bytes a second, growth lets a heartbeat wait about half a second',
  (rate) => {
    const { seen, window } = opened()
    for (let at = 0; at < 8_000_000; at += FRAME_BYTES) window.received(FRAME_BYTES, (at / rate) * 1_000)
    expect(seen.stream).toBeLessThanOrEqual(Math.max(FIRST_WINDOW_BYTES, rate * 0.6))
  },
)

test('a peer that acknowledges nothing never has too many settings outstanding', () => {
  const { seen, window } = opened()
  for (let round = 0; round < 5; round++) {
    for (let at = 0; at < MAX_BYTES; at += FRAME_BYTES) window.received(FRAME_BYTES, 0)
    window.narrow()
  }
  expect(seen.stream).toBe(FIRST_WINDOW_BYTES)
  // The handshake has one more.
  expect(seen.settings + 1).toBeLessThan(UNACKNOWLEDGED_SETTINGS_MAX)
})

test('data that is read after the end of its connection changes nothing', () => {
  const { seen, session, window } = opened()
  session.destroyed = true
  window.received(MAX_BYTES, 0)
  expect(seen.settings).toBe(0)
})
