/** Several ensembles move into one keeper cluster. Debian's ZooKeeper is the source where its own ways matter. */

import { execFile, execFileSync } from 'node:child_process'
import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { Cluster } from '../bench/subjects/cluster.js'
import { zooKeeperVersion } from '../bench/subjects/zookeeper.js'
import { argumentsOf, blocksFor } from '../docs/tested-blocks.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { create, Flag, get, remove, set } from './client.js'
import { briefZooKeeper, listenFlags, newClient, newFolder, newKeeper, portOf } from './servers.js'

const textAt = async (zk, path) => (await zk.must(get(path))).text()
const refused = (text) => ({ code: 4, stderr: expect.stringContaining(text) })

async function fill(server, name) {
  const zk = await newClient(server)
  await zk.codes(create(`/${name}`), create(`/${name}/settings`, name), create('/database', name))
  return zk
}

/** A keeper, and a source for each name. */
async function scene(...names) {
  const folder = await newFolder()
  const [keeper, ...servers] = await Promise.all(['keeper', ...names].map((name) => newKeeper(join(folder, name))))
  const sources = await Promise.all(servers.map((server, at) => fill(server, names[at])))
  const copy = (name, path, ...flags) => {
    const from = portOf(servers[names.indexOf(name)]) + path
    return keeperCommand(['import', 'zookeeper', from, '--tree', ...flags, '--endpoints', keeper.endpoint])
  }
  const move = (name, ...flags) => copy(name, '', '--replace', ...flags)
  return { keeper, sources, copy, move, zk: await newClient(keeper) }
}

test('a finished move is repeated without force, and changed only with it', async () => {
  const { sources, copy, move, zk } = await scene('push', 'chat')
  expect((await move('push')).code).toBe(0)
  expect(await move('push')).toMatchObject({ code: 0, stdout: expect.stringContaining('were copied before') })
  await sources[0].must(create('/push/late'))
  const mistakes = [
    move('push'),
    move('chat'),
    copy('chat', '/database', '--replace'),
    move('chat', '--prefix', '/push'),
    move('chat', '--prefix', '/database'),
  ]
  for (const ended of await Promise.all(mistakes)) expect(ended).toMatchObject(refused('needs `--prefix /NAME`'))
  expect([await zk.names('/push'), await textAt(zk, '/database')]).toEqual([['settings'], 'push'])

  // A rehearsal in the tree of the first ensemble is no part of its move.
  expect((await copy('chat', '', '--prefix', '/dc/chat')).code).toBe(0)
  await sources[1].must(set('/database', 'newer'))
  expect((await move('chat', '--prefix', '/dc/chat/')).stderr).toContain('with the chroot /dc/chat')
  expect([await zk.names('/dc/chat'), await textAt(zk, '/dc/chat/database')]).toEqual([['chat', 'database'], 'newer'])
  expect(await move('push', '--force')).toMatchObject({ code: 2, stderr: expect.stringContaining('or --prefix / if') })
  expect((await copy('chat', '', '--prefix', '/dc/chat', '--abort')).stderr).toContain('has finished')
  expect((await move('push', '--force', '--prefix', '/')).code).toBe(0)
  expect([await zk.names('/push'), await zk.names('/dc/chat')]).toEqual([
    ['late', 'settings'],
    ['chat', 'database'],
  ])
})

test('a part of a finished move that has gone back returns without force', async () => {
  const { keeper, sources, copy, move, zk } = await scene('push')
  await move('push')
  const back = ['export', 'zookeeper', '/push', '--close', '--out', await newFolder(), '--endpoints', keeper.endpoint]
  expect((await keeperCommand(back)).code).toBe(0)
  await sources[0].must(set('/push/settings', 'meanwhile'))
  expect(await copy('push', '/push', '--replace')).toMatchObject({ code: 0 })
  expect(await textAt(zk, '/push/settings')).toBe('meanwhile')
})

test('a whole tree does not move around a path of its own that has moved from another ensemble', async () => {
  const { copy, move, zk } = await scene('push', 'chat')
  await copy('push', '/database', '--replace')
  expect(await move('chat', '--force')).toMatchObject(refused('/database: has moved from another ensemble'))
  expect(await move('chat', '--exclude', '/database')).toMatchObject({
    code: 0,
    stderr: expect.not.stringContaining('written in the source after its move'),
  })
  expect([await textAt(zk, '/database'), await textAt(zk, '/chat/settings')]).toEqual(['push', 'chat'])
})

test('a prefix with nodes of clients, and one that is no path, are refused', async () => {
  const { copy, move, zk } = await scene('chat')
  await zk.codes(create('/used'), create('/used/own', 'mine'))
  expect(await move('chat', '--prefix', '/used')).toMatchObject(refused('E_TREE_WRITTEN'))
  const wrong = ['chat', '/a//b', '/zookeeper/x'].map((prefix) => move('chat', '--prefix', prefix))
  for (const { code } of await Promise.all([...wrong, copy('chat', '/zookeeper', '--prefix', '/chat')]))
    expect(code).toBe(2)
  expect([await zk.names('/'), await textAt(zk, '/used/own')]).toEqual([['used', 'zookeeper'], 'mine'])
})

