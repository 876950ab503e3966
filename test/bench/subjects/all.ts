import { oneOf } from '../report.js'
import type { Blueprint, ServerTls, SubjectName } from './cluster.js'
import { etcdBlueprint, etcdVersion } from './etcd.js'
import { floorBlueprint } from './floor.js'
import { keeperBlueprint } from './keeper.js'
import { releaseOf } from './release.js'
import { zooKeeperBlueprint, zooKeeperVersion } from './zookeeper.js'

export type MakeBlueprint = (folder: string) => Promise<Blueprint>

export interface SubjectChoice {
  /** Names separated by commas; all that are installed without. */
  readonly only: string | undefined
  readonly members: number
  /** The version or commit of a release, which takes part whatever `only` says. */
  readonly keeper?: string | undefined
  /** The bench has a client for the floor. */
  readonly hasFloor?: boolean
  readonly keeperFlags?: readonly string[]
  /** For the client ports. */
  readonly tls?: ServerTls | undefined
}

const missing: Record<string, string> = {
  etcd: 'no etcd on the PATH (Debian: apt-get install etcd-server)',
  zookeeper: 'no ZooKeeper (Debian: apt-get install zookeeper)',
}

/** The keeper, and beside it what is installed of the others; says on stderr what is not. */
export function subjects(choice: SubjectChoice): [SubjectName, MakeBlueprint][] {
  const { only, members, keeper, hasFloor, keeperFlags = [], tls } = choice
  const release = keeper === undefined ? undefined : releaseOf('--keeper', keeper)
  const all: [SubjectName, boolean, MakeBlueprint][] = [
    ['keeper', true, (folder) => keeperBlueprint(folder, members, keeperFlags, { tls })],
    ['etcd', etcdVersion() !== undefined, (folder) => etcdBlueprint(folder, members, tls)],
    ['zookeeper', zooKeeperVersion() !== undefined, (folder) => zooKeeperBlueprint(folder, members, tls)],
  ]
  if (hasFloor) all.push(['floor', true, (folder) => floorBlueprint(folder, members, tls)])
  if (release) all.push(['release', true, (folder) => keeperBlueprint(folder, members, keeperFlags, { tls, release })])
  const names = all.map(([name]) => name)
  const wanted = only?.split(',').map((name) => oneOf('only', name, names)) ?? names
  return all.flatMap(([name, installed, make]): [SubjectName, MakeBlueprint][] => {
    if (!wanted.includes(name) && name !== 'release') return []
    if (!installed) console.error(missing[name])
    return installed ? [[name, make]] : []
  })
}
