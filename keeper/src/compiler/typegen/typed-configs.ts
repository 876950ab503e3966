import { parseExact } from '@keeper/proto/wire'
import { decodeText } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import { parseJson } from '../formats/json.js'
import { isTextFormat, storedFormatOf } from '../formats/parse.js'
import { isObject, type Json, type JsonObject } from '../text/json.js'
import { sourceText } from '../text/text.js'
import type { CompiledConfig, CompileOutput, SourceTree } from '../types.js'
import { WrittenValues } from './written.js'

export interface TypedConfig {
  readonly name: string
  /** Absent if the config has no schema. */
  readonly schema?: JsonObject
  /** The values of all its variants, the base first. */
  readonly values: readonly Json[]
  /** True if the format of the base file has only strings, as INI does. */
  readonly isText: boolean
  readonly written: WrittenValues
}

export interface ModuleSection {
  readonly name: string
  readonly text: string
}

/** The configs of a tree that compiled, without the settings. Throws E_INVALID_CONFIG when the output has errors. */
export function typedConfigs(output: CompileOutput, tree: SourceTree): TypedConfig[] {
  if (!output.ok)
    throw new KeeperError('E_INVALID_CONFIG', 'no types for configs with errors', { diagnostics: output.diagnostics })
  const files = new Map(tree.files.map(({ path, bytes }) => [path, bytes]))
  const written = new WrittenValues(output)
  return output.configs.filter(isData).map((config) => {
    const schema = schemaIn(files.get(`${config.name}.schema.json`))
    const [base] = config.files
    const isText = isTextFormat((base && storedFormatOf(base)) ?? 'yaml')
    return { name: config.name, ...(schema && { schema }), values: valuesOf(config, output), isText, written }
  })
}

/** False for Keeper's own configs, which no service reads. */
const isData = ({ name }: CompiledConfig): boolean => !name.startsWith('_keeper/')

/** The configs that a process can get. */
export const readConfigs = (output: CompileOutput, tree: SourceTree): TypedConfig[] => {
  const unread = new Set(output.configs.filter(({ audience }) => audience.nobody).map(({ name }) => name))
  return typedConfigs(output, tree).filter(({ name }) => !unread.has(name))
}

function schemaIn(bytes: Uint8Array | undefined): JsonObject | undefined {
  const value = bytes && parseJson(sourceText(bytes)).value
  return isObject(value) ? value : undefined
}

const valuesOf = (config: CompiledConfig, output: CompileOutput): Json[] =>
  config.variants.flatMap(({ hash }): Json[] => {
    const bytes = output.blobs.get(hash)
    return bytes ? [parseExact(decodeText(bytes))] : []
  })

export interface GeneratedTypes {
  readonly text: string
  readonly sections: readonly ModuleSection[]
  readonly notes: readonly string[]
  /** The names of the configs in an existing module of the same language. */
  namesIn(existing: string): readonly string[]
}

/** The differences between an existing module and the generated one, a line each. */
export function staleIn(existing: string, { text, sections, namesIn }: GeneratedTypes): string[] {
  if (existing === text) return []
  const before = new Set(namesIn(existing))
  const now = new Set(sections.map(({ name }) => name))
  const stale = [
    ...sections
      .filter((section) => !before.has(section.name) || !existing.includes(section.text))
      .map(({ name }) => `${name} ${before.has(name) ? 'has changed' : 'is missing'}`),
    ...[...before].filter((name) => !now.has(name)).map((name) => `${name} exists no longer`),
  ]
  return stale.length > 0 ? stale : ['it was edited, or written by another version of keeper or with other options']
}
