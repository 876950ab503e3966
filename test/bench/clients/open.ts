import type { BenchClient, ClientKind } from './client.js'

/** `tree` has the SDK for a keeper, if not this tree. */
export async function openClient(
  kind: ClientKind,
  endpoints: readonly string[],
  name: string,
  tree?: string,
): Promise<BenchClient> {
  if (kind === 'keeper') return (await import('./keeper.js')).openKeeper(endpoints, name, tree)
  if (kind === 'etcd') return (await import('./etcd.js')).openEtcd(endpoints)
  return (await import('./zookeeper.js')).openZooKeeper(endpoints)
}
