import { expect, test } from 'vitest'
import { limits } from '../../../base/limits.js'
import { silentLogger } from '../../../base/logger.js'
import { readRecords } from '../../../model/read.js'
import { Controllers } from '../../../runtime/controller.js'
import { bySystem, transact } from '../../../runtime/transact.js'
import { openGate } from '../../../session/rights.js'
import { ManualClock } from '../../../session/testing/manual-clock.js'
import { SharedLog } from '../../../session/testing/shared-log.js'
import { eventQueue } from './event-queue.js'

const settle = () => new Promise((resolve) => setTimeout(resolve, 5))

/** The role `push/ops` handles lost hosts. Each process has the session of its name. */
async function stage(handling = { events: { 'host.lost': 0 }, schedules: {} }) {
  const clock = new ManualClock()
  const [member] = new SharedLog(clock, ['n1']).members
  const actor = { member, clock, logger: silentLogger }
  const write = (plan) => transact(actor, bySystem, plan).then(settle)
  new Controllers(actor).run(eventQueue({ ...actor, access: openGate }))
  await write((tx) => tx.set('handling', 'push/ops', { v: 1, ...handling }))
  return {
    clock,
    write,
    read: (kind) => readRecords(member.store, 'default', kind).map(({ record }) => record),
    serve: (session, { kind = 'host.lost', state = 'active', schedules = [], isStopped = false } = {}) =>
      write((tx) => {
        const path = `push/ops/${session}`
        tx.set('session', session, { v: 1 })
        tx.set('instance', path, { v: 1, session, identity: { labels: {} } })
        tx.set('life', path, { v: 1, session, state })
        tx.set('serves', path, { v: 1, session, strategies: [], events: [{ kind }], schedules })
        if (isStopped) tx.set('stopped', path, { v: 1 })
      }),
    loseHost: () => write((tx) => tx.note({ kind: 'host', code: 'lost', text: 'h1 is lost', names: ['h1'] })),
  }
}

test.each([
  ['handles another kind', { kind: 'slot.free' }, 'newer'],
  ['is stopped', { isStopped: true }, 'newer'],
  ['stands by', { state: 'standby' }, 'newer'],
  ['is active, too', {}, 'older'],
])('an event goes to the right process when the older one %s', async (_, older, chosen) => {
  const { serve, loseHost, read } = await stage()
  await serve('older', older)
  await serve('newer')
  await loseHost()
  await expect.poll(() => read('task')).toMatchObject([{ session: chosen }])
})

test('an event without a handler waits and says so, and goes to a handler that comes', async () => {
  const { serve, loseHost, read, clock } = await stage()
  await serve('older', { kind: 'slot.free' })
  await loseHost()
  await expect.poll(() => read('task')).toMatchObject([{ reason: 'no process of the role has a handler for it' }])
  clock.advance(limits.handlersSettleMs - 1)
  await serve('newer')
  await expect.poll(() => read('task')).toMatchObject([{ session: 'newer' }])
})

test('the timeline says when the events of a removed handler are dropped', async () => {
  const { serve, loseHost, read, clock } = await stage()
  await serve('older', { kind: 'slot.free' })
  await loseHost()
  await expect.poll(() => read('task')).toHaveLength(1)
  clock.advance(limits.handlersSettleMs + 1)
  await expect.poll(() => [read('task'), read('handling')]).toEqual([[], []])
  expect(read('event').at(-1).entries[0].text).toMatch(/dropped.*push\/ops handles host.lost/)
})

test('the newest missed firing is made up for, however the firings lie', async () => {
  const at = (time) => Date.parse(`2030-01-07T${time}Z`)
  const { serve, read, clock } = await stage({ events: {}, schedules: { 'UTC 0 9,10 * * *': at('08:00') } })
  clock.wall = () => at('11:05')
  await serve('one', { schedules: [{ cron: '0 9,10 * * *', timeZone: 'UTC' }] })
  await expect.poll(() => read('task')).toMatchObject([{ session: 'one', event: { atWallMs: at('10:00') } }])
})
