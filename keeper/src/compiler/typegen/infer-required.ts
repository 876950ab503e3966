import { walkSchema } from '../schema/walk.js'
import { copy, isArray, isObject, type Json, type JsonObject } from '../text/json.js'

/**
 * Applies the keyword `drafted`, which the drafts of releases up to 0.14.0 have, for generated types: a key
 * that all current values have counts as required, although the compiler lets a file drop it. A struct has no further
 * keys, although a file may add some. Other schemas come back as they are.
 */
export function withInferredRequired(schema: JsonObject, values: readonly Json[]): JsonObject {
  if (schema.drafted !== true) return schema
  const root = copy(schema) as JsonObject
  const always = new Map<JsonObject, readonly string[]>()
  const narrow = (schemas: readonly JsonObject[], value: Json): Json => {
    if (!isObject(value)) return value
    for (const one of schemas) {
      const keys = always.get(one) ?? Object.keys(isObject(one.properties) ? one.properties : {})
      always.set(
        one,
        keys.filter((key) => Object.hasOwn(value, key)),
      )
    }
    return value
  }
  for (const value of values) walkSchema(root, root, value, narrow)
  for (const [one, keys] of always)
    Object.assign(one, {
      required: [...(isArray(one.required) ? one.required : []), ...keys],
      ...(isObject(one.properties) && { additionalProperties: one.additionalProperties ?? false }),
    })
  return root
}
