import { expect, test } from 'vitest'
import { encodeRecord, recordKey } from '../../../model/records.js'
import { eventsOf } from './events-of.js'

test('ends of rollouts and lost hosts become events, and their other timeline entries do not', () => {
  const entries = [
    { kind: 'rollout', names: ['push/room'] },
    { kind: 'rollout', code: 'reverted', names: ['push/room', 'push/common'] },
    { kind: 'host', names: ['h1'] },
    { kind: 'host', code: 'lost', names: ['h1'] },
  ]
  const kv = {
    key: recordKey('default', 'event', '7'),
    value: encodeRecord('event', { v: 1, entries }),
    modRevision: 7,
  }
  const store = { get: () => ({ value: encodeRecord('host', { v: 1, labels: { zone: 'bj' } }) }) }
  expect(eventsOf({ type: 'put', kv }, store, []).map(({ event }) => event)).toMatchObject([
    { kind: 'rollout.reverted', role: 'push/room', configs: ['push/common'] },
    { kind: 'host.lost', host: 'h1', labels: { zone: 'bj' } },
  ])
})
