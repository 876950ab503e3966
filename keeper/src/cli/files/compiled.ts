import type { CompileOutput, Diagnostic, SourceTree } from '../../features/config/compile/types.js'
import { CompileWorker } from '../../features/config/compile/worker/worker.js'
import type { Output } from '../output/output.js'
import { printDiagnostics } from '../output/published.js'
import { readDirectory } from './read-directory.js'

/**
 * Compiles a directory as a keeper would, in a thread with a deadline and a memory cap. It compiles for a keeper with
 * `labels`, or without them for every environment in the settings.
 */
export async function compileDirectory(
  dir: string,
  labels?: Readonly<Record<string, string>>,
  output?: Pick<Output, 'progress'>,
): Promise<{ tree: SourceTree; compiled: CompileOutput }> {
  const worker = new CompileWorker(labels && { labels })
  try {
    const tree = await readDirectory(dir, (files) => output?.progress(`reading · ${files} files`))
    const compiled = await worker.compile(tree).finally(showProgress(worker, tree.files.length, output))
    return { tree, compiled }
  } finally {
    await worker.close()
  }
}

/** As `compileDirectory`, for files that have been read. */
export async function compileTree(tree: SourceTree): Promise<CompileOutput> {
  const worker = new CompileWorker()
  return await worker.compile(tree).finally(() => worker.close())
}

/** Shows the progress of a slow compile. Returns a function that stops it. */
function showProgress(worker: CompileWorker, files: number, output: Pick<Output, 'progress'> | undefined): () => void {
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
