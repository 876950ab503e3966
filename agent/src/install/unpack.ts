/** Unpacks tar and zip archives. Each is measured first, so that an oversized one never reaches the disk. */

import { isUtf8 } from 'node:buffer'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, createReadStream, openSync, statSync } from 'node:fs'
import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { crc32, createGunzip } from 'node:zlib'
import { type EntryData, type ParseEvent, Parser } from 'tar'
import { type Entry, fromRandomAccessReaderPromise, getFileNameLowLevel } from 'yauzl'
import { codeOf, reasonOf } from '../errors.js'
import { limits } from '../limits.js'
import type { User } from '../permissions/allow-list.js'
import { idsOf } from '../permissions/as-user.js'
import { type Format, isTarHeader, TAR_BLOCK_BYTES } from './formats.js'
import { type FileWriter, specialFile, type UnpackFolder } from './tree.js'
import { ZipReader } from './zip-reader.js'

export interface Archive {
  readonly file: string
  readonly format: Format
  /** Programs that decompress run as this user. */
  readonly user: User
}

/** Unpacks into `tree`. Resolves false for a compressed file without a tar archive. Its errors are for people. */
export async function unpack(archive: Archive, tree: UnpackFolder): Promise<boolean> {
  const { format, file } = archive
  if (format === '7z' || format === 'rar') throw new Error(`it is a ${format} archive: pack it with tar or zip`)
  if (format === 'zip') return unzip(file, tree).then(() => true)
  if (!(await holdsTar(archive))) return false
  const total = { bytes: 0, files: 0 }
  await readTar(archive, ({ size }) => {
    total.bytes += size
    tree.budget.expect(total.bytes, ++total.files)
    return undefined
  })
  await readTar(archive, (entry) => addEntry(entry, tree))
  return true
}

const damaged = (cause: unknown): Error =>
  new Error(`the archive is damaged or cut short: ${reasonOf(cause)}`, { cause })

async function* decompressed({ file, format, user }: Archive): AsyncGenerator<Buffer> {
  if (format === 'tar' || format === 'gzip') {
    const bytes = createReadStream(file, { highWaterMark: limits.unpackBytes })
    const plain = format === 'tar' ? bytes : bytes.pipe(createGunzip({ chunkSize: limits.unpackBytes }))
    bytes.on('error', (error) => plain.destroy(error))
    try {
      return yield* plain
    } catch (cause) {
      throw damaged(cause)
    } finally {
      bytes.destroy()
    }
  }
  // The host's program of that name decompresses, as it does for tar.
  const input = openSync(file, 'r')
  const child = spawn(format, ['-dc'], {
    stdio: [input, 'pipe', 'pipe'],
    env: { PATH: process.env.PATH },
    ...idsOf(user),
  })
  closeSync(input)
  await once(child, 'spawn').catch((cause: unknown) => {
    throw ['ENOENT', 'EACCES'].includes(codeOf(cause))
      ? new Error(`it is compressed by ${format}, which is not in the agent's PATH: install it, or use gzip`)
      : cause
  })
  const ended = Promise.all([once(child, 'close'), child.stderr && text(child.stderr)])
  try {
    if (child.stdout) yield* child.stdout
    const [[code], stderr] = await ended
    if (code !== 0) throw damaged(stderr?.trim().split('\n')[0] || `${format} failed`)
  } finally {
    child.kill('SIGKILL')
  }
}

async function holdsTar(archive: Archive): Promise<boolean> {
  let head = Buffer.alloc(0)
  for await (const chunk of decompressed(archive)) {
    head = Buffer.concat([head, chunk])
    if (head.length >= TAR_BLOCK_BYTES) break
  }
  return isTarHeader(head)
}

/** Calls `take` for each entry, and gives the entry's body to the writer that it returns. */
async function readTar(archive: Archive, take: (entry: EntryData) => FileWriter | undefined): Promise<void> {
  const parser = new Parser({ strict: true })
  let file: FileWriter | undefined
  let [bytes, isOver] = [0, false]
  const parse = (): void => {
    for (let event = nextOf(parser); event; event = nextOf(parser)) {
      if (event.type === 'body') file?.write(event.data)
      else if (event.type === 'entryEnd') file?.end()
      else if (event.type === 'end') isOver = true
      else if (event.entry.type !== 'TapeVolumeHeader') file = take(supported(event.entry))
    }
  }
  // Reads past the last entry, because the compression's checksum is at the end.
  for await (const chunk of decompressed(archive)) {
    bytes += chunk.length
    if (bytes > limits.artefactBytesMax) throw new Error(`it takes more than ${limits.artefactBytesMax} bytes`)
    parser.push(chunk)
    parse()
  }
  if (!isOver && bytes % TAR_BLOCK_BYTES !== 0) throw damaged('it ends within a block')
  parser.end()
  parse()
}

