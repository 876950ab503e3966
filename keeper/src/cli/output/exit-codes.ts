import type { Command } from 'commander'
import { rootOf } from '../process-io.js'

const exitCodes = new WeakMap<Command, number>()

/** Records the exit code of a command on its root program. */
export function exitWith(command: Command, code: number): void {
  exitCodes.set(rootOf(command), code)
}

/** The recorded exit code; 0 if there is none. */
export const exitCodeOf = (root: Command): number => exitCodes.get(root) ?? 0
