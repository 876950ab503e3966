import { toPlain } from '@keeper/proto'
import { expect, test } from 'vitest'
import { NOT_ADMITTED } from './records/deploy.js'
import { causeInSentence, causeOf } from './sentences.js'

test.each([
  ['exit code 3 after 1.5 s, with 20 MB at most', { kind: 'exited', exitCode: 3, ageMs: 1_500, peakBytes: 20e6 }],
  ['killed by SIGSEGV after 0.2 s', { kind: 'signalled', signal: 'SIGSEGV', ageMs: 200 }],
  ['ended with an unknown exit code after 9.0 s', { kind: 'exit-lost', ageMs: 9_000 }],
  ['killed for its memory limit of 64 MB, after 4.0 s', { kind: 'memory-limit', limitBytes: 64e6, ageMs: 4_000 }],
  ['killed for ignoring SIGTERM for 10 s', { kind: 'stop-timeout', signal: 'SIGTERM', limitMs: 10_000 }],
  ['killed for the loss of its slot, after 2.0 s', { kind: 'slot-lost', ageMs: 2_000 }],
  ['not up within 30 s: http answers 500 after 3 s', { kind: 'late', limitMs: 30_000 }],
  ['it ran longer than its timeout of 0.5 s', { kind: 'job-timeout', limitMs: 500 }],
  ['waits for port 9000, which is still taken', { kind: 'port-taken', port: 9_000 }],
  ['pid 7 on h1 has the name: the agent takes over when it is gone', { kind: 'name-taken', pid: 7 }],
  ['stopped on its host: keeper agent start room-0', { kind: 'stopped-on-host' }],
  ['stopped by ana: exit code 1', { kind: 'stopped-by-operator' }],
  ['its host shuts down · killed it for ignoring SIGTERM for 10 s', { kind: 'host-shutdown' }],
  ['unhealthy for 60 s: http answers 500', { kind: 'unhealthy', limitMs: 60_000 }],
  [NOT_ADMITTED, { kind: 'not-admitted' }],
  ['r7 has another program', { kind: 'other' }],
  ['', { kind: 'other' }],
])('the sentence "%s" of a release has a cause', (reason, cause) => expect(causeInSentence(reason)).toEqual(cause))

test('a sentence does not decide a cause', () =>
  expect(causeOf({ reason: 'its host shuts down' })).toEqual({ kind: 'other' }))

test('a kind of a newer release is `other`, in a record and on the wire', () => {
  const stored = JSON.parse('{"reason":"its host shuts down","cause":{"kind":"evicted","ageMs":5}}')
  expect(causeOf(stored)).toEqual({ kind: 'other', ageMs: 5 })
  const sent = { runs: [{ state: 'STATE_STOPPED', reason: 'evicted', cause: { kind: 999 } }] }
  expect(toPlain('AgentReport', sent)).toMatchObject({ runs: [{ reason: 'evicted', cause: { kind: 'other' } }] })
})
