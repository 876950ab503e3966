/** From Debian's ZooKeeper to three keepers and back, by the commands of the manual, under running clients. */

import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync } from 'node:fs'
import { connect, createServer } from 'node:net'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { expect, onTestFinished, test } from 'vitest'
import { parseHostPort } from '../../keeper/src/base/address.js'
import { Op } from '../../keeper/src/features/zookeeper/wire.js'
import { Code } from '../../keeper/src/store/tree/types.js'
import { Cluster } from '../bench/subjects/cluster.js'
import { zooKeeperVersion } from '../bench/subjects/zookeeper.js'
import { blocksFor } from '../docs/tested-blocks.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { until } from '../harness/keeper-process.js'
import { shortElections } from '../harness/short-timings.js'
import { auth, create, createTtl, exists, Flag, get, remove, set, sync } from './client.js'
import { briefZooKeeper, listenFlags, newClient, newFolder, portOf } from './servers.js'

/** A load balancer. A switch leaves the open connections silent, as a firewall does. */
async function newBalancer(first) {
  let target = first
  const sockets = []
  const server = createServer((front) => {
    sockets.push(front.on('error', () => {}))
    if (!target) return front.destroy()
    const back = connect(parseHostPort(target)).on('error', () => front.destroy())
    sockets.push(back)
    front.pipe(back).pipe(front)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy()
    server.close()
  })
  const switchTo = (next) => {
    target = next
    for (const socket of sockets) socket.unpipe()
  }
  return { address: `127.0.0.1:${server.address().port}`, switchTo }
}

function startBilling(address) {
  const child = spawn('/usr/bin/python3', [join(import.meta.dirname, 'billing.py'), address], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  onTestFinished(() => void child.kill('SIGKILL'))
  const lines = []
  createInterface({ input: child.stdout }).on('line', (line) => lines.push(line))
  const works = (since) =>
    until(
      'a holder of the lock, and writes of both clients',
      () =>
        ['locked', 'wrote slow', 'wrote quick'].every((start) =>
          lines.slice(since).some((line) => line.startsWith(start)),
        ) || undefined,
    )
  return { lines, works }
}

async function described(zk, path) {
  const value = await zk.must(get(path))
  return [value.buffer(), value.stat(), (await zk.must([Op.getAcl, (to) => to.text(path)])).acl()]
}

test.runIf(zooKeeperVersion())(
  'a move and the way back give no lock twice, lose no write and lower no counter',
  async () => {
    const [rehearsal, move, back, install] = blocksFor('docs/moving-in/move.md', import.meta.filename)
    const folder = await newFolder()
    const blueprint = await briefZooKeeper(folder, 2, '-Dznode.container.checkIntervalMs=200')
    for (const id of [1, 2]) appendFileSync(join(folder, `zookeeper-${id}.cfg`), 'extendedTypesEnabled=true\n')
    let ensemble = await Cluster.start(blueprint)
    onTestFinished(() => ensemble.stop())
    const keepers = await KeeperCluster.begin(await newFolder(), 3, [...listenFlags, ...shortElections()])
    onTestFinished(() => keepers.end())
    const run = async (line) => {
      const words = line
        .trim()
        .replace('zk1:2181,zk2:2181', blueprint.endpoints.join(','))
        .replace(/back$/, join(folder, 'back'))
      const ended = await keeperCommand([...words.split(' ').slice(1), '--endpoints', keepers.endpoints.join(',')], {
        ZOOKEEPER_AUTH: 'super:PASSWORD',
      })
      expect(ended.code, ended.stderr).toBe(0)
      return ended.stdout + ended.stderr
    }
    const login = auth('digest', 'super:PASSWORD')
    const old = await newClient(blueprint.endpoints[0])
    const mine = [{ scheme: 'auth', id: '', permissions: 31 }]
    await old.codes(
      login,
      create('/billing'),
      create('/billing/key', 'é', 0, mine),
      create('/search', '', Flag.ephemeral),
    )
    const balancer = await newBalancer(blueprint.endpoints[0])
    const { lines, works } = startBilling(balancer.address)
    await works(0)

    for (const line of rehearsal.trim().split('\n'))
      expect(await run(line)).toMatch(/ephemeral in the source.*changed in the source/s)

    // The clients reach the keepers while the first holder still trusts its lock. The leader dies meanwhile.
    const [leader, follower] = [await keepers.leader(), keepers.process(await keepers.follower())]
    const probe = await newClient(follower)
    const moving = run(move)
    await until('the closed path', () =>
      probe.ask(exists('/billing')).then(
        () => undefined,
        () => true,
      ),
    )
    balancer.switchTo(portOf(follower))
    await keepers.kill(leader, 'SIGKILL')
    expect(await moving).toContain('/billing has moved')
    await works(lines.indexOf('unlocked slow'))

    const ours = await newClient(follower)
    await ours.codes(
      login,
      set('/billing/key', null),
      create('/box', '', Flag.container),
      create('/box/x'),
      createTtl('/ttl', 1_000),
      create('/ttl/x'),
    )
    const paths = ['/', '/billing', '/billing/key', '/box', '/ttl']
    const before = await Promise.all(paths.map((path) => described(ours, path)))

    await ensemble.stop()
    expect(await run(back)).toMatch(/\/ is closed on Keeper.*replaces all data of an ensemble/s)
    const returnedAt = lines.length
    for (const id of [1, 2])
      execFileSync('sh', ['-ec', install.replaceAll('/var/lib/zookeeper', `zookeeper-${id}`)], { cwd: folder })
    ensemble = await Cluster.start(blueprint)
    balancer.switchTo(blueprint.endpoints[0])
    await works(returnedAt)

    const seen = [...lines]
    const theirs = await newClient(blueprint.endpoints[1], { zxid: ours.zxid })
    expect(await theirs.codes(sync, get('/billing/key'), login)).toEqual([0, Code.noAuth, 0])
    expect(await Promise.all(paths.map((path) => described(theirs, path)))).toEqual(before)
    await theirs.codes(remove('/box/x'), remove('/ttl/x'))
    await expect.poll(() => theirs.names('/')).toEqual(['billing', 'zookeeper'])

    const numbersOf = (start) => seen.filter((line) => line.startsWith(start)).map((line) => line.slice(-10))
    // A client whose session expired while it waited releases the lock at once, so the last line may be an unlock.
    expect(seen.filter((line) => !line.startsWith('wrote')).join()).toMatch(
      /^(locked (\w+) \d+,unlocked \2,){2,}locked (\w+) \d+(,unlocked \3)?$/,
    )
    for (const numbers of ['locked', 'wrote slow', 'wrote quick'].map(numbersOf))
      expect(numbers).toEqual([...new Set(numbers)].sort())
    expect(new Set(numbersOf('wrote')).size).toBe(numbersOf('wrote').length)
    const stored = new Set(await theirs.names('/billing/invoices'))
    expect(numbersOf('wrote').filter((number) => !stored.has(number))).toEqual([])
  },
)
