/** Finds the differences between a commit and its working tree that git itself has caused. */

import { existsSync, readdirSync, realpathSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { groupBy, pathsDownTo } from '../../base/lists.js'
import { workTreeOf } from '../../compiler/source/git.js'
import type { SourceTree } from '../../compiler/types.js'
import { withoutCrlf } from './line-ends.js'
import { holderOf, isAncestor, pathFrom, repositoryOf } from './repository.js'
import type { Repository, Tracked } from './types.js'

/**
 * The files and folders of the real path `dir` that git has not brought in: those that a sparse checkout leaves out,
 * and submodules that are empty or outdated. Returns real paths.
 */
export async function lackingIn(repository: Repository, dir: string): Promise<string[]> {
  const { root } = repository
  const found = new Set<string>()
  for (const entry of await repository.tracked(holderOf(repository, pathFrom(root, dir)))) {
    const real = join(root, entry.path)
    if (!entry.isSubmodule && !entry.isSparse) continue
    const missing = pathsDownTo(entry.path).find((path) => !existsSync(join(root, path)))
    if (missing) found.add(join(root, missing))
    else if (entry.isSubmodule) {
      const inner = await repositoryOf(real)
      const part = dir.startsWith(real) ? dir : real
      if (inner?.root === real && !(await isOutdated(repository, entry, inner)))
        for (const one of await lackingIn(inner, part)) found.add(one)
      else if (inner?.root === real || readdirSync(real).length === 0) found.add(part)
    }
  }
  return [...found]
}

/**
 * A submodule that is ahead of its recorded commit counts as edited. It is outdated if the superproject has reverted a bump to that
 * commit.
 */
async function isOutdated(outer: Repository, { path, id }: Tracked, inner: Repository): Promise<boolean> {
  const [head = id] = inner.ancestors
  if (head === id) return false
  for (const bump of await outer.changing(path, 0, [])) if ((await outer.idAt(bump.id, path)) === head) return true
  return !(await isAncestor(inner, id))
}

/** Reverses the conversion by `core.autocrlf`, so that every machine reads the same bytes from a commit. */
export async function withCommittedLineEnds(dir: string, tree: SourceTree): Promise<SourceTree> {
  const withCrlf = tree.files.filter(({ bytes }) => withoutCrlf(bytes).length < bytes.length)
  const placed = withCrlf.map(async (file) => {
    const real = realpathSync.native(join(dir, file.path))
    return { file, real, root: (await workTreeOf(dirname(real), process.env))?.root }
  })
  const converted = new Set<string>()
  for (const [root, files] of groupBy(await Promise.all(placed), ({ root }) => root)) {
    const repository = root && (await repositoryOf(root))
    if (!repository) continue
    const top = realpathSync.native(dir)
    const isConverted = await repository.isConverted(top.startsWith(root) ? pathFrom(root, top) : '.')
    for (const { file, real } of files)
      if (await isConverted(pathFrom(root, real), file.bytes)) converted.add(file.path)
  }
  const files = tree.files.map((file) =>
    converted.has(file.path) ? { ...file, bytes: withoutCrlf(file.bytes) } : file,
  )
  return { ...tree, files }
}
