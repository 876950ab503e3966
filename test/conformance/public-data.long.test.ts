/** The test data of etcd-io/raft (Apache-2.0) and of anishathalye/porcupine (MIT), from their Go modules. */

import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { goModuleFolder, hasGoTools } from '../harness/go.js'
import { knownHistories } from '../sim/porcupine/known.js'
import { runDirectory } from './run.js'

describe.runIf(hasGoTools)('public test data', () => {
  test('the Raft core agrees with all transcripts and tables of etcd', async () => {
    const verdicts = runDirectory(await goModuleFolder('go.etcd.io/raft/v3')).filter(({ isOther }) => !isOther)
    expect(verdicts).toHaveLength(41)
    expect(verdicts.filter(({ failure }) => failure)).toEqual([])
  })

  test('the linearizability checker gives the known verdict on each history of Porcupine', async () => {
    const histories = knownHistories(join(await goModuleFolder('github.com/anishathalye/porcupine'), 'test_data'))
    expect(histories).toHaveLength(108)
    expect(histories.filter(({ judge, linearizable }) => judge().linearizable !== linearizable)).toEqual([])
  })
})
