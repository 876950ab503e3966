import { Keeper } from '@keeper/sdk'
import { expect, test } from 'vitest'
import { KeeperClient } from '../../../keeper/src/client/client.js'
import { pairings, startSubject } from '../push/subjects.js'
import { withScratch } from '../subjects/scratch.js'
import { dial } from './grpc-stream.js'
import { joinLean } from './lean-keeper.js'
import { configName, seqOf } from './room.js'

/** Two lean sessions get the config and its update. */
const withSessions = (name, body) =>
  withScratch(async (folder) => {
    const subject = await startSubject(pairings([name], {})[0], folder)
    const connections = await Promise.all([0, 1].map(() => dial(subject.endpoint, undefined)))
    try {
      await subject.publish(1, 1_000)
      const heard = []
      await Promise.all(connections.map((one, at) => joinLean(one, at, (value) => heard.push(seqOf(value)))))
      expect(heard).toEqual([1, 1])
      await subject.publish(2, 1_000)
      await expect.poll(() => heard).toEqual([1, 1, 2, 2])
      await body?.([subject.endpoint])
    } finally {
      for (const connection of connections) connection.destroy()
      await subject.stop()
    }
  })

test('a lean session is discovered as active, and the keeper counts its acks', () =>
  withSessions('keeper', async (endpoints) => {
    const gate = await Keeper.join({ cluster: 'push', role: 'gate', endpoints, stateDir: false })
    const client = new KeeperClient(endpoints)
    try {
      const peers = await gate.discover('push/room')
      const picked = () => new Set(Array.from({ length: 50 }, () => peers.pick()?.name))
      await expect.poll(picked).toEqual(new Set(['room-0', 'room-1']))
      const { entries } = await client.call('configs', 'History', { name: configName, limit: 1 })
      const request = { names: [configName], revision: entries[0].revision, share: 1, timeoutMs: 30_000 }
      let applied = 0
      for await (const view of await client.watch('changes', 'Follow', request)) applied = view.applied
      expect(applied).toBe(2)
    } finally {
      client.close()
      await gate.leave()
    }
  }))

test('the floor serves lean sessions as a keeper does', () => withSessions('floor'))
