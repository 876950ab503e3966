import { expect, test } from 'vitest'
import { currentStatus } from './followed-ledger.js'

// Revision 9 changed only the order of the keys, and the member of the process still knows revision 5.
const record = { secrets: ['db/pw'], variants: [{ overlays: [], hash: 'stored', revision: 5 }] }
const entry = { wantedRevision: 5, wantedHash: 'filled', state: 'applied', current: true, connected: true, member: 2 }
const statusOf = (more: object) =>
  currentStatus({ ...entry, ...more } as never, new Set(), { record, modRevision: 9 } as never, undefined)

test('a new order of a config with secrets is awaited only from processes that render its file', () => {
  expect(statusOf({})).toBe('applied')
  expect(statusOf({ followsSource: true })).toBe('not yet')
  expect(statusOf({ followsSource: true, wantedRevision: 9 })).toBe('applied')
})
