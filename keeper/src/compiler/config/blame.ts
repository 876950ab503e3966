import { attempt } from '../../base/attempt.js'
import type { Labels } from '../../model/audience.js'
import { touches } from '../overlays/overlays.js'
import { type ExplainSource, type Explanation, explainValue } from '../refs/explain.js'
import { placeholdersIn } from '../refs/placeholders.js'
import type { SchemaFault } from '../schema/messages.js'
import type { Finding } from '../text/finding.js'
import { at, child, isObject, type Json, steps } from '../text/json.js'
import type { ReadFile, ReadOverlay } from './read-config.js'
import type { ConfigResults } from './result.js'

/**
 * Turns the schema errors of one variant into findings in the files that caused them. A variant is the value for one
 * combination of overlays; `set` holds their indices.
 */
export type Blame = (set: readonly number[], faults: readonly SchemaFault[]) => Finding[]

/**
 * Returns a function that attributes each schema error to the file that set the value last: the variant's strongest
 * overlay, the base, or the schema for a default. An error that many variants share is reported once. An error about a
 * whole object is reported only for the first variant, because several files may have set its members.
 */
export function blame(
  base: ReadFile,
  overlays: readonly ReadOverlay[],
  schemaPath: string | undefined,
  schema: Json | undefined,
): Blame {
  const reported = new Set<string>()
  // Also records the key, so it returns true only once for each key.
  const isNew = (key: string) => !reported.has(key) && reported.add(key) !== undefined
  return (set, faults) =>
    faults.flatMap((fault): Finding[] => {
      const { schemaPointer: _, isContainer, ...issue } = fault
      const source = sourceOf(fault, set)
      const what = `${fault.rule} ${fault.pointer} ${fault.message}`
      if (!isNew(isContainer && !source.isExact ? what : `${source.file} ${what}`)) return []
      return [{ severity: 'error', ...issue, file: source.file, anchor: source.anchor }]
    })

  /** `anchor` is the pointer to show in the file. `isExact` means that this file set the faulty value itself. */
  function sourceOf(fault: SchemaFault, set: readonly number[]): { file: string; anchor: string; isExact: boolean } {
    const place = fault.anchor ?? fault.pointer
    for (const index of set.toReversed()) {
      const overlay = overlays[index]
      if (!overlay) continue
      const touch = touches(overlay.value, fault.pointer)
      const file = overlay.file.path
      if (touch === 'deleted') return { file, anchor: overlay.anchorOf(fault.pointer), isExact: true }
      if (touch === 'set' || touches(overlay.value, place) === 'set')
        return { file, anchor: overlay.anchorOf(place), isExact: touch === 'set' }
    }
    if (at(base.value, place) !== undefined || schemaPath === undefined || schema === undefined)
      return { file: base.file.path, anchor: base.anchorOf(place), isExact: false }
    return { file: schemaPath, anchor: defaultPointer(schema, fault.schemaPointer), isExact: true }
  }
}

/** Returns the pointer of the nearest `default` above the schema keyword that failed. */
function defaultPointer(schema: Json, schemaPointer: string): string {
  const path = steps(schemaPointer)
  for (let depth = path.length; depth >= 0; depth--) {
    const pointer = path.slice(0, depth).reduce(child, '')
    const node = at(schema, pointer)
    if (isObject(node) && Object.hasOwn(node, 'default')) return child(pointer, 'default')
  }
  return schemaPointer
}

/**
 * `file:line:column` of the value that the reference in `text` leads to, at `pointer` below it, for a process with
 * these labels. Undefined when the text has several references, or when there is no such value.
 */
export type ReferenceOrigin = (text: string, pointer: string, labels: Labels) => string | undefined

/** The most look-ups for one config, because each look-up parses files again. */
const lookUpsMax = 50

export function originsIn(results: ConfigResults): ReferenceOrigin {
  const known = new Map<string, string | undefined>()
  const source: ExplainSource = {
    config: (name) => results.get(name)?.result?.config,
    blob: (hash) => [...results.values()].find(({ result }) => result?.blobs.has(hash))?.result?.blobs.get(hash),
  }
  return (text, pointer, labels) => {
    const key = `${text} ${pointer} ${JSON.stringify(labels)}`
    if (!known.has(key) && known.size < lookUpsMax) known.set(key, originOf(text, pointer, labels, source))
    return known.get(key)
  }
}

function originOf(text: string, pointer: string, labels: Labels, source: ExplainSource): string | undefined {
  const refs = placeholdersIn(text).flatMap((one) => (one.kind === 'ref' ? [one] : []))
  const [ref] = refs
  if (!ref || refs.length > 1) return undefined
  return attempt(() => placeOf(explainValue({ name: ref.name, pointer: ref.pointer + pointer, labels }, source)))
}

/** Follows references to the file that has the value itself. */
function placeOf({ layers: [layer], refs }: Explanation): string | undefined {
  const [ref] = refs
  if (ref && refs.length === 1) return placeOf(ref.from)
  return layer && `${layer.file}${layer.line === undefined ? '' : `:${layer.line}:${layer.column}`}`
}
