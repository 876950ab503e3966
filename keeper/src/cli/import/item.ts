import type { FileContent } from './content.js'
import type { Notes } from './notes.js'

export interface Item {
  readonly path: readonly string[]
  readonly bytes: Uint8Array
  /** The format, if the source declares one, as an extension: `yaml`. */
  readonly extension?: string
  /** The name ends with `@label=value`, which names an overlay. */
  readonly isOverlay?: boolean
  /** Set if the source has classified the value itself. The path then has no extension, and is the name as it is. */
  readonly content?: FileContent
  /** Who gets the config, in place of the role of its name: all roles of its cluster, or all processes. */
  readonly audience?: 'cluster' | 'everyone'
}

export interface Skipped {
  readonly path: string
  readonly reason: string
}

export type ImportEntry = Item | Skipped

export interface ImportSource {
  /** Shown to the user: `zookeeper 10.0.0.1:2181/push`. */
  readonly title: string
  /** Rejects with a KeeperError if reading fails midway. */
  items(): AsyncIterable<ImportEntry>
  /** Complete when `items` has ended. */
  readonly notes?: Notes
  close?(): void
}

export const isSkipped = (found: ImportEntry): found is Skipped => 'reason' in found

/** Splits a key at its slashes. A key with an empty segment is skipped. */
export function segmentsOf(key: string): readonly string[] | Skipped {
  const segments = key.replace(/^\/+/, '').split('/')
  return segments.includes('') ? { path: key, reason: 'a name with empty parts' } : segments
}

/** Skips the value of the folder itself when only the folder's contents are imported: it has no name. */
export const nameless = (path: string): Skipped => ({
  path,
  reason: 'the value of the imported folder itself has no name: import the path without a slash at its end',
})
