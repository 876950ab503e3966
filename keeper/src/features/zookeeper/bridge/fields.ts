/** Reads the JSON of a client's node, which may have any shape. */

export type Fields = Readonly<Record<string, unknown>>

/** The members of an object; none for any other value. */
export const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? (value as Fields) : {}

/** The members of the object in a JSON text; none for any other text. */
export function parseFields(data: string): Fields {
  try {
    return fieldsOf(JSON.parse(data))
  } catch {
    return {}
  }
}
