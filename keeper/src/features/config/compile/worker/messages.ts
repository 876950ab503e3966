import type { ConfigWithBlobs } from '../config/result.js'
import type { Diagnostic, SourceFile } from '../types.js'

/** How a list of named items differs from the one that the other thread has. */
export interface Changes<T> {
  /** New and changed items. */
  readonly changed: ReadonlyMap<string, T>
  /** All names in order; absent when they are the same as before. */
  readonly names?: readonly string[]
}

export function changesBetween<T>(before: ReadonlyMap<string, T>, after: ReadonlyMap<string, T>): Changes<T> {
  const changed = new Map<string, T>()
  let hasNew = false
  for (const [name, item] of after) {
    const known = before.get(name)
    if (known === item) continue
    changed.set(name, item)
    hasNew ||= known === undefined
  }
  return { changed, ...((hasNew || after.size !== before.size) && { names: [...after.keys()] }) }
}

export const withChanges = <T>(
  before: ReadonlyMap<string, T>,
  { changed, names }: Changes<T>,
): ReadonlyMap<string, T> =>
  names
    ? new Map(names.map((name) => [name, (changed.get(name) ?? before.get(name)) as T]))
    : new Map([...before, ...changed])

/** To the compiler's thread: the next tree. */
export interface CompileRequest {
  /** By path. */
  readonly files: Changes<SourceFile>
  readonly problems: readonly Diagnostic[]
}

/** From the compiler's thread. */
export type CompileResponse =
  | {
      readonly ok: true
      readonly diagnostics: readonly Diagnostic[]
      /** By name; compared with the last response that was ok. */
      readonly configs: Changes<ConfigWithBlobs>
    }
  | { readonly ok: false; readonly diagnostics: readonly Diagnostic[] }
  /** The stack of an exception in the compiler, which is a defect. */
  | { readonly failure: string }

export interface ThreadData {
  readonly labels?: Readonly<Record<string, string>>
  readonly cacheFile: string | undefined
  /** Two Int32: the index of the file that is compiled, −1 for none; and the number of files begun so far. */
  readonly progress: SharedArrayBuffer
}
