import { expect, test, vi } from 'vitest'
import { CLUSTER_VERSION, previousRelease } from '../../../base/cluster-versions.js'
import { settled, TestClient } from '../../../session/testing/test-client.js'
import { makeHub, makeHubAndLog } from '../../../session/testing/test-hub.js'

const subscriptions = ['push/room', 'push/common']
const holdMs = 250

/** room-0 is at the member that asks, and the others at a second one. All have been sent a change of push/room. */
async function changed({ far = 2, clusterVersion = CLUSTER_VERSION } = {}) {
  const { hub, log, member, clock } = makeHubAndLog({}, ['n1', 'n2'])
  vi.spyOn(member.store, 'clusterVersion').mockReturnValue(clusterVersion)
  const second = log.members[1]
  const hub2 = makeHub(second, clock)
  log.publish({ 'push/room': { value: 1 }, 'push/common': { value: 'c' } })
  const processes = []
  for (let at = 0; at <= far; at++)
    processes.push(await TestClient.join(at === 0 ? hub : hub2, `room-${at}`, { subscriptions }))
  const ack = (one, more) => one.ack(one.pushes.at(-1), more)
  for (const one of processes) ack(one)
  const revision = log.publish({ 'push/room': { value: 2 } })
  /** Gives a function that returns the answer so far. */
  const ask = (more = {}) => {
    let rows: string[] | undefined
    const query = { namespace: 'default', names: ['push/room'], revision, selector: {}, mayLack: 0, holdMs, ...more }
    const text = (row) =>
      row.instances ? `${row.isChanged ? 'done' : 'unchanged'} ${row.instances}` : `${row.instance} ${row.state}`
    void hub.configs.cluster.arrivals(query).then((answer) => (rows = answer.rows.map(text).sort()))
    return () => settled().then(() => rows)
  }
  return { processes, ack, ask, clock, log, second }
}

test('the last ack ends the question without any time passing, and only names come back', async () => {
  const { processes, ack, ask } = await changed()
  const answer = ask()
  for (const one of processes) {
    expect(await answer()).toBeUndefined()
    ack(one)
  }
  expect(await answer()).toEqual(['done room-0', 'done room-1,room-2'])
})

test('a process that does not answer has its row once the time is over', async () => {
  const { processes, ack, ask, clock } = await changed()
  const answer = ask()
  for (const one of processes.slice(0, 2)) ack(one)
  expect(await answer()).toBeUndefined()
  clock.advance(holdMs)
  expect(await answer()).toEqual(['done room-0', 'done room-1', 'room-2 sent'])
})

test('nobody waits for a process that has refused, or is away', async () => {
  const { processes, ack, ask } = await changed()
  const answer = ask()
  ack(processes[0])
  ack(processes[1], { state: 'ACK_STATE_REJECTED', reason: 'no' })
  await settled()
  processes[2].disconnect()
  expect(await answer()).toEqual(['done room-0', 'room-1 rejected', 'room-2 sent'])
})

test('a process that is not selected has a row only for a refusal, and holds the answer no longer than others', async () => {
  const { processes, ack, ask, clock } = await changed()
  const answer = ask({ selector: { instance: 'room-0' } })
  ack(processes[0])
  expect(await answer()).toBeUndefined()
  ack(processes[1], { state: 'ACK_STATE_REJECTED', reason: 'no' })
  await settled()
  clock.advance(holdMs)
  expect(await answer()).toEqual(['done room-0', 'room-1 rejected'])
})

test('a wait for a part is answered while a few pushes are open', async () => {
  const { processes, ack, ask } = await changed()
  const answer = ask({ mayLack: 1 })
  expect(await answer()).toBeUndefined()
  ack(processes[2])
  expect(await answer()).toEqual(['done room-2', 'room-0 sent', 'room-1 sent'])
})

test('a process is done only with all awaited configs, and unchanged if the change has none of them', async () => {
  const { processes, ack, ask, clock } = await changed({ far: 1 })
  ack(processes[0])
  const both = ask({ names: subscriptions })
  await both()
  clock.advance(holdMs)
  expect(await both()).toEqual(['done room-0', 'room-1 applied', 'room-1 sent'])
  expect(await ask({ names: ['push/common'] })()).toEqual(['unchanged room-0', 'unchanged room-1'])
})

test('a member that lacks the change calls none of its processes done', async () => {
  const { processes, ack, ask, clock, second } = await changed({ far: 1 })
  for (const one of processes) ack(one)
  vi.spyOn(second.store, 'revision').mockReturnValue(second.store.revision('system') - 1)
  const answer = ask()
  expect(await answer()).toBeUndefined()
  clock.advance(holdMs)
  expect(await answer()).toEqual(['done room-0', 'room-1 applied'])
})

test('beside a keeper of the previous release, every process has its rows at once', async () => {
  const { ask } = await changed({ far: 1, clusterVersion: previousRelease.clusterVersion })
  expect(await ask({ names: subscriptions })()).toEqual([
    'room-0 applied',
    'room-0 sent',
    'room-1 applied',
    'room-1 sent',
  ])
})
