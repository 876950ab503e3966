import type { Command } from 'commander'
import { parseShare } from './arguments.js'

export interface GuardOptions {
  maxAffected?: string
}

/** Adds `--max-affected`. A change that affects more processes is parked: it waits for approval. */
export const guardOption = (command: Command): Command =>
  command.option(
    '--max-affected <share>',
    'require approval if the change affects more than this share of the live processes (default: 100%)',
  )

/** The share between 0 and 1; undefined without the option. Throws E_INVALID_ARGUMENT. */
export const maxAffectedOf = ({ maxAffected }: GuardOptions): number | undefined =>
  maxAffected === undefined ? undefined : parseShare('--max-affected', maxAffected)