function nextOf(parser: Parser): ParseEvent | undefined {
  try {
    return parser.next()
  } catch (cause) {
    throw damaged(cause)
  }
}

function supported(entry: EntryData): EntryData {
  const { path, type, ignore } = entry
  if (type === 'SparseFile') throw new Error(`${path} is a sparse file: pack it without --sparse`)
  if (ignore) throw new Error(`${path} is a tar entry of the type ${type}`)
  return entry
}

function addEntry(
  { path, type, linkpath = '', mode = 0, mtime }: EntryData,
  tree: UnpackFolder,
): FileWriter | undefined {
  if (type === 'File' || type === 'OldFile' || type === 'ContiguousFile') return tree.file(path, { mode, mtime })
  if (type === 'Directory' || type === 'GNUDumpDir') tree.folder(path)
  else if (type === 'SymbolicLink') tree.link(path, linkpath)
  else if (type === 'Link') tree.hardLink(path, linkpath)
  else throw specialFile(path)
  return undefined
}

const UTF8_FLAG = 0x800
const [TYPE_BITS, TYPE_FILE, TYPE_FOLDER, TYPE_LINK] = [0o170000, 0o100000, 0o040000, 0o120000]
/** The zip codes of the systems that put a Unix mode into an entry: Unix and macOS. */
const unixMakers: readonly number[] = [3, 19]

type ReadEntry = () => ReturnType<ZipReader['chunksOf']>

async function unzip(file: string, tree: UnpackFolder): Promise<void> {
  const refuse = (cause: unknown): Promise<never> => Promise.reject(damaged(cause))
  using reader = new ZipReader(file)
  const options = { decodeStrings: false, autoClose: false }
  const zip = await fromRandomAccessReaderPromise(reader, statSync(file).size, options).catch(refuse)
  tree.budget.expect(0, zip.entryCount)
  const entries: Entry[] = await Readable.from(zip.eachEntry()).toArray().catch(refuse)
  const bytes = entries.reduce((sum, { uncompressedSize }) => sum + uncompressedSize, 0)
  tree.budget.expect(bytes, entries.length)
  for (const entry of entries) await addZipEntry(entry, () => reader.chunksOf(zip, entry), tree)
}

async function addZipEntry(entry: Entry, read: ReadEntry, tree: UnpackFolder): Promise<void> {
  // Info-ZIP and macOS write UTF-8 names without setting the flag.
  const flags = isUtf8(entry.fileNameRaw) ? UTF8_FLAG : 0
  const path = getFileNameLowLevel(flags, entry.fileNameRaw, entry.extraFields, false)
  // An archive from Windows does not say which files are programs.
  const mode = (unixMakers.includes(entry.versionMadeBy >> 8) && entry.externalFileAttributes >>> 16) || 0o755
  const type = mode & TYPE_BITS
  if (path.endsWith('/') || type === TYPE_FOLDER) return tree.folder(path)
  if (entry.isEncrypted()) throw new Error(`${path} is encrypted: pack it without a password`)
  if (!entry.canDecodeFileData())
    throw new Error(`${path} is compressed by zip's method ${entry.compressionMethod}: pack it with deflate`)
  if (type === TYPE_LINK)
    // An oversized target is not read. `link` refuses the '' that replaces it.
    return tree.link(path, entry.uncompressedSize > limits.linkCharsMax ? '' : await text(contentOf(entry, read, path)))
  // Type 0 means that the entry states no type, and it counts as a file.
  if (type !== TYPE_FILE && type !== 0) throw specialFile(path)
  const file = tree.file(path, { mode, mtime: entry.getLastModDate() })
  for await (const chunk of contentOf(entry, read, path)) file.write(chunk)
  file.end()
}

/** Streams a zip entry and verifies its checksum, because the library checks only the size. */
async function* contentOf(entry: Entry, read: ReadEntry, path: string): AsyncGenerator<Buffer> {
  let sum = 0
  try {
    for await (const chunk of await read()) {
      sum = crc32(chunk, sum)
      yield chunk
    }
  } catch (cause) {
    throw damaged(`${path}: ${reasonOf(cause)}`)
  }
  if (sum !== entry.crc32) throw damaged(`${path} has a wrong checksum`)
}
