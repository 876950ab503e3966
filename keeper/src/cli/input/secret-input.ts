import { createInterface } from 'node:readline/promises'
import { Writable } from 'node:stream'
import { Option } from 'commander'
import { invalidArgument } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readInput } from '../../base/read-input.js'

/**
 * Reads a secret from a file, from standard input (`-`), or from the terminal without echo. A secret is never an
 * argument, because every user of the machine can read arguments.
 */
export async function readSecret(from: string | undefined, prompt: string): Promise<Buffer> {
  if (from === undefined) return Buffer.from(await promptHidden(prompt))
  // A line end may follow the secret. The keeper checks the exact size.
  return readInput(from === '-' ? process.stdin : from, limits.secretBytesMax + '\r\n'.length)
}

export const keepNewlineOption = (): Option =>
  new Option('--keep-newline', 'keep the newline at the end of a secret’s file; PEM and OpenSSH keys always keep it')

/** Removes one trailing newline, which `echo` and editors add. PEM needs its own. */
export const withoutNewline = (bytes: Buffer): Buffer =>
  bytes.at(-1) !== LF || bytes.includes('-----BEGIN ') ? bytes : bytes.subarray(0, bytes.at(-2) === CR ? -2 : -1)

const LF = 10
const CR = 13

async function promptHidden(prompt: string): Promise<string> {
  if (!process.stdin.isTTY)
    throw invalidArgument('no terminal to ask at: give --from-file FILE, or --from-file - and pipe it')
  process.stderr.write(prompt)
  const silent = new Writable({ write: (_chunk, _encoding, done) => done() })
  using lines = createInterface({ input: process.stdin, output: silent, terminal: true })
  return await lines.question('').finally(() => process.stderr.write('\n'))
}
