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
  /** The blame if the process is known to have crashed. It is set while only time says that the process is up. */
  readonly ifCrashed?: Blame | undefined
  /** The age at which such a process has crashed. Later ones must outlive it while there are suspects. */
  readonly crashedAfterMs?: number | undefined
}

export interface StartFile {
  /** What the last run of this version has left. */
  readonly found: StartNotes | undefined
  /**
   * Returns when the end of the process cannot lose `notes`. An exit code says more than a kill does, so an exit
   * replaces them by those of `atExit`. Never throws.
   */
  write(notes: StartNotes, atExit?: { readonly success: StartNotes; failure(): StartNotes }): void
  /** Drops `atExit`, and writes nothing. */
  release(): void
}

const runsAsKinds = ['service', 'job'] as const
export type RunsAs = (typeof runsAsKinds)[number]

/** What a supervisor knows better than the process. */
export interface Supervision {
  /** The early end of a service is a failure, and that of a job is none. */
  readonly runsAs?: RunsAs | undefined
  /** How long the process before this one has lived, if it has failed by itself. */
  readonly crashedAfterMs?: number | undefined
  /** Ends the process. It is set only if a supervisor is sure to start another. */
  readonly restart?: (() => void) | undefined
}

export const supervisionOf = (env: Readonly<Record<string, string | undefined>>): Supervision => ({
  runsAs: runsAsKinds.find((kind) => kind === env.KEEPER_RUNS_AS),
  crashedAfterMs: Number(env.KEEPER_CRASHED_AFTER_MS) || undefined,
})

/** The notes of a process that has crashed at this age. */
export function afterCrash({ ifCrashed, ...notes }: StartNotes, ageMs: number): StartNotes {
  return ifCrashed ? { ...notes, ...ifCrashed, crashedAfterMs: ageMs } : notes
}
