import { doubt, type Issue } from '../text/finding.js'
import { below, child, isArray, isObject, type Json, type JsonObject, steps } from '../text/json.js'
import type { When } from './combinations.js'

export const defaultOverlayOrder: readonly string[] = ['env', 'idc', 'zone', 'track', 'instance']

/**
 * The indices of `whens` by precedence, the weakest first. The strongest labels are compared first, then the next. If
 * all are equal, the condition with more labels is stronger. `order` ranks its labels from weak to strong; other labels
 * are stronger than these, and ranked by name. Values decide last, so that the order is stable.
 */
export function byPrecedence(whens: readonly When[], order: readonly string[]): number[] {
  if (whens.length < 2) return whens.map((_, at) => at)
  const compareLabels = labelsBy(order)
  const strongestFirst = whens.map((when) => Object.keys(when).sort((a, b) => compareLabels(b, a)))
  const keyOf = (at: number) => whenKey(whens[at] ?? {})
  const compare = (a: number, b: number) => {
    const [left, right] = [strongestFirst[a] ?? [], strongestFirst[b] ?? []]
    const differing = left.findIndex((label, at) => label !== right[at])
    if (differing < 0) return left.length - right.length || compareText(keyOf(a), keyOf(b))
    const [mine, other] = [left[differing] ?? '', right[differing]]
    // If `right` has run out of labels, `left` has more and is stronger.
    return other === undefined ? 1 : compareLabels(mine, other)
  }
  return whens.map((_, at) => at).sort(compare)
}

/** Orders labels from the weakest to the strongest. */
function labelsBy(order: readonly string[]): (a: string, b: string) => number {
  const rank = (label: string) => {
    const at = order.indexOf(label)
    return at < 0 ? order.length : at
  }
  return (a, b) => rank(a) - rank(b) || compareText(a, b)
}

/** Returns a cache key: the labels from weakest to strongest. Orders with the same key compile to the same values. */
export const rankOf = (labels: ReadonlySet<string>, order: readonly string[]): string =>
  labels.size < 2 ? '' : [...labels].sort(labelsBy(order)).join()

/** Returns a key that is equal for conditions with the same labels, in any order. */
export const whenKey = (when: When): string => JSON.stringify(Object.entries(when).sort())

export const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

export const isDelete = (value: Json): boolean => isObject(value) && Object.hasOwn(value, '$delete')

/**
 * JSON Merge Patch (RFC 7396), with `{$delete: true}` instead of null. The result shares unchanged parts with the
 * arguments. Deleting a missing key does nothing.
 */
export function mergePatch(target: Json, patch: Json): Json {
  if (!isObject(patch)) return patch
  const merged: Record<string, Json> = isObject(target) ? { ...target } : {}
  for (const [key, value] of Object.entries(patch)) {
    if (isDelete(value)) delete merged[key]
    else merged[key] = mergePatch(Object.hasOwn(merged, key) ? (merged[key] as Json) : null, value)
  }
  return merged
}

/** The errors with `$delete` and null in an overlay. Arrays are replaced as a whole, so null is a value there. */
export function checkOverlay(patch: Json, pointer = ''): Issue[] {
  if (!isObject(patch)) return checkBase(patch, pointer)
  return Object.entries(patch).flatMap(([key, value]): Issue[] => {
    const here = child(pointer, key)
    if (value === null)
      return [{ rule: 'overlay/null', pointer: here, message: 'null in an overlay: write {$delete: true} to delete' }]
    if (key === '$delete') return [wrongDelete(here)]
    if (typeof value === 'string' && /^\{\s*"?\$delete\b/.test(value))
      return [
        doubt('slip', {
          rule: 'overlay/delete',
          pointer: here,
          message: 'this is a text: delete a key in an overlay of YAML or JSON, without quotes',
        }),
      ]
    if (!isDelete(value)) return checkOverlay(value, here)
    const { $delete, ...others } = value as JsonObject
    return $delete === true && Object.keys(others).length === 0 ? [] : [wrongDelete(here)]
  })
}

const wrongDelete = (pointer: string): Issue => ({
  rule: 'overlay/delete',
  pointer,
  message: 'deletion is written KEY: {$delete: true}, with nothing beside it',
})

const noIssues: Issue[] = []

/** The errors with `$delete` in a base file, where there is nothing to delete. */
export function checkBase(value: Json, pointer = ''): Issue[] {
  if (isArray(value))
    return value.flatMap((item, at) => (typeof item === 'object' ? checkBase(item, child(pointer, at)) : noIssues))
  if (!isObject(value)) return []
  return Object.entries(value).flatMap(([key, item]): Issue[] => {
    const here = child(pointer, key)
    if (key === '$delete')
      return [
        {
          rule: 'overlay/delete',
          pointer: here,
          side: 'key',
          message: '$delete works in an overlay, outside of arrays',
        },
      ]
    return checkBase(item, here)
  })
}

export type OverlayEffect = 'set' | 'deleted' | 'untouched'

/** What an overlay does to the value at `pointer`. */
export function touches(patch: Json, pointer: string): OverlayEffect {
  let value: Json | undefined = patch
  for (const step of steps(pointer)) {
    value = below(value, step)
    if (value === undefined) return 'untouched'
    if (isDelete(value)) return 'deleted'
  }
  return 'set'
}
