/**
 * Finds the names and places that functions have in the sources of a bundled or compiled program. All files pass through
 * one small buffer. The reads are synchronous, because a busy event loop would delay each of thousands.
 */

import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import { findSourceMap } from 'node:module'
import { isAbsolute, relative } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { KeeperClientError } from '../errors.js'
import { byPlace, digits, originsOf, type Pieces, type TextPosition } from './mappings.js'

/** A function as V8 names it. */
export interface CallFrame extends TextPosition {
  readonly functionName: string
  readonly url: string
}

/** Protects the program while its files are read. */
export interface Guard {
  /** Lets the program run between two pieces of work. */
  readonly rest: () => Promise<void>
  /** Gets the size of each script with its map. Throws a KeeperClientError if they must not be read. */
  readonly admit: (bytes: number) => void
}

const PIECE_BYTES = 64 * 1024
const MAP_COMMENT = /^ sourceMappingURL=(?:(data:application\/json[^,]*;base64,)|(\S+)\s*$)/
const COMMENT_BYTES = 1_024
const NEWLINE = 0x0a
/** How many bytes before its parameters a function's name may be, and the name of a constructor's class. */
const DECLARATION_BYTES = { function: 200, class: 10_000 }
const words = /[\w$]+/g

/** Returns the frame that each given one has in the sources, with a path in place of a file's URL. */
export async function inSources(all: readonly CallFrame[], guard: Guard): Promise<Map<CallFrame, CallFrame>> {
  const found = new Map<CallFrame, CallFrame>()
  const buffer = Buffer.allocUnsafe(PIECE_BYTES)
  for (const [url, frames] of Map.groupBy(all, (frame) => frame.url)) {
    if (!url.startsWith('file:') && !isAbsolute(url)) continue
    const script = isAbsolute(url) ? pathToFileURL(url) : new URL(url)
    const sources = await lookUp(script, frames, guard, buffer).catch((thrown) => {
      // Without a map that can be read, a function keeps its place in the script.
      if (thrown instanceof KeeperClientError) throw thrown
    })
    for (const [at, frame] of frames.entries()) found.set(frame, sources?.[at] ?? { ...frame, url: shorter(script) })
  }
  return found
}

/** A file's path, which is relative if the file is below the working directory. Any other URL stays. */
function shorter(url: URL): string {
  try {
    const path = relative(process.cwd(), fileURLToPath(url))
    return path.startsWith('..') ? fileURLToPath(url) : path
  } catch {
    return url.href
  }
}

class OpenFile {
  readonly size: number
  readonly #fd: number
  readonly #buffer: Buffer
  readonly #rest: Guard['rest']

