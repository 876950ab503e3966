/** The lists of instances in all texts of a config's value. */

import { limits } from '../../base/limits.js'
import type { SchemaFault } from '../schema/messages.js'
import { child, isArray, isObject, type Json } from '../text/json.js'
import { listsIn, nearMisses, TemplateError } from './parse.js'

/** Each text of `value` that may have a list, with its pointer. */
export function* listTexts(value: Json, pointer = ''): Generator<[text: string, pointer: string]> {
  if (mayHaveList(value)) yield [value, pointer]
  else if (isArray(value) || isObject(value))
    for (const [key, item] of Object.entries(value))
      if (typeof item === 'object' || mayHaveList(item)) yield* listTexts(item as Json, child(pointer, key))
}

const mayHaveList = (value: unknown): value is string =>
  typeof value === 'string' && value.includes('{{') && /instan/i.test(value)

/** The roles that a value lists. Throws a TemplateError. */
export const rolesListedIn = (value: Json): string[] => [
  ...new Set([...listTexts(value)].flatMap(([text]) => listsIn(text).map(({ role }) => role))),
]

export function listFaults(value: Json): SchemaFault[] {
  const roles = new Set<string>()
  return [...listTexts(value)].flatMap(([text, pointer]): SchemaFault[] => {
    const place = { rule: 'list/syntax', pointer, schemaPointer: '', isContainer: false }
    try {
      const lists = listsIn(text)
      for (const { role } of lists) roles.add(role)
      if (roles.size > limits.rolesFollowedMax)
        return [{ ...place, message: `a config lists at most ${limits.rolesFollowedMax} roles` }]
      return lists.length > 0 ? [] : nearMisses(text).map((issue) => ({ ...issue, ...place }))
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error
      const line = text.slice(0, error.offset).split('\n').length
      return [{ ...place, message: `line ${line} of the text: ${error.message}` }]
    }
  })
}
