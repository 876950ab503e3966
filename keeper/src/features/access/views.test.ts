import { expect, test } from 'vitest'
import { HIDDEN_REASON } from '../../model/revert-reasons.js'
import { table } from './table.js'

const reason = 'failed at bj: api-1 refused'
const store = { revision: () => 1, range: () => ({ kvs: [] }) }

test.each([
  ['Control.Pending', { sets: [{ names: ['push/web'], changes: 1, rejectedReason: reason }] }],
  ['Control.Approve', { held: [{ name: 'push/web', reason }] }],
  ['Rollouts.Pause', { rollouts: [{ role: 'push/web', state: 'reverted', stateReason: reason }] }],
])('%s shows why a change went back only to a client that may know', (method, response) => {
  const shownTo = (prefix) =>
    JSON.stringify(table[method].show(response, { store, may: (_, name) => name.startsWith(prefix) }))
  expect(shownTo('')).toContain(reason)
  expect(shownTo('push/')).toContain(HIDDEN_REASON)
  expect(shownTo('push/')).not.toContain('api-1')
})
