import { join } from 'node:path'
import { buildRelease, isInClone, type Release, releases } from '../../harness/older-keeper.js'
import { type NodePin, oldestNode, pinnedNode, productionNode } from '../../harness/pinned-node.js'
import { UsageError } from '../report.js'

/** A built tree of Keeper, and the Node that runs its keepers and its SDK. */
export interface Build {
  readonly tree: string
  readonly node: string
}

export const thisBuild: Build = { tree: join(import.meta.dirname, '../../..'), node: process.execPath }

/** The release with this version or commit. Throws UsageError, which names the `option`. */
export function releaseOf(option: string, name: string): Release {
  const release = releases.find(({ version, commit }) => name === version || name === commit)
  if (!release)
    throw new UsageError(`${option} ${name}: the releases are ${releases.map((one) => one.version).join(', ')}`)
  if (!isInClone(release)) throw new UsageError(`${option} ${name}: this clone has no commit ${release.commit}`)
  return release
}

/** A release with an archive runs on the Node of this tree's, so that a ratio compares only Keeper. */
export const nodeOf = ({ lacksArchive }: Release): NodePin => (lacksArchive ? oldestNode : productionNode)

export async function buildOf(release: Release): Promise<Build> {
  return { tree: (await buildRelease(release)).folder, node: await pinnedNode(nodeOf(release)) }
}
