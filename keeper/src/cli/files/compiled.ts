import { hash } from 'node:crypto'
import { addAbortListener } from 'node:events'
import { mkdirSync, realpathSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { attempt } from '../../base/attempt.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { CompileOutput, Diagnostic, SourceTree, TreeCompiler } from '../../compiler/types.js'
import { ResultCache } from '../../compiler/worker/result-cache.js'
import { CompileWorker } from '../../compiler/worker/worker.js'
import type { Labels } from '../../model/audience.js'
import type { Output } from '../output/output.js'
import { printDiagnostics } from '../output/published.js'
import { type ProgressOutput, whileSlow } from '../output/while-slow.js'
import { removeOldFiles, userCacheFolder } from '../start/user-cache.js'
import { readDirectory } from './read-directory.js'

/**
 * Compiles a directory as a keeper would, in a thread with a deadline and a memory cap. It compiles for a keeper with
 * `labels`, or without them for every environment in the settings.
 */
export const compileDirectory = (
  dir: string,
  labels?: Labels,
  user: User = {},
): Promise<{ tree: SourceTree; compiled: CompileOutput }> =>
  withCompiler({ dir, labels }, user, async (compiler) => {
    const tree = await readDirectory(dir, user.output)
    return { tree, compiled: await compiler.compile(tree) }
  })

/** Compiles a tree once, without the results of earlier runs. */
export function compileTree(tree: SourceTree, options: { readonly deadlineMs?: number } = {}): Promise<CompileOutput> {
  const worker = new CompileWorker(options)
  return worker.compile(tree).finally(() => worker.close())
}

interface User {
  readonly output?: ProgressOutput
  readonly signal?: AbortSignal
}

/** Runs `body` with a compiler that reuses the results of earlier runs in the directory. Throws E_INTERRUPTED at the signal. */
export async function withCompiler<Result>(
  { dir, labels }: { readonly dir: string; readonly labels?: Labels | undefined },
  { output, signal }: User,
  body: (compiler: TreeCompiler) => Promise<Result>,
): Promise<Result> {
  const file = cacheFileOf(dir)
  const cache = new ResultCache({ file })
  const worker = new CompileWorker({ cache, ...(labels && { labels }) })
  worker.prepare()
  using _ = signal && addAbortListener(signal, () => void worker.close())
  try {
    return await body({
      compile: (tree) =>
        whileSlow(
          output,
          () => progressText(tree, worker.worksOn),
          () => worker.compile(tree),
        ),
    })
  } catch (thrown) {
    throw signal?.aborted ? new KeeperError('E_INTERRUPTED', 'the compile was stopped') : thrown
  } finally {
    await Promise.all([worker.close(), cache.save()])
    if (file !== undefined) removeOldFiles(dirname(file), limits.compileCachesMax)
  }
}

/** Undefined if the user has no cache folder, or the directory does not exist. */
const cacheFileOf = (dir: string): string | undefined =>
  attempt(() => {
    const name = hash('sha256', realpathSync(dir))
    const folder = userCacheFolder(process.env, 'compiled')
    if (folder === undefined) return undefined
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    return join(folder, name)
  })

/** Configs are compiled in the order of their names, except those that wait for a reference. */
function progressText({ files }: SourceTree, worksOn: string): string {
  const at = files.findIndex(({ path }) => path === worksOn)
  return at < 0 ? 'compiling' : `compiling · file ${at + 1} of ${files.length} · ${worksOn}`
}

export const printCompilerDiagnostics = (output: Output, diagnostics: readonly Diagnostic[], dir: string): void =>
  printDiagnostics(output, diagnostics.map(asWire), dir)

const asWire = ({ missingRef: _, doubt: _doubt, ...diagnostic }: Diagnostic) => ({
  ...diagnostic,
  line: diagnostic.line ?? 0,
  column: diagnostic.column ?? 0,
  pointer: diagnostic.pointer ?? '',
})
