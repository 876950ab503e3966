import { appendFileSync, closeSync, ftruncateSync, openSync, readSync, statSync } from 'node:fs'
import { type FileHandle, open, rename, rm } from 'node:fs/promises'
import { pathOf } from './allow-list.js'
import { limits } from './limits.js'
import type { LogPage, LogQuestion, Program } from './protocol.js'

const CHUNK_BYTES = 1024 * 1024
const NEWLINE = 10

/** A place in a log: in the file that is `age` rotations old. */
interface Place {
  readonly age: number
  readonly offset: number
}

/** The output of one name: `log`, and before it `log.1`, `log.2` and so on. The process writes to the file itself. */
export class Log {
  readonly #file: string
  #rotations = 0
  #isRotating = false
  /** Reads and rotations take turns. */
  #turn: Promise<unknown> = Promise.resolve()

  constructor(file: string) {
    this.#file = file
  }

  /** A descriptor for a process; the caller closes it. On a full disk the process runs without a log. */
  open(): number | undefined {
    try {
      return openSync(this.#file, 'a', 0o640)
    } catch {
      return undefined
    }
  }

  /** Adds a line of the agent's own. */
  note(line: string): void {
    try {
      appendFileSync(this.#file, `${new Date().toISOString()} keeper: ${line}\n`, { mode: 0o640 })
    } catch {
      // The disk is full.
    }
  }

  /** Rotates the file if it takes `size` bytes of the disk. Rejects when lines were lost. */
  async trim({ size = limits.logBytes, keep = limits.logsKept }: Program['logs'] = {}): Promise<void> {
    const found = statSync(this.#file, { throwIfNoEntry: false })
    if (!found || this.#isRotating || Math.min(found.size, found.blocks * 512) < size) return
    this.#isRotating = true
    await this.#inTurn(() => this.#rotate(size, keep)).finally(() => {
      this.#isRotating = false
    })
  }

  read({ lines, cursor }: Pick<LogQuestion, 'lines' | 'cursor'>): Promise<LogPage> {
    return this.#inTurn(async () => {
      const [rotations = 0, offset = 0] = cursor.split(':').map((part) => Number.parseInt(part, 10) || 0)
      // The count of rotations begins anew with each agent.
      const age = Math.min(Math.max(0, this.#rotations - rotations), limits.logsKeptMax)
      return this.#page(cursor === '' ? await this.#lastLines(lines) : { age, offset })
    })
  }

  #inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.#turn.then(work)
    this.#turn = result.catch(() => {})
    return result
  }

  #aged(age: number): string {
    return age === 0 ? this.#file : `${this.#file}.${age}`
  }

  /** The process keeps its descriptor, so the file is copied and truncated, not renamed. */
  async #rotate(size: number, keep: number): Promise<void> {
    for (let age = keep; age <= limits.logsKeptMax; age++) await rm(this.#aged(age), { force: true })
    for (let age = keep - 1; age >= 1; age--) await rename(this.#aged(age), this.#aged(age + 1)).catch(() => {})
    const log = await open(this.#file, 'r+')
    let copy: FileHandle | undefined
    try {
      copy = await open(this.#aged(1), 'w', 0o640)
      await moveAll(log, copy, size + limits.logExcessBytes)
    } catch (error) {
      await log.truncate()
      throw error
    } finally {
      this.#rotations++
      await Promise.all([log.close(), copy?.close()])
    }
  }

  async #page({ age, offset }: Place): Promise<LogPage> {
    const { start, end } = extentOf(this.#aged(age))
    const from = age === 0 && offset > end ? start : Math.max(start, offset)
    if (from >= end && age > 0) return this.#page({ age: age - 1, offset: 0 })
    const bytes = await readPart(this.#aged(age), from, Math.min(end, from + limits.logPageBytes))
    const next = from + bytes.length
    const base64 = bytes.toString('base64')
    return { base64, cursor: `${this.#rotations - age}:${next}`, more: age > 0 || next < end }
  }

  async #lastLines(lines: number): Promise<Place> {
    let left = lines
    for (let age = 0; ; age++) {
      const { start, end } = extentOf(this.#aged(age))
      if (age > 0 && end === 0) return { age, offset: 0 }
      for (let to = end; to > start; to -= limits.logPageBytes) {
        const from = Math.max(start, to - limits.logPageBytes)
        const bytes = await readPart(this.#aged(age), from, to)
        for (let at = bytes.length - 1; at >= 0; at--)
          if (bytes[at] === NEWLINE && left-- === 0) return { age, offset: from + at + 1 }
      }
    }
  }
}

/** A program that opened /dev/stdout itself writes on at its old offset after a truncation, which leaves a hole in front. */
function extentOf(file: string): { readonly start: number; readonly end: number } {
  const { size = 0, blocks = 0 } = statSync(file, { throwIfNoEntry: false }) ?? {}
  if (blocks * 512 >= size) return { start: 0, end: size }
  // The count of blocks does not say where the hole ends, because file systems may compress.
  const descriptor = openSync(file, 'r')
  const byte = Buffer.alloc(1)
  let [start, text] = [0, size]
  while (start < text) {
    const middle = Math.floor((start + text) / 2)
    readSync(descriptor, byte, 0, 1, middle)
    if (byte[0] === 0) start = middle + 1
    else text = middle
  }
  closeSync(descriptor)
  return { start, end: size }
}

async function readPart(file: string, from: number, to: number): Promise<Buffer> {
  if (to <= from) return Buffer.alloc(0)
  const handle = await open(file)
  const { buffer, bytesRead } = await handle
    .read(Buffer.alloc(to - from), 0, to - from, from)
    .finally(() => handle.close())
  return buffer.subarray(0, bytesRead)
}

/** Copies until nothing is new, then truncates at once. Offsets stay as they were. Rejects after `bytesMax`. */
async function moveAll(log: FileHandle, copy: FileHandle, bytesMax: number): Promise<void> {
  const buffer = Buffer.allocUnsafe(CHUNK_BYTES)
  const { start } = extentOf(pathOf(log))
  for (let at = start; at - start < bytesMax; at += CHUNK_BYTES) {
    let [filled, read] = [0, 0]
    do {
      read = readSync(log.fd, buffer, filled, CHUNK_BYTES - filled, at + filled)
      filled += read
    } while (read > 0 && filled < CHUNK_BYTES)
    if (read === 0) ftruncateSync(log.fd)
    await copy.write(buffer, 0, filled, at)
    if (read === 0) return
  }
  throw new Error('the process writes faster than its log is rotated')
}
