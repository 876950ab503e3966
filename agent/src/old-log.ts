/** A program that an agent before 0.6.0 started writes to its log file itself, until its next start. */

import { fstatSync, ftruncateSync, readSync, statSync } from 'node:fs'
import { type FileHandle, open, rename, rm } from 'node:fs/promises'
import { limits } from './limits.js'

const CHUNK_BYTES = 1024 * 1024

/** Rotates the file if it takes `size` bytes of the disk. The program keeps its descriptor. Rejects when lines were lost. */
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

/** A program that opened /dev/stdout itself writes on at its old offset after a truncation, which leaves a hole in front. */
export function textStartOf(descriptor: number): number {
  const { size, blocks } = fstatSync(descriptor)
  if (blocks * 512 >= size) return 0
  // The count of blocks does not say where the hole ends, because file systems may compress.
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

/** Copies until nothing is new, then truncates at once. Offsets stay as they were. Rejects after `bytesMax`. */
async function moveAll(log: FileHandle, copy: FileHandle, bytesMax: number): Promise<void> {
  const buffer = Buffer.allocUnsafe(CHUNK_BYTES)
  const start = textStartOf(log.fd)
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
