/** The rendered files of one program. They are checked, written and stored only as a set. */

import { createHash } from 'node:crypto'
import type { FedConfigs } from '@keeper/sdk'
import type { RenderedText } from '../protocol.js'

export interface Rendering extends RenderedText {
  readonly file: string
  /** The name of its config. A stored set may lack it. */
  readonly config?: string
  /** If true, only the file's user and group may read it. */
  readonly isSecret?: boolean
}

/** File → its essence, or the SHA-256 of its text. */
export type Hashes = Readonly<Record<string, string>>

export interface FileSet {
  readonly files: readonly Rendering[]
  readonly hashes: Hashes
  readonly configs: FedConfigs
  /** A hash of the configs and settings. Two sets of one source differ only in their lists. */
  readonly source: string
  /** As `FileRules.place`. */
  readonly place: string
}

export const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex')

export const hashesOf = (files: readonly Rendering[]): Hashes =>
  Object.fromEntries(files.map(({ file, text, essence }) => [file, essence ?? hashOf(text)]))

/** The files of `hashes` that have another text in `from`, or none. */
export const differing = (hashes: Hashes, from: Hashes): string[] =>
  Object.keys(hashes).filter((file) => hashes[file] !== from[file])

export const hasTexts = (hashes: Hashes | undefined, set: FileSet): boolean =>
  hashes !== undefined && differing(set.hashes, hashes).length === 0

export const revisionOf = (configs: FedConfigs): number =>
  Math.max(0, ...Object.values(configs).map(({ revision = 0 }) => revision))
