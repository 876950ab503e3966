import { createInterface } from 'node:readline/promises'
import { invalidArgument } from '../../base/errors.js'
import { safeLine } from '../../base/safe-text.js'

/**
 * Asks for confirmation at the terminal. Every answer but yes means no, also Ctrl-C and Ctrl-D. Without a terminal and
 * without `--yes`, throws E_INVALID_ARGUMENT.
 */
export async function confirmed(question: string, yes: boolean | undefined): Promise<boolean> {
  if (yes) return true
  if (!process.stdin.isTTY) throw invalidArgument(`${question} There is no terminal to ask at: add --yes.`)
  using terminal = createInterface({ input: process.stdin, output: process.stderr })
  const ended = new Promise<string>((resolve) => terminal.once('close', () => resolve('')))
  terminal.on('SIGINT', () => terminal.close())
  const answer = await Promise.race([terminal.question(`${safeLine(question)} [y/N] `), ended])
  return /^y(es)?$/i.test(answer.trim())
}
