/** Computes the diffs of one config, and fits them into a number of bytes. */

import { parseExact } from '@keeper/proto/wire'
import { decodeText } from '../../../base/codec.js'
import { limits } from '../../../base/limits.js'
import { withoutLogins } from '../../../base/safe-text.js'
import { textHunks } from '../../../compiler/diff/hunks.js'
import { fullEffort } from '../../../compiler/diff/matching.js'
import { emitParts } from '../../../compiler/diff/parts.js'
import type { Json } from '../../../compiler/text/json.js'
import { sourceText } from '../../../compiler/text/text.js'
import { type Difference, type DiffPart, diffPart, editsOf, type Hunk, isEdit } from '../../../model/difference.js'
import { roleOfFile } from '../../../model/role.js'
import type { Sides } from '../types.js'
import { changesBesideValues } from './beside-values.js'
import type { ValuePair } from './types.js'
import { Repeats } from './value-pairs.js'

/** What a string or a number costs in a message beside its content, at most. */
const FIELD_BYTES = 6

export const wireBytes = (...texts: readonly string[]): number =>
  texts.reduce((sum, text) => sum + Buffer.byteLength(text) + FIELD_BYTES, 0)

/** Masks the credentials in the URLs of a role file, because a diff may go into a CI log. */
export function maskedPart(name: string, part: DiffPart): DiffPart {
  if (roleOfFile(name) === undefined) return part
  const hunks = part.hunks.map((hunk) => ({ ...hunk, lines: hunk.lines.map(withoutLogins) }))
  return { ...part, before: withoutLogins(part.before), after: withoutLogins(part.after), hunks }
}

const skippedDiff = (): Difference => ({ parts: [], omitted: 0, skipped: true })

type Growing = { -readonly [Field in keyof Difference]: Difference[Field] }

/** The diffs of one config. They share its bytes in the order of the calls. */
export class ConfigDiff {
  readonly #name: string
  readonly #sides: Sides
  readonly #bytesMax: number
  readonly #repeats = new Repeats()
  #bytes = 0
  /** Set when something did not fit. Nothing is added after that, so that a diff has no gap. */
  #isFull: boolean

  constructor(name: string, sides: Sides, bytesMax: number) {
    this.#name = name
    this.#sides = sides
    this.#bytesMax = bytesMax
    this.#isFull = bytesMax < limits.diffConfigBytesMin
  }

  /** The size of all diffs so far. */
  get bytes(): number {
    return this.#bytes
  }

  /** The changes of the audience, the schema, the overlays and the files. */
  besideValues(): Difference {
    const { before, after } = this.#sides
    const diff: Growing = { parts: [], omitted: 0, skipped: false }
    for (const { part, files } of before && after ? changesBesideValues(before, after) : []) {
      const [old, fresh] = [files?.from, files?.to].map((hash) =>
        hash === undefined ? new Uint8Array() : this.#sides.blob(hash),
      )
      if (this.#isFull || !old || !fresh) return { ...diff, skipped: true }
      const hunks = textHunks(sourceText(old), sourceText(fresh), fullEffort())
      this.#add(diff, { ...part, hunks, ...editsOf(hunks) })
    }
    return diff
  }

  /**
   * The change of one value. `listed` names the overlays in each part, and leaves out the parts that an earlier pair
   * with some of these overlays had. `alone` keeps those parts, but does not repeat their hunks.
   */
  ofPair({ from, to, overlays }: ValuePair, form: 'listed' | 'alone'): Difference {
    if (this.#isFull) return skippedDiff()
    const [old, fresh] = [from, to].map((hash) => (hash === '' ? undefined : this.#sides.blob(hash)))
    if ((from !== '' && !old) || (to !== '' && !fresh)) return skippedDiff()
    const parsed = (bytes: Uint8Array | undefined): Json | undefined => bytes && (parseExact(decodeText(bytes)) as Json)
    const hasOverlays = [this.#sides.before, this.#sides.after].some((record) => record?.overlays.length)
    const diff: Growing = { parts: [], omitted: 0, skipped: false }
    emitParts(parsed(old), parsed(fresh), (part) => {
      const isRepeat = hasOverlays && !this.#isFull && this.#repeats.isRepeat(JSON.stringify(part), overlays)
      if (form === 'alone')
        this.#add(diff, isRepeat && part.hunks.length > 0 ? diffPart('repeat', { pointer: part.pointer }) : part)
      else if (!isRepeat) this.#add(diff, { ...part, overlays: [...overlays] })
    })
    return diff
  }

  /** Adds as much of a part as fits, and counts the rest. */
  #add(diff: Growing, given: DiffPart): void {
    const part = maskedPart(this.#name, given)
    const { kind, pointer, before, after, overlays } = part
    const fits = !this.#isFull && this.#take(wireBytes(kind, pointer, before, after, ...overlays))
    const hunks = part.hunks.flatMap((hunk): Hunk[] => {
      const end = this.#take(2 * FIELD_BYTES) ? hunk.lines.findIndex((line) => !this.#take(wireBytes(line))) : 0
      if (end < 0) return [hunk]
      diff.omitted += hunk.lines.slice(end).filter(isEdit).length
      return end > 0 ? [{ ...hunk, lines: hunk.lines.slice(0, end) }] : []
    })
    if (fits) diff.parts.push({ ...part, hunks })
    else if (part.hunks.length === 0) diff.omitted++
  }

  #take(bytes: number): boolean {
    this.#isFull ||= this.#bytes + bytes > this.#bytesMax
    if (!this.#isFull) this.#bytes += bytes
    return !this.#isFull
  }
}
