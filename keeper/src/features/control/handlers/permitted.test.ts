import { expect, test } from 'vitest'
import { eventFor } from './permitted.js'

test.each(['bridge', 'tree-closed'])('a handler gets the problem %s only with read on its path', (kind) => {
  const rights = { may: (_permission, name) => name === 'zk:/own', mayBelow: () => true }
  const gets = (subject) => eventFor(rights, { problem: { kind, subject, processes: [] } }) !== undefined
  expect(['zk:/own', 'zk:/other'].map(gets)).toEqual([true, false])
})
