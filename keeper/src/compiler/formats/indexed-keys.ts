/** Keys like `hosts[0]` and `grid[1][2]`, with which Spring and `keeper exec` write the items of lists. */

import { limits } from '../../base/limits.js'
import { keyProblem, parent } from '../text/json.js'

const indexedKey = new RegExp(`^([^[]+)((?:\\[\\d+\\]){1,${limits.listIndicesMax}})$`)

export const hasIndexedKeys = (format: string): boolean => format.startsWith('properties') || format === 'ini'

/** `grid[1][2]` has the name `grid` and the indices 1 and 2. Undefined for a key without indices. */
export function splitKey(key: string): { name: string; indices: number[] } | undefined {
  const [, name, brackets] = indexedKey.exec(key) ?? []
  if (name === undefined || brackets === undefined || keyProblem(name)) return undefined
  return { name, indices: brackets.slice(1, -1).split('][').map(Number) }
}

/** The pointers that the key at `pointer` may stand for: `/a[0]` gives itself, `/a/0` and `/a`. */
export function listPointers(pointer: string): string[] {
  const item = pointer.replace(/\[(\d+)\]/g, (_, digits: string) => `/${Number(digits)}`)
  return item === pointer ? [pointer] : [pointer, item, parent(item)]
}
