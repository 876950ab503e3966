import { parseExact } from '@keeper/proto/wire'
import { decodeText, encodeText } from '../../base/codec.js'
import { getOrInsert } from '../../base/maps.js'
import type { ConfigOverlay } from '../../model/records/config.js'
import { parseJson } from '../formats/json.js'
import { unitsIn } from '../schema/convert.js'
import { canonicalText, sha256 } from '../text/canonical.js'
import { at, type Json } from '../text/json.js'
import { sourceText } from '../text/text.js'
import type { CompiledConfig } from '../types.js'

/** The value that a reference leads to, in every variant of its config. */
export interface RefTarget {
  /** A cache key. Two targets have the same key if they have the same overlays and values. */
  readonly key: string
  /** The overlays that change the value, as the referencing config lists them. */
  readonly overlays: readonly ConfigOverlay[]
  /** The value when exactly these of `overlays` (indices, ascending) match; undefined when there is none. */
  valueFor(matched: readonly number[]): Json | undefined
  /** The unit of each number in the value, by its pointer there. */
  readonly units: ReadonlyMap<string, string>
}

interface VariantValue {
  readonly overlays: readonly number[]
  readonly value: Json | undefined
  /** Its canonical text; '' when there is no value. */
  readonly text: string
}

type Blobs = ReadonlyMap<string, Uint8Array>

const known = new WeakMap<CompiledConfig, Map<string, RefTarget>>()

/** What a compiled config has at `pointer`. It is looked up once, however many configs reference it. */
export function refTarget(config: CompiledConfig, blobs: Blobs, pointer: string): RefTarget {
  const targets = getOrInsert(known, config, () => new Map())
  return getOrInsert(targets, pointer, () => newTarget(config, blobs, pointer))
}

function newTarget(config: CompiledConfig, blobs: Blobs, pointer: string): RefTarget {
  const outcomes = variantValuesOf(config, blobs, pointer)
  const relevant = relevantOverlays(outcomes, config.overlays.length)
  const bySet = new Map(outcomes.map((one) => [one.overlays.filter((i) => relevant.has(i)).join(), one]))
  const listed = [...relevant]
  const overlays = listed.map((index): ConfigOverlay => {
    const overlay = config.overlays[index] as ConfigOverlay
    // `of` names the config that owns the overlay. It is already set if this config got the overlay by a reference.
    return { ...overlay, of: overlay.of ?? config.name }
  })
  const texts = Array.from(bySet.values(), ({ text }) => text)
  const units = unitsAt(config, blobs, pointer)
  return {
    key: sha256(encodeText([JSON.stringify([overlays, [...units]]), ...texts].join('\n'))),
    units,
    overlays,
    valueFor: (matched) => bySet.get(matched.map((index) => listed[index]).join())?.value,
  }
}

function unitsAt({ schemaHash = '', variants }: CompiledConfig, blobs: Blobs, pointer: string): Map<string, string> {
  const text = sourceText(blobs.get(schemaHash) ?? new Uint8Array())
  const schema = text.includes('"unit"') ? parseJson(text).value : undefined
  const values = schema === undefined ? [] : [...new Set(variants.map(({ hash }) => hash))]
  return new Map(
    values
      .flatMap((hash) => unitsIn(schema ?? {}, parseExact(decodeText(blobs.get(hash) ?? new Uint8Array()))))
      .flatMap(([place, unit]) => (`${place}/`.startsWith(`${pointer}/`) ? [[place.slice(pointer.length), unit]] : [])),
  )
}

function variantValuesOf(config: CompiledConfig, blobs: Blobs, pointer: string): VariantValue[] {
  const byHash = new Map<string, Omit<VariantValue, 'overlays'>>()
  return config.variants.map(({ overlays, hash }) => {
    const known = getOrInsert(byHash, hash, () => {
      const value = at(parseExact(decodeText(blobs.get(hash) ?? new Uint8Array())), pointer)
      return { value, text: value === undefined ? '' : canonicalText(value) }
    })
    return { overlays, ...known }
  })
}

/** Returns a minimal set of overlays that determines the value, by dropping each overlay that is not needed. */
function relevantOverlays(outcomes: readonly VariantValue[], count: number): ReadonlySet<number> {
  const texts = new Set(outcomes.map(({ text }) => text))
  if (texts.size < 2) return new Set()
  const kept = new Set(Array.from({ length: count }, (_, index) => index))
  for (const index of [...kept].toReversed()) {
    kept.delete(index)
    if (!decides(kept, outcomes)) kept.add(index)
  }
  return new Set([...kept].sort((a, b) => a - b))
}

/** True if variants that match the same `kept` overlays always have the same value. */
function decides(kept: ReadonlySet<number>, outcomes: readonly VariantValue[]): boolean {
  const known = new Map<string, string>()
  return outcomes.every(({ overlays, text }) => {
    const key = overlays.filter((index) => kept.has(index)).join()
    const before = known.get(key)
    known.set(key, text)
    return before === undefined || before === text
  })
}
