import { expect, test } from 'vitest'
import { Grants } from '../../model/grants.js'
import type { AccessLine, Permission } from '../../model/records/access.js'
import { fits } from '../../model/records/access.js'
import { nameOfKeys } from './rules.js'

const lines: AccessLine[] = [
  { who: 'token:admin-*', may: ['all'] },
  { who: 'cert:ci', may: ['read', 'publish'], on: ['push/'] },
  { who: 'cert:cd', may: ['deploy'], on: ['push/room'] },
  { who: 'token:team', may: ['all'], on: ['push/'] },
  { who: 'token:any', may: ['read', 'publish'] },
  { who: 'token:keys', may: ['write'], on: ['kv:', 'zk:/app'] },
  { who: 'cert:room', may: ['join'], as: 'push/room' },
  { who: 'cert:*.hosts', may: ['agent'] },
  { who: 'cert:h7.hosts', may: [] },
]

test.each<[string, Permission, string, boolean]>([
  ['token:admin-li', 'publish', '_keeper/access', true],
  ['cert:admin-li', 'read', 'push/room', false],
  ['cert:ci', 'publish', 'push/room', true],
  ['cert:ci', 'publish', 'pushy/room', false],
  ['cert:ci', 'read', '', false],
  ['cert:ci', 'read', '_keeper/roles/push/room', true],
  ['cert:ci', 'publish', '_keeper/roles/push/room', false],
  ['cert:cd', 'publish', '_keeper/roles/push/room', true],
  ['cert:cd', 'publish', '_keeper/roles/push/roomy', false],
  ['token:team', 'command', 'push/room/room-1', true],
  ['token:team', 'all', '', false],
  ['token:any', 'read', 'kv:jobs/1', true],
  ['token:any', 'publish', '_keeper/access', false],
  ['token:keys', 'write', 'kv:x', true],
  ['token:keys', 'write', 'zk:/app/x', true],
  ['token:keys', 'write', 'zk:/apple', false],
  ['cert:room', 'join', 'push/room/room-1', true],
  ['cert:room', 'join', 'push/saver/room-1', false],
  ['cert:h1.hosts', 'agent', 'h1.hosts', true],
  ['cert:h1.hosts', 'agent', 'h2.hosts', false],
  ['cert:h7.hosts', 'agent', 'h7.hosts', false],
])('%s may %s "%s": %s', (who, permission, name, expected) => {
  expect(new Grants(lines, [who]).lineFor(permission, name) !== undefined).toBe(expected)
})

/** All texts of these letters up to a length. */
const words = (letters: string, length: number): string[] =>
  length === 0 ? [''] : ['', ...[...letters].flatMap((first) => words(letters, length - 1).map((rest) => first + rest))]

test('a pattern fits what its regular expression matches', () => {
  for (const who of words('ab*', 4)) {
    const expression = new RegExp(`^${who.replaceAll('*', '.*')}$`)
    expect(words('ab', 4).filter((one) => fits(who, one) !== expression.test(one))).toEqual([])
  }
})

test('the name of a range is a prefix of every key in it', () => {
  const keys = words('\0/0a', 3).slice(1)
  const nameOf = (key: string, end: string) => nameOfKeys({ key: Buffer.from(key), rangeEnd: Buffer.from(end) })
  const outside = (key: string, end: string, name = nameOf(key, end)) =>
    keys.filter((one) => one >= key && (end === '\0' || one < end) && !`kv:${one}`.startsWith(name))
  expect(keys.flatMap((key) => keys.flatMap((end) => outside(key, end)))).toEqual([])
  expect([nameOf('jobs/', 'jobs0'), nameOf('jobs/7\0', 'jobs0'), nameOf('jobs/a', 'jobs/b')]).toEqual(
    Array(3).fill('kv:jobs/'),
  )
})

test.each([
  ['anonymous', 'ip:10.0.0.1', true],
  ['anonymous', 'anonymous', false],
  ['ip:0.0.0.0/0', 'token:a', false],
  ['ip:0.0.0.0/0', 'ip:::1', false],
  ['ip:10.0.0.1', 'ip:10.0.0.11', false],
  ['ip:192.168.0.0/23', 'ip:192.168.1.255', true],
  ['ip:192.168.0.0/23', 'ip:192.168.2.0', false],
  ['ip:FC00::/7', 'ip:fd12:3::4', true],
  ['ip:fd00::/8', 'ip:fd::', false],
  ['ip:0:0:0:0:0:0:0:1', 'ip:::1', true],
])('a line for %s admits %s: %s', (who, principal, admits) => {
  expect(new Grants([{ who, may: ['read'], on: ['zk:/'] }], [principal]).hasSome('read')).toBe(admits)
})
