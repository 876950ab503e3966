/**
 * Reads a log while the relay (the script in log.ts that writes it) rotates its files. A cursor refers to a file by
 * its identity and not by its name, so it stays valid across rotations and agent restarts.
 */

import { type BigIntStats, fstatSync, readSync, statSync } from 'node:fs'
import type { Plain } from '@keeper/proto/wire'
import { codeOf } from '../errors.js'
import { limits } from '../limits.js'
import { openFile } from '../platform.js'
import type { LogQuestion } from '../protocol.js'
import { type Mask, withoutFillers } from '../secrets/mask.js'

const NEWLINE = 10

export type PageQuestion = Pick<LogQuestion, 'lines' | 'cursor'>

export interface LogFile {
  readonly file: string
  readonly id: string
  readonly size: number
}

/** Identifies a file. It includes the birth time, because a new file often reuses the inode of a deleted one. */
export const idOf = ({ ino, birthtimeNs }: BigIntStats): string => `${ino.toString(36)}-${birthtimeNs.toString(36)}`

/** A rotation renamed a file during the read, which must then start again. */
class Renamed extends Error {}

export function readLog(file: string, question: PageQuestion): Plain.AgentLogPage {
  for (let attempt = 1; ; attempt++) {
    try {
      const parts = partsOf(file)
      // Two rotations during one listing could mix up the order.
      if (partsOf(file).some(({ id }, at) => id !== parts[at]?.id)) throw new Renamed()
      return pageOf(parts, question)
    } catch (error) {
      if (!(error instanceof Renamed) && codeOf(error) !== 'ENOENT') throw error
      if (attempt === limits.logReadAttempts) return { text: Buffer.alloc(0), cursor: question.cursor, more: true }
    }
  }
}

/** The files of a log, newest first. A rotation moves files to higher numbers, so this order misses none. */
export function partsOf(log: string): LogFile[] {
  const parts = new Map<string, LogFile>()
  // One number may be missing while a rotation renames the files. Two missing in a row end the list.
  for (let age = 0, gaps = 0; gaps < 2 && age <= limits.logsKeptMax; age++) {
    const file = age === 0 ? log : `${log}.${age}`
    const stats = statSync(file, { bigint: true, throwIfNoEntry: false })
    gaps = stats ? 0 : gaps + 1
    if (stats) parts.set(idOf(stats), { file, id: idOf(stats), size: Number(stats.size) })
  }
  return [...parts.values()]
}

/** Reads one page. A cursor is `file id:offset`. `age` is an index into `parts`: 0 is the newest file. */
function pageOf(parts: readonly LogFile[], { lines, cursor }: PageQuestion): Plain.AgentLogPage {
  let [age, offset] = cursor === '' ? lastLines(parts, lines) : positionOf(parts, cursor)
  while (age > 0 && offset >= (parts[age]?.size ?? 0)) [age, offset] = [age - 1, 0]
  const part = parts[age]
  // There is no file yet. No file has the id `-`, so the next read starts with the oldest one.
  if (!part) return { text: Buffer.alloc(0), cursor: '-:0', more: false }
  const { bytes, from } = readPart(part, offset, Math.min(part.size, offset + limits.logPageBytes))
  const next = from + bytes.length
  return { text: withoutFillers(bytes), cursor: `${part.id}:${next}`, more: age > 0 || next < part.size }
}

/** Resolves a cursor. If its file is gone, reading continues with the oldest file. */
function positionOf(parts: readonly LogFile[], cursor: string): [age: number, offset: number] {
  const [id = '', text = ''] = cursor.split(':')
  const offset = Math.max(0, Number.parseInt(text, 10) || 0)
  const age = parts.findIndex((part) => part.id === id)
  if (age < 0) return [parts.length - 1, 0]
  // An offset beyond the end means that the file was truncated.
  return [age, offset > (parts[age]?.size ?? 0) ? 0 : offset]
}

function* pagesFromEnd(parts: readonly LogFile[]): Generator<{ age: number; from: number; bytes: Buffer }> {
  for (const [age, part] of parts.entries())
    for (let to = part.size; to > 0; to -= limits.logPageBytes) {
      const { bytes, from } = readPart(part, Math.max(0, to - limits.logPageBytes), to)
      if (bytes.length === 0) break
      yield { age, from, bytes }
    }
}

function* newlinesFromEnd(bytes: Buffer): Generator<number> {
  for (let at = bytes.lastIndexOf(NEWLINE); at >= 0; at = at === 0 ? -1 : bytes.lastIndexOf(NEWLINE, at - 1)) yield at
}

function lastLines(parts: readonly LogFile[], lines: number): [age: number, offset: number] {
  let left = lines
  for (const { age, from, bytes } of pagesFromEnd(parts))
    for (const at of newlinesFromEnd(bytes)) if (left-- === 0) return [age, from + at + 1]
  return [parts.length - 1, 0]
}

/** The last lines after the marker `start`, masked and then truncated. A long line keeps its beginning and end. */
export function readTail(file: string, start: string, mask: Mask | undefined): string {
  const pages: Buffer[] = []
  let [newlines, size] = [0, 0]
  for (const { bytes } of pagesFromEnd(partsOf(file))) {
    pages.unshift(bytes)
    newlines += [...newlinesFromEnd(bytes)].length
    size += bytes.length
    if (newlines > limits.exitLines || size >= limits.exitSearchBytes || bytes.includes(start)) break
  }
  const all = Buffer.concat(pages)
  const at = all.lastIndexOf(start)
  const own = withoutFillers(at < 0 ? all : all.subarray(at + start.length))
  const page = mask?.page(own, at < 0)
  const text = page ? `${page.shown}${mask?.text(page.held.toString())}` : own.toString()
  const half = limits.exitLineChars / 2
  const cut = (line: string): string =>
    line.length <= limits.exitLineChars
      ? line
      : `${line.slice(0, half)}… [${line.length - 2 * half} characters] …${line.slice(-half)}`
  const lines = text.trimEnd().split(/\r?\n/).slice(-limits.exitLines).map(cut)
  while (lines.join('\n').length > limits.exitLogChars) lines.shift()
  // The copy replaces split surrogate pairs, and does not keep the long original string in memory.
  return Buffer.from(lines.join('\n')).toString()
}

/** Reads a byte range. It starts after `wanted` if the file begins with a hole. */
function readPart({ file, id }: LogFile, wanted: number, to: number): { bytes: Buffer; from: number } {
  using opened = openFile(file, 'r')
  if (idOf(fstatSync(opened.fd, { bigint: true })) !== id) throw new Renamed()
  const from = Math.max(wanted, textStartOf(opened.fd))
  const bytes = Buffer.alloc(Math.max(0, to - from))
  return { bytes: bytes.subarray(0, readSync(opened.fd, bytes, 0, bytes.length, from)), from }
}

/** The offset at which the text begins. A file that was truncated under its writer begins with a hole. */
function textStartOf(descriptor: number): number {
  const { size, blocks } = fstatSync(descriptor)
  if (blocks * 512 >= size) return 0
  // It searches for the hole's end, because compression makes the block count unreliable.
  const byte = Buffer.alloc(1)
  let start = 0
  for (let text = size; start < text;) {
    const middle = Math.floor((start + text) / 2)
    readSync(descriptor, byte, 0, 1, middle)
    if (byte[0] === 0) start = middle + 1
    else text = middle
  }
  return start
}
