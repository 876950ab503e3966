import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { DiskWatch } from '../health/disk-watch.js'
import { loopHost } from './loop-host.js'

test('the probes of an idle member do not fill its disk', async () => {
  const truncated = []
  const disk = { append: async () => {}, truncateLog: async (index) => truncated.push(index) }
  const host = loopHost({ disk, flusher: { flushedIndex: 7 }, watch: new DiskWatch(() => 0) })
  for (let probes = 0; probes < 2 * limits.probesPerTruncation; probes++) await host.probe()
  expect(truncated).toEqual([7, 7])
})
