import { expect, test } from 'vitest'
import { silentLogger } from '../../base/logger.js'
import { StatePort } from './state-port.js'

test('the failure of a snapshot that a newer one replaced is not reported to Raft', async () => {
  const confState = { voters: [1, 2], learners: [], votersOutgoing: [], learnersNext: [] }
  const [transfers, reports] = [[], []]
  const port = new StatePort({
    confState,
    logger: silentLogger,
    wake() {},
    raw: { reportSnapshot: (_to, outcome) => reports.push(outcome) },
    disk: { openSnapshot: async () => ({ index: 9, term: 1, confState }) },
    transport: { sendSnapshot: () => new Promise((finish, fail) => transfers.push({ finish, fail })) },
  })
  for (const term of [1, 2]) port.sendSnapshot({ to: 2, term, snapshot: { confState } })
  await expect.poll(() => transfers).toHaveLength(2)
  transfers[0].fail(new Error('the sender began anew'))
  transfers[1].finish()
  await expect.poll(() => reports).toEqual(['finished'])
})
