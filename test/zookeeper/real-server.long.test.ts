import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { seededRandom } from '../../keeper/src/base/testing/seeded-random.js'
import { type JuteReader, Op } from '../../keeper/src/features/zookeeper/wire.js'
import { openAcl } from '../../keeper/src/store/tree/acl.js'
import { Code } from '../../keeper/src/store/tree/types.js'
import { Cluster } from '../bench/subjects/cluster.js'
import { zooKeeperVersion } from '../bench/subjects/zookeeper.js'
import { keeperCommand } from '../harness/command-line.js'
import {
  auth,
  childNames,
  children,
  create,
  exists,
  Flag,
  get,
  multi,
  multiRead,
  numbered,
  ping,
  type Request,
  remove,
  set,
  ZkClient,
} from './client.js'
import { briefZooKeeper, newClient, newFolder, newKeeper, portOf } from './servers.js'

const mine = [{ scheme: 'auth', id: '', permissions: 31 }]

function randomRequests(seed: number, root: string): () => Request {
  const random = seededRandom(seed)
  const pick = <T>(...items: T[]) => items[random.below(items.length)] as T
  const isRare = () => random.below(8) === 0
  const path = () =>
    root +
    pick('/a', '/a', '/é', '/a/b', '/a/b/c', '/ab') +
    (isRare() ? pick('/', '/..', '//x', '/.', '\u0001', '😀', '\0') : '')
  const version = () => pick(-1, -1, -1, 0, 1, -2)
  const data = () => pick(null, '', 'text')
  const entry = (scheme: string, id: string) => ({ scheme, id, permissions: random.below(32) })
  const oddAcl = () =>
    pick(
      [],
      mine,
      [entry('world', 'anyone'), entry('digest', 'a:b')],
      [entry('world', 'x')],
      [entry('no', 'x')],
      [entry('ip', pick('127.0.0.0/8', '10.0.0.1', '1.2.3'))],
    )
  const acl = () => (isRare() ? oddAcl() : openAcl)
  const write = () =>
    pick(
      create(path(), data(), pick(0, 0, 0, 0, 1, 2, 3), acl()),
      set(path(), data(), version()),
      remove(path(), version()),
    )
  const part = () => (isRare() ? numbered(Op.check, path(), version()) : write())
  return () => {
    const [at, rules, wanted] = [path(), oddAcl(), version()]
    if (isRare())
      return pick<Request>(
        [Op.setAcl, (to) => to.text(at).acl(rules).int(wanted)],
        [Op.getAcl, (to) => to.text(at)],
        [Op.getAllChildrenNumber, (to) => to.text(at)],
        numbered(Op.removeWatches, at, pick(1, 2, 3)),
        create(at, '', 9),
        auth('digest', 'u:p'),
      )
    const many = multi(...Array.from({ length: random.below(4) }, part))
    return pick(write(), write(), many, pick(get, exists, children)(at, pick(true, false)))
  }
}

/** An answer without times, zxids and session ids. */
function shown(type: number, body: JuteReader): unknown {
  const stat = () => {
    const { czxid, mzxid, pzxid, ctime, mtime, owner, ...counts } = body.stat()
    return [counts, owner !== 0n, mzxid > czxid, Math.sign(pzxid - mzxid), mtime >= ctime]
  }
  if (type === Op.create) return body.text()
  if (type === Op.getData) return [body.buffer()?.toString(), stat()]
  if (type === Op.getChildren2) return [body.list(() => body.text()).sort(), stat()]
  if (type === Op.getAcl) return [body.acl(), stat()]
  if (type === Op.exists || type === Op.setData || type === Op.setAcl) return stat()
  if (type === -1 || type === Op.getAllChildrenNumber) return body.int()
  const results = []
  while (type === Op.multi && body.remaining > 0) {
    const [inner, isDone, code] = [body.int(), body.boolean(), body.int()]
    results.push([inner, code, isDone || shown(inner, body)])
  }
  return results
}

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