test('of two imports at once to one path only the first goes on, and other paths move beside it', async () => {
  const { keeper, sources, move, zk } = await scene('push', 'chat')
  const api = new KeeperClient([keeper.endpoint])
  onTestFinished(() => api.close())
  const inspect = () => api.call('zookeeper', 'Inspect', { root: '/one' })
  const { movesDigest } = await inspect()
  await sources[0].must(create('/lock', '', Flag.ephemeral))
  const first = move('push', '--prefix', '/one')
  await expect.poll(async () => (await inspect()).moves).toMatchObject([{ closedFor: 'move' }])
  expect(await move('chat', '--prefix', '/one')).toMatchObject(refused('closed by an import from other servers'))
  expect((await move('chat', '--prefix', '/two')).code).toBe(0)
  await sources[0].must(remove('/lock'))
  expect((await first).code).toBe(0)
  // This command has looked before the first began, and wants to close the path after its end.
  const late = { root: '/one', run: 'late', purpose: 'move' }
  for (const request of [{ ...late, movesDigest }, late])
    await expect(api.call('zookeeper', 'CloseSubtree', request)).rejects.toMatchObject({ code: 'E_CONFLICT' })
  expect([await textAt(zk, '/one/database'), await textAt(zk, '/two/database')]).toEqual(['push', 'chat'])
})

/** Reads and writes as an unchanged client, and gives what it has seen. */
async function kazoo(connect) {
  const program = `import sys; from kazoo.client import KazooClient
zk = KazooClient(sys.argv[1]); zk.start()
with zk.Lock('/database'): print(sorted(zk.get_children('/')), zk.get('/database')[0], zk.create('/push/n-', sequence=True))`
  return (await promisify(execFile)('/usr/bin/python3', ['-c', program, connect])).stdout.trim()
}

test.runIf(zooKeeperVersion())(
  'a real ensemble moves below a prefix and back, and its limits are compared',
  async () => {
    const folder = await newFolder()
    const blueprint = await briefZooKeeper(folder, 1, '-Djute.maxbuffer=2097152')
    appendFileSync(join(folder, 'zookeeper-1.cfg'), 'minSessionTimeout=6000\nmaxSessionTimeout=90000\n')
    let ensemble = await Cluster.start(blueprint)
    onTestFinished(() => ensemble.stop())
    const [from] = blueprint.endpoints
    const enough = [...listenFlags, '--zookeeper-max-timeout', '90s', '--zookeeper-max-request', '2MiB']
    const extraOf = (name) => ({ n1: enough, n2: listenFlags, n3: [] })[name]
    const keepers = await KeeperCluster.begin(await newFolder(), 3, [], { extraOf })
    onTestFinished(() => keepers.end())
    const n1 = keepers.process('n1')
    const own = { 'zk1:2181,zk2:2181': from, 'chat1:2181': from, back: join(folder, 'back') }
    const [dryRun, move] = argumentsOf(blocksFor('docs/moving-in/service.md', import.meta.filename), own)
    const [moveChat, back] = argumentsOf(blocksFor('docs/moving-in/move.md', import.meta.filename), own)
    const run = async (args, endpoint = n1.endpoint) => {
      const { code, stdout, stderr } = await keeperCommand([...args, '--endpoints', endpoint])
      expect(code, stderr).toBe(0)
      return stdout + stderr
    }
    await fill(from, 'push')
    expect(await kazoo(from)).toBe("['database', 'push', 'zookeeper'] b'push' /push/n-0000000001")

    const findings = async (endpoint) => JSON.parse(await run([...dryRun, '--output', 'json'], endpoint)).findings
    await expect
      .poll(() => findings())
      .toMatchObject([
        { kind: 'no-port', text: expect.stringContaining('n3 would not serve it') },
        {
          kind: 'max-timeout',
          text: expect.stringMatching(/up to 90s, and n2 only 40s; .* --zookeeper-max-timeout 90s/),
        },
        { kind: 'min-timeout', text: expect.stringContaining('6s in the source, and 4s on Keeper') },
        { kind: 'max-request', text: expect.stringContaining('1048575 bytes of n2') },
      ])
    await keepers.kill('n2', 'SIGKILL')
    await keepers.leader()
    expect((await findings()).map(({ kind }) => kind)).toEqual(['no-port', 'limits-unknown', 'min-timeout'])

    await run(move)
    await run(moveChat)
    for (const chroot of ['/push', '/chat'])
      expect(await kazoo(portOf(n1) + chroot)).toBe("['database', 'push'] b'push' /push/n-0000000002")
    await ensemble.stop()
    expect(await run(back)).toContain('/chat is closed on Keeper')
    execFileSync('sh', ['-ec', 'rm -r zookeeper-1/version-2 && cp -r back/version-2 zookeeper-1'], { cwd: folder })
    ensemble = await Cluster.start(blueprint)
    for (const [connect, top] of [
      [from, "'database', 'push', 'zookeeper'"],
      [`${portOf(n1)}/push`, "'database', 'push'"],
    ])
      expect(await kazoo(connect)).toBe(`[${top}] b'push' /push/n-0000000003`)
  },
)
