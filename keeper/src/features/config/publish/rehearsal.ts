/** Compiles an edit or a rollback before it enters the write queue, so that an undo does not wait for the compile. */

import type { CompileOutput, SourceTree } from '../../../compiler/types.js'
import type { EditRequest } from '../requests.js'

type Compile = EditRequest['compile']

/**
 * Runs `plan` once, and ignores its outcome. Returns a `compile` that knows the outputs of that run. So the real plan
 * compiles only if the live files have changed meanwhile.
 */
export async function rehearsed(compile: Compile, plan: (compile: Compile) => Promise<unknown>): Promise<Compile> {
  const known: { readonly tree: SourceTree; readonly output: Promise<CompileOutput> }[] = []
  const remembering: Compile = (tree) => {
    const found = known.find((one) => isSame(one.tree, tree))
    if (found) return found.output
    const output = compile(tree)
    known.push({ tree, output })
    return output
  }
  await plan(remembering).catch(() => {})
  return remembering
}

const isSame = (a: SourceTree, b: SourceTree): boolean =>
  a.files.length === b.files.length &&
  a.files.every(({ path, bytes }, at) => path === b.files[at]?.path && Buffer.compare(bytes, b.files[at].bytes) === 0)
