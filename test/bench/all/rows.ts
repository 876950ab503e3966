/** What a table of docs/performance.md is made of. */

import { newestRelease } from '../../harness/older-keeper.js'
import type { SubjectName } from '../subjects/cluster.js'

/**
 * How a bench gets its rounds. `own`: it takes medians by itself. `inTurn`: it runs three times. `atOnce`: it mostly waits, so
 * its three runs share that time. `slow`: it runs once, and three times only if that is asked for.
 */
export type Rounds = 'own' | 'inTurn' | 'atOnce' | 'slow'

export interface Row {
  readonly label: string
  /** The arguments of `npm run bench --`. */
  readonly run: string
  readonly rounds: Rounds
  /** Matches the path of one number in the bench's JSON. `$` stands for each column's subject. */
  readonly path: string
  /** For the subjects whose path differs. */
  readonly paths?: Partial<Record<Subject, string>>
  readonly unit?: string
  /** Converts the bench's number into the unit. */
  readonly times?: number
  /** Significant digits, if not two below 10 and three above. */
  readonly digits?: number
  /** The subjects that have this figure, if not all. */
  readonly only?: readonly Subject[]
  /** The row's label in the README, if it stands there too. */
  readonly headline?: string
}

export interface Table {
  readonly title: string
  readonly intro: string
  readonly subjects: readonly Subject[]
  readonly rows: readonly Row[]
}

export type Subject = SubjectName

export type Figure = readonly [label: string, path: string, unit?: string, more?: Partial<Row>]

export const rowsOf = (run: string, rounds: Rounds, ...figures: Figure[]): Row[] =>
  figures.map(([label, path, unit = '', more]) => ({ label, run, rounds, path, unit, ...more }))

export const withRelease = `--keeper ${newestRelease.version}`
export const keeperOnly = { only: ['keeper'] } as const
export const withEtcd = { only: ['keeper', 'etcd'] } as const
export const seconds = { times: 1e-3 }
export const megabytes = { times: 1e-6 }
export const percent = { times: 100 }
