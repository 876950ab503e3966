/** Finds the numbers that the files write as floats. JSON has lost that: `1.0` is published as 1. */

import { limits } from '../../base/limits.js'
import { getOrInsert } from '../../base/maps.js'
import type { ConfigFile } from '../../model/records/config.js'
import type { OnLiteral } from '../formats/json.js'
import { isTextFormat, parseUserConfig, storedFormatOf } from '../formats/parse.js'
import { listedOverlays } from '../overlays/overlay-list.js'
import { placeholdersIn } from '../refs/placeholders.js'
import { at, isArray, type Json } from '../text/json.js'
import { sourceText } from '../text/text.js'
import type { CompileOutput } from '../types.js'

/** Stands for each float in a written value. */
export const writtenFloat = 0.5

const markFloats: OnLiteral = (literal, value) =>
  typeof value === 'number' && /^[-+]?[\d_]*(?:\.|[\d_]e)/i.test(literal) ? writtenFloat : value

/** The base and the overlays of each config as their files have them, with `writtenFloat` for each float. */
export class WrittenValues {
  readonly #output: CompileOutput
  readonly #files: ReadonlyMap<string, readonly ConfigFile[]>
  readonly #known = new Map<string, readonly Json[]>()

  constructor(output: CompileOutput) {
    this.#output = output
    this.#files = new Map(output.configs.map(({ name, files }) => [name, files]))
  }

  of(name: string): readonly Json[] {
    return getOrInsert(this.#known, name, () => (this.#files.get(name) ?? []).flatMap((file) => this.#read(name, file)))
  }

  /** Replaces each value that is one reference by what that refers to. */
  follow(values: readonly Json[], depth = 0): Json[] {
    return values.flatMap((value): Json[] => {
      const [ref] = typeof value === 'string' ? placeholdersIn(value) : []
      if (ref?.kind !== 'ref' || ref.text !== value || depth > limits.nestingDepthMax) return [value]
      return this.follow(
        this.of(ref.name).map((one) => at(one, ref.pointer) ?? null),
        depth + 1,
      )
    })
  }

  #read(name: string, file: ConfigFile): readonly Json[] {
    const [bytes, format] = [this.#output.blobs.get(file.hash), storedFormatOf(file)]
    const role = file.path.slice(name.length).toLowerCase()
    if (!bytes || !format || format === 'text' || isTextFormat(format)) return []
    if (!file.path.startsWith(name) || role.startsWith('.schema.')) return []
    const { value, documents } = parseUserConfig(format, sourceText(bytes), markFloats)
    if (isArray(value) && role.startsWith('.overlays.')) return listedOverlays(value).map((overlay) => overlay.value)
    return documents ?? (value === undefined ? [] : [value])
  }
}
