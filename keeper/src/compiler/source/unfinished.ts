import type { MonotonicMs } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import type { SourceTree } from '../types.js'

/** A file that may be half written. */
interface UnfinishedFile {
  /** The file's size; -1 while the file is missing. */
  readonly size: number
  /** The monotonic time until which the file must stay unchanged. */
  readonly until: number
}

/**
 * Delays publishing a config directory while its files look half written. In most formats a truncated file still
 * parses, and Node does not report when a writer closes a file.
 */
export class UnfinishedFiles {
  /** Files that were renamed into place and not written since. They are whole. */
  readonly #renamed = new Set<string>()
  #unfinished = new Map<string, UnfinishedFile>()
  /** When the current wait began. All its delays together last at most `settleUnfinishedMsMax`. */
  #since: MonotonicMs | undefined

  /** Takes each event of the file system for a config file. */
  note(event: string, path: string): void {
    if (event === 'rename') this.#renamed.add(path)
    else this.#renamed.delete(path)
  }

  /**
   * Returns how long to wait before reading the directory again; 0 if no file changed since `last` looks half written.
   */
  waitMs(last: SourceTree, tree: SourceTree, now: MonotonicMs): number {
    const known = this.#unfinished
    this.#unfinished = new Map()
    this.#since ??= now
    let until: number = now
    for (const [path, before, after] of differences(last, tree)) {
      if (after?.length && this.#renamed.has(path)) continue
      const unfinished = unfinishedOf(known.get(path), after?.length ?? -1, settleDelayMs(path, before, after), now)
      if (!unfinished) continue
      this.#unfinished.set(path, unfinished)
      until = Math.max(until, unfinished.until)
    }
    const waitMs = Math.min(until, this.#since + limits.settleUnfinishedMsMax) - now
    if (waitMs > 0) return waitMs
    this.#since = undefined
    this.#unfinished.clear()
    this.#renamed.clear()
    return 0
  }
}

/**
 * Returns the wait state of a changed file, or undefined if it looks complete. If the file grew, its writer is slow, so
 * the delay restarts whatever its content.
 */
function unfinishedOf(
  known: UnfinishedFile | undefined,
  size: number,
  waitMs: number,
  now: number,
): UnfinishedFile | undefined {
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
  // Strong signs of truncation get `settleCutMs`, and weak signs get `settleShortMs`.
  if (!after?.length) return limits.settleCutMs
  // A truncated JSON file fails to parse, so it needs no delay.
  if (/\.jsonc?$/i.test(path)) return 0
  const lacksFinalNewline = after.at(-1) !== lineFeed
  if (after.length % blockBytes === 0 || (lacksFinalNewline && (!before || before.at(-1) === lineFeed)))
    return limits.settleCutMs
  if (!before) return limits.settleShortMs
  // The new content is a prefix of the old content.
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
