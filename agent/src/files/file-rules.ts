/** What an agent or `keeper exec` tells `ConfigFiles` about its program. */

import type { FedConfigs } from '@keeper/sdk'
import type { OnChange } from '../protocol.js'
import type { Check } from './check.js'
import type { Rendering } from './file-set.js'

/** The program never gets the files of a `dry-run`. */
export type Purpose = 'delivery' | 'dry-run'

/** How configs are rendered into files, and how the program picks up a change. */
export interface FileRules {
  /** The settings behind these rules, as text. A refusal under other settings does not count. */
  readonly settings: string
  /** The ports and folders of the process, as text. Files that were rendered for another place do not fit. */
  readonly place: string
  readonly onChange: OnChange | undefined
  readonly check: Check | undefined
  readonly verify: Check | undefined
  render(configs: FedConfigs, purpose: Purpose): Promise<Rendering[]>
  write(files: readonly Rendering[]): Promise<void>
  /** The text on disk; undefined if there is none. */
  read(file: string): Promise<string | undefined>
  /** Writes the text beside its file, and removes it after `use`. */
  withDraft<Result>(file: Rendering, use: (draft: string) => Promise<Result>): Promise<Result>
  /** Makes an empty folder that no program can change, and removes it after `use`. Absent where links are missing. */
  withFolder?<Result>(use: (folder: string) => Promise<Result>): Promise<Result>
  /** Called after a change that needs no signal. Rejects if the new file makes the program exit. */
  settle?(revision: number): Promise<void>
  /** The reload signal and its receiver. It is undefined while the program stops, which a reload could undo. */
  reloader(): { readonly pid: number; readonly name: string; send(): void } | undefined
  /** Rejects when the program is not healthy after the signal. */
  confirm(revision: number, signal: AbortSignal): Promise<void>
}

/** A failed delivery that may succeed later. */
export class Recoverable extends Error {
  /** Resolves when the delivery should be repeated. Rejects if `signal` aborts first. */
  readonly recovery: (signal: AbortSignal) => Promise<void>

  constructor(message: string, recovery: Recoverable['recovery']) {
    super(message)
    this.recovery = recovery
  }
}
