import { limits } from '../../base/limits.js'
import type { Issue } from '../text/finding.js'
import { child, isArray, isObject, type Json, type JsonObject, shown } from '../text/json.js'
import type { When } from './combinations.js'
import { checkOverlay } from './overlays.js'

/** One overlay of `NAME.overlays.yaml`. An entry with several conditions gives several overlays. */
export interface ListedOverlay {
  readonly when: When
  /** JSON pointer of its patch in the file: `/0/set`. */
  readonly at: string
  readonly value: Json
}

/** The errors in a list of overlays. `listedOverlays` reads only lists without errors. */
export function checkOverlayList(list: Json): Issue[] {
  if (!isArray(list)) return [listError('', `expected a list of {when, set}, got ${shown(list)}`)]
  return list.flatMap((entry, at) => checkEntry(entry, child('', at)))
}

/** Expands a valid list. An entry with several values or conditions gives one overlay for each. */
export const listedOverlays = (list: Json): ListedOverlay[] =>
  (list as readonly { when: Json; set: Json }[]).flatMap(({ when, set }, at) =>
    alternatives(when).map((one) => ({ when: one, at: child(child('', at), 'set'), value: set })),
  )

const alternatives = (when: Json): When[] => (isArray(when) ? when : [when]).flatMap((one) => expand(one as JsonObject))

/** `{zone: [bj, sh], track: canary}` → `{zone: bj, track: canary}` and `{zone: sh, track: canary}`. */
const expand = (when: JsonObject): When[] =>
  Object.entries(when).reduce<Record<string, string>[]>(
    (all, [label, values]) =>
      all.flatMap((one) => [values].flat().map((value) => ({ ...one, [label]: value as string }))),
    [{}],
  )

function checkEntry(entry: Json, pointer: string): Issue[] {
  if (!isObject(entry)) return [listError(pointer, `expected {when, set}, got ${shown(entry)}`)]
  const unknown = Object.keys(entry)
    .filter((key) => key !== 'when' && key !== 'set')
    .map((key) => ({
      ...listError(child(pointer, key), `unknown key ${JSON.stringify(key)}: expected when and set`),
      side: 'key' as const,
    }))
  return [...unknown, ...checkWhens(entry.when, pointer), ...checkSet(entry.set, pointer)]
}

function checkSet(set: Json | undefined, pointer: string): Issue[] {
  const here = child(pointer, 'set')
  if (set === undefined) return [listError(pointer, 'set is missing: the values that override the base')]
  if (!isObject(set) && !isArray(set)) return [listError(here, `expected an object or an array, got ${shown(set)}`)]
  return checkOverlay(set, here)
}

function checkWhens(when: Json | undefined, pointer: string): Issue[] {
  const here = child(pointer, 'when')
  if (when === undefined) return [listError(pointer, 'when is missing: the labels that a process must have')]
  if (!isArray(when)) return [...checkWhen(when, here), ...tooMany(when, pointer)]
  if (when.length === 0) return [listError(here, 'expected labels, got an empty list')]
  return [...when.flatMap((one, at) => checkWhen(one, child(here, at))), ...tooMany(when, pointer)]
}

/** Reports a `when` that expands to too many overlays. It only counts them, because short lists multiply quickly. */
function tooMany(when: Json, pointer: string): Issue[] {
  const count = (isArray(when) ? when : [when]).reduce<number>(
    (sum, one) =>
      sum + Object.values(isObject(one) ? one : {}).reduce<number>((n, v) => n * (isArray(v) ? v.length : 1), 1),
    0,
  )
  if (count <= limits.overlayCombinationsMax) return []
  const message = `when stands for ${count} overlays; at most ${limits.overlayCombinationsMax} are allowed`
  return [{ rule: 'limit/overlay-combinations', pointer: child(pointer, 'when'), message }]
}

function checkWhen(when: Json, pointer: string): Issue[] {
  if (!isObject(when)) return [listError(pointer, `expected labels, e.g. {zone: bj}, got ${shown(when)}`)]
  const labels = Object.entries(when)
  if (labels.length === 0)
    return [listError(pointer, 'expected at least one label: values for all processes belong in the base')]
  if (labels.length > limits.labelsMax) return [listError(pointer, `more than ${limits.labelsMax} labels`)]
  return labels.flatMap(([label, value]) => checkLabel(label, value, child(pointer, label)))
}

/** The errors in a label and its value or values. The settings check their audiences with it, too. */
export function checkLabel(label: string, value: Json, pointer: string): Issue[] {
  if (!/^[\w.-]+$/.test(label))
    return [
      { ...listError(pointer, `a label consists of letters, digits, _, - and ., not ${shown(label)}`), side: 'key' },
    ]
  if (isArray(value) && value.length === 0) return [listError(pointer, 'expected a value, got an empty list')]
  return [value].flat().flatMap((one, at) => {
    const here = isArray(value) ? child(pointer, at) : pointer
    if (typeof one !== 'string') return [listError(here, `expected text, got ${shown(one)}: quote it`)]
    const fits = one !== '' && Buffer.byteLength(label) + Buffer.byteLength(one) <= limits.labelBytesMax
    return fits ? [] : [listError(here, `expected a value of 1 to ${limits.labelBytesMax} bytes`)]
  })
}

const listError = (pointer: string, message: string): Issue => ({ rule: 'overlay/list', pointer, message })
