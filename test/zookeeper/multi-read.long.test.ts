import { expect, onTestFinished, test } from 'vitest'
import { type JuteReader, Op } from '../../keeper/src/features/zookeeper/wire.js'
import { Cluster } from '../bench/subjects/cluster.js'
import { zooKeeperBlueprint, zooKeeperVersion } from '../bench/subjects/zookeeper.js'
import { childNames, children, create, exists, get, multiRead, remove, set, type ZkClient } from './client.js'
import { newClient, newFolder, newKeeper } from './servers.js'

/** Every field but times and zxids. */
function resultsOf(body: JuteReader): unknown[] {
  const results: unknown[] = []
  while (body.remaining > 0) {
    const [type, isDone, code] = [body.int(), body.boolean(), body.int()]
    results.push(type, isDone, code)
    if (type === Op.getData)
      results.push(body.buffer(), { ...body.stat(), czxid: 0, mzxid: 0, pzxid: 0, ctime: 0, mtime: 0 })
    else if (type === Op.getChildren) results.push(body.list(() => body.text()))
    else if (!isDone) results.push(body.int())
  }
  return results
}

async function answersOf(zk: ZkClient): Promise<unknown[]> {
  const hidden = [{ scheme: 'digest', id: 'a:b', permissions: 31 }]
  await zk.codes(create('/a', 'text'), create('/a/é', null), create('/hidden', '', 0, hidden))
  const paths = ['/a', '/missing', '/a/é', '/hidden', '/a/', 'a', '/a\0']
  const reads = paths.flatMap((path) => [get(path, true), childNames(path, true)])
  const answers = []
  for (const parts of [reads, [], [exists('/a')], [children('/a')], [get('/a'), remove('/a')], [remove('/a')]]) {
    const { code, body } = await zk.ask(multiRead(...parts))
    answers.push(code || resultsOf(body))
  }
  return [answers, await zk.codes(set('/a', ''), remove('/a/é'), create('/missing')), zk.events]
}

test.skipIf(!zooKeeperVersion())(
  'multiRead gives the results, errors and events of a real ZooKeeper',
  async () => {
    const real = await Cluster.start(await zooKeeperBlueprint(await newFolder(), 1))
    onTestFinished(() => real.stop())
    const ours = await answersOf(await newClient(await newKeeper(await newFolder())))
    expect(ours).toEqual(await answersOf(await newClient(real.blueprint.endpoints[0] as string)))
  },
  90_000,
)
