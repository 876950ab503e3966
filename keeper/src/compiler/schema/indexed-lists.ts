import { groupBy } from '../../base/lists.js'
import { hasIndexedKeys, splitKey } from '../formats/indexed-keys.js'
import type { Parsed } from '../formats/json.js'
import type { Format } from '../formats/parse.js'
import { doubt, type Issue, isError } from '../text/finding.js'
import { below, child, copy, isObject, type Json, type JsonObject } from '../text/json.js'
import { typesOf } from './convert.js'
import { schemasBelow, walkSchema } from './walk.js'

interface Item {
  /** As written: `hosts[0]`. */
  readonly key: string
  readonly indices: readonly number[]
  readonly value: Json
}

type Report = (item: Item, kind: 'error' | 'slip', message: string) => void

/** Applies `listsIn` to a file with one document. */
export function withIndexedLists(parsed: Parsed, format: Format, root: Json | undefined): Parsed {
  if (parsed.value === undefined) return parsed
  const { value, issues } = listsIn(parsed.value, format, root, '')
  return { ...(!issues.some(isError) && { value }), issues: [...parsed.issues, ...issues] }
}

/**
 * Makes the list `hosts` of the keys `hosts[0]` and `hosts[1]`, where the schema asks for a list. `at` is the pointer of
 * the document in its file.
 */
export function listsIn(
  document: Json,
  format: Format,
  root: Json | undefined,
  at: string,
): { value: Json; issues: Issue[] } {
  const issues: Issue[] = []
  if (root === undefined || !hasIndexedKeys(format)) return { value: document, issues }
  const value = walkSchema(root, root, copy(document), (schemas, part, path) => {
    const report: Report = ({ key }, kind, message) => {
      const { name = key, indices = [] } = splitKey(key) ?? {}
      const pointer = [...path, name, ...indices].reduce<string>(child, at)
      const issue: Issue = { rule: 'text/list', pointer, side: 'key', message: `${key} ${message}` }
      issues.push(kind === 'error' ? issue : doubt(kind, issue))
    }
    return isObject(part) ? withLists(root, schemas, part, report) : part
  })
  return { value, issues }
}

function withLists(root: Json, schemas: readonly JsonObject[], object: JsonObject, report: Report): Json {
  const result: Record<string, Json> = { ...object }
  for (const [name, items] of itemsByName(schemas, object)) {
    if (!schemasBelow(root, schemas, object, name).some(isListSchema)) continue
    if (Object.hasOwn(object, name))
      report(items[0], 'slip', `is no item, because ${name} has a value: keep one of them`)
    else {
      for (const { key } of items) delete result[key]
      result[name] = valueOfItems(items, 0, report)
    }
  }
  return result
}

const isListSchema = (schema: JsonObject): boolean =>
  typesOf(schema).includes('array') || 'items' in schema || 'prefixItems' in schema

type Items = [Item, ...Item[]]

/** Groups keys like `hosts[0]` by list name. It skips a key that the schema declares with its brackets. */
function itemsByName(schemas: readonly JsonObject[], object: JsonObject): Map<string, Items> {
  const items = Object.entries(object).flatMap(([key, value]) => {
    const split = splitKey(key)
    return split && schemas.every(({ properties }) => below(properties, key) === undefined)
      ? { key, value, ...split }
      : []
  })
  return groupBy(items, ({ name }) => name)
}

/** Builds a list, or one item's value, from items that agree in their first `depth` indices. */
function valueOfItems(items: Items, depth: number, report: Report): Json {
  // A key without a further index is the value itself, and no other key may share its indices.
  const item = items.find(({ indices }) => indices.length === depth)
  if (item) {
    const other = items.find((one) => one !== item)
    if (other) report(other, 'error', `and ${item.key} set the same item: keep one of them`)
    return item.value
  }
  const groups = groupBy(items, ({ indices }) => indices[depth] ?? 0)
  const sorted = [...groups].sort(([a], [b]) => a - b)
  const gap = sorted.findIndex(([index], at) => index !== at)
  const afterGap = sorted[gap]?.[1][0]
  if (afterGap)
    report(afterGap, 'error', `has no item ${gap} before it: write the whole list, numbered from 0 without gaps`)
  return sorted.map(([, group]) => valueOfItems(group, depth + 1, report))
}
