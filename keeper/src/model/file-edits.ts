/**
 * Says whether a third version of a file still has an edit. It counts pieces of text in place of aligning them, so it
 * takes linear time, knows no format, and has no conflict between neighbouring lines.
 */

import { crc32 } from 'node:zlib'

/** How often each piece occurs in a text, by the piece's hash. */
type Counts = ReadonlyMap<number, number>

export interface Pieces {
  /** The lines, each within its section. Also one piece for the file's existence, and one for its whole text. */
  readonly lines: Counts
  /** The parts of lines between commas and brackets, for JSON on one line and for lists. */
  readonly parts: Counts
  /** The first word of each part, and the file's existence. They tell a changed value from a missing one. */
  readonly keys: Counts
  /** The hash of the whole text; undefined for a missing file. */
  readonly whole: number | undefined
}

export interface CountedPiece {
  readonly hash: number
  readonly before: number
  readonly after: number
}

/** The pieces that an edit made more or less frequent. */
export interface FileEdit {
  readonly lines: readonly CountedPiece[]
  readonly parts: readonly CountedPiece[]
  /** Without them, a missing addition counts as overwritten. */
  readonly keys?: readonly CountedPiece[]
}

/** `overwritten`: the version has neither the edited text nor the earlier one. */
export type Fate = 'kept' | 'overwritten' | 'taken-back'

const EXISTS = crc32('\n')
const SEPARATORS = /[,{}[\]]/
const KEY_END = /[\s:=]/

const textOf = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
    .toString('utf8')
    .replace(/^\ufeff/, '')

/** The hash of a text without carriage returns, which git may add or drop at a checkout. */
const wholeOf = (text: string): number => crc32(text.replaceAll('\r', ''), EXISTS)

function add(counts: Map<number, number>, hash: number): void {
  counts.set(hash, (counts.get(hash) ?? 0) + 1)
}

/** The pieces of a file; `undefined` stands for a missing file. `onPiece` gets each line and part, with its line number. */
export function piecesOf(bytes: Uint8Array | undefined, onPiece?: (hash: number, line: number) => void): Pieces {
  const lines = new Map<number, number>()
  const parts = new Map<number, number>()
  const keys = new Map<number, number>()
  if (!bytes) return { lines, parts, keys, whole: undefined }
  const text = textOf(bytes)
  // The lines above that are indented less, outermost first. Equal lines of two sections are different pieces.
  const sections: { readonly indent: number; readonly hash: number }[] = []
  for (const [at, line] of text.split('\n').entries()) {
    const content = line.trim().replace(/,$/, '')
    if (content === '') continue
    const indent = line.length - line.trimStart().length
    while ((sections.at(-1)?.indent ?? -1) >= indent) sections.pop()
    const section = sections.at(-1)?.hash ?? 0
    const hash = crc32(`${content}\n`, section)
    sections.push({ indent, hash })
    add(lines, hash)
    onPiece?.(hash, at + 1)
    for (const part of content.split(SEPARATORS).map((one) => one.trim())) {
      if (part === '') continue
      const partHash = part === content ? hash : crc32(`${part}\n`, section)
      add(parts, partHash)
      onPiece?.(partHash, at + 1)
      add(keys, crc32(part.split(KEY_END, 1)[0] ?? '', section))
    }
  }
  const whole = wholeOf(text)
  for (const hash of [EXISTS, whole]) add(lines, hash)
  add(keys, EXISTS)
  return { lines, parts, keys, whole }
}

/** As `piecesOf`, but the whole text is one piece. It is quick for a large file. */
export function onePieceOf(bytes: Uint8Array | undefined): Pieces {
  const whole = bytes && wholeOf(textOf(bytes))
  const lines = new Map(whole === undefined ? [] : [EXISTS, whole].map((hash) => [hash, 1]))
  return { lines, parts: new Map(), keys: lines, whole }
}

function changed(before: Counts, after: Counts): CountedPiece[] {
  const found: CountedPiece[] = []
  for (const [hash, count] of after)
    if (before.get(hash) !== count) found.push({ hash, before: before.get(hash) ?? 0, after: count })
  for (const [hash, count] of before) if (!after.has(hash)) found.push({ hash, before: count, after: 0 })
  return found
}

/** The edit from `before` to `after`, as far as it lasts in `newest`. Later edits may have replaced some of it. */
export function editOf(before: Pieces, after: Pieces, newest: Pieces = after): FileEdit {
  const lasting = (all: readonly CountedPiece[], counts: Counts): CountedPiece[] =>
    all.filter((piece) => (counts.get(piece.hash) ?? 0) === piece.after)
  const all = changed(before.lines, after.lines)
  const single = all.filter(({ hash }) => hash !== before.whole && hash !== after.whole)
  // Only the whole text shows an edit that reorders lines or changes their spacing.
  const lines = lasting(single.length > 0 ? single : all, newest.lines)
  const parts = lasting(changed(before.parts, after.parts), newest.parts)
  return { lines, parts, keys: lasting(changed(before.keys, after.keys), newest.keys) }
}

export function fateOf({ lines, parts, keys = [] }: FileEdit, version: Pieces): Fate {
  const byLines = fateOfPieces(lines, version.lines)
  // Two edits of one line may concern different parts of it.
  const fate = byLines === 'overwritten' && parts.length > 0 ? fateOfPieces(parts, version.parts) : byLines
  if (fate !== 'overwritten') return fate
  // The edit added more keys than it removed, and the version lacks them.
  return missingOf(keys, version.keys).length > keys.filter(isRemoval).length ? 'taken-back' : fate
}

/** The numbers of the lines in which a version brings back what the edit removed. */
export function linesBroughtBack({ lines, parts }: FileEdit, bytes: Uint8Array | undefined): number[] {
  const removed = new Set([...lines, ...parts].filter(isRemoval).map(({ hash }) => hash))
  const found = new Set<number>()
  piecesOf(bytes, (hash, line) => removed.has(hash) && found.add(line))
  return [...found]
}

const isRemoval = ({ before, after }: CountedPiece): boolean => after < before

const missingOf = (pieces: readonly CountedPiece[], counts: Counts): CountedPiece[] =>
  pieces.filter((piece) => !isRemoval(piece) && (counts.get(piece.hash) ?? 0) < piece.after)

function fateOfPieces(pieces: readonly CountedPiece[], counts: Counts): Fate {
  if (pieces.some((piece) => isRemoval(piece) && (counts.get(piece.hash) ?? 0) > piece.after)) return 'taken-back'
  return missingOf(pieces, counts).length > 0 ? 'overwritten' : 'kept'
}
