import { hash } from 'node:crypto'
import { mkdirSync, realpathSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { limits } from '../../base/limits.js'
import { ResultCache } from '../../features/config/compile/cache/result-cache.js'
import type { CompileOutput, Diagnostic, SourceTree, TreeCompiler } from '../../features/config/compile/types.js'
import { CompileWorker } from '../../features/config/compile/worker/worker.js'
import type { Output } from '../output/output.js'
import { printDiagnostics } from '../output/published.js'
import { attempt, removeOldFiles, userCacheFolder } from '../start/user-cache.js'
import { readDirectory } from './read-directory.js'

type Labels = Readonly<Record<string, string>>
type Progress = Pick<Output, 'progress'>

/**
 * Compiles a directory as a keeper would, in a thread with a deadline and a memory cap. It compiles for a keeper with
 * `labels`, or without them for every environment in the settings.
 */
export const compileDirectory = (
  dir: string,
  labels?: Labels,
  output?: Progress,
): Promise<{ tree: SourceTree; compiled: CompileOutput }> =>
  withCompiler({ dir, labels, output }, async (compiler) => {
    const tree = await readDirectory(dir, output)
    return { tree, compiled: await compiler.compile(tree) }
  })

interface CompilerOptions {
  readonly dir: string
  readonly labels?: Labels | undefined
  readonly output?: Progress | undefined
}

/** Runs `body` with a compiler that reuses the results of earlier runs in the directory. */
export async function withCompiler<Result>(
  { dir, labels, output }: CompilerOptions,
  body: (compiler: TreeCompiler) => Promise<Result>,
): Promise<Result> {
  const file = cacheFileOf(dir)
  const cache = new ResultCache({ file })
  const worker = new CompileWorker({ cache, ...(labels && { labels }) })
  worker.prepare()
  try {
    return await body({
      compile: (tree) => worker.compile(tree).finally(showProgress(worker, tree.files.length, output)),
    })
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

/** Shows the progress of a slow compile. Returns a function that stops it. */
function showProgress(worker: CompileWorker, files: number, output: Progress | undefined): () => void {
  const timer = setInterval(
    () => output?.progress(`compiling ${files} ${files === 1 ? 'file' : 'files'} · ${worker.worksOn}`),
    progressMs,
  )
  return () => clearInterval(timer)
}

const progressMs = 250

/** Prints the compiler's diagnostics for the files of `dir`. */
export const printCompilerDiagnostics = (output: Output, diagnostics: readonly Diagnostic[], dir: string): void =>
  printDiagnostics(output, diagnostics.map(asWire), dir)

const asWire = ({ missingRef: _, ...diagnostic }: Diagnostic) => ({
  ...diagnostic,
  line: diagnostic.line ?? 0,
  column: diagnostic.column ?? 0,
  pointer: diagnostic.pointer ?? '',
})
