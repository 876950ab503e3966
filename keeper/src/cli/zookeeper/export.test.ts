import { expect, test } from 'vitest'
import { TestStore } from '../../store/testing/memory-state.js'
import { contentOf } from './export.js'

test('an export keeps a bridged config for its readers alone, and leaves out bridged processes', () => {
  const state = new TestStore()
  const reader = { scheme: 'sasl', id: 'room', permissions: 1 }
  const put = (path, ephemeral) => ({
    kind: 'bridgePut',
    path,
    data: Buffer.from('x'),
    acl: [reader],
    ephemeral,
    sequential: false,
  })
  state.run({ kind: 'tree', action: { kind: 'begin', storeEpoch: 1 } })
  state.run({
    kind: 'treeTxn',
    txn: { compares: [], success: [], failure: [] },
    edits: [put('/a/config', false), put('/a/room', true)],
  })
  expect(contentOf(state.store, '/a').nodes.filter(({ path }) => path.startsWith('/a/'))).toMatchObject([
    { path: '/a/config', node: { acl: [{ ...reader, permissions: 31 }] } },
  ])
})
