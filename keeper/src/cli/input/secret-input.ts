import { readFile } from 'node:fs/promises'
import { createInterface } from 'node:readline/promises'
import { Writable } from 'node:stream'
import { Option } from 'commander'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Output } from '../output/output.js'

/**
 * Reads a secret from a file, from standard input (`-`), or from the terminal without echo. A secret is never an
 * argument, because every user of the machine can read arguments.
 */
export async function readSecret(from: string | undefined, prompt: string): Promise<Buffer> {
  if (from === undefined) return Buffer.from(await promptHidden(prompt))
  return from === '-' ? readInput() : readFrom(from)
}

/** `--keep-newline` of the commands that read secrets. */
export const keepNewlineOption = (): Option =>
  new Option('--keep-newline', 'keep the newline at the end of a secret’s file, as PEM and OpenSSH keys need')

/** Removes one trailing newline, which `echo` and editors add. Warns if the secret looks like PEM, which needs it. */
export function withoutNewline(name: string, bytes: Buffer, output: Pick<Output, 'error'>): Buffer {
  // Byte 10 is LF, and byte 13 is CR.
  if (bytes.at(-1) !== 10) return bytes
  if (bytes.includes('-----BEGIN '))
    output.error(
      `warning · ${name} looks like PEM and loses its last newline, which some programs need: add --keep-newline`,
    )
  return bytes.subarray(0, bytes.at(-2) === 13 ? -2 : -1)
}

async function readFrom(file: string): Promise<Buffer> {
  try {
    return await readFile(file)
  } catch (cause) {
    throw new KeeperError('E_INVALID_ARGUMENT', `cannot read ${file}: ${(cause as Error).message}`, {}, { cause })
  }
}

async function readInput(): Promise<Buffer> {
  const chunks: Buffer[] = []
  let size = 0
  for await (const chunk of process.stdin) {
    chunks.push(chunk)
    size += chunk.length
    // A newline may follow the secret; the keeper checks the exact size.
    if (size > limits.secretBytesMax + 2)
      throw new KeeperError('E_TOO_LARGE', `a secret has at most ${limits.secretBytesMax} bytes`)
  }
  return Buffer.concat(chunks)
}

async function promptHidden(prompt: string): Promise<string> {
  if (!process.stdin.isTTY)
    throw new KeeperError(
      'E_INVALID_ARGUMENT',
      'no terminal to ask at: give --from-file FILE, or --from-file - and pipe it',
    )
  process.stderr.write(prompt)
  const silent = new Writable({ write: (_chunk, _encoding, done) => done() })
  const lines = createInterface({ input: process.stdin, output: silent, terminal: true })
  try {
    return await lines.question('')
  } finally {
    lines.close()
    process.stderr.write('\n')
  }
}
