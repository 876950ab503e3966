import { randomBytes } from 'node:crypto'
import { lstatSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { readCredentialFile } from '@keeper/proto/wire'
import { cannot, invalidArgument } from '../../base/errors.js'

/** File contents by path, relative to the folder. */
export type Files = Record<string, string>

const modeOf = (path: string): number => (path.endsWith('.key') ? 0o600 : path.endsWith('.sh') ? 0o755 : 0o644)

export const exists = (folder: string, path: string): boolean =>
  orCannot(`read ${folder}`, () => lstatSync(join(folder, path), { throwIfNoEntry: false })) !== undefined

/** Throws E_INVALID_ARGUMENT. */
export const readFile = (folder: string, path: string): string =>
  orCannot(`read ${join(folder, path)}`, () => readCredentialFile(join(folder, path)).toString())

/**
 * Writes all files under temporary names, then renames them, so that a full disk changes nothing. Only the owner can
 * enter the new folders. Throws E_INVALID_ARGUMENT, also if a file of `created` exists.
 */
export function writeFiles(folder: string, created: Files, replaced: Files = {}): void {
  const existing = Object.keys(created).find((path) => exists(folder, path))
  if (existing !== undefined)
    throw invalidArgument(`${join(folder, existing)} exists, so nothing was written: move it away`)
  const files = Object.entries({ ...created, ...replaced }).map(([path, text]) => [join(folder, path), text] as const)
  const ending = `.${randomBytes(4).toString('hex')}`
  const drafts: string[] = []
  orCannot(`write to ${folder}`, () => {
    try {
      for (const [path, text] of files) {
        mkdirSync(dirname(path), { recursive: true, mode: 0o700 })
        drafts.push(path + ending)
        writeFileSync(path + ending, text, { mode: modeOf(path), flag: 'wx', flush: true })
      }
      for (const [path] of files) renameSync(path + ending, path)
    } finally {
      for (const draft of drafts) rmSync(draft, { force: true })
    }
  })
}

function orCannot<T>(what: string, act: () => T): T {
  try {
    return act()
  } catch (cause) {
    throw cannot(what, cause)
  }
}
