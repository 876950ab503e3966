import { expect, test } from 'vitest'
import { compiled } from '../../features/config/testing/shop.js'

test.each([
  ['who: anonymous, may: [read]', 'add `on`'],
  ['who: anonymous, may: []', 'every client'],
  ["who: 'sasl:a', may: [all], on: ['zk:/']", 'read or write'],
  ["who: 'ip:10.0.0.1', may: [read], on: ['zk:/', 'kv:']", 'such as zk:/app'],
  ["who: 'ip:10.*', may: [read], on: ['zk:/']", 'a network'],
  ["who: 'ip:1::2::3', may: [read], on: ['zk:/']", 'a network'],
  ["who: 'digest:app*', may: [read], on: ['zk:/']", 'without *'],
  ["who: 'digest:app:password', may: [read], on: ['zk:/']", 'SHA-1'],
  ["who: 'token:b', may: [join], as: 'solo/*'", 'The role that `join` is for: push/room'],
])('{ %s } is an error at its line', (line, words) => {
  const { diagnostics } = compiled({ '_keeper/access.yaml': `- { who: 'token:a', may: [all] }\n- { ${line} }` })
  expect(diagnostics).toMatchObject([{ severity: 'error', line: 2, message: expect.stringContaining(words) }])
})
