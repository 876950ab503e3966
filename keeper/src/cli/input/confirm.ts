import { createInterface } from 'node:readline/promises'
import { KeeperError } from '../../base/errors.js'
import { safeLine } from '../../base/safe-text.js'

/** Asks for confirmation at the terminal. Without a terminal and without `--yes`, throws E_INVALID_ARGUMENT. */
export async function confirmed(question: string, yes: boolean | undefined): Promise<boolean> {
  if (yes) return true
  if (!process.stdin.isTTY)
    throw new KeeperError('E_INVALID_ARGUMENT', `${question} There is no terminal to ask at: add --yes.`)
  using terminal = createInterface({ input: process.stdin, output: process.stderr })
  return /^y(es)?$/i.test((await terminal.question(`${safeLine(question)} [y/N] `)).trim())
}
