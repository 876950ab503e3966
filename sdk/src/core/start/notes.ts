/** What one run of a program tells the next about its start. Both SDKs write this format, and later releases read it. */

import type { Blame } from './blame.js'

/** What a service does before it is up. */
export interface Routine {
  /** It calls `run`. */
  readonly runs: boolean
  /** The configs for whose first value it has a callback. */
  readonly calls: readonly string[]
  /** The time from its join to the last of these. */
  readonly tookMs: number
}

export interface StartNotes extends Blame {
  /** Set once the program has been up as a service. */
  readonly routine?: Routine | undefined
}

export interface StartFile {
  /** What the last run of this version has left. */
  readonly found: StartNotes | undefined
  /**
   * Returns when the end of the process cannot lose `notes`. An exit code says more than a kill does, so an exit
   * replaces them by those of `atExit`. Never throws.
   */
  write(notes: StartNotes, atExit?: Readonly<Record<'success' | 'failure', StartNotes>>): void
  /** Drops `atExit`, and writes nothing. */
  release(): void
}

/** `KEEPER_RUNS_AS`. The early end of a service is a failure, and that of a job is none. */
export const runsAsKinds = ['service', 'job'] as const
export type RunsAs = (typeof runsAsKinds)[number]
