/** Opens a text in the user's editor, below a note that is not part of the text. */

import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, extname, join } from 'node:path'
import { spawn } from 'cross-spawn'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { platform } from '../../base/platform.js'
import { readInput } from '../../base/read-input.js'

const slashCommentExtensions = new Set(['.json', '.jsonc', '.json5'])

export class EditorFile {
  readonly path: string
  readonly #folder: string
  readonly #mark: string

  private constructor(folder: string, name: string) {
    this.#folder = folder
    this.path = join(folder, basename(name))
    this.#mark = `${slashCommentExtensions.has(extname(name)) ? '//' : '#'} keeper:`
  }

  /** The file gets the base name of `name`, so that the editor can detect its language. */
  static async open(name: string): Promise<EditorFile> {
    return new EditorFile(await mkdtemp(join(tmpdir(), 'keeper-edit-')), name)
  }

  /**
   * Opens `text` in the editor below a note, and returns the edited text without the note. Rejects with E_EDITOR if
   * the editor cannot start or fails. Rejects with E_INVALID_ARGUMENT, and keeps the file, if the result is not UTF-8.
   */
  async edit(noteLines: readonly string[], text: string): Promise<string> {
    await writeFile(this.path, `${noteLines.map((line) => `${this.#mark} ${line}\n`).join('')}${text}`, { mode: 0o600 })
    await runEditor(this.path)
    return this.#withoutNote(this.#text(await readInput(this.path, limits.fileBytesMax)))
  }

  /** Keeps the file, without the note, so that the user can recover the text. Returns its path. */
  async keep(text: string): Promise<string> {
    await writeFile(this.path, text, { mode: 0o600 })
    return this.path
  }

  async discard(): Promise<void> {
    await rm(this.#folder, { recursive: true, force: true })
  }

  #text(bytes: Uint8Array): string {
    try {
      return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes)
    } catch (cause) {
      const message = `what you saved is not UTF-8; nothing was changed, and it is kept in ${this.path}`
      throw new KeeperError('E_INVALID_ARGUMENT', message, { path: this.path }, { cause })
    }
  }

  #withoutNote(text: string): string {
    const lines = text.split('\n')
    const first = lines.findIndex((line) => !line.startsWith(this.#mark))
    return first < 0 ? '' : lines.slice(first).join('\n')
  }
}

/** Runs $VISUAL, $EDITOR or the system's default editor on a file, without a shell. */
async function runEditor(path: string): Promise<void> {
  const { VISUAL, EDITOR } = process.env
  const [command = platform.defaultEditor, ...args] = words(VISUAL || EDITOR || platform.defaultEditor)
  const child = spawn(command, [...args, path], { stdio: 'inherit' })
  const problem = await once(child, 'exit').then(
    ([code, signal]) => (code === 0 ? '' : `ended with ${signal ?? code}`),
    (error) => `cannot be started: ${(error as Error).message}`,
  )
  if (problem !== '') throw new KeeperError('E_EDITOR', `the editor ${command} ${problem}; nothing was changed`)
}

/** Splits a command such as `code --wait` at unquoted whitespace. */
export const words = (command: string): string[] =>
  [...command.matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g)].map(([, double, single, bare]) => double ?? single ?? bare ?? '')
