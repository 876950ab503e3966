/** What every source of an import gives. */

/** One value. */
export interface Item {
  readonly path: readonly string[]
  readonly bytes: Uint8Array
  /** Format that the source knows, as an extension: `yaml`. */
  readonly extension?: string
  /** The name ends with `@label=value`, which names an overlay. */
  readonly isOverlay?: boolean
}

/** A value that is left out, and the reason. */
export interface Skipped {
  readonly path: string
  readonly reason: string
}

export type ImportEntry = Item | Skipped

/** A place to import from, opened. */
export interface ImportSource {
  /** Shown to the user: `zookeeper 10.0.0.1:2181/push`. */
  readonly title: string
  /** Rejects with a KeeperError when it breaks off. */
  items(): AsyncIterable<ImportEntry>
  close(): void
}

export const isSkipped = (found: ImportEntry): found is Skipped => 'reason' in found

/** Path segments of a key with slashes, or why it has none. */
export function segmentsOf(key: string): readonly string[] | Skipped {
  const segments = key.replace(/^\/+/, '').split('/')
  return segments.includes('') ? { path: key, reason: 'a name with empty parts' } : segments
}

/** The value at the very path whose content is imported. */
export const nameless = (path: string): Skipped => ({
  path,
  reason: 'the value of the imported folder itself has no name: import the path without a slash at its end',
})
