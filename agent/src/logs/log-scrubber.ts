/**
 * Overwrites secrets in the files of a log. The relay (the script in log.ts that writes them) cannot mask them, because
 * it outlives the agent and must know no secret. Files keep their size, so all offsets and cursors stay valid.
 */

import { closeSync, fstatSync, openSync, readSync, writeSync } from 'node:fs'
import { limits } from '../limits.js'
import { FILLER, MASK, type Mask } from '../secrets/mask.js'
import { idOf, type LogFile, partsOf } from './log-reader.js'

/** The bytes before a short secret that are needed to check whether it is a whole word. */
const CONTEXT_BYTES = 12

export class LogScrubber {
  readonly #file: string
  #mask: Mask | undefined
  /** By the id of a file: the offset up to which it has been searched. */
  #done = new Map<string, number>()

  constructor(file: string) {
    this.#file = file
  }

  /** Scrubs a bounded part, newest file first. A new mask restarts the scan. True if more is left. Never throws. */
  step(mask: Mask): boolean {
    try {
      const parts = partsOf(this.#file)
      const known = mask === this.#mask ? this.#done : undefined
      // A file that is shorter than its searched part was truncated, so it is searched again from the start.
      const doneOf = ({ id, size }: LogFile, done = known?.get(id) ?? 0): number => (done > size ? 0 : done)
      this.#done = new Map(parts.map((part) => [part.id, doneOf(part)]))
      this.#mask = mask
      let room: number = limits.scrubBytes
      for (const [age, part] of parts.entries()) {
        const from = this.#done.get(part.id) ?? 0
        const to = Math.min(part.size, from + room)
        if (to > from) scrub(mask, part, parts[age + 1], from, to)
        this.#done.set(part.id, to)
        room -= to - from
      }
      return room === 0
    } catch {
      // The relay has renamed a file, or a write failed. The next step retries.
      return false
    }
  }
}

/** Scrubs one byte range. It also reads the bytes before it, even in the older file, as a secret may start there. */
function scrub(mask: Mask, part: LogFile, older: LogFile | undefined, from: number, to: number): void {
  const start = from - mask.contextBytes - CONTEXT_BYTES
  const ranges = [
    ...(older && start < 0 ? [{ part: older, from: Math.max(0, older.size + start), to: older.size }] : []),
    // One byte after the range is read too, to check whether a short secret ends a word.
    { part, from: Math.max(0, start), to: Math.min(part.size, to + 1) },
  ]
  const all = Buffer.alloc(ranges.reduce((sum, range) => sum + range.to - range.from, 0))
  using opened = new DisposableStack()
  let filled = 0
  const pieces = ranges.map((range) => {
    const descriptor = opened.adopt(openSync(range.part.file, 'r+'), closeSync)
    if (idOf(fstatSync(descriptor, { bigint: true })) !== range.part.id) throw new Error('it was renamed')
    const bytes = all.subarray(filled, filled + range.to - range.from)
    readSync(descriptor, bytes, { position: range.from })
    filled += bytes.length
    return { descriptor, bytes, position: range.from, at: filled - bytes.length }
  })
  const end = all.length - (Math.min(part.size, to + 1) - to)
  // Only secrets that end inside the range are masked. The next step finds those that end later.
  const spans = mask.find(all).filter(([, last]) => last > end - (to - from) && last <= end)
  // Each secret becomes `***`, padded with fillers. A secret right after a filler gets no `***` of its own.
  for (const [first, last] of spans) all.fill(FILLER, first, last)
  for (const [first, last] of spans) if (all[first - 1] !== FILLER) all.write(MASK.slice(0, last - first), first)
  for (const { descriptor, bytes, position, at } of pieces)
    if (spans.some(([first, last]) => first < at + bytes.length && last > at))
      writeSync(descriptor, bytes, 0, bytes.length, position)
}
