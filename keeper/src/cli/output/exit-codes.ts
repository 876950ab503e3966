import type { Command } from 'commander'

const exitCodes = new WeakMap<Command, number>()

/** Records the exit code of a command on its root program. */
export function exitWith(command: Command, code: number): void {
  let root = command
  while (root.parent) root = root.parent
  exitCodes.set(root, code)
}

/** The recorded exit code; 0 if there is none. */
export const exitCodeOf = (root: Command): number => exitCodes.get(root) ?? 0
