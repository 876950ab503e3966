/** Facts about the keys of `deploy`. Pure: the keepers use them too. */

import type { Program } from '../protocol.js'

/** The keys of `deploy` that hold a command: a program and its arguments. */
export const commandKeys = ['command', 'init', 'check', 'verify'] as const satisfies readonly (keyof Program)[]

type CommandKey = (typeof commandKeys)[number]

/** The words of each command that a program has, by key. */
export const commandsOf = (program: Partial<Program>): [key: CommandKey, words: string[]][] =>
  commandKeys.flatMap((key) => (program[key] ? [[key, program[key].map(String)]] : []))

/** Parses a range such as `9000-9099`, or a single port, into its first and last port. */
export function rangeOf(range: string | number | boolean): readonly [first: number, last: number] {
  const [first = 0, last = first] = String(range).split('-').map(Number)
  return [first, last]
}

/** A process's identity and its connection to the keepers. */
export const SET_BY_AGENT = [
  'KEEPER_PROCESS',
  'KEEPER_CLUSTER',
  'KEEPER_ROLE',
  'KEEPER_INSTANCE',
  'KEEPER_VERSION',
  'KEEPER_LABELS',
  'KEEPER_ADDRESSES',
  'KEEPER_ENDPOINTS',
  'KEEPER_CACERT',
  'KEEPER_TLS_SERVER_NAME',
  'KEEPER_TOKEN',
] as const

/** The loader and Node run the code that such a variable names. */
export const loadsCode = (name: string): boolean => name.startsWith('LD_') || name === 'NODE_OPTIONS'
