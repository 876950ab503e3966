import { expect, onTestFinished, test } from 'vitest'
import { systemClock } from '../../keeper/src/base/clock.js'
import { type JuteWriter, Op } from '../../keeper/src/features/zookeeper/wire.js'
import { startKeeper } from '../../keeper/src/main.js'
import { bySystem, transact } from '../../keeper/src/runtime/transact.js'
import { children, create, exists, get, multiRead, numbered, ping, type Request, ZkClient } from './client.js'
import { newClient, newFolder } from './servers.js'

const listen = { host: '127.0.0.1', port: 0 }

test('a read of a closed subtree ends its connection, and a closed tree serves only closeSession', async () => {
  const ports = { listenClient: listen, listenPeer: listen, listenHttp: listen, zookeeper: { listen } }
  const { member, addresses, close } = await startKeeper({ name: 'n1', dataDir: await newFolder(), ...ports })
  onTestFinished(close)
  const port = addresses.zookeeper as string
  const closeTree = (root: string, ...excluded: string[]) =>
    transact(
      { member, clock: systemClock },
      bySystem,
      (tx) => void tx.treeEdits.push({ kind: 'close', root, excluded }),
    )
  const [staying, leaving] = [await newClient(port), await newClient(port)]
  await staying.codes(create('/a'), create('/a/open'))

  await closeTree('/a', '/a/open')
  const setWatches: Request = [
    Op.setWatches,
    (to: JuteWriter) => to.long(0).int(2).text('/gone').text('/a').int(0).int(0),
  ]
  for (const request of [
    get('/a'),
    children('/a'),
    exists('/a/x'),
    multiRead(get('/'), get('/a')),
    numbered(Op.addWatch, '/a', 0),
    setWatches,
  ]) {
    const zk = await newClient(port)
    expect(await zk.codes(exists('/a'), get('/a/open'))).toEqual([0, 0])
    const { bytesRead } = zk.socket
    await expect(zk.ask(request)).rejects.toThrow('connection lost')
    expect(zk.socket.bytesRead).toBe(bytesRead)
  }

  await closeTree('/')
  await expect(staying.ask(ping)).rejects.toThrow('connection lost')
  for (const resume of [staying, {}]) await expect(ZkClient.connect(port, resume)).rejects.toThrow('connection lost')
  await leaving.must([Op.closeSession])
  expect(member.store.tree.session(leaving.session)).toBeUndefined()
})
