import { join } from 'node:path'
import { versionNumber as version } from '../../../keeper/src/base/version.js'
import { KeeperClient } from '../../../keeper/src/client/client.js'
import { freePorts } from '../../../keeper/src/transport/testing/free-address.js'
import { asShipped } from '../../harness/as-shipped.js'
import type { Release } from '../../harness/older-keeper.js'
import { type Blueprint, readMetrics, readPage, type ServerTls } from './cluster.js'
import { buildOf } from './release.js'

/** Keepers as shipped. `nodeFlags` are for profiles. With `release` they are those of that release. */
export async function keeperBlueprint(
  folder: string,
  size: number,
  nodeFlags: readonly string[] = [],
  { tls, release }: { readonly tls?: ServerTls | undefined; readonly release?: Release | undefined } = {},
): Promise<Blueprint> {
  const ports = await freePorts(size * 3)
  const address = (row: number) => Array.from({ length: size }, (_, at) => `127.0.0.1:${ports[row * size + at]}`)
  const [client, http, peer] = [address(0), address(1), address(2)]
  const initial = peer.map((one, at) => `n${at + 1}=${one}`).join(',')
  const { argv: shipped, env } = asShipped(nodeFlags)
  const build = release && (await buildOf(release))
  const program = build ? shipped.with(0, build.node).with(-1, join(build.tree, 'keeper/bin/keeper.js')) : shipped
  return {
    name: release ? 'release' : 'keeper',
    kind: 'keeper',
    build,
    title: `keeper ${release?.commit ?? version}`,
    size,
    endpoints: client,
    ca: tls?.ca,
    launch: (at) => ({
      argv: [
        ...program,
        ...['serve', '--output', 'json', '--log-level', 'warn'],
        ...['--name', `n${at + 1}`, '--data-dir', join(folder, `keeper-${at + 1}`)],
        ...['--listen-client', client[at] as string, '--listen-http', http[at] as string],
        ...['--listen-peer', peer[at] as string, ...(size > 1 ? ['--initial-cluster', initial] : [])],
        ...(tls ? ['--cert-file', tls.cert, '--key-file', tls.key] : []),
      ],
      env,
    }),
    async probe(at) {
      if ((await readPage(http[at] as string, '/readyz', tls?.ca)) === undefined) return undefined
      const metrics = await readMetrics(http[at] as string, tls?.ca)
      if (!metrics) return undefined
      return {
        leader: metrics.get('keeper_raft_is_leader') === 1,
        term: metrics.get('keeper_raft_term') ?? 0,
      }
    },
    async compact() {
      const keeper = new KeeperClient(client, { tls: tls && { ca: tls.ca } })
      try {
        const { revision } = await keeper.call('kv', 'Range', { key: Buffer.from('bench/none') })
        await keeper.call('kv', 'Compact', { revision })
      } finally {
        keeper.close()
      }
    },
  }
}