  constructor(url: URL, buffer: Buffer, { rest }: Guard) {
    this.#fd = openSync(url, 'r')
    this.size = fstatSync(this.#fd).size
    this.#buffer = buffer
    this.#rest = rest
  }

  /** The bytes are valid until the next read. */
  read(begin: number, length = PIECE_BYTES): Buffer {
    return this.#buffer.subarray(0, readSync(this.#fd, this.#buffer, 0, length, begin))
  }

  async each(use: (piece: Buffer) => void, begin = 0): Promise<void> {
    for (let at = begin, piece = this.read(at); piece.length > 0; piece = this.read(at)) {
      at += piece.length
      use(piece)
      await this.#rest()
    }
  }

  /** Where the last word begins, with the space before it. */
  async lastWordAt(): Promise<number> {
    for (let end = this.size - 1; end > 0; end -= PIECE_BYTES, await this.#rest()) {
      const begin = Math.max(0, end - PIECE_BYTES)
      const at = this.read(begin, end - begin).lastIndexOf(' ')
      if (at >= 0) return begin + at
    }
    return 0
  }

  [Symbol.dispose](): void {
    closeSync(this.#fd)
  }
}

/** Translates the frames of one script. A frame without a source gives undefined. */
async function lookUp(url: URL, frames: CallFrame[], guard: Guard, buffer: Buffer): Promise<(CallFrame | undefined)[]> {
  using script = new OpenFile(url, buffer, guard)
  const commentAt = await script.lastWordAt()
  const [comment, inline, name] = MAP_COMMENT.exec(script.read(commentAt, COMMENT_BYTES).toString()) ?? []
  // A loader such as tsx compiles in memory and gives its maps to Node.
  const known = comment ? undefined : findSourceMap(url.href)
  if (!comment && !known) return []
  const base = new URL(name ?? '', url)
  using file = new OpenFile(base, buffer, guard)
  guard.admit(script.size + (name ? file.size : 0))
  const map: Pieces = async (use) => {
    if (known) use(Buffer.from(JSON.stringify(known.payload)))
    else if (inline) await file.each((piece) => use(fromBase64(piece)), commentAt + (comment?.length ?? 0))
    else await file.each(use)
  }
  const offsets = await offsetsOf(script, frames)
  const names = frames.map((frame) => namesOf(script, frame, offsets.get(frame) ?? 0))
  const origins = await originsOf(map, [...frames, ...names.flatMap((one) => [...one.values()].flat())])
  return frames.map((frame, at) => {
    const origin = origins.get(frame)
    const source = origin && URL.parse(origin.source, base.href)
    if (!source) return undefined
    const original = (word: string): string =>
      names[at]?.get(word)?.reduce((name, place) => origins.get(place)?.name ?? name, word) ?? word
    return { ...origin, functionName: frame.functionName.replace(words, original), url: shorter(source) }
  })
}

/** Finds the byte at which each place is. */
async function offsetsOf(script: OpenFile, places: readonly TextPosition[]): Promise<Map<TextPosition, number>> {
  const waiting = places.toSorted((a, b) => byPlace(b, a))
  const offsets = new Map<TextPosition, number>()
  const now = { pieceAt: 0, lineNumber: 0, columnNumber: 0 }
  await script.each((piece) => {
    for (let at = 0, next = waiting.at(-1); next && at < piece.length;) {
      if (byPlace(next, now) <= 0) {
        offsets.set(waiting.pop() ?? next, now.pieceAt + at)
        next = waiting.at(-1)
        continue
      }
      const byte = piece[at++] ?? 0
      // Columns count units of UTF-16: none for a later byte of a character, and two for a character of four bytes.
      now.columnNumber += byte >> 6 === 0b10 ? 0 : byte >> 4 === 0b1111 ? 2 : 1
      if (byte !== NEWLINE) continue
      now.columnNumber = 0
      now.lineNumber++
    }
    now.pieceAt += piece.length
  })
  return offsets
}

/** For each identifier in a function's name: its possible positions in the declaration before `offset`, nearest last. */
function namesOf(
  script: OpenFile,
  { functionName, lineNumber, columnNumber }: CallFrame,
  offset: number,
): Map<string, TextPosition[]> {
  const before = (bytes: number): string => {
    const text = script.read(Math.max(0, offset - bytes), Math.min(offset, bytes)).toString()
    return text.slice(text.lastIndexOf('\n') + 1)
  }
  const isConstructor = /constructor\s*$/.test(before(DECLARATION_BYTES.function))
  const text = before(DECLARATION_BYTES[isConstructor ? 'class' : 'function'])
  const placesOf = (word: string): TextPosition[] => {
    const token = `(?<![\\w$])${word.replaceAll('$', '\\$')}(?![\\w$])`
    const declaration = isConstructor
      ? `(?<=class\\s+)${token}|${token}(?=\\s*=\\s*class\\b)`
      : `${token}(?=(?:\\.[\\w$]+)*\\s*(?:[=:]\\s*(?:async\\s*)?(?:function\\s*\\*?\\s*)?)?$)`
    const found = text.matchAll(new RegExp(declaration, 'g'))
    return Array.from(found, ({ index }) => ({ lineNumber, columnNumber: columnNumber - text.length + index })).slice(
      -2,
    )
  }
  return new Map(functionName.match(words)?.map((word) => [word, placesOf(word)]))
}

/** Decodes in place, because a string for each piece would grow the heap. */
function fromBase64(piece: Buffer): Buffer {
  let length = 0
  for (let at = 0, bits = 0, count = 0; at < piece.length && (digits[piece[at] ?? 0] ?? -1) >= 0; at++) {
    bits = (bits << 6) | (digits[piece[at] ?? 0] ?? 0)
    count += 6
    if (count < 8) continue
    count -= 8
    piece[length++] = bits >> count
  }
  return piece.subarray(0, length)
}
