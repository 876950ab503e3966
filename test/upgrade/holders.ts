/** Clients that hold something with a TTL. Each adds a line to `losses` when it loses that. */

import { setTimeout as sleep } from 'node:timers/promises'
import { expect, vi } from 'vitest'
import { create, Flag, set, ZkClient } from '../zookeeper/client.js'
import { newClient, portOf } from '../zookeeper/servers.js'
import { eventually, type Site } from './site.js'

export const ttlMs = 10_000
/** A holder survives a stall of the rest of its TTL. */
const renewalMs = 2_000

export class Holders {
  readonly losses: string[] = []
  readonly #site: Site
  readonly #loops: Promise<void>[] = []
  #isStopped = false

  constructor(site: Site) {
    this.#site = site
  }

  /** The renewals are spread evenly, so a new leader finds leases of every age. */
  async holdLeases(count: number): Promise<void> {
    for (let at = 0; at < count; at++) {
      const { kv } = await this.#site.join(`tenant-${at}`, { ttlMs })
      const { id } = await kv.grantLease(ttlMs / 1000)
      await kv.put(`leased/${at}`, '', { lease: id })
      this.#repeat(`lease ${at}`, () => kv.keepLeaseAlive(id))
      await sleep(renewalMs / count)
    }
  }

  /** One process holds a slot and a lock, and a second one stands by. */
  async holdSlotAndLock(): Promise<void> {
    await this.#site.publish({ '_keeper/roles/shop/till.yaml': 'slots: 1' })
    const holder = await this.#site.join('till-1', { ttlMs })
    const lose = (what: string) => (): void => void this.losses.push(what)
    await new Promise<void>((resolve) =>
      holder.run({ needsSlot: true, start: () => resolve(), stop: lose('the holder of the slot stopped') }),
    )
    const standby = await this.#site.join('till-2', { ttlMs })
    standby.run({ needsSlot: true, start: lose('the standby got the slot') })
    const lock = await holder.lock('ledger')
    lock.signal.addEventListener('abort', lose('the lock ended'))
  }

  /** A session writes to its ephemeral node, and moves to another keeper when its connection closes. */
  async holdZooKeeperSession(): Promise<void> {
    const { cluster } = this.#site.deployment
    let attempts = 0
    const nextPort = (): string =>
      portOf(cluster.process(cluster.nameAt(cluster.running[attempts++ % cluster.running.length] as string)))
    let client = await newClient(nextPort(), { timeoutMs: ttlMs })
    await client.must(create('/held', '', Flag.ephemeral))
    const write = async (): Promise<number | 'expired'> => {
      if (client.socket.destroyed) client = await ZkClient.connect(nextPort(), client)
      return client.session === 0n ? 'expired' : (await client.ask(set('/held', 'alive'))).code
    }
    this.#repeat('the ZooKeeper session', async () => expect(await vi.waitFor(write, eventually)).toBe(0))
  }

  /** Resolves after each holder has renewed once more. */
  async stop(): Promise<void> {
    this.#isStopped = true
    await Promise.all(this.#loops)
  }

  #repeat(what: string, renew: () => Promise<unknown>): void {
    const loop = async (): Promise<void> => {
      while (!this.#isStopped) await sleep(renewalMs).then(renew)
    }
    this.#loops.push(loop().catch((error: unknown) => void this.losses.push(`${what}: ${error}`)))
  }
}
