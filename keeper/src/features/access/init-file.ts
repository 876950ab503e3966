/** The file through which `keeper access init` gives a keeper the hash of an administrator token. */

import { randomBytes } from 'node:crypto'
import { chownSync, lstatSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { TOKEN_PREFIX } from '@keeper/proto/wire'
import { limits } from '../../base/limits.js'
import type { NewToken } from './tokens.js'

export const newToken = (): string => `${TOKEN_PREFIX}${randomBytes(32).toString('base64url')}`

export const initFile = (dataDir: string): string => join(dataDir, 'access-init')

/** Writes the file atomically. It gets the folder's owner, because root may run the command for another user. */
export function writeInitFile(dataDir: string, hash: string): void {
  const draft = `${initFile(dataDir)}.${hash.slice(0, 8)}`
  writeFileSync(draft, hash, { mode: 0o600, flag: 'wx' })
  const { uid, gid } = statSync(dataDir)
  if (process.getuid?.() === 0) chownSync(draft, uid, gid)
  renameSync(draft, initFile(dataDir))
}

/** Passes the file's token to `create`, then deletes the file. Rejects if another user may have written the file. */
export async function takeInitFile(
  dataDir: string,
  nowMs: number,
  create: (token: Omit<NewToken, 'author'>) => Promise<unknown>,
): Promise<void> {
  const file = initFile(dataDir)
  const stat = lstatSync(file, { throwIfNoEntry: false })
  if (!stat) return
  const owners = [process.getuid?.(), statSync(dataDir).uid]
  if (!stat.isFile() || (stat.mode & 0o077) !== 0 || !owners.includes(stat.uid))
    throw new Error(`${file} is ignored: expected a file of mode 600 that belongs to the keeper’s user`)
  const hash = readFileSync(file, 'utf8')
  const ttlMs = Math.round(limits.initTokenTtlMs - Math.max(0, nowMs - stat.mtimeMs))
  if (ttlMs > 0) await create({ name: `init-${hash.slice(0, 8)}`, hash, ttlMs, init: true })
  // Another command may have replaced it meanwhile.
  if (readFileSync(file, 'utf8') === hash) rmSync(file)
}
