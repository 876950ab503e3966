import { limits } from '../../base/limits.js'
import { compareText } from '../overlays/overlays.js'
import type { SpringFacts } from '../spring/unread.js'
import type { CompiledConfig, CompileOutput, Diagnostic, SourceFile } from '../types.js'

export interface ConfigResult {
  /** Absent when there is an error in the config, or in one that it references. */
  readonly config?: CompiledConfig
  readonly spring?: SpringFacts
  readonly blobs: ReadonlyMap<string, Uint8Array>
  readonly diagnostics: readonly Diagnostic[]
}

/** The configs of a tree by name. A config that is not compiled yet has no result. */
export type ConfigResults = ReadonlyMap<string, { readonly result: ConfigResult | undefined }>

/** The result of compiling a tree, which is the files of a config directory. */
export interface TreeResult {
  readonly ok: boolean
  /** By name; empty when `ok` is false. */
  readonly configs: readonly ConfigWithBlobs[]
  readonly diagnostics: readonly Diagnostic[]
}

export interface ConfigWithBlobs {
  readonly config: CompiledConfig
  readonly blobs: ReadonlyMap<string, Uint8Array>
}

/** The blobs of a config without those of its source files, for a receiver that has the files. */
export function withoutFiles({ config, blobs }: ConfigWithBlobs): Map<string, Uint8Array> {
  const values = new Map(blobs)
  for (const { hash } of config.files) values.delete(hash)
  return values
}

/** Reverses `withoutFiles`. `files` are by path. */
export function withFiles(
  { config, blobs }: ConfigWithBlobs,
  files: Pick<ReadonlyMap<string, SourceFile>, 'get'>,
): Map<string, Uint8Array> {
  const all = new Map(blobs)
  for (const { path, hash } of config.files) all.set(hash, (files.get(path) as SourceFile).bytes)
  return all
}

/** Combines the results of all configs. If any diagnostic is an error, the result has no configs. */
export function treeResult(results: readonly ConfigResult[], diagnostics: readonly Diagnostic[]): TreeResult {
  const ok = !diagnostics.some(({ severity }) => severity === 'error')
  const configs = ok ? results.filter((one): one is ConfigResult & ConfigWithBlobs => one.config !== undefined) : []
  return { ok, configs, diagnostics: inOrder(diagnostics) }
}

export function outputOf({ ok, configs, diagnostics }: TreeResult): CompileOutput {
  const all = new Map<string, Uint8Array>()
  for (const { blobs } of configs) for (const [hash, bytes] of blobs) all.set(hash, bytes)
  return { configs: configs.map(({ config }) => config), blobs: all, diagnostics, ok }
}

const severityRank = { error: 0, warning: 1, note: 2 } as const

/** Sorts diagnostics by severity, file and position, and keeps at most limits.diagnosticsMax. */
function inOrder(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  const sorted = [...diagnostics].sort(
    (a, b) =>
      severityRank[a.severity] - severityRank[b.severity] ||
      compareText(a.file, b.file) ||
      (a.line ?? 0) - (b.line ?? 0) ||
      (a.column ?? 0) - (b.column ?? 0),
  )
  if (sorted.length <= limits.diagnosticsMax) return sorted
  const kept = sorted.slice(0, limits.diagnosticsMax - 1)
  return [...kept, { severity: 'note', rule: 'limit/diagnostics', file: '', message: 'and more' }]
}
