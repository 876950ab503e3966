import { oneOf } from '../report.js'
import { type MakeBlueprint, type SubjectChoice, subjects } from '../subjects/all.js'
import { Cluster, type SubjectName } from '../subjects/cluster.js'
import { keeperBlueprint } from '../subjects/keeper.js'
import { publisherOf } from '../subjects/publish.js'
import type { LoadKind } from './load.js'
import type { Subject } from './run.js'

/** A kind of server with the kind of its sessions. */
export interface Pairing {
  readonly name: string
  readonly kind: LoadKind
  readonly make: MakeBlueprint
}

/** The server and the sessions of each name. */
const pairs = {
  keeper: ['keeper', 'keeper'],
  'keeper-types': ['keeper', 'keeper-types'],
  release: ['release', 'keeper'],
  floor: ['floor', 'lean'],
  etcd: ['etcd', 'etcd'],
  'etcd-ack': ['etcd', 'etcd-ack'],
  zookeeper: ['zookeeper', 'zookeeper'],
} as const satisfies Record<string, readonly [SubjectName, LoadKind]>

const names = Object.keys(pairs) as (keyof typeof pairs)[]

/** Those of `wanted` that are installed, and the release if there is one. */
export function pairings(
  wanted: readonly string[],
  choice: Pick<SubjectChoice, 'keeper' | 'keeperFlags' | 'tls'>,
): Pairing[] {
  const chosen = [...new Set([...wanted, ...(choice.keeper ? ['release'] : [])])].map((one) =>
    oneOf('only', one, names),
  )
  const only = chosen.map((name) => pairs[name][0]).join(',')
  const servers = new Map(subjects({ ...choice, only, members: 1, hasFloor: true }))
  return chosen.flatMap((name) => {
    const [server, kind] = pairs[name]
    const make = servers.get(server)
    return make ? [{ name, kind, make }] : []
  })
}

/** Starts the servers, with fsync where they store anything. */
export async function startSubject({ name, kind, make }: Pairing, folder: string): Promise<Subject> {
  const cluster = await Cluster.start(await make(folder))
  const { endpoints, ca, build } = cluster.blueprint
  const publisher = await publisherOf(cluster.blueprint)
  return {
    name,
    kind,
    endpoint: endpoints[0] as string,
    endpoints,
    ca,
    build,
    pid: cluster.pids[0] as number,
    async publish(seq, bytes) {
      await publisher.publish(seq, bytes)
      return publisher.committedAt?.()
    },
    async stop() {
      publisher.close()
      // A keeper writes its profile when it stops, and etcd would only wait for its watchers.
      await cluster.stop(cluster.blueprint.kind === 'etcd' ? 'SIGKILL' : 'SIGTERM')
    },
  }
}

/** A keeper as shipped; updates go through compile, Raft, fsync, store and push. */
export const keeperSubject = (folder: string, nodeFlags: readonly string[] = []): Promise<Subject> =>
  startSubject({ name: 'keeper', kind: 'keeper', make: (data) => keeperBlueprint(data, 1, nodeFlags) }, folder)
