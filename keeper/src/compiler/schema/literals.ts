/** Lets the schema decide what YAML's `0640`, `off` or `1.10` is. */

import { limits } from '../../base/limits.js'
import type { Parsed } from '../formats/json.js'
import { inDocument } from '../formats/yaml.js'
import { type Literal, type LiteralReading, readingOf } from '../formats/yaml-ambiguities.js'
import type { Issue } from '../text/finding.js'
import { at, below, isArray, isObject, type Json, parent, steps } from '../text/json.js'
import { typesOf } from './convert.js'
import { ownSchemasBelow, schemasAt, targetOf } from './walk.js'

/**
 * Gives each literal the type that the schema asks for, and reports the literals that stay ambiguous. It changes the values of
 * `parsed` in place. `isList` is true for a list of overlays.
 */
export function withLiteralsDecided(parsed: Parsed, root: Json | undefined, isList: boolean): Parsed {
  const { literals = [], value: first } = parsed
  if (literals.length === 0 || first === undefined) return parsed
  const documents = parsed.documents ?? [first]
  const uses = literals.flatMap((literal) => {
    const { index, pointer } = inDocument(literal.pointer)
    const top = isList ? /^\/\d+\/set/.exec(pointer)?.[0] : ''
    // Outside `set`, a list of overlays has only labels, which are strings.
    if (top === undefined) return []
    const reading = readingOf(literal)
    const patch = root && at(documents[index] ?? null, top)
    const value = root && patch ? decided(root, patch, pointer.slice(top.length), literal, reading) : undefined
    return [{ literal, issue: reading.issue, index, pointer, value }]
  })
  // A YAML anchor that the schema does not describe gets the type of its aliases.
  const byOffset = new Map(
    uses.filter(({ value }) => value !== undefined).map((one) => [one.literal.offset, one.value]),
  )
  const doubts = new Map<number, Issue>()
  for (const { literal, issue, index, pointer, value = byOffset.get(literal.offset) } of uses) {
    if (value === undefined && issue && doubts.size < limits.warningsPerFileMax) doubts.set(literal.offset, issue())
    if (value === undefined || value === literal.value) continue
    Reflect.set(at(documents[index] ?? null, parent(pointer)) as object, steps(pointer).at(-1) ?? '', value)
  }
  return { ...parsed, issues: [...parsed.issues, ...doubts.values()] }
}

/** The value at `pointer` changes only if the schema refuses it, so a valid file keeps its values. */
function decided(
  root: Json,
  top: Json,
  pointer: string,
  literal: Literal,
  { types, value }: LiteralReading,
): Json | undefined {
  const wanted = schemasAt(root, top, pointer).flatMap(typesOf)
  const isText = wanted.includes('string')
  if (isText === types.some((type) => wanted.includes(type))) return undefined
  const meant = isText ? literal.text : value
  if (meant === literal.value) return meant
  return mayHold(root, root, top, steps(pointer), isText ? types : ['string']) ? undefined : meant
}

/** False if `schema` refuses all of `types` at `path` below `value`, whatever the other values are. */
function mayHold(
  root: Json,
  schema: Json | undefined,
  value: Json | undefined,
  path: readonly string[],
  types: readonly string[],
  open: readonly Json[] = [],
): boolean {
  if (!isObject(schema) || open.includes(schema)) return true
  const [key, ...rest] = path
  const own = typesOf(schema)
  const here = key === undefined ? types : ['object', 'array']
  const holds = (branch: Json | undefined): boolean => mayHold(root, branch, value, path, types, [...open, schema])
  return (
    (own.length === 0 || own.some((type) => here.includes(type))) &&
    [targetOf(root, schema), schema.allOf].flat().every(holds) &&
    [schema.anyOf, schema.oneOf].every((branches) => !isArray(branches) || branches.some(holds)) &&
    (key === undefined ||
      ownSchemasBelow(schema, value, key).every((one) => mayHold(root, one, below(value, key), rest, types)))
  )
}
