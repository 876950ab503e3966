import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { silentLogger } from '../../keeper/src/base/logger.js'
import { PublisherLease } from '../../keeper/src/features/config/watched-directory/publisher-lease.js'
import { startKeeper } from '../../keeper/src/main.js'
import { withFolder } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'

test('a keeper that reads its directory before it has the publisher lease reports it published only afterwards', () =>
  withFolder(async (folder) => {
    // The keeper asks for the lease only after its first tree has found no holder.
    const start = vi.spyOn(PublisherLease.prototype, 'start').mockImplementation(() => {})
    vi.spyOn(PublisherLease.prototype, 'holder').mockImplementationOnce(function () {
      start.mockRestore()
      this.start()
    })
    const anywhere = { host: '127.0.0.1', port: 0 }
    const keeper = await startKeeper({
      name: 'n1',
      dataDir: join(folder, 'data'),
      configDir: await writeTree(join(folder, 'config'), { 'push/room.yaml': 'max: 1\n' }),
      listenClient: anywhere,
      listenPeer: anywhere,
      listenHttp: anywhere,
      logger: silentLogger,
    })
    try {
      await keeper.published()
      const answer = await fetch(`http://${keeper.addresses.http}/v1/configs/push/room`)
      expect(await answer.json()).toEqual({ max: 1 })
    } finally {
      vi.restoreAllMocks()
      await keeper.close()
    }
  }))
