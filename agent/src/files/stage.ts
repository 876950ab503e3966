/**
 * A stage is a temporary folder in which a check sees all new files of a set, while the program keeps the old ones. It mirrors the folders of those files and
 * the working folder. Every other entry in them is a link to the real one.
 */

import { chown, mkdir, readdir, stat, symlink, writeFile } from 'node:fs/promises'
import { basename, dirname, join, parse, relative } from 'node:path'
import { limits } from '../limits.js'
import type { Check } from './check.js'
import type { Rendering } from './file-set.js'

const READ_BY_OTHERS = 0o004
/** The characters of a path in a config file, without quotes. */
const IN_PATH = String.raw`[\w./~+@-]`

export interface Stage {
  /** The check, as it runs on the stage. */
  readonly check: Check
  /** Where a real path lies on the stage. */
  pathOf(real: string): string
  /** Puts the real paths back into the check's output. */
  unstaged(output: string): string
}

/** `folder` and all folders above it. */
const lineOf = (folder: string): string[] =>
  dirname(folder) === folder ? [folder] : [folder, ...lineOf(dirname(folder))]

/** Matches the folder of a file where a text names the file, that folder, or a pattern in it. */
function mentionsOf(files: readonly Rendering[]): RegExp {
  const ways = files.map(({ file }) => {
    const rest = `/${RegExp.escape(basename(file))}(?!${IN_PATH})|/[\\w.-]*[*?[]|/?(?!${IN_PATH})`
    return dirname(file) === parse(file).root ? RegExp.escape(file) : `${RegExp.escape(dirname(file))}(?=${rest})`
  })
  return new RegExp(`(?<!${IN_PATH})(?:${ways.join('|')})`, 'g')
}

/** The entries of a folder that get a link. A large or private folder shows only those that `words` name. */
async function entriesOf(folder: string, { user }: Check, words: ReadonlySet<string>): Promise<string[]> {
  const names = await readdir(folder).catch(() => undefined)
  // A folder that may only be entered.
  if (!names) return [...words].slice(0, limits.stageEntriesMax)
  const { mode, uid } = await stat(folder)
  const mayList = !user || uid === user.uid || (mode & READ_BY_OTHERS) !== 0
  return mayList && names.length <= limits.stageEntriesMax ? names : names.filter((name) => words.has(name))
}

/** Fills the empty folder `top`, and gives it to the user of the check. */
export async function buildStage(top: string, check: Check, files: readonly Rendering[]): Promise<Stage> {
  const cwd = check.cwd ?? process.cwd()
  const pathOf = (real: string): string => join(top, relative(parse(real).root, real))
  const mentions = mentionsOf(files)
  const staged = (text: string): string => text.replace(mentions, pathOf)
  const folders = new Set([cwd, ...files.map(({ file }) => dirname(file))].flatMap(lineOf))
  const own = new Set([top, ...folders, ...files.map(({ file }) => file)])
  const named = [...check.command, ...files.map(({ text }) => text)].join(' ')
  const words = new Set(named.match(/[\w~+@-][\w.~+@-]{0,200}/g))

  for (const folder of folders) await mkdir(pathOf(folder), { recursive: true, mode: 0o700 })
  for (const folder of folders) {
    const others = (await entriesOf(folder, check, words)).map((name) => join(folder, name))
    await Promise.all(others.filter((path) => !own.has(path)).map((path) => symlink(path, pathOf(path))))
  }
  for (const { file, text } of files) await writeFile(pathOf(file), staged(text), { mode: 0o600 })
  // The top comes last, because the user could swap anything below a folder that it can enter.
  const deepestFirst = [...own].filter((path) => path !== top).sort((a, b) => b.length - a.length)
  if (check.user) for (const path of deepestFirst) await chown(pathOf(path), check.user.uid, check.user.gid)

  return {
    check: { ...check, command: check.command.map(staged), cwd: pathOf(cwd) },
    pathOf,
    unstaged: (output) => output.split(top).join(''),
  }
}