async function multiReadsOf(zk: ZkClient): Promise<unknown[]> {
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

describe.skipIf(!zooKeeperVersion())('beside a real ZooKeeper (skipped where there is none)', () => {
  let folder: string
  let real: Cluster
  let source: string
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'keeper-zookeeper-'))
    real = await Cluster.start(await briefZooKeeper(folder, 1))
    source = real.blueprint.endpoints[0] as string
  })
  afterAll(async () => {
    await real?.stop()
    await rm(folder, { recursive: true })
  })

  test('an import copies data, stats, ACLs and counters, and lets running clients in', async () => {
    const keeper = await newKeeper(await newFolder())
    const run = (path: string, ...flags: string[]) =>
      keeperCommand(['import', 'zookeeper', source + path, '--tree', '--endpoints', keeper.endpoint, ...flags])
    const old = await newClient(source)
    await old.codes(auth('digest', 'u:p'), create('/dc'), create('/dc/app', null), create('/dc/other'))
    await old.codes(create('/dc/app/secret', 's', 0, mine), create('/dc/app/live', '', Flag.ephemeral))
    await old.codes(create('/dc/app/q'), set('/dc/app/q', Buffer.alloc(1_000_000, 1)))
    await old.must(multi(...Array.from({ length: 2_500 }, () => create('/dc/app/q/', 'job', Flag.sequential))))
    await old.must(remove('/dc/app/q/0000002499'))
    const zk = await newClient(keeper)
    await expect(ZkClient.connect(portOf(keeper), old)).rejects.toThrow('connection lost')

    // On a busy machine the imports outlast the timeout of an idle session.
    const pings = setInterval(() => Promise.allSettled([old.ask(ping), zk.ask(ping)]), old.timeoutMs / 4)
    onTestFinished(() => clearInterval(pings))

    expect((await run('/dc/app')).stderr).toContain('/dc/app/secret: the source hides')
    expect(await zk.names('/')).toEqual(['zookeeper'])
    expect((await run('/dc/app', '--auth', 'u:p')).stdout).toContain('2503 nodes copied · 1 ephemeral left out')
    expect((await newClient(keeper, old)).session).toBe(0n)
    expect((await newClient(keeper, { zxid: old.zxid })).session).not.toBe(0n)
    expect([await zk.names('/dc'), await zk.names('/dc/app')]).toEqual([['app'], ['q', 'secret']])
    expect((await zk.must(get('/dc/app'))).buffer()).toBeNull()
    expect((await zk.must(exists('/dc/app/q'))).stat()).toEqual((await old.must(exists('/dc/app/q'))).stat())
    const secret = get('/dc/app/secret')
    expect(await zk.codes(secret, auth('digest', 'u:p'), secret)).toEqual([Code.noAuth, 0, 0])
    expect((await zk.must(create('/dc/app/q/', '', Flag.sequential))).text()).toBe('/dc/app/q/0000002500')

    expect((await run('', '--auth', 'u:p')).code).toBe(4)
    await zk.must(create('/dc/lock', '', Flag.ephemeral))
    expect((await run('/dc', '--auth', 'u:p', '--replace')).stderr).toContain('holds the ephemeral node /dc/lock')
    await zk.must(remove('/dc/lock'))
    expect((await run('', '--auth', 'u:p', '--force')).code).toBe(0)
    const later = await newClient(keeper)
    for (const path of ['/', '/dc', '/dc/app/q']) expect(await later.names(path)).toEqual(await old.names(path))
  })

  test('random requests get the same answers and events, in the same order', async () => {
    const keeper = await newKeeper(await newFolder())
    for (let seed = 1; seed <= 20; seed++) {
      const clients = [await newClient(keeper), await newClient(source)]
      const next = randomRequests(seed, `/r${seed}`)
      for (const [at, request] of [create(`/r${seed}`), ...Array.from({ length: 120 }, next)].entries()) {
        const [ours, theirs] = await Promise.all(
          clients.map(async (client) => {
            const { code, body } = await client.ask(request)
            return [code, code === 0 && shown(request[0], body), body.remaining, client.events.splice(0)]
          }),
        )
        expect(ours, `seed ${seed}, request ${at} of type ${request[0]}`).toEqual(theirs)
      }
    }
  })

  test('multiRead gives the same results, errors and events', async () => {
    const ours = await multiReadsOf(await newClient(await newKeeper(await newFolder())))
    expect(ours).toEqual(await multiReadsOf(await newClient(source)))
  })
})
