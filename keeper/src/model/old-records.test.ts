import { expect, test } from 'vitest'
import { decodeRecord } from './records.js'

const read = (kind, record) => decodeRecord(kind, Buffer.from(JSON.stringify({ v: 1, ...record })))
const exited = { kind: 'exited', exitCode: 3 }

test.each([
  ['placement', { why: 'its host shuts down' }, { cause: { kind: 'host-shutdown' } }],
  [
    'run',
    { reason: 'stopped on its host', exits: [{ reason: 'exit code 3' }] },
    { cause: { kind: 'stopped-on-host' }, exits: [{ cause: exited }] },
  ],
  ['lastword', { reason: 'exit code 3' }, { cause: exited }],
  ['problem', { kind: 'crashing', reason: 'exit code 3' }, { cause: exited }],
  [
    'event',
    { entries: [{ kind: 'left', text: '2 of push/room fell silent: a, b', reason: 'exit code 3' }] },
    { entries: [{ ending: 'silent', cause: exited }] },
  ],
])('a record %s with only sentences is read with their data', (kind, stored, added) => {
  expect(read(kind, stored)).toMatchObject(stored)
  expect(read(kind, stored)).toMatchObject(added)
})

test.each([
  ['placement', { why: 'its host shuts down', cause: { kind: 'other' } }],
  ['placement', { why: 'r7 has another program' }],
  ['problem', { kind: 'rejected', reason: 'exit code 3' }],
  ['event', { entries: [{ kind: 'left', text: 'a of push/room left', ending: 'replaced' }] }],
])('a record %s of today is read as it is stored', (kind, stored) => {
  expect(read(kind, stored)).toStrictEqual({ v: 1, ...stored })
})

test('a placement of 0.14.0 is read without its marks of a test start and of a restore', () => {
  expect(read('placement', { host: 'h1', isTestStart: true, isAdopted: true })).toEqual({ v: 1, host: 'h1' })
})
