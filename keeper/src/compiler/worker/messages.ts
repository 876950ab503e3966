import { join } from 'node:path'
import { bundleFolder } from '../../base/bundle-folder.js'
import type { ConfigWithBlobs } from '../config/result.js'
import type { Diagnostic, SourceFile, SourceTree } from '../types.js'
import type { Entries } from './result-cache.js'

/** The bundle of `entry.ts`. */
export const threadScript: string = join(bundleFolder, 'compiler.cjs')

/** How a list of named items differs from the one that the other thread has. */
export interface ListDelta<T> {
  /** New and changed items. */
  readonly changed: ReadonlyMap<string, T>
  /** All names in order; absent when they are the same as before. */
  readonly names?: readonly string[]
}

export function changesBetween<T>(before: ReadonlyMap<string, T>, after: ReadonlyMap<string, T>): ListDelta<T> {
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

export const mapChanges = <T>(changes: ListDelta<T>, change: (item: T) => T): ListDelta<T> => ({
  ...changes,
  changed: new Map(Array.from(changes.changed, ([name, item]) => [name, change(item)])),
})

export const withChanges = <T>(
  before: ReadonlyMap<string, T>,
  { changed, names }: ListDelta<T>,
): ReadonlyMap<string, T> =>
  names
    ? new Map(names.map((name) => [name, (changed.get(name) ?? before.get(name)) as T]))
    : new Map([...before, ...changed])

/** To the compiler's thread: the next tree. */
export interface CompileRequest extends Omit<SourceTree, 'files'> {
  /** By path. */
  readonly files: ListDelta<SourceFile>
}

/** From the compiler's thread: the slots of the configs that it does not know. The answer is their Entries. */
export interface CacheQuestion {
  readonly slots: readonly string[]
}

/** From the compiler's thread. */
export type CompileResponse =
  | {
      readonly diagnostics: readonly Diagnostic[]
      /** By name, `withoutFiles`; compared with the last response that had them. Absent if the tree has errors. */
      readonly configs?: ListDelta<ConfigWithBlobs>
      /** For the cache. */
      readonly entries: Entries
    }
  /** The stack of an exception in the compiler, which is a defect. */
  | { readonly failure: string }

export interface ThreadData {
  readonly labels?: Readonly<Record<string, string>>
  /** Two Int32: the index of the file that is compiled, −1 for none; and the number of files begun so far. */
  readonly progress: SharedArrayBuffer
}
