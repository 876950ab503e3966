/** Spring overrides single properties, however a document nests them. This makes of them an overlay that does the same. */

import type { Issue } from '../text/finding.js'
import { child, copy, type Json, type JsonObject } from '../text/json.js'

/** A value that has no keys, with the name that Spring gives it. */
export interface Property {
  /** Its keys joined by dots, however the file nests them. */
  readonly name: string
  readonly path: readonly string[]
  readonly value: Json
}

/** Spring binds `maxSize` and `max-size` to one field, and `hosts[0]` to the list `hosts`. */
const boundName = (name: string): string =>
  name
    .replace(/\[\d+\].*/s, '')
    .replace(/[-_]/g, '')
    .toLowerCase()

/** The keys of the documents read so far. */
export class WrittenKeys {
  /** Name → the path at which the file first has it. */
  readonly #paths = new Map<string, readonly string[]>()
  /** The names that have keys below them. */
  readonly #tables = new Set<string>()
  /** Bound name → the first name that has it. */
  readonly #bound = new Map<string, string>()

  add(properties: readonly Property[]): void {
    for (const { name, path } of properties) {
      if (!this.#paths.has(name)) this.#paths.set(name, path)
      if (!this.#bound.has(boundName(name))) this.#bound.set(boundName(name), name)
      for (const above of pathsAbove(path)) this.#tables.add(above.join('.'))
    }
  }

  /** Nests each property of the document at `at` as the file first did. Adds to `issues` what that cannot express. */
  overlayOf(properties: readonly Property[], at: string, issues: Issue[]): JsonObject {
    const placed = properties
      // A table whose keys are all commented out overrides nothing.
      .filter(({ name, value }) => value !== null || !this.#tables.has(name))
      .map((one) => ({ ...one, nested: this.#paths.get(one.name) ?? one.path }))
    const tables = new Set(placed.flatMap(({ nested }) => pointersAbove(nested)))
    const root: Record<string, Json> = {}
    for (const { name, path, nested, value } of placed) {
      const place = { rule: 'overlay/profile', anchor: path.reduce(child, at), side: 'key' } as const
      const other = this.#paths.has(name) ? undefined : this.#bound.get(boundName(name))
      if (other !== undefined) {
        const message = `${name} does not replace ${other} here, so both stay: write the key as the earlier document does`
        issues.push({ ...place, severity: 'warning', message })
      }
      if (tables.has(nested.reduce(child, '')))
        issues.push({
          ...place,
          message: `${name} has a value and keys below it: join those keys by dots in each document`,
        })
      else put(root, nested, copy(value))
    }
    return root
  }
}

const pathsAbove = (path: readonly string[]): string[][] => path.slice(1).map((_, at) => path.slice(0, at + 1))
const pointersAbove = (path: readonly string[]): string[] => pathsAbove(path).map((one) => one.reduce(child, ''))

function put(root: Record<string, Json>, path: readonly string[], value: Json): void {
  let object = root
  for (const key of path.slice(0, -1)) {
    if (!Object.hasOwn(object, key)) object[key] = {}
    object = object[key] as Record<string, Json>
  }
  object[path.at(-1) ?? ''] = value
}
