/** What a move refuses, and how it recovers. A second keeper is the source. */

import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { JuteWriter } from '../../keeper/src/features/zookeeper/wire.js'
import { openAcl } from '../../keeper/src/store/tree/acl.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import { children, create, exists, Flag, get, remove, set } from './client.js'
import { listenFlags, newClient, portOf } from './servers.js'

let folder, source, keeper, api
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-move-'))
  const start = (name, size) =>
    KeeperProcess.start({ dataDir: join(folder, name), extra: [...listenFlags, '--zookeeper-max-request', size] })
  ;[source, keeper] = await Promise.all([start('source', '8MiB'), start('keeper', '6MiB')])
  api = new KeeperClient([keeper.endpoint])
})
afterAll(async () => {
  api?.close()
  await Promise.all([source?.kill('SIGKILL'), keeper?.kill('SIGKILL')])
  await rm(folder, { recursive: true })
})

const run = (...args) => keeperCommand([...args, '--endpoints', keeper.endpoint])
const copy = (path, ...flags) => run('import', 'zookeeper', portOf(source) + path, '--tree', ...flags)
const call = (method, request) => api.call('zookeeper', method, request)
const refused = (code, text) => ({ code, stderr: expect.stringContaining(text) })
const expectClosed = async (request) =>
  expect((await newClient(keeper)).ask(request)).rejects.toThrow('connection lost')

/** Sends a request again and again until `work` has ended. */
async function during(work, zk, request) {
  let ended
  void work.then((result) => {
    ended = result
  })
  while (!ended) await Promise.all([zk.must(request), new Promise((resolve) => setTimeout(resolve, 20))])
  return ended
}

test('a source with a live session or a writer does not move, and the path stays closed until the move is aborted', async () => {
  const old = await newClient(source)
  await old.codes(create('/busy'), create('/busy/lock', '', Flag.ephemeral), create('/busy/count'))
  expect(await copy('/busy', '--replace', '--timeout', '1ms')).toMatchObject(
    refused(4, `0x${old.session.toString(16)}): /busy/lock`),
  )
  expect(await copy('/busy', '--replace', '--no-wait')).toMatchObject(refused(4, 'E_TREE_IN_USE'))
  for (const request of [create('/busy'), exists('/busy/lock'), children('/busy')]) await expectClosed(request)
  expect(await copy('/busy')).toMatchObject(refused(4, 'E_TREE_CLOSED'))
  await old.must(remove('/busy/lock'))
  expect(await during(copy('/busy', '--replace'), old, set('/busy/count', 'x'))).toMatchObject(
    refused(4, 'changed during the move: /busy/count'),
  )
  await expect.poll(async () => (await run('status')).stdout).toMatch(/\/busy has not finished.*\/busy --tree --abort/s)
  expect((await copy('/busy', '--abort')).code).toBe(0)
  expect(await (await newClient(keeper)).codes(create('/busy'))).toEqual([0])
})

test('writes on Keeper are replaced only with force, and a service that has moved works on while the rest moves', async () => {
  const [old, zk] = [await newClient(source), await newClient(keeper)]
  await old.codes(...['/dc', '/dc/a', '/dc/a/n', '/dc/b'].map((path) => create(path, 'old')))
  await copy('/dc/a')
  await zk.codes(set('/dc/a/n', 'test'), create('/dc/a/new'))
  const [real, dry] = await Promise.all([
    copy('/dc/a', '--replace'),
    copy('/dc/a', '--replace', '--dry-run', '--output', 'json'),
  ])
  expect(real).toMatchObject(refused(4, 'E_TREE_WRITTEN'))
  expect([dry.code, JSON.parse(dry.stdout).findings]).toMatchObject([
    4,
    [{ kind: 'written', paths: ['/dc/a/n', '/dc/a/new'] }, { kind: 'max-request' }],
  ])
  expect(await zk.names('/dc/a')).toEqual(['n', 'new'])
  expect((await copy('/dc/a', '--replace', '--force')).code).toBe(0)
  expect([await zk.names('/dc/a'), (await zk.must(get('/dc/a/n'))).text()]).toEqual([['n'], 'old'])

  await zk.codes(set('/dc/a/n', 'live'), create('/dc/a/lock', '', Flag.ephemeral))
  await old.must(create('/dc/a/late'))
  const mistakes = [
    copy('/dc/a', '--force'),
    copy('/dc', '--exclude', '/dc/typo'),
    run('import', 'zookeeper', portOf(keeper), '--tree', '--replace'),
  ]
  expect(await Promise.all(mistakes)).toMatchObject([
    refused(4, 'E_TREE_MOVED'),
    refused(2, 'neither side'),
    refused(2, 'this cluster itself'),
  ])
  expect(await during(copy('/dc', '--replace', '--force'), zk, get('/dc/a/n'))).toMatchObject(
    refused(0, 'warning: /dc/a/late: written in the source after its move'),
  )
  expect([await zk.names('/dc'), (await zk.must(get('/dc/a/n'))).text()]).toEqual([['a', 'b'], 'live'])
  await expect
    .poll(async () => (await run('events', '--kind', 'zookeeper')).stdout)
    .toMatch(/\/dc\/a has moved .* forced over 2 .*\/dc has moved .* without \/dc\/a/s)
})

