/** An old release imports ZooKeeper's nodes without closing a subtree, and without marking them. */

import { expect, onTestFinished, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import { releaseOf } from '../harness/older-keeper.js'
import { create, get, set } from '../zookeeper/client.js'
import { listenFlags, newClient, newFolder, newKeeper, portOf } from '../zookeeper/servers.js'
import { describeReleases } from './site.js'

describeReleases(
  (_release, built) => {
    test('what was written after its import is protected after the upgrade', async () => {
      const { program } = built()
      const dataDir = await newFolder()
      const source = await newKeeper(await newFolder())
      const old = await newClient(source)
      await old.codes(create('/a'), create('/b'), create('/c'))
      const released = await KeeperProcess.start({ dataDir, extra: listenFlags, program })
      onTestFinished(async () => void (await released.kill('SIGKILL')))
      const importing = (path, { endpoint }) => [
        'import',
        'zookeeper',
        portOf(source) + path,
        '--tree',
        '--replace',
        '--endpoints',
        endpoint,
      ]

      expect(await keeperCommand(importing('/', released), {}, program)).toMatchObject({ code: 0 })
      await (await newClient(released)).must(set('/b', 'on Keeper'))
      await released.kill('SIGKILL')
      const upgraded = await newKeeper(dataDir)
      await old.codes(set('/a', 'later'), set('/c', 'later'))
      expect((await keeperCommand(importing('/c', upgraded))).code).toBe(0)
      expect((await keeperCommand(importing('/b', upgraded))).stderr).toContain('E_TREE_WRITTEN')
      expect((await keeperCommand(importing('/a', upgraded))).code).toBe(0)
      const zk = await newClient(upgraded)
      const values = await Promise.all(['/a', '/b', '/c'].map(async (path) => (await zk.must(get(path))).text()))
      expect(values).toEqual(['later', 'on Keeper', 'later'])
    })
  },
  [releaseOf('0.2.0')],
)
