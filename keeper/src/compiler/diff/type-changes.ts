import { child, isArray, isObject, type Json, type TypeName, typeName } from '../text/json.js'

export interface TypeChange {
  readonly pointer: string
  readonly before: TypeName
  readonly after: TypeName
}

/**
 * Lists the paths whose value changed its type. Added and removed paths do not count. Two arrays whose items each have
 * one type, but not the same, give one change at `/-`.
 */
export function typeChanges(before: Json, after: Json): TypeChange[] {
  const changes: TypeChange[] = []
  compare(before, after, '', changes)
  return changes
}

function compare(before: Json, after: Json, pointer: string, changes: TypeChange[]): void {
  if (before === after) return
  const [was, is] = [typeName(before), typeName(after)]
  if (was !== is) changes.push({ pointer, before: was, after: is })
  else if (isObject(before) && isObject(after)) {
    for (const key of Object.keys(before)) {
      const [left, right] = [before[key], Object.hasOwn(after, key) ? after[key] : undefined]
      if (left !== undefined && right !== undefined) compare(left, right, child(pointer, key), changes)
    }
  } else if (isArray(before) && isArray(after)) compareItems(before, after, pointer, changes)
}

function compareItems(before: readonly Json[], after: readonly Json[], pointer: string, changes: TypeChange[]): void {
  const [was, is] = [itemType(before), itemType(after)]
  if (was && is && was !== is) changes.push({ pointer: child(pointer, '-'), before: was, after: is })
  else if (before.length === after.length)
    before.forEach((item, at) => {
      if (item !== after[at]) compare(item, after[at] as Json, child(pointer, at), changes)
    })
}

/** The one type of all items; undefined when there are several, or none. */
function itemType(items: readonly Json[]): TypeName | undefined {
  const [first] = items
  if (first === undefined) return undefined
  const firstType = typeName(first)
  return items.every((item) => typeName(item) === firstType) ? firstType : undefined
}
