import type { Command } from 'commander'

/** What a command takes from its process. Tests give their own, to run a command without starting a process. */
export interface ProcessIo {
  readonly env: NodeJS.ProcessEnv
  readonly stdout: NodeJS.WritableStream
  readonly stderr: NodeJS.WritableStream
  on(signal: NodeJS.Signals, listener: () => void): unknown
  off(signal: NodeJS.Signals, listener: () => void): unknown
}

const ioOfProgram = new WeakMap<Command, ProcessIo>()

export function withIo(program: Command, io: ProcessIo): Command {
  ioOfProgram.set(program, io)
  return program.configureOutput({
    writeOut: (text) => io.stdout.write(text),
    writeErr: (text) => io.stderr.write(text),
  })
}

/** The `io` of a command's program; without one, this process. */
export const ioOf = (command: Command): ProcessIo =>
  command.parent ? ioOf(command.parent) : (ioOfProgram.get(command) ?? process)

export const rootOf = (command: Command): Command => (command.parent ? rootOf(command.parent) : command)

/** A command's path below `keeper`: `kv put`. */
export function nameOf(command: Command): string {
  const above = command.parent
  return above?.parent ? `${nameOf(above)} ${command.name()}` : command.name()
}

const exitCodes = new WeakMap<Command, number>()

/** Records the exit code of a command on its root program. */
export function exitWith(command: Command, code: number): void {
  exitCodes.set(rootOf(command), code)
}

/** The recorded exit code; 0 if there is none. */
export const exitCodeOf = (root: Command): number => exitCodes.get(root) ?? 0
