import { expect, onTestFinished, test, vi } from 'vitest'
import { limits } from '../../base/limits.js'
import { ManualClock } from '../../session/testing/manual-clock.js'
import { SharedLog } from '../../session/testing/shared-log.js'
import { ProcessRows } from './rows.js'

/** The faulty rows of a role whose processes are in these states of a push. `glance` replaces what each tells at a glance. */
function faultyRows(states, glance) {
  const clock = new ManualClock()
  const [member] = new SharedLog(clock, ['n1']).members
  const unapplied = vi.fn((state) => {
    const entry = { name: 'push/limits', state, revision: 1, wantedRevision: 2, hash: 'a', wantedHash: 'b' }
    return state === 'applied' ? [] : [{ ...entry, connected: true, reason: '', atUnixMs: clock.wall() }]
  })
  const sessions = states.map((state, at) => ({
    namespace: 'default',
    path: `push/room/room-${at}`,
    labels: { cluster: 'push', role: 'room', instance: `room-${at}` },
    connected: true,
    lastSeenAt: clock.monotonic(),
    rights: {},
    configs: { progress: () => glance ?? (state === 'rejected' ? 'other' : state), unapplied: () => unapplied(state) },
  }))
  const rows = new ProcessRows({ member, clock, hub: { sessions: { all: () => sessions } }, readerRows: () => [] })
  onTestFinished(() => rows.close())
  return { rows: rows.here({ onlyFaulty: true }), made: unapplied.mock.calls.length }
}

test('a push to thousands makes few rows, and they say what all rows would', () => {
  const states = Array.from({ length: 3_000 }, (_, at) =>
    at % 1_000 === 999 ? 'rejected' : at % 2 ? 'applied' : 'sent',
  )
  const [quick, full] = [faultyRows(states), faultyRows(states, 'other')]
  expect([quick.made, full.made]).toEqual([limits.problemProcessesMax + 3, 3_000])
  expect(quick.rows).toEqual(full.rows)
  expect(quick.rows.reduce((sum, { count = 1 }) => sum + count, 0)).toBe(1_503)
})
