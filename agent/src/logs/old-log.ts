/** Log rotation for a program that an agent before 0.12.0 started, which writes to its log file directly. */

import { fstatSync, ftruncateSync, readSync, statSync } from 'node:fs'
import { type FileHandle, open, rename, rm } from 'node:fs/promises'
import { limits } from '../limits.js'

const CHUNK_BYTES = 1024 * 1024

/** Rotates the file once it uses `size` bytes of disk. The program keeps its descriptor. Rejects if lines were lost. */
export async function copyAndTruncate(file: string, size: number, keep: number): Promise<void> {
  const found = statSync(file, { throwIfNoEntry: false })
  if (!found || Math.min(found.size, found.blocks * 512) < size) return
  for (let age = keep; age <= limits.logsKeptMax; age++) await rm(`${file}.${age}`, { force: true })
  for (let age = keep - 1; age >= 1; age--) await rename(`${file}.${age}`, `${file}.${age + 1}`).catch(() => {})
  const log = await open(file, 'r+')
  let copy: FileHandle | undefined
  try {
    copy = await open(`${file}.1`, 'w', 0o600)
    await moveAll(log, copy, size + limits.logExcessBytes)
  } catch (error) {
    await log.truncate()
    throw error
  } finally {
    await Promise.all([log.close(), copy?.close()])
  }
}

/**
 * The offset at which the text begins. A program that opened /dev/stdout itself keeps its offset after a truncation,
 * which leaves a hole at the start of the file.
 */
export function textStartOf(descriptor: number): number {
  const { size, blocks } = fstatSync(descriptor)
  if (blocks * 512 >= size) return 0
  // It searches for the hole's end, because compression makes the block count unreliable.
  const byte = Buffer.alloc(1)
  let [start, text] = [0, size]
  while (start < text) {
    const middle = Math.floor((start + text) / 2)
    readSync(descriptor, byte, 0, 1, middle)
    if (byte[0] === 0) start = middle + 1
    else text = middle
  }
  return start
}

/** Copies up to the end of the file, then truncates it at once. Offsets are preserved. Rejects after `bytesMax`. */
async function moveAll(log: FileHandle, copy: FileHandle, bytesMax: number): Promise<void> {
  const buffer = Buffer.allocUnsafe(CHUNK_BYTES)
  const start = textStartOf(log.fd)
  for (let at = start; at - start < bytesMax; at += CHUNK_BYTES) {
    let [filled, read] = [0, 0]
    do {
      read = readSync(log.fd, buffer, filled, CHUNK_BYTES - filled, at + filled)
      filled += read
    } while (read > 0 && filled < CHUNK_BYTES)
    // The last read and the truncation are synchronous and adjacent, so the program has little time to write between.
    if (read === 0) ftruncateSync(log.fd)
    await copy.write(buffer, 0, filled, at)
    if (read === 0) return
  }
  throw new Error('the process writes faster than its log is rotated')
}
