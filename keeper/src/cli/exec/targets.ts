import { randomBytes } from 'node:crypto'
import { constants, type Stats } from 'node:fs'
import {
  type FileHandle,
  lstat,
  mkdir,
  open,
  readdir,
  readlink,
  realpath,
  rename,
  rm,
  stat,
  unlink,
  writeFile,
} from 'node:fs/promises'
import { basename, dirname, extname, join, resolve } from 'node:path'
import { lockFile, RENDERED_BY_OTHERS, type Rendering } from '@keeper/agent/programs'
import type { HostLock } from '@keeper/sdk/host-lock'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { syncFile } from '../../base/platform.js'
import { readInput } from '../../base/read-input.js'
import type { RenderTarget } from '../../compiler/types.js'

/**
 * Parses `--render` values: `push/room=/run/room.json`, `push/room#/redis=/run/redis.env`. Throws E_INVALID_ARGUMENT.
 */
export function parseTargets(given: readonly string[]): RenderTarget[] {
  const targets = given.map(parseTarget)
  const twice = targets.find((one, at) => targets.findIndex(({ file }) => file === one.file) !== at)
  if (twice) throw invalidArgument(`--render: ${twice.file} is given twice`)
  return targets
}

function parseTarget(text: string): RenderTarget {
  const at = text.indexOf('=')
  const [what, file] = [text.slice(0, at), text.slice(at + 1)]
  const [name = '', pointer = ''] = what.split(/#(.*)/s, 2)
  if (at < 1 || name === '' || file === '' || (pointer !== '' && !pointer.startsWith('/')))
    throw invalidArgument(`--render: expected NAME=FILE or NAME#/pointer=FILE, got "${text}"`)
  return { name, pointer, file: resolve(file) }
}

/**
 * Before the command starts: locks each file, tries a write in its folder, and removes old drafts.
 * Returns the locks. Throws E_RENDER_TARGET.
 */
export async function claimTargets(targets: readonly RenderTarget[]): Promise<HostLock[]> {
  const locks: HostLock[] = []
  for (const { file } of targets) {
    try {
      const { path } = await resolveLinks(file)
      const lock = await lockFile(path)
      if (!lock) throw new Error(RENDERED_BY_OTHERS)
      locks.push(lock)
      for (const one of new Set([file, path])) await removeOrphansBeside(one)
      const probe = temporaryBeside(path)
      await (await open(probe, 'wx', 0o600)).close()
      await unlink(probe)
    } catch (cause) {
      for (const lock of locks) lock.close()
      throw writeError(file, cause)
    }
  }
  return locks
}

/** New content that has been written to a temporary file next to its destination. */
interface Prepared {
  readonly path: string
  readonly temporary: string
  readonly text: string
  readonly mode: number
  /** Overwrite the file, because a rename would change its owner or break its hard links. */
  readonly inPlace: boolean
}

/**
 * Replaces each file by rename, so that a reader sees the old text or the new text. All files are written before the
 * first is renamed, so that a full disk changes none. `mode` applies to new files; existing files keep mode, owner and
 * links. By default only the owner can read a file with secrets, and no mode lets every user read it.
 */
export async function writeAll(renderings: readonly Rendering[], mode: number): Promise<void> {
  const prepared: Prepared[] = []
  try {
    for (const rendering of renderings) prepared.push(await prepare(rendering, mode).catch(failed(rendering.file)))
    for (const one of prepared) await replace(one).catch(failed(one.path))
  } finally {
    await Promise.all(prepared.map(({ temporary }) => rm(temporary, { force: true })))
  }
}

/**
 * Writes the text to a private temporary file next to its destination, and removes it after `use`. Throws
 * E_RENDER_TARGET.
 */
export async function withDraft<Result>(
  { file, text }: Rendering,
  use: (draft: string) => Promise<Result>,
): Promise<Result> {
  // A check command may detect the format from the extension.
  const draft = `${temporaryBeside(file)}${extname(file)}`
  try {
    await writeFile(draft, text, { flag: 'wx', mode: 0o600 }).catch(failed(file))
    return await use(draft)
  } finally {
    await rm(draft, { force: true })
  }
}

/** Makes a private folder beside the first target, where writing is known to work, and removes it after `use`. */
export async function withFolder<Result>(
  targets: readonly RenderTarget[],
  use: (folder: string) => Promise<Result>,
): Promise<Result> {
  const file = targets[0]?.file ?? ''
  const folder = temporaryBeside(file)
  await mkdir(folder, 0o700).catch(failed(file))
  return await use(folder).finally(() => rm(folder, { recursive: true, force: true }))
}

/** Default mode of a new file. */
export const defaultMode = 0o644
const FOR_OTHERS = 0o007

async function prepare({ file, text, isSecret = false }: Rendering, newMode: number): Promise<Prepared> {
  const { path, old } = await resolveLinks(file)
  const usual = old ? old.mode & 0o7777 : newMode
  // A file that all may read loses its group's access too, because nobody chose that group for a secret.
  const mode = isSecret && usual & FOR_OTHERS ? usual & (newMode === defaultMode ? 0o700 : newMode & 0o770) : usual
  const temporary = temporaryBeside(path)
  await using handle = await open(temporary, 'wx', 0o600)
  try {
    await handle.writeFile(text)
    const inPlace = old !== undefined && (!(await copyOwner(handle, old)) || old.nlink > 1)
    // The umask may have cleared bits of the mode.
    await handle.chmod(mode)
    await syncFile(handle)
    return { path, temporary, text, mode, inPlace }
  } catch (error) {
    await rm(temporary, { force: true })
    throw error
  }
}

/** Gives a file the old file's owner and group. If that is not allowed, it tries the group alone and returns false. */
async function copyOwner(handle: FileHandle, { uid, gid }: Stats): Promise<boolean> {
  try {
    await handle.chown(uid, gid)
    return true
  } catch {
    await handle.chown(-1, gid).catch(() => {})
    return false
  }
}

/**
 * Renames or overwrites, and falls back on the other method: a file may be read-only, or bind-mounted into a container.
 */
function replace(prepared: Prepared): Promise<void> {
  const move = (): Promise<void> => rename(prepared.temporary, prepared.path)
  if (prepared.inPlace) return overwrite(prepared).catch(move)
  return move().catch((error) => (error.code === 'EBUSY' ? overwrite(prepared) : Promise.reject(error)))
}

async function overwrite({ path, text, mode }: Prepared): Promise<void> {
  await using handle = await open(path, constants.O_WRONLY | constants.O_NOFOLLOW)
  if (((await handle.stat()).mode & 0o7777) !== mode) await handle.chmod(mode)
  await handle.writeFile(text)
  await handle.truncate(Buffer.byteLength(text))
  await syncFile(handle)
}

/** Linux's limit on nested symlinks. */
const linksMax = 40

/** Resolves the symlinks of `file`. The destination need not exist. Rejects if it cannot be written safely. */
async function resolveLinks(
  file: string,
  links: readonly Stats[] = [],
): Promise<{ path: string; old: Stats | undefined }> {
  const folder = await realpath(dirname(file))
  const path = join(folder, basename(file))
  const old = await lstat(path).catch(() => undefined)
  if (links.length > linksMax) throw new Error('its links form a loop')
  if (old?.isSymbolicLink()) return resolveLinks(resolve(folder, await readlink(path)), [...links, old])
  if (old && !old.isFile()) throw new Error(old.isDirectory() ? 'it is a folder' : 'it is not a regular file')
  // Each link must belong to root, this user or the destination's owner. Otherwise a service could point its link at
  // any file, and root would overwrite that file.
  const trusted = [0, process.geteuid?.(), (old ?? (await stat(folder))).uid]
  if (links.some(({ uid }) => !trusted.includes(uid)))
    throw new Error(`it is a link of a user who does not own ${path}: name that file itself`)
  return { path, old }
}

/** Undefined for a file that is missing or cannot be read. */
export const readTarget = (file: string): Promise<string | undefined> =>
  readInput(file, limits.listedCharsMax).then(String, () => undefined)

const temporaryPrefixOf = (file: string): string => `.${basename(file).slice(0, 100)}.keeper-`

const temporaryBeside = (file: string): string =>
  join(dirname(file), `${temporaryPrefixOf(file)}${process.pid}-${randomBytes(6).toString('hex')}`)

/** Removes the drafts of a killed `keeper exec`, which may hold secrets. In a container it had the pid of this one. */
async function removeOrphansBeside(file: string): Promise<void> {
  const prefix = temporaryPrefixOf(file)
  for (const name of await readdir(dirname(file)).catch(() => [])) {
    const pid = name.startsWith(prefix) ? Number.parseInt(name.slice(prefix.length), 10) : Number.NaN
    if (pid === process.pid || (pid > 0 && !isRunning(pid)))
      await rm(join(dirname(file), name), { recursive: true, force: true }).catch(() => {})
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ESRCH'
  }
}

function writeError(file: string, cause: unknown): KeeperError {
  const { code = '', message } = cause as NodeJS.ErrnoException
  return new KeeperError('E_RENDER_TARGET', `cannot write ${file}: ${reasons[code] ?? message}`, { file }, { cause })
}

const failed = (file: string) => (cause: unknown) => Promise.reject(writeError(file, cause))

const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'its folder does not exist',
  ENOTDIR: 'its folder is a file',
  EACCES: 'no permission to write in its folder',
  EPERM: 'no permission to write in its folder',
  EROFS: 'its folder is on a read-only file system',
  ENOSPC: 'the disk is full',
}
