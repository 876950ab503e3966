import type { ErrorCode } from '../base/errors.js'
import type { ConfigRecord, ConfigVariant } from '../model/records/config.js'

/** The contents of a directory. The compiler needs nothing else from the file system. */
export interface SourceTree {
  /** Path from the tree's root, with `/`; sorted. */
  readonly files: readonly SourceFile[]
  /** Read errors: a symlink that loops or leaves the tree, no permission, a file too large or not regular. */
  readonly problems: readonly Diagnostic[]
  /** For an edit or a rollback: the paths of the files that come from the store. */
  readonly stored?: readonly string[] | undefined
  /** For an edit: what the live role files render. */
  readonly rendered?: readonly RenderTarget[] | undefined
}

/** A rendered file, and the config that it holds. */
export interface RenderTarget {
  readonly name: string
  /** The JSON pointer of the part to render; '' for the whole value. */
  readonly pointer: string
  readonly file: string
}

/**
 * A fault in a file that still parses, and that an earlier release may therefore have stored. `reading` means that common parsers of
 * the format disagree on the value. `slip` is any other such fault.
 */
export type Doubt = 'slip' | 'reading'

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
  /** Set on a warning that `config/doubts.ts` may turn into an error. */
  readonly doubt?: Doubt
}

export type CompiledVariant = Omit<ConfigVariant, 'revision'>

/** What a `ConfigRecord` takes from the files. */
export interface CompiledConfig
  extends Pick<
    ConfigRecord,
    'name' | 'audience' | 'overlays' | 'files' | 'refs' | 'secrets' | 'schemaHash' | 'startOnly'
  > {
  /** One for each combination of overlays that a process can match, the base first. */
  readonly variants: readonly CompiledVariant[]
}

/**
 * Compiles successive config directories. Errors in the files are part of the output. `compile` rejects only with
 * E_STOPPED or E_INTERNAL.
 */
export interface TreeCompiler {
  compile(tree: SourceTree, claim?: CompileClaim): Promise<CompileOutput>
}

/** Who has asked for a compile. It decides when the compile runs, and never changes the result. */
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
