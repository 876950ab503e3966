/** The record of a published value that processes of a role have refused. */

/** What takes a value: an `agent` that renders it, or the `process` by its SDK or `keeper exec`. */
export type ValueReader = 'agent' | 'process'

/** A value as a process has reported it. The hash covers its secrets. */
export interface RunValue {
  readonly revision: number
  readonly hash: string
}

/**
 * `/default/refused/<cluster>/<role>/<config>/<id>`. The id stands for the value, its reader and the version of the
 * program. The record outlasts sessions and hosts. The newest ones also outlast their value.
 */
export interface RefusedRecord {
  readonly v: 1
  readonly config: string
  /** The revision that has published the value. */
  readonly revision: number
  /** The values that processes ran instead, newest first. */
  readonly ran: readonly RunValue[]
  /** False if a client that has refused it does not know `ConfigChange.last_run`. */
  readonly takesLastRun: boolean
  /** Some deployed instances that have applied the value while they served, by path. */
  readonly appliedBy: readonly string[]
}
