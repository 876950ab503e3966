import { createHash } from 'node:crypto'
import { createWriteStream, existsSync } from 'node:fs'
import { type FileHandle, mkdir, open, readdir, rename, rm, stat, statfs, utimes } from 'node:fs/promises'
import { basename, join, resolve } from 'node:path'
import { pipeline } from 'node:stream/promises'
import type { ReadEntry } from 'tar'
import { type AllowList, openBelow, pathOf } from './allow-list.js'
import { reasonOf } from './errors.js'
import { limits } from './limits.js'
import { syncFile } from './platform.js'
import type { Artefact } from './protocol.js'

const isUrl = (from: string): boolean => /^[a-z]+:\/\//i.test(from)

/** `room-1.8.2.tar.gz` of a path or a URL. */
export const fileNameOf = ({ from }: Artefact): string => basename(isUrl(from) ? from.replace(/[?#].*/s, '') : from)

function folderNameOf(artefact: Artefact): string {
  const hash = createHash('sha256').update(`${artefact.from}\n${artefact.sha256}`).digest('hex')
  return `${fileNameOf(artefact)
    .replace(/[^\w.-]/g, '_')
    .slice(0, 80)}-${hash.slice(0, 16)}`
}

/** The artefacts of a host, each in a folder of its own. A folder appears whole, with its sum checked, or not at all. */
export class Artefacts {
  readonly #folder: string
  readonly #allowed: AllowList
  readonly #fetching = new Map<string, Promise<void>>()
  #pruning: Promise<void> = Promise.resolve()

  constructor(folder: string, allowed: AllowList) {
    this.#folder = folder
    this.#allowed = allowed
  }

  /** Resolves with the artefact's folder. Rejects with a reason for people. */
  async fetch(artefact: Artefact): Promise<string> {
    await this.#pruning
    const name = folderNameOf(artefact)
    const folder = join(this.#folder, name)
    if (!this.#fetching.has(name) && !existsSync(folder))
      this.#fetching.set(
        name,
        this.#install(artefact, folder).finally(() => this.#fetching.delete(name)),
      )
    await this.#fetching.get(name)
    return folder
  }

  /** Removes the artefacts that are not `used`, except those that were used last. Never rejects. */
  prune(used: readonly Artefact[]): Promise<void> {
    this.#pruning = this.#pruning.then(() => this.#prune(new Set(used.map(folderNameOf)))).catch(() => {})
    return this.#pruning
  }

  async #prune(used: ReadonlySet<string>): Promise<void> {
    if (this.#fetching.size > 0) return
    const spare: { path: string; usedMs: number }[] = []
    for (const name of await readdir(this.#folder)) {
      const path = join(this.#folder, name)
      if (used.has(name)) await utimes(path, new Date(), new Date())
      else if (name.endsWith('.part')) await remove(path)
      else spare.push({ path, usedMs: (await stat(path)).mtimeMs })
    }
    for (const { path } of spare.sort((a, b) => b.usedMs - a.usedMs).slice(limits.spareArtefacts)) {
      await rename(path, `${path}.part`)
      await remove(`${path}.part`)
    }
  }

  async #install(artefact: Artefact, folder: string): Promise<void> {
    const work = `${folder}.part`
    const [copy, unpacked] = [join(work, 'copy'), join(work, 'unpacked')]
    const name = fileNameOf(artefact)
    try {
      await remove(work)
      await mkdir(copy, { recursive: true })
      const room = await roomIn(work)
      const { sum, isFolder } = await this.#copy(artefact, copy, room)
      if (artefact.sha256 !== undefined && sum !== artefact.sha256.toLowerCase())
        throw new Error(`its sha256 is ${sum}, not ${artefact.sha256}`)
      const isArchive = !isFolder && /\.(?:tar|tar\.gz|tgz)$/i.test(name)
      if (isArchive) await unpack(join(copy, name), unpacked, room)
      await syncAll(isArchive ? unpacked : copy)
      await rename(isArchive ? unpacked : copy, folder)
    } catch (cause) {
      throw new Error(`artefact ${name}: ${reasonOf(cause)}`, { cause })
    } finally {
      await remove(work)
    }
  }

  async #copy(artefact: Artefact, to: string, room: Room): Promise<{ sum: string; isFolder: boolean }> {
    const file = join(to, fileNameOf(artefact))
    if (isUrl(artefact.from)) return { sum: await save(await download(artefact), file, 0o755, room), isFolder: false }
    const { folders } = this.#allowed
    const source = await openBelow(folders, resolve(folders[0], artefact.from))
    try {
      const found = await source.stat()
      if (found.isFile()) return { sum: await save(source.createReadStream(), file, 0o755, room), isFolder: false }
      if (!found.isDirectory()) throw new Error('it is neither a file nor a folder')
      return { sum: await this.#copyFolder(source, to, room), isFolder: true }
    } finally {
      await source.close()
    }
  }

  /** The sum of a folder is that of `sha256sum`'s lines for its files, in the order of their paths' bytes. */
  async #copyFolder(source: FileHandle, to: string, room: Room): Promise<string> {
    const sums: { path: Buffer; sum: string }[] = []
    const folders = ['.']
    for (const folder of folders)
      for (const entry of await readdir(`${pathOf(source)}/${folder}`, { withFileTypes: true })) {
        const path = `${folder}/${entry.name}`
        room(0, 1)
        if (entry.isDirectory()) {
          await mkdir(join(to, path))
          folders.push(path)
          continue
        }
        if (!entry.isFile()) throw noFile(path)
        const file = await openBelow(this.#allowed.folders, join(pathOf(source), path))
        const mode = modeOf((await file.stat()).mode)
        sums.push({ path: Buffer.from(path), sum: await save(file.createReadStream(), join(to, path), mode, room) })
      }
    const lines = sums.sort((a, b) => a.path.compare(b.path)).map(({ path, sum }) => `${sum}  ${path}\n`)
    return createHash('sha256').update(lines.join('')).digest('hex')
  }
}

const remove = (path: string): Promise<void> => rm(path, { recursive: true, force: true })

const noFile = (path: string): Error =>
  new Error(`${path} is a link or a special file: pack the artefact with tar --dereference --hard-dereference`)

/** Every user may read, only the agent may write, and nothing is setuid. */
const modeOf = (mode: number): number => (mode & 0o111 ? 0o755 : 0o644)

/** Counts what an artefact is about to take. Throws when that is too much. */
type Room = (bytes: number, files: number) => void

async function roomIn(folder: string): Promise<Room> {
  const { bavail, bsize } = await statfs(folder)
  const taken = { bytes: 0, files: 0 }
  return (bytes, files) => {
    taken.bytes += bytes + files * bsize
    taken.files += files
    if (taken.files > limits.artefactFilesMax) throw new Error(`it has more than ${limits.artefactFilesMax} files`)
    if (taken.bytes > limits.artefactBytesMax) throw new Error(`it takes more than ${limits.artefactBytesMax} bytes`)
    if (taken.bytes > bavail * bsize - limits.freeBytesMin) throw new Error('the disk is too full for it')
  }
}

async function download({ from, sha256 }: Artefact): Promise<AsyncIterable<Uint8Array>> {
  if (!from.startsWith('https://') || sha256 === undefined) throw new Error('a URL needs https and a sha256')
  const answer = await fetch(from, { signal: AbortSignal.timeout(limits.fetchMs) })
  if (answer.ok && answer.body) return answer.body
  await answer.body?.cancel()
  throw new Error(`the server answers ${answer.status}`)
}

/** Resolves with the SHA-256 of what it wrote. */
async function save(source: AsyncIterable<Uint8Array>, file: string, mode: number, room: Room): Promise<string> {
  const hash = createHash('sha256')
  async function* counted(): AsyncGenerator<Uint8Array> {
    for await (const chunk of source) {
      room(chunk.length, 0)
      hash.update(chunk)
      yield chunk
    }
  }
  await pipeline(counted, createWriteStream(file, { mode }))
  return hash.digest('hex')
}

async function unpack(file: string, to: string, room: Room): Promise<void> {
  const { extract } = await import('tar')
  let refusal: unknown
  const check = (entry: ReadEntry): void => {
    const { path, type, size, mode = 0 } = entry
    if (path.startsWith('/') || path.split('/').includes('..')) throw new Error(`${path} leaves the artefact's folder`)
    if (type !== 'File' && type !== 'OldFile' && type !== 'Directory') throw noFile(path)
    room(size, 1)
    entry.mode = type === 'Directory' ? 0o755 : modeOf(mode)
  }
  await mkdir(to)
  await extract({
    file,
    cwd: to,
    strict: true,
    preserveOwner: false,
    // An error that a filter throws would be uncaught.
    filter(_path, entry) {
      try {
        if (!refusal) check(entry as ReadEntry)
      } catch (error) {
        refusal = error
      }
      return !refusal
    },
  }).catch((error: unknown) => {
    refusal ??= error
  })
  if (refusal) throw refusal
}

/** After a loss of power, a folder under its final name must not have empty files. */
async function syncAll(folder: string): Promise<void> {
  const paths = await readdir(folder, { recursive: true })
  const syncing = async (): Promise<void> => {
    for (let path = paths.pop(); path !== undefined; path = paths.pop()) {
      const handle = await open(join(folder, path))
      await syncFile(handle).finally(() => handle.close())
    }
  }
  await Promise.all([syncing(), syncing()])
}
