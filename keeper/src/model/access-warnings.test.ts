import { expect, test } from 'vitest'
import { accessWarningsOf } from './access-warnings.js'

const who = 'token:ci'

test.each([
  [{ who, may: ['read'], as: 'push/room', on: ['push/'] }, '/as', 'without `join`'],
  [{ who, may: ['join'], as: 'push/room', on: ['push/'] }, '/on', 'no effect on `join`'],
  [{ who, may: [], on: ['push/'] }, '/on', 'out of everything'],
  [{ who, may: ['read'], on: ['pu\u200bsh/'] }, '/on/0', 'U+200B'],
  [{ who, may: ['join'], as: 'push/room ' }, '/as', 'U+0020'],
  [{ who: 'token:a, token:b', may: ['read'] }, '/who', 'its own line'],
  [{ who: 'role:push', may: ['read'] }, '/who', 'role:CLUSTER/ROLE'],
  [{ who, may: ['read'], on: ['secrets:push/'] }, '/on/0', 'the kinds of names'],
  [{ who, may: ['read'], on: ['zk:app'] }, '/on/0', 'begins with a slash'],
  [{ who, may: ['read'], on: ['/push'] }, '/on/0', 'one name'],
  [{ who, may: ['deploy'], on: ['_keeper/roles/push/'] }, '/on/0', 'the role itself'],
  [{ who, may: ['read'], on: ['_keeper/access'] }, '/on/0', 'need `all`'],
  [{ who, may: ['publish'], on: ['push/', 'kv:jobs/'] }, '/on/1', 'it takes read, write'],
  [{ who, may: ['read', 'write'], on: ['push/'] }, '/may/1', '`write` has no effect'],
])('%j is doubted', (line, at, words) => {
  expect(accessWarningsOf([line])).toEqual([{ line: 0, at, message: expect.stringContaining(words), givesMore: false }])
})

test.each([
  [{ who, may: ['all'], as: 'push/room' }, 'makes an administrator'],
  [{ who, may: ['join', 'read'], as: 'push/room' }, 'gives read on all names: add `on: [push/room]`'],
  [{ who: 'cert:h7\u00a0', may: [] }, '"cert:h7·" has the invisible character U+00A0'],
  [{ who: 'token:a, token:b', may: [] }, 'its own line'],
])('%j gives more than it seems to', (line, words) => {
  expect(accessWarningsOf([line])).toMatchObject([{ message: expect.stringContaining(words), givesMore: true }])
})

test('sound lines, and those that the schema refuses, are not doubted', () => {
  const on = [
    '推送/',
    'kv:a b/',
    'kv:',
    'zk:/',
    'secret:push/',
    'source:push',
    'strategy:near',
    '_shared/',
    '_keeper/agent',
  ]
  const lines = [
    { who: 'cert:Li Wei', may: ['read', 'write', 'command', 'join'], on, as: 'push/room' },
    { who: 'role:push/*', may: ['all'], on },
    { who: 'cert:*.hosts', may: ['agent'], on: ['push/'] },
    ...[null, 1, { who: 1 }, { who, may: 'all' }, { who, may: [], on: [1] }],
  ]
  expect(accessWarningsOf(lines)).toEqual([])
})

test('a wider line for the same host voids `on`', () => {
  const lines = [
    { who: 'cert:*.hosts', may: ['agent'] },
    { who: 'cert:h7.hosts', may: ['agent'], on: ['push/'] },
    { who: 'cert:h8', may: ['agent'], on: ['push/'] },
  ]
  expect(accessWarningsOf(lines)).toMatchObject([
    { line: 1, message: expect.stringContaining('cert:*.hosts'), givesMore: true },
  ])
})
