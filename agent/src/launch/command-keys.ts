import type { Program } from '../protocol.js'

/** The keys of `deploy` that hold a command: a program and its arguments. */
export const commandKeys = ['command', 'init', 'check', 'verify'] as const satisfies readonly (keyof Program)[]

type CommandKey = (typeof commandKeys)[number]

/** The words of each command that a program has, by key. */
export const commandsOf = (program: Partial<Program>): [key: CommandKey, words: string[]][] =>
  commandKeys.flatMap((key) => (program[key] ? [[key, program[key].map(String)]] : []))
