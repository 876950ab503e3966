/** Finds the keys of a value that a type does not take, and the fields that the value leaves unset. Pure. */

import { isDeepStrictEqual } from 'node:util'
import { below, child, isArray, isObject, type Json, type JsonObject } from '../../../compiler/text/json.js'
import { keyDistance } from '../../../compiler/text/key-distance.js'
import { type Shape, shapesBelow, takesAll } from './config-types.js'

/** Pointers have `*` for the index of a list, so that a fault of all its items counts once. */
export interface Misfits {
  /** The keys that no field takes, each with a function that gives the pointer of the nearest field. */
  readonly ignored: Map<string, () => string | undefined>
  /** The fields that got no key. */
  readonly unset: Set<string>
}

/** Compares a value with types. With `before`, it leaves out the keys that have the same value there. */
export function misfitsOf(roots: readonly Shape[], value: Json, before?: Json): Misfits {
  const found: Misfits = { ignored: new Map(), unset: new Set() }
  const visit = (shapes: readonly Shape[], here: Json, earlier: Json | undefined, pointer: string): void => {
    if (takesAll(shapes)) return
    // A struct that decodes itself may read a list.
    const items = isArray(here) ? shapesBelow(shapes, '*') : []
    if (isArray(here) && items.length > 0) {
      for (const [at, item] of here.entries()) visit(items, item, below(earlier, String(at)), `${pointer}/*`)
    }
    if (!isObject(here)) return
    const unset = unsetFields(shapes, here)
    for (const name of unset) found.unset.add(child(pointer, name))
    for (const [key, member] of Object.entries(here)) {
      const next = shapesBelow(shapes, key)
      if (next.length > 0) visit(next, member, below(earlier, key), child(pointer, key))
      else if (!isDeepStrictEqual(member, below(earlier, key)))
        found.ignored.set(child(pointer, key), () => nearestField(key, unset, shapes, pointer))
    }
  }
  visit(roots, value, before, '')
  return found
}

function unsetFields(shapes: readonly Shape[], value: JsonObject): string[] {
  const keys = Object.keys(value).map((key) => key.toLowerCase())
  return shapes.flatMap(({ fields, byKey }) => {
    const set = new Set(keys.map((key) => byKey.get(key)))
    // The key of a spare field may have set any of the others.
    if (fields.some((field) => field.isSpare && set.has(field))) return []
    return fields.filter((field) => !field.isSpare && !set.has(field)).map(({ name }) => name)
  })
}

/** The field beside `key` whose name is most like it. Of two that are equally near, it is one that got no key. */
function nearestField(key: string, unset: string[], shapes: readonly Shape[], pointer: string): string | undefined {
  const names = [...unset, ...shapes.flatMap(({ fields }) => fields.map(({ name }) => name))]
  const [nearest] = names.map((name) => ({ name, edits: keyDistance(key, name) })).sort((a, b) => a.edits - b.edits)
  return nearest && child(pointer, nearest.name)
}
