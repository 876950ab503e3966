import type { BenchClient, ClientKind } from './client.js'

export async function openClient(kind: ClientKind, endpoints: readonly string[], name: string): Promise<BenchClient> {
  if (kind === 'keeper') return (await import('./keeper.js')).openKeeper(endpoints, name)
  if (kind === 'etcd') return (await import('./etcd.js')).openEtcd(endpoints)
  return (await import('./zookeeper.js')).openZooKeeper(endpoints)
}
