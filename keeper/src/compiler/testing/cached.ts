import { type CompileOptions, IncrementalCompiler } from '../config/compiler.js'
import { outputOf } from '../config/result.js'
import type { CompileOutput, SourceTree } from '../types.js'
import type { ResultCache } from '../worker/result-cache.js'
import { SealedUnits } from '../worker/sealed-units.js'

export interface Compiled {
  readonly output: CompileOutput
  /** The files on which it began to work. */
  readonly begun: readonly string[]
}

/** A compiler that uses a cache as a thread of a CompileWorker does. */
export function cachedCompiler(
  cache: ResultCache,
  { labels, build = '' }: Pick<CompileOptions, 'labels'> & { readonly build?: string } = {},
): (tree: SourceTree) => Promise<Compiled> {
  const begun = new Set<string>()
  const compiler = new IncrementalCompiler({ ...(labels && { labels }), onProgress: (path) => begun.add(path) })
  return async (tree) => {
    begun.clear()
    const units = new SealedUnits(build)
    units.found = await cache.find(units.slotsOf(compiler.unknownIn(tree)))
    const output = outputOf(compiler.compile(tree, units))
    cache.add(units.made)
    return { output, begun: [...begun] }
  }
}
