/** The files that `keeper schema init` writes, and the check that they change no value. */

import { encodeText } from '../../base/codec.js'
import { compareText } from '../overlays/overlays.js'
import { INT64 } from '../schema/int64.js'
import { formatsIn } from '../source/named-formats.js'
import { keeperFolder, nameOf, settingsPath } from '../source/naming.js'
import type { CompiledConfig, CompileOutput, SourceFile, SourceTree } from '../types.js'
import { draftOf } from './infer.js'
import type { TypedConfig } from './typed-configs.js'

export interface DraftFile extends SourceFile {
  readonly name: string
}

export function draftFile(config: TypedConfig): DraftFile {
  const { name } = config
  const schema = {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: name,
    ...draftOf(config, 'schema').schema,
  }
  return { name, path: `${name}.schema.json`, bytes: encodeText(`${JSON.stringify(schema, null, 2)}\n`) }
}

/** The tree with the drafts. A schema that exists stays. */
export function withDrafts(tree: SourceTree, drafts: readonly DraftFile[]): SourceTree {
  const files = new Map([...drafts, ...tree.files].map(({ path, bytes }) => [path, { path, bytes }]))
  return { ...tree, files: [...files.values()].sort((a, b) => compareText(a.path, b.path)) }
}

/** Says how the output with drafts differs from that without. Undefined if it publishes the same values. */
export function draftProblem(before: CompileOutput, after: CompileOutput): string | undefined {
  if (!after.ok) {
    const error = after.diagnostics.find(({ severity }) => severity === 'error')
    return `a draft gives an error in ${error?.file}: ${error?.message}`
  }
  const hashes = ({ variants }: CompiledConfig): string => variants.map(({ hash }) => hash).join()
  const earlier = new Map(before.configs.map((config) => [config.name, hashes(config)]))
  const changed = after.configs.find((config) => earlier.get(config.name) !== hashes(config))
  return changed && `a draft would change the value of ${changed.name}`
}

const anyValue = { $ref: '#/$defs/any' }
const withInt64 = { anyOf: [{ format: INT64 }, {}], items: anyValue, additionalProperties: anyValue }
const anyInt64 = encodeText(JSON.stringify({ ...anyValue, $defs: { any: withInt64 } }))

/**
 * Schemas that only let integers beyond 2^53 pass, for the configs that fail on one. Such a config does not compile
 * without a schema, so its draft begins with these.
 */
export function provisionalSchemas({ files }: SourceTree, { diagnostics }: CompileOutput): DraftFile[] {
  const formats = formatsIn(files.find(({ path }) => path === settingsPath)?.bytes)
  const paths = new Set(files.map(({ path }) => path))
  return diagnostics.flatMap(({ rule, file }) => {
    const named = nameOf(file, formats)
    if (rule !== 'value/number' || !('name' in named) || file.startsWith(`${keeperFolder}/`)) return []
    const path = `${named.name}.schema.json`
    return paths.has(path) ? [] : { name: named.name, path, bytes: anyInt64 }
  })
}
