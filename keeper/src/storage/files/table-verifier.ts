import { closeSync, fstatSync, openSync, read } from 'node:fs'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { attempt, ignoring } from '../../base/attempt.js'
import { guarded } from './disk-errors.js'
import { liveTables, tableDamage } from './level-format.js'

/**
 * Verifies a database's tables before LevelDB opens them. LevelDB trusts what it reads, and damage can abort the
 * process with an assertion, at startup or in a background compaction.
 */
export class TableVerifier {
  /** Paths of verified tables. A table never changes once it is written. */
  readonly #verified = new Set<string>()

  /** Call when the database is recreated, because table names are then reused. */
  forget(): void {
    this.#verified.clear()
  }

  /** Describes the first damaged table; undefined if all are intact or there is no database. */
  async damage(folder: string): Promise<string | undefined> {
    const paths = (await tablesOf(folder)).map((name) => join(folder, name)).filter((path) => !this.#verified.has(path))
    const buffers = [new TableBuffer(), new TableBuffer()]
    // Verify one table while the next is read.
    let next = buffers[0]?.read(paths[0])
    for (const [at, path] of paths.entries()) {
      const table = await next
      next = buffers[(at + 1) % 2]?.read(paths[at + 1])
      const damage = table && tableDamage(table)
      if (damage !== undefined) {
        await next
        return `table ${path} is damaged: ${damage}`
      }
      this.#verified.add(path)
    }
    return undefined
  }
}

/** A reusable read buffer, because the tables may total hundreds of megabytes. */
class TableBuffer {
  #bytes = Buffer.alloc(0)

  /** Reads a table. The bytes are valid until the next call. Undefined for a missing file, which LevelDB reports. */
  read(path: string | undefined): Promise<Buffer | undefined> {
    const reading = path === undefined ? Promise.resolve(undefined) : guarded(`read ${path}`, () => this.#read(path))
    // The read may fail before the caller awaits it.
    reading.catch(() => {})
    return reading
  }

  /** Reads the file. It opens synchronously, so that the read starts before this thread computes checksums. */
  async #read(path: string): Promise<Buffer | undefined> {
    const file = attempt(() => openSync(path, 'r'), 'ENOENT')
    if (file === undefined) return undefined
    try {
      const { size } = fstatSync(file)
      if (this.#bytes.length < size) this.#bytes = Buffer.allocUnsafeSlow(size)
      let end = 0
      for (let count = 1; count > 0 && end < size; end += count)
        count = (await readInto(file, this.#bytes, end, size - end, end)).bytesRead
      return this.#bytes.subarray(0, end)
    } finally {
      closeSync(file)
    }
  }
}

const readInto = promisify(read)

/**
 * The tables that the manifest lists. A crash may leave others half written, which LevelDB deletes unread. A
 * missing or malformed manifest is left to LevelDB, which reports it as an error.
 */
async function tablesOf(folder: string): Promise<string[]> {
  const names = await readdir(folder).catch(() => [])
  const current = await readFile(join(folder, 'CURRENT'), 'utf8').catch(() => '')
  const manifest = names.find((name) => name.startsWith('MANIFEST-') && name === current.trim())
  if (manifest === undefined) return []
  const live = await readFile(join(folder, manifest)).then(liveTables).catch(ignoring('E_CORRUPT'))
  return names.filter((name) => /^\d+\.(?:ldb|sst)$/.test(name) && live?.has(Number.parseInt(name, 10)))
}
