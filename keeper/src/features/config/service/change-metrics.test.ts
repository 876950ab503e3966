import { expect, test, vi } from 'vitest'
import { limits } from '../../../base/limits.js'
import { TestClient } from '../../../session/testing/test-client.js'
import { makeHub, makeHubAndLog } from '../../../session/testing/test-hub.js'
import { changeMetrics, countRows } from './change-metrics.js'

const subscriptions = ['push/room', 'push/common']

function twoKeepers() {
  const { hub, log, clock, member } = makeHubAndLog({}, ['n1', 'n2'])
  const revision = log.publish({ 'push/room': { value: 1 }, 'push/common': { value: 1 }, 'push/gate': { value: 1 } })
  const [processes] = changeMetrics({ member, push: hub.configs })
  const reads = (instance, role = 'room') => {
    const reader = { namespace: 'default', name: `push/${role}`, labels: { cluster: 'push', role, instance } }
    hub.configs.readers.onReport(reader, { revision, state: 'received', reason: '' })
  }
  return { hub, other: makeHub(log.members[1], clock), clock, member, reads, scrape: () => [...processes.readAll()] }
}

test('a scrape does not look at the sessions of other keepers', async () => {
  const { hub, other, member, reads, scrape } = twoKeepers()
  await TestClient.join(hub, 'room-0', { subscriptions })
  reads('script-1')
  const spies = [vi.spyOn(hub, 'remoteSessions'), vi.spyOn(member.store, 'range')]
  const gets = vi.spyOn(member.store, 'get')
  const alone = [scrape(), gets.mock.calls.length]
  for (let at = 1; at <= 20; at++) await TestClient.join(other, `room-${at}`, { subscriptions })
  for (const spy of [...spies, gets]) spy.mockClear()
  expect([scrape(), gets.mock.calls.length]).toEqual(alone)
  for (const spy of spies) expect(spy).not.toHaveBeenCalled()
})

test('a scrape counts the rows of the ledger that are connected here', async () => {
  const { hub, other, clock, reads, scrape } = twoKeepers()
  reads('silent')
  clock.advance(limits.httpReaderSilentMs + 1)
  const applies = await TestClient.join(hub, 'applies', { subscriptions })
  applies.ack(applies.pushes[0])
  const away = await TestClient.join(hub, 'away', { subscriptions })
  away.disconnect()
  await TestClient.join(hub, 'no-subscription')
  await TestClient.join(other, 'remote', { subscriptions })
  for (const name of ['applies', 'away', 'no-subscription', 'remote', 'no-session']) reads(name)
  reads('gate-1', 'gate')
  expect(scrape().map(({ labels, value }) => `${labels.config} ${labels.state} ${value}`)).toEqual([
    'push/common applied 1',
    'push/gate received 1',
    'push/room applied 1',
    'push/room received 2',
  ])
  expect(scrape()).toEqual([...countRows(hub.configs.ledger().filter(({ connected }) => connected))])
})
