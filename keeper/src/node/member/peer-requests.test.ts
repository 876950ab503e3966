import { expect, test } from 'vitest'
import { CLUSTER_VERSION } from '../../base/cluster-versions.js'
import { ManualClock } from '../../session/testing/manual-clock.js'
import { PeerRequests } from './peer-requests.js'
import { topicSince } from './topics.js'

function memberAt(version) {
  const sent = []
  const questions = new PeerRequests({
    clock: new ManualClock(),
    incarnation: 'a',
    clusterVersion: () => version,
    nameOf: (id) => `n${id}`,
    send: (_to, [message]) => sent.push(message.topic),
  })
  return { sent, ask: (topic) => questions.ask(2, topic, new Uint8Array()) }
}

test('a member of a cluster of version 4 sends only the topics that release 0.1.0 answers', async () => {
  const { sent, ask } = memberAt(4)
  for (const topic of Object.keys(topicSince)) ask(topic).catch(() => {})
  expect(sent).toEqual(['space', 'members', 'push.instances', 'push.ledger', 'push.ledger-change'])
  await expect(ask('lease-ages')).rejects.toThrow('a member is still to be upgraded')
})

test.each([0, CLUSTER_VERSION])('a member of a cluster of version %i sends every topic', (version) => {
  const { sent, ask } = memberAt(version)
  for (const topic of Object.keys(topicSince)) void ask(topic)
  expect(sent).toEqual(Object.keys(topicSince))
})

test('a question without an answer names its keeper', async () => {
  const clock = new ManualClock()
  const questions = new PeerRequests({ clock, clusterVersion: () => 0, nameOf: (id) => `n${id}`, send() {} })
  const asked = [2, 3].map((to) => questions.ask(to, 'space', new Uint8Array(), 5).catch(({ message }) => message))
  questions.lost(2)
  clock.advance(5)
  expect(await Promise.all(asked)).toEqual([
    'the connection to keeper n2 broke',
    'keeper n3 did not answer within 5 ms',
  ])
})