test('half an import is neither served nor exported, and a second run completes it and fences the first', async () => {
  await (await newClient(source)).codes(create('/half'), create('/half/x'))
  const write = (root, step, ...paths) =>
    call('Import', { root, run: 'dead', step, nodes: paths.map((path) => ({ path, acl: openAcl })) })
  for (const root of ['/half', '/given-up']) {
    await call('CloseSubtree', { root, run: 'dead', purpose: 'rehearsal', source: `zk1:2181,${portOf(source)}` })
    await write(root, 1, root, `${root}/stale`)
  }
  await expectClosed(children('/half'))
  expect(await run('export', 'zookeeper', '--out', join(folder, 'half'))).toMatchObject(refused(4, 'E_TREE_CLOSED'))
  expect([(await copy('/half')).code, (await copy('/given-up', '--abort')).code]).toEqual([0, 0])
  await expect(write('/half', 2, '/half/late')).rejects.toMatchObject({ code: 'E_CONFLICT' })
  const zk = await newClient(keeper)
  expect(await zk.names('/half')).toEqual(['x'])
  expect(await zk.names('/')).not.toContain('given-up')
})

test('a node above the size of a gRPC message arrives whole, and one above the largest request can be left out', async () => {
  const data = randomBytes(5_000_000)
  await (await newClient(source)).codes(
    create('/big', data),
    create('/big/huge', Buffer.alloc(7_000_000)),
    create('/big/x'),
  )
  expect((await copy('/big')).stderr).toContain('/big/huge: larger than the keepers take')
  expect((await copy('/big', '--exclude', '/big/huge')).code).toBe(0)
  const zk = await newClient(keeper)
  expect([await zk.names('/big'), (await zk.must(get('/big'))).buffer().equals(data)]).toEqual([['x'], true])
})

test('the way back waits for the holders of locks, can be aborted, and also reads a backup', async () => {
  const zk = await newClient(keeper)
  await zk.codes(create('/back'), create('/back/lock', '', Flag.ephemeral))
  const back = (...flags) => run('export', 'zookeeper', '/back', ...flags)
  const out = join(folder, 'back')
  expect(await back('--out', out, '--close', '--wait', '--timeout', '1ms')).toMatchObject(refused(4, '/back/lock'))
  expect(await back('-o', out, '--close', '--no-wait')).toMatchObject(refused(4, '/back/lock'))
  await expectClosed(set('/back', 'late'))
  expect((await run('status')).stdout).toContain('keeper export zookeeper /back --abort')
  expect((await back('--abort')).code).toBe(0)
  await zk.must(set('/back', 'open'))
  const live = JSON.parse((await back('--out', out, '--output', 'json')).stdout)
  expect(live.findings.map(({ kind }) => kind)).toEqual(['open', 'live-session'])
  expect((await back('--out', out)).stderr).toContain('E_DATA_EXISTS')
  await run('snapshot', 'save', `${out}.snapshot`)
  const saved = JSON.parse((await back('--out', `${out}2`, '--snapshot', `${out}.snapshot`, '--output', 'json')).stdout)
  expect(await readFile(saved.file)).toEqual(await readFile(live.file))
})

test('what has gone back stays closed after an aborted move, and returns part by part', async () => {
  const paths = ['/re', '/re/a', '/re/a/left', '/re/b', '/re/own']
  for (const server of [source, keeper]) await (await newClient(server)).codes(...paths.map((path) => create(path)))
  await call('CloseSubtree', { root: '/re/own', run: 'failed', purpose: 'export' })
  const { file } = JSON.parse(
    (await run('export', 'zookeeper', '/re', '--close', '--out', join(folder, 're'), '--output', 'json')).stdout,
  )
  expect((await readFile(file)).includes('/re/own')).toBe(true)
  await call('CloseSubtree', { root: '/re', run: 'failed', purpose: 'move', excluded: ['/re/own'] })
  expect((await copy('/re', '--abort')).stdout).toContain('stays closed')
  const served = () =>
    Promise.all(
      paths.map(async (path) =>
        (await newClient(keeper)).must(get(path)).then(
          () => true,
          () => false,
        ),
      ),
    )
  expect(await served()).not.toContain(true)
  await copy('/re/a', '--replace', '--force', '--exclude', '/re/a/left')
  expect(await served()).toEqual([false, true, false, false, false])
  expect((await copy('/re', '--replace', '--force')).stderr).toMatch(/\/re\/a\/left.*: not copied/)
  expect(await served()).toEqual([true, true, false, true, false])
})

test('a source that refuses every request is reported with its error code', async () => {
  const server = createServer((socket) =>
    socket
      .on('error', () => {})
      .once('data', () => {
        socket.write(new JuteWriter().begin().int(0).int(4_000).id(7n).buffer(Buffer.alloc(16)).end().take())
        socket.on('data', (request) =>
          socket.write(new JuteWriter().reply(request.readInt32BE(4), 0, -124).end().take()),
        )
      }),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  expect(await run('import', 'zookeeper', `127.0.0.1:${server.address().port}`, '--tree')).toMatchObject(
    refused(1, 'error -124 (E_CONNECTION)'),
  )
})
