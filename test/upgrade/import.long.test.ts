/** An old release imports ZooKeeper's nodes without closing a subtree, and without marking them. */

import { expect, onTestFinished, test } from 'vitest'
import { sinceVersion } from '../../keeper/src/base/cluster-versions.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import { lastReleaseBefore } from '../harness/older-keeper.js'
import { create, get, set } from '../zookeeper/client.js'
import { listenFlags, newClient, newFolder, newKeeper, portOf } from '../zookeeper/servers.js'
import { describeReleases } from './site.js'

describeReleases(
  (_release, built) => {
    test('imports work with its keeper and its command line, and its writes are protected after the upgrade', async () => {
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

      expect(await keeperCommand(importing('/', released))).toMatchObject({
        code: 0,
        stderr: expect.stringContaining('older than 0.12.0'),
      })
      await (await newClient(released)).must(set('/b', 'on Keeper'))
      expect((await keeperCommand(importing('/', released))).stderr).toContain('keeper: /b: written on Keeper')
      await released.kill('SIGKILL')
      const upgraded = await newKeeper(dataDir)
      await old.codes(set('/a', 'later'), set('/c', 'later'))
      expect((await keeperCommand(importing('/c', upgraded), {}, program)).code).toBe(0)
      expect((await keeperCommand(importing('/b', upgraded))).stderr).toContain('E_TREE_WRITTEN')
      expect((await keeperCommand(importing('/a', upgraded))).code).toBe(0)
      const zk = await newClient(upgraded)
      const values = await Promise.all(['/a', '/b', '/c'].map(async (path) => (await zk.must(get(path))).text()))
      expect(values).toEqual(['later', 'on Keeper', 'later'])
    })
  },
  [lastReleaseBefore(sinceVersion.treeEdits)],
)
