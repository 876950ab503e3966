/** Reads a repository from its files, where git is missing or refuses it. It runs nothing that the repository names. */

import fs from 'node:fs'
import { readlink } from 'node:fs/promises'
import { join, posix } from 'node:path'
import { hashBlob, isIgnored, readBlob, readCommit, readTree as readFolder, type TreeEntry } from 'isomorphic-git'
import { limits } from '../../base/limits.js'
import { pathsDownTo } from '../../base/lists.js'
import { readInput } from '../../base/read-input.js'
import { gitCommitOf, textOf, type WorkTree } from '../../compiler/source/git.js'
import { fitsPattern } from '../../compiler/source/named-formats.js'
import { readTree } from '../../compiler/source/read-tree.js'
import { commitIdOf } from '../../model/commits.js'
import { parseCommit } from './commit.js'
import { lfsFileOf, lfsPointerOf } from './lfs.js'
import { withoutCrlf } from './line-ends.js'
import { UnreadableHistory } from './run.js'
import type { Commit, Repository, Tracked } from './types.js'

type Entry = Pick<TreeEntry, 'type' | 'oid'>

const none = (): undefined => undefined

export async function readWithoutGit(tree: WorkTree, gitError: string): Promise<Repository> {
  const { root, head } = tree
  const store = { fs, gitdir: tree.commonDir, cache: {} }
  const commits = new Map<string, Commit>()
  const queue = new Set([head])
  for (const oid of queue) {
    const read = commits.size < limits.checkoutCommitsMax && (await readCommit({ ...store, oid }).catch(none))
    if (read) commits.set(oid, parseCommit(oid, read.payload))
    for (const parent of commits.get(oid)?.parents ?? []) queue.add(parent)
  }
  const unreadable = (oid: string) => (): never => {
    throw new UnreadableHistory(`the object ${oid} cannot be read`, gitError)
  }
  const entriesOf = async (oid: string): Promise<TreeEntry[]> =>
    (await readFolder({ ...store, oid }).catch(unreadable(oid))).tree
  async function entryAt(commit: string, path: string): Promise<Entry | undefined> {
    if (path === '.') return { type: 'tree', oid: commit }
    const folder = await entryAt(commit, posix.dirname(path))
    const entries = folder?.type === 'tree' ? await entriesOf(folder.oid) : []
    return entries.find((entry) => entry.path === posix.basename(path))
  }
  const idAt = async (commit: string, path: string): Promise<string> => (await entryAt(commit, path))?.oid ?? ''
  const isSparse = fs.existsSync(join(tree.gitDir, 'info', 'sparse-checkout'))
  const trackedOf = async (path: string, entry: Entry | undefined): Promise<Tracked[]> => {
    if (!entry) return []
    if (entry.type !== 'tree') return [{ path, id: entry.oid, isSubmodule: entry.type === 'commit', isSparse }]
    const below = (await entriesOf(entry.oid)).map((one) => trackedOf(posix.join(path, one.path), one))
    return (await Promise.all(below)).flat()
  }
  const tracked = async (path: string): Promise<Tracked[]> => trackedOf(path, await entryAt(head, path))
  return {
    ...tree,
    gitError,
    ancestors: [...commits.keys()],
    ends: async () => [...commits.values()].filter(({ parents }) => !parents.every((id) => commits.has(id))),
    async changing(path, sinceMs, known) {
      const older = new Set(known)
      const found: Commit[] = []
      for (const commit of commits.values()) {
        const { id, committedMs, parents } = commit
        const [first = ''] = parents
        if (older.has(commitIdOf(id))) for (const parent of parents) older.add(commitIdOf(parent))
        else if (committedMs < sinceMs || found.length === limits.searchedVersionsMax) continue
        else if (path === '.' || !commits.has(first) || (await idAt(id, path)) !== (await idAt(first, path)))
          found.push(commit)
      }
      return found
    },
    commit: async (id) => commits.get(id) ?? parseCommit(id, ''),
    async fileAt(commit, path) {
      const entry = await entryAt(commit, path)
      if (entry?.type !== 'blob') return undefined
      const { blob } = await readBlob({ ...store, oid: entry.oid }).catch(unreadable(entry.oid))
      return lfsFileOf(tree.commonDir, blob).catch(unreadable(entry.oid))
    },
    idAt,
    tracked,
    async isUncommitted(path) {
      const all = await tracked(path)
      for (const one of all) if (!(await isUnchanged(root, one))) return true
      const paths = new Set(all.map((one) => one.path))
      for (const file of (await readTree(join(root, path)).catch(none))?.files ?? []) {
        const filepath = posix.join(path, file.path)
        const isTracked = pathsDownTo(filepath).some((one) => paths.has(one))
        if (!isTracked && !(await isIgnored({ ...store, dir: root, filepath }))) return true
      }
      return false
    },
    async isConverted(folder) {
      const ids = new Map((await tracked(folder)).map(({ path, id }) => [path, id]))
      return async (path, bytes) => (await isBlob(ids.get(path), withoutCrlf(bytes))) && !(await wantsCrlf(root, path))
    },
  }
}

const isBlob = async (id: string | undefined, object: Uint8Array): Promise<boolean> =>
  (await hashBlob({ object })).oid === id

async function isUnchanged(root: string, { path, id, isSubmodule, isSparse }: Tracked): Promise<boolean> {
  const file = join(root, path)
  if (isSubmodule) return !fs.existsSync(join(file, '.git')) || (await gitCommitOf(file)) === id
  const bytes = await readlink(file, 'buffer').catch(() => readInput(file, limits.fileBytesMax).catch(none))
  if (!bytes) return isSparse
  return (await isBlob(id, bytes)) || (await isBlob(id, withoutCrlf(bytes))) || isBlob(id, lfsPointerOf(bytes))
}

/** True if a `.gitattributes` gives the file CRLF on every machine. */
async function wantsCrlf(root: string, path: string): Promise<boolean> {
  for (const folder of pathsDownTo(path).map((one) => posix.dirname(one))) {
    const lines = (await textOf(join(root, folder, '.gitattributes'))).matchAll(/^\/?([^#\s]+).*\seol=crlf\b/gm)
    if ([...lines].some(([, pattern = '']) => fitsPattern(pattern, posix.relative(folder, path)))) return true
  }
  return false
}
