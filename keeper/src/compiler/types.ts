/** The compiler's input and output types. */

import type { ErrorCode } from '../base/errors.js'
import type { ConfigFile, ConfigOverlay, SecretUse, Selector } from '../model/records/config.js'

/** The contents of a directory. The compiler needs nothing else from the file system. */
export interface SourceTree {
  /** Path from the tree's root, with `/`; sorted. */
  readonly files: readonly SourceFile[]
  /** Read errors: a symlink that loops or leaves the tree, no permission, a file too large or not regular. */
  readonly problems: readonly Diagnostic[]
}

export interface SourceFile {
  readonly path: string
  readonly bytes: Uint8Array
}

/** A message for the author of a file. Errors stop the change set; warnings and notes do not. */
export interface Diagnostic {
  readonly severity: 'error' | 'warning' | 'note'
  /** Stable id of the rule, e.g. `schema/type`, `yaml/duplicate-key`. */
  readonly rule: string
  readonly file: string
  /** 1-based; absent when the whole file is meant. */
  readonly line?: number
  readonly column?: number
  /** JSON pointer of the value, e.g. `/maxConnections`. */
  readonly pointer?: string
  /** What is wrong and what was expected, one line: `expected integer, got "lots"`. */
  readonly message: string
  /** The target of the reference, for the rule `ref/missing`. */
  readonly missingRef?: { readonly name: string; readonly pointer: string }
}

export type CompiledOverlay = ConfigOverlay

/** One effective value: for processes that match exactly these overlays (indices into `overlays`, ascending). */
export interface CompiledVariant {
  readonly overlays: readonly number[]
  /** SHA-256 of the canonical JSON, lower-case hex. */
  readonly hash: string
}

export interface CompiledConfig {
  /** Path without extension: `push/room`. */
  readonly name: string
  readonly audience: Selector
  /**
   * In the order they are laid over the base: later wins. Overlays of other configs (`of`) come last. They change only
   * the referenced values.
   */
  readonly overlays: readonly CompiledOverlay[]
  /** One for each combination of overlays that a process can match, the base first. */
  readonly variants: readonly CompiledVariant[]
  /** Every file the config was made of, base first, with the SHA-256 of its bytes. */
  readonly files: readonly ConfigFile[]
  /** Names of the configs that it references by `${ref:…}`, sorted; absent when there are none. */
  readonly refs?: readonly string[]
  /**
   * Secrets that it references by `${secret:…}`. The values contain that text, never the secret. Absent when there are
   * none.
   */
  readonly secrets?: readonly SecretUse[]
  /** SHA-256 of the schema file's bytes, if there is one. */
  readonly schemaHash?: string
  /** The schema's rules for start-only keys; absent when it marks none. */
  readonly startOnly?: readonly string[]
}

/**
 * Compiles successive config directories. Errors in the files are part of the output. `compile` rejects only with
 * E_STOPPED or E_INTERNAL.
 */
export interface TreeCompiler {
  compile(tree: SourceTree, claim?: CompileClaim): Promise<CompileOutput>
}

/** Whom a compile is for. It decides when the compile runs, and never changes the result. */
export interface CompileClaim {
  readonly source?: string | undefined
  /** For an edit or a rollback, which must not wait for any directory. */
  readonly isUrgent?: boolean
}

export interface CompileOutput {
  /** Sorted by name; empty when `ok` is false. */
  readonly configs: readonly CompiledConfig[]
  /** Canonical JSON and source files by hash: the blobs that `configs` names. */
  readonly blobs: ReadonlyMap<string, Uint8Array>
  readonly diagnostics: readonly Diagnostic[]
  readonly ok: boolean
  /** Set when the compiler itself was stopped: E_COMPILE_TIMEOUT or E_TOO_LARGE. */
  readonly code?: ErrorCode
}
