/** Makes a schema cheaper to compile, for a value that has passed it and has changed only in some top-level keys. */

import { isObject, type Json, type JsonObject } from '../text/json.js'

/** With only these at its root, a schema checks and fills each top-level key by itself. */
const separableKeywords: ReadonlySet<string> = new Set([
  ...['title', 'description', '$comment', 'examples', 'onChange', 'drafted', '$defs', 'definitions'],
  ...['type', 'properties', 'required', 'additionalProperties'],
])

/** Matches the text of a schema that may refer into its `properties`. */
const refersElsewhere = /"\$(?:ref":"(?!#\/(?:\$defs|definitions)\/)|dynamicRef|recursiveRef)/
/** Matches the text of a schema that may change a value. */
const mayFill = /"(?:default|\$ref)":/

/** Reduces the schema of each key outside `changing` to what fills in defaults. A schema that is not separable is returned unchanged. */
export function narrowed(schema: JsonObject, changing: ReadonlySet<string>): JsonObject {
  const { properties } = schema
  const isSeparable = Object.keys(schema).every((keyword) => separableKeywords.has(keyword))
  if (!isObject(properties) || !isSeparable || refersElsewhere.test(JSON.stringify(schema))) return schema
  const narrow = ([key, part]: [string, Json]): [string, Json] => {
    if (changing.has(key) || !isObject(part)) return [key, part]
    const { default: given, ...rest } = part
    if (mayFill.test(JSON.stringify(rest))) return [key, part]
    return [key, given === undefined ? true : { default: given }]
  }
  return { ...schema, properties: Object.fromEntries(Object.entries(properties).map(narrow)) }
}
