/** A role moves from kazoo to the SDK, by the lines of the manual. */

import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { Keeper } from '@keeper/sdk'
import { expect, onTestFinished, test } from 'vitest'
import { blocksFor } from '../docs/tested-blocks.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { writeTree } from '../harness/tree.js'
import { children, get, sync } from './client.js'
import { listenFlags, newClient, newFolder, portOf } from './servers.js'

const python = '/usr/bin/python3'
const path = '/services/room'
const addresses = [1, 2, 3, 4, 5, 6].map((port) => `127.0.0.1:${port}`)

test.runIf(spawnSync(python, ['-c', 'import kazoo']).status === 0)(
  'six processes move one by one, and old and new callers find all that are up',
  async () => {
    const folder = await newFolder()
    const cluster = await KeeperCluster.begin(folder, 3, listenFlags)
    onTestFinished(() => cluster.end())
    const [lines = ''] = blocksFor('docs/moving-in/bridge.md', import.meta.filename)
    const publish = async (users: number) => {
      const files = { '_keeper/zookeeper.yaml': lines, 'push/room.yaml': `users: ${users}` }
      const args = ['apply', await writeTree(join(folder, 'config'), files), '--wait', '100%']
      expect(await keeperCommand(args, { KEEPER_ENDPOINTS: cluster.running.join() })).toMatchObject({ code: 0 })
    }
    await publish(1)
    const hosts = cluster.names.map((name) => portOf(cluster.process(name))).join()
    const kazoo = (...address: string[]) => {
      const child = spawn(python, [join(import.meta.dirname, 'clients/kazoo_service.py'), hosts, path, ...address])
      onTestFinished(() => void child.kill('SIGKILL'))
      return child
    }
    const sdk = async (role: string, instance: string, tcp: string) => {
      const endpoints = [...cluster.running]
      const keeper = await Keeper.join({
        cluster: 'push',
        role,
        instance,
        addresses: { tcp },
        endpoints,
        stateDir: false,
      })
      onTestFinished(() => keeper.leave())
      return keeper
    }

    const seen = { old: [] as string[][], new: [] as string[][] }
    createInterface(kazoo().stdout).on('line', (line) => seen.old.push(JSON.parse(line).sort()))
    const rooms = await (await sdk('gate', 'gate-1', '127.0.0.1:7')).discover('push/room')
    rooms.onChange(
      () =>
        void seen.new.push(
          rooms
            .pickMany(99)
            .map((one) => String(one.addresses.tcp))
            .sort(),
        ),
    )
    const bothFind = (up: string[]) => expect.poll(() => [seen.old.at(-1), seen.new.at(-1)]).toEqual([up, up])
    const olds = addresses.map((address) => ({ address, child: kazoo(address) }))
    await bothFind(addresses)

    for (const [at, { address, child }] of olds.entries()) {
      const before = { old: seen.old.length, new: seen.new.length }
      const others = addresses.filter((other) => other !== address)
      const endOld = () => Promise.all([once(child, 'exit'), child.stdin.end()])
      const isRegisteredTwice = at % 2 === 1
      if (!isRegisteredTwice) await endOld().then(() => bothFind(others))
      const room = await sdk('room', `room-${at}`, address)
      await new Promise<void>((start) => room.run({ start: () => start() }))
      await expect.poll(() => rooms.pickMany(99).map(({ name }) => name)).toContain(`room-${at}`)
      if (isRegisteredTwice) {
        expect(seen.old.length).toBe(before.old)
        await endOld()
        await expect.poll(() => seen.old.length).toBeGreaterThan(before.old)
      }
      await bothFind(addresses)
      for (const list of seen.old.slice(before.old)) expect([addresses, others]).toContainEqual(list)
      for (const list of seen.new.slice(before.new))
        expect(isRegisteredTwice ? [addresses] : [addresses, others]).toContainEqual(list)
    }

    // The new leader's only write is the new config.
    const follower = cluster.process(await cluster.follower())
    const first = await newClient(follower)
    await first.codes(sync, children(path))
    await cluster.kill(await cluster.leader(), 'SIGKILL')
    await cluster.leader()
    await publish(2)
    const second = await newClient(follower)
    await second.must(sync)
    expect((await second.must(get('/push/room/config'))).text()).toBe('{"users":2}')
    expect([await second.names(path), second.zxid]).toEqual([addresses, first.zxid + 1])
  },
)
