import type { Random } from '../../../../keeper/src/base/random.js'
import { codeOf } from '../../../../sdk/src/errors.js'
import type { HoldChecker } from '../checkers/holds.js'
import type { Ailment } from '../checkers/problems.js'
import type { Fleet } from '../fleet.js'

/** What all users of a world share. */
export interface Stage {
  readonly fleet: Fleet
  readonly random: Random
  readonly holds: HoldChecker
  /** `deploy.restartAfter` of the rooms. */
  readonly restartAfter: string | undefined
  /** False before and after the harm: users then behave well, and begin nothing new. */
  isHarmed: boolean
}

/** Things that may happen during the harm, by their names in the trace. The world waits for each before it ends. */
export type Acts = Readonly<Record<string, () => unknown>>

/** Faults that begin in a settled world, by their names in the trace. */
export type Ailments = Readonly<Record<string, () => Ailment>>

/** Programs and operators that use a part of Keeper, and the checks of what they see. */
export interface Users {
  /** Publishes their files and starts their processes. */
  start(): Promise<void>
  readonly acts: Acts
  readonly ailments?: Ailments
  /** What is not yet as it must be without harm. */
  unfinished(): string | undefined
  /** The part of `unfinished` that must end on a low disk, too. */
  unfinishedOnLowDisk?(): string | undefined
  harmBegins?(): void
  /** All keepers are lost, and the next ones go on from an older state. */
  restoring?(): void
}

/** The token of the principal `token:NAME`. */
export const tokenOf = (name: string): string => `token-of-${name}`

/** True in this share of the calls, while the harm lasts. */
export const byChance = ({ isHarmed, random }: Stage, share: number): boolean => isHarmed && random.unit() < share

/** Resolves with undefined when `work` is refused with one of these codes, for a low disk or for a conflict. */
export const unlessRefused = <Result>(work: Promise<Result>, ...codes: string[]): Promise<Result | undefined> =>
  work.catch((error: unknown) => {
    if ([...codes, 'E_NO_SPACE', 'E_CONFLICT'].includes(String(codeOf(error)))) return undefined
    throw error
  })
