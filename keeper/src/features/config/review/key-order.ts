import { setImmediate } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { limits } from '../../../base/limits.js'
import { type Format, pointersOf, storedFormatOf } from '../../../compiler/formats/parse.js'
import { sourceText } from '../../../compiler/text/text.js'
import type { CompiledConfig, CompileOutput, Diagnostic } from '../../../compiler/types.js'
import type { ConfigFile } from '../../../model/records/config.js'
import type { PublishView } from '../types.js'

type View = Pick<PublishView, 'config' | 'blob'>

const advice = 'Keeper sorts the keys of maps: write a list where the order matters'

/** A note for each file whose keys were reordered, in configs whose values stay the same. */
export async function keyOrderNotes(view: View, output: CompileOutput): Promise<Diagnostic[]> {
  const notes: Diagnostic[] = []
  const edits = output.configs.flatMap((config) => editsWithoutEffect(view, config))
  for (const [live, file] of edits.slice(0, limits.keyOrderFilesMax)) {
    const [before, after] = [view.blob(live.hash), output.blobs.get(file.hash)]
    const change = before && after && describe(storedFormatOf(file) as Format, before, after)
    if (change)
      notes.push({ severity: 'note', rule: 'plan/key-order', file: file.path, message: `${change}; ${advice}` })
    // Yield between files, because they are parsed on the thread that also runs Raft.
    await setImmediate()
  }
  return notes
}

/** The edited source files, except the schema, of a config whose compiled values all stay the same. */
function editsWithoutEffect(view: View, config: CompiledConfig): [live: ConfigFile, edited: ConfigFile][] {
  const live = view.config(config.name)?.record
  const values = ({ variants }: Pick<CompiledConfig, 'variants'>): string => variants.map(({ hash }) => hash).join()
  if (!live || live.removed || values(live) !== values(config)) return []
  const liveFiles = new Map(live.files.map((file) => [file.path, file]))
  return config.files.flatMap((file) => {
    const before = liveFiles.get(file.path)
    return before && before.hash !== file.hash && file.hash !== config.schemaHash ? [[before, file]] : []
  })
}

function describe(format: Format, before: Uint8Array, after: Uint8Array): string | undefined {
  if (Math.max(before.length, after.length) > limits.keyOrderBytesMax) return 'the file changed, but no value did'
  const [a, b] = [pointersOf(format, sourceText(before)), pointersOf(format, sourceText(after))]
  const isReordered = !isDeepStrictEqual(a, b) && isDeepStrictEqual(a.toSorted(), b.toSorted())
  return isReordered ? 'only the order of keys changed, which no process sees' : undefined
}
