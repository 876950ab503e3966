import type { Output } from '../output/output.js'
import type { Connection } from './connection.js'
import type { Client } from './lazy-client.js'

/** The client and output of one run of a command. */
export interface Context {
  /** How `client` connects. Absent if a command has made the client itself. */
  readonly connection?: Connection
  readonly output: Output
  readonly client: Client
  /** The namespace of `--namespace`. It is a separate set of configs and records in one keeper cluster. */
  readonly namespace: string
  /** Aborts on Ctrl-C and when the output's reader closes the pipe, so that long commands end cleanly. */
  readonly signal: AbortSignal
}
