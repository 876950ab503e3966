import type { MonotonicMs } from '../../../../base/clock.js'
import { limits } from '../../../../base/limits.js'
import type { SourceTree } from '../types.js'

/** A file that may be half written. */
interface Suspect {
  /** -1 while it is gone. */
  readonly size: number
  readonly until: number
}

/**
 * Delays trees whose files look half written. In most formats a truncated file still parses, and Node does not report
 * when a writer closes a file.
 */
export class UnfinishedFiles {
  /** Files that were renamed into place and not written since. They are whole. */
  readonly #renamed = new Set<string>()
  #suspects = new Map<string, Suspect>()
  #since: MonotonicMs | undefined

  /** Takes each event of the file system for a config file. */
  note(event: string, path: string): void {
    if (event === 'rename') this.#renamed.add(path)
    else this.#renamed.delete(path)
  }

  /** How long to wait before the directory is read again; 0 when `tree` may follow `last`. */
  waitMs(last: SourceTree, tree: SourceTree, now: MonotonicMs): number {
    const known = this.#suspects
    this.#suspects = new Map()
    this.#since ??= now
    let until: number = now
    for (const [path, before, after] of differences(last, tree)) {
      if (after?.length && this.#renamed.has(path)) continue
      const suspect = suspectOf(known.get(path), after?.length ?? -1, settleDelayMs(path, before, after), now)
      if (!suspect) continue
      this.#suspects.set(path, suspect)
      until = Math.max(until, suspect.until)
    }
    const waitMs = Math.min(until, this.#since + limits.settleUnfinishedMsMax) - now
    if (waitMs > 0) return waitMs
    this.#since = undefined
    this.#suspects.clear()
    this.#renamed.clear()
    return 0
  }
}

/** A suspect that grew has a slow writer, so its delay restarts whatever its content. */
function suspectOf(known: Suspect | undefined, size: number, waitMs: number, now: number): Suspect | undefined {
  if (!known) return waitMs > 0 ? { size, until: now + waitMs } : undefined
  return size > known.size ? { size, until: now + Math.max(waitMs, limits.settleShortMs) } : known
}

type Content = Uint8Array | undefined

/** Yields the added, changed and deleted files. */
export function* differences(
  last: SourceTree,
  tree: SourceTree,
): Generator<[path: string, before: Content, after: Content]> {
  const gone = new Map(last.files.map(({ path, bytes }) => [path, bytes]))
  for (const { path, bytes } of tree.files) {
    const before = gone.get(path)
    gone.delete(path)
    if (before !== bytes && (!before || Buffer.compare(before, bytes) !== 0)) yield [path, before, bytes]
  }
  for (const [path, before] of gone) yield [path, before, undefined]
}

const lineFeed = 10
/** Programs and file systems write in multiples of this. */
const blockBytes = 4_096

/** How long the file must stay unchanged before it counts as complete. 0 if it does not look truncated. */
function settleDelayMs(path: string, before: Content, after: Content): number {
  if (!after?.length) return limits.settleCutMs
  // Half of a JSON file is an error.
  if (/\.jsonc?$/i.test(path)) return 0
  const lacksFinalNewline = after.at(-1) !== lineFeed
  if (after.length % blockBytes === 0 || (lacksFinalNewline && (!before || before.at(-1) === lineFeed)))
    return limits.settleCutMs
  if (!before) return limits.settleShortMs
  if (Buffer.compare(after, before.subarray(0, after.length)) === 0) return limits.settleCutMs
  return linesOf(after) < linesOf(before) || (lacksFinalNewline && after.length < before.length)
    ? limits.settleShortMs
    : 0
}

function linesOf(bytes: Uint8Array): number {
  let lines = 0
  for (let at = bytes.indexOf(lineFeed); at >= 0; at = bytes.indexOf(lineFeed, at + 1)) lines++
  return lines
}
