import type { Socket } from 'node:net'
import { services } from '@keeper/proto'
import { hostPortOf } from '../../base/address.js'
import { delay } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import type { ScrapedMetric } from '../../http/metrics.js'
import type { AccessLine } from '../../model/records/access.js'
import type { Controller } from '../../runtime/controller.js'
import { isExpired } from '../../store/tree/operations.js'
import type { Feature, Platform } from '../feature.js'
import { LockoutCheck } from './lockout-check.js'
import { moveService } from './move/service.js'
import { type PortOptions, ZooKeeperPort } from './port.js'
import { portsCall } from './port-limits.js'
import { proposeTree } from './propose.js'

export interface ZooKeeperFeature extends Feature {
  /** Opens the port, if there is one, and resolves with its `host:port`. Rejects with E_ADDRESS_IN_USE. */
  listen(): Promise<string | undefined>
  /** Serves a connection that did not come through the port. */
  accept(socket: Socket): void
  /** Returns warnings that name the clients, connected to any member, that would lose access under these lines. */
  shutOutBy(lines: readonly AccessLine[]): Promise<string[]>
}

/** Serves ZooKeeper's protocol. A member without the port still accepts imports, and expires nodes as leader. */
export function zooKeeperFeature(platform: Platform, options: PortOptions | undefined): ZooKeeperFeature {
  const port = options && new ZooKeeperPort(platform, options)
  const lockoutCheck = new LockoutCheck(platform, port)
  const ports = portsCall(platform, options)
  return {
    services: [
      { definition: services.zookeeper, handlers: (calls) => moveService(platform, calls, { port: options, ports }) },
    ],
    metrics: port ? readings(platform, port) : [],
    async listen() {
      await port?.open()
      return port && hostPortOf(port.address.host, port.address.port)
    },
    accept: (socket) => (port ? port.accept(socket) : socket.destroy()),
    controllers: [reaper(platform)],
    start: () => port?.start(),
    stop: () => port?.close(),
    shutOutBy: (lines) => lockoutCheck.warnings(lines),
    close() {
      lockoutCheck.close()
      ports.close()
    },
  }
}

const reaper = (platform: Platform): Controller => ({
  name: 'zookeeper reaper',
  runsOn: 'leader',
  open: ({ signal }) => ({ reconcile: () => reap(platform, signal).then(() => limits.zkReapMs) }),
})

/**
 * Deletes empty containers and expired TTL nodes. The state machine rechecks each, because a client may write first.
 */
async function reap(platform: Platform, signal: AbortSignal): Promise<void> {
  const { member, clock } = platform
  for (let after: string | undefined = ''; after !== undefined; await delay(clock, 0, signal)) {
    const { tree } = member.store
    const page = tree.expirable(after, limits.zkStepNodes)
    const paths = page.filter((path) => isExpired(tree.node(path), clock.wall()))
    if (paths.length > 0) await proposeTree(platform, 'system', { kind: 'reap', paths })
    after = page.at(-1)
  }
}

function readings({ member: { store } }: Platform, port: ZooKeeperPort): ScrapedMetric[] {
  const rows: [name: string, help: string, read: () => number][] = [
    ['sessions', 'ZooKeeper sessions of the cluster', () => store.tree.size().sessions],
    ['nodes', 'Nodes of the ZooKeeper tree', () => store.tree.size().nodes],
    ['bytes', 'Bytes of the ZooKeeper tree', () => store.tree.size().bytes],
    ['connections', 'ZooKeeper connections to this keeper', () => port.stats().connections],
    ['watches', 'ZooKeeper watches at this keeper', () => port.stats().watches],
    ['requests_total', 'ZooKeeper requests to this keeper', () => port.stats().requests],
  ]
  return rows.map(([name, help, read]) => ({
    name: `keeper_zookeeper_${name}`,
    help,
    type: name.endsWith('_total') ? 'counter' : 'gauge',
    read,
  }))
}
