import { buffer } from 'node:stream/consumers'
import { type Entry, fromBufferPromise, getFileNameLowLevel, type ZipFile } from 'yauzl'
import { KeeperError } from '../../base/errors.js'

/** A file of an archive, or of a folder. */
export interface ArchivedFile {
  readonly path: string
  /** Rejects with E_INVALID_ARGUMENT if the file is damaged or larger than its declared size. */
  read(): Promise<Buffer>
}

const UTF8_FLAG = 0x800

/** The files of a ZIP archive. Rejects with E_INVALID_ARGUMENT. */
export async function readZip(bytes: Buffer, fileBytesMax: number): Promise<ArchivedFile[]> {
  const files: ArchivedFile[] = []
  try {
    // The library would refuse the whole archive for one odd name, and read names without the flag as CP437.
    const zip = await fromBufferPromise(bytes, { decodeStrings: false })
    for await (const entry of zip.eachEntry()) {
      const path = getFileNameLowLevel(UTF8_FLAG, entry.fileNameRaw, entry.extraFields, false)
      if (!path.endsWith('/')) files.push({ path, read: () => contentOf(zip, path, entry, fileBytesMax) })
    }
  } catch (cause) {
    throw damaged('its directory cannot be read', cause)
  }
  return files
}

async function contentOf(zip: ZipFile, path: string, entry: Entry, fileBytesMax: number): Promise<Buffer> {
  const { uncompressedSize: size, compressionMethod: method } = entry
  if (size > fileBytesMax) throw damaged(`${path} has ${size} bytes, at most ${fileBytesMax} are read`)
  if (entry.isEncrypted()) throw damaged(`${path} is encrypted`)
  if (!entry.canDecodeFileData())
    throw damaged(`${path} is compressed by method ${method}; only store and deflate are supported`)
  try {
    // The stream fails when it inflates to more than the entry says.
    return await buffer(await zip.openReadStreamPromise(entry))
  } catch (cause) {
    throw damaged(`${path} cannot be read`, cause)
  }
}

const damaged = (why: string, cause?: unknown): KeeperError =>
  new KeeperError('E_INVALID_ARGUMENT', `the archive: ${why}`, {}, { cause })
