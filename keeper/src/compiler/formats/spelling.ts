/**
 * The *spelling* of a variant says how its files write it. For INI and conf it is their lines with the overlays laid
 * over them, and with the placeholders still in them. For CSV it is the layout of the header.
 */

import { parseExact } from '@keeper/proto/wire'
import { decodeText } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { ConfigFile, ConfigOverlay } from '../../model/records/config.js'
import { at, isObject, type Json } from '../text/json.js'
import { sourceText } from '../text/text.js'
import type { CompiledConfig, CompiledVariant } from '../types.js'
import { hasIndexedKeys, splitKey } from './indexed-keys.js'
import { linesOf } from './ini.js'
import { type Layer, mergeSpellings } from './merge-spellings.js'
import { type Format, parseUserConfig, storedFormatOf } from './parse.js'
import { csvSpellingOf } from './print-csv.js'
import { type Dialect, dialects } from './print-sections.js'
import { sectionsIn } from './statements.js'
import { syntaxOf, withSpelling } from './syntax.js'

export type Spelling =
  | { readonly kind: 'spelled'; readonly text: string; readonly guessed: readonly string[] }
  /** The format has a spelling, but this variant has none. `why` completes "because". */
  | { readonly kind: 'lost'; readonly why: string }
  /** The format is printed from its values alone. */
  | { readonly kind: 'none' }

type Config = Pick<CompiledConfig, 'files' | 'overlays'>

/** Finds the spellings of one config. It parses each file once, and only when a variant needs it. */
export class Spellings {
  readonly #config: Config
  readonly #blob: (hash: string) => Uint8Array | undefined
  readonly #format: Format | undefined
  readonly #layers = new Map<ConfigFile, Layer>()
  readonly #headers = new Map<ConfigFile, string>()
  readonly #known = new Map<string, Spelling>()

  constructor(config: Config, blob: (hash: string) => Uint8Array | undefined) {
    this.#config = config
    this.#blob = blob
    this.#format = config.files[0] && storedFormatOf(config.files[0])
  }

  /** As `ConfigChange.syntax`, for a client that writes files. */
  syntaxOf(variant: CompiledVariant): string | undefined {
    const syntax = syntaxOf(this.#config.files[0])
    const spelling = this.of(variant)
    return syntax && spelling.kind === 'spelled' ? withSpelling(syntax, spelling.text) : syntax
  }

  of(variant: CompiledVariant): Spelling {
    const id = variant.overlays.join()
    const spelling = this.#known.get(id) ?? this.#find(variant)
    this.#known.set(id, spelling)
    return spelling
  }

  #find(variant: CompiledVariant): Spelling {
    const [base] = this.#config.files
    const dialect = this.#format && dialects[this.#format]
    if (!base || !(dialect || this.#format === 'csv')) return { kind: 'none' }
    const overlays = variant.overlays.flatMap((index) => this.#config.overlays[index] ?? []).filter(({ of }) => !of)
    try {
      return dialect ? this.#merged(dialect, base, overlays, variant) : this.#header(base, overlays)
    } catch (error) {
      if (error instanceof KeeperError) return { kind: 'lost', why: error.message }
      throw error
    }
  }

  /** An overlay replaces all rows, so the last file in CSV has the header. */
  #header(base: ConfigFile, overlays: readonly ConfigOverlay[]): Spelling {
    const file = overlays.map((one) => this.#fileOf(one)).findLast((one) => storedFormatOf(one) === 'csv') ?? base
    const text = this.#headers.get(file) ?? csvSpellingOf(sourceText(this.#bytesOf(file)))
    this.#headers.set(file, text)
    if (text.length <= limits.spellingBytesMax) return { kind: 'spelled', text, guessed: [] }
    return { kind: 'lost', why: `its header has more than ${limits.spellingBytesMax} bytes` }
  }

  #merged(dialect: Dialect, base: ConfigFile, overlays: readonly ConfigOverlay[], variant: CompiledVariant): Spelling {
    const value = this.#bytesOf(variant)
    const files = new Set([base, ...overlays.map((one) => this.#fileOf(one))])
    const fileBytes = [...files].reduce((sum, file) => sum + this.#bytesOf(file).length, 0)
    if (Math.max(fileBytes, value.length) > limits.spellingBytesMax)
      return { kind: 'lost', why: `its files or its value have more than ${limits.spellingBytesMax} bytes` }
    const parsed: Json = parseExact(decodeText(value))
    if (countOf(parsed) > limits.spellingValuesMax)
      return { kind: 'lost', why: `it has more than ${limits.spellingValuesMax} values` }
    const layers = overlays.map((overlay): Layer => {
      const { patch, sections } = this.#layerOf(dialect, this.#fileOf(overlay))
      return overlay.at ? { patch: at(patch, overlay.at) ?? {}, sections: [] } : { patch, sections }
    })
    const { sections } = this.#layerOf(dialect, base)
    return { kind: 'spelled', ...mergeSpellings(dialect, sections, layers, parsed) }
  }

  #layerOf(dialect: Dialect, file: ConfigFile): Layer {
    const known = this.#layers.get(file)
    if (known) return known
    const format = storedFormatOf(file)
    const text = sourceText(this.#bytesOf(file))
    const lines = format === this.#format ? [...linesOf(text)].filter(({ content }) => content !== '').length : 0
    if (lines > limits.spellingLinesMax)
      throw new KeeperError(
        'E_TOO_MANY',
        `${file.path} has more than ${limits.spellingLinesMax} lines without its comments`,
      )
    const patch = format && parseUserConfig(format, text).value
    if (!format || patch === undefined)
      throw new KeeperError('E_INVALID_CONFIG', `this keeper cannot parse ${file.path}`)
    const sections = format === this.#format ? sectionsIn(dialect, text) : undefined
    const layer = { patch: hasIndexedKeys(format) ? withListNames(patch) : patch, sections: sections ?? [] }
    this.#layers.set(file, layer)
    return layer
  }

  #fileOf(overlay: ConfigOverlay): ConfigFile {
    return this.#config.files.find(({ path }) => path === overlay.file) ?? { path: overlay.file, hash: '' }
  }

  #bytesOf({ hash }: { readonly hash: string }): Uint8Array {
    const bytes = this.#blob(hash)
    if (!bytes) throw new KeeperError('E_NOT_FOUND', 'one of its files is missing from the store')
    return bytes
  }
}

const countOf = (value: Json): number =>
  typeof value === 'object' && value !== null
    ? Object.values(value).reduce<number>((sum, part) => sum + countOf(part), 1)
    : 1

/** Adds the key `a` beside each `a[0]`, because a schema may make a list of such keys. */
function withListNames(patch: Json): Json {
  if (!isObject(patch)) return patch
  const entries = Object.entries(patch)
  const names = entries.flatMap(([key]) => splitKey(key)?.name ?? []).map((name) => [name, []])
  return Object.fromEntries([...names, ...entries.map(([key, part]) => [key, withListNames(part)])])
}
