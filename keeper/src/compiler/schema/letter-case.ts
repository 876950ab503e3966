import { limits } from '../../base/limits.js'
import type { Issue } from '../text/finding.js'
import { child, isArray, isObject, type Json } from '../text/json.js'
import { keyDistance, typoHashes } from '../text/key-distance.js'
import { walkSchema } from './walk.js'

const folded = (key: string): string => key.trim().toLowerCase()

/**
 * Warns of keys that the schema spells in another letter case. The schema does not validate the value of such a key,
 * and the correctly spelled key gets its default. A drafted schema takes new keys, so there a key that is one typing
 * error from a missing one is an error. `at` is the pointer of `value` in its file.
 */
export function letterCaseIssues(schema: Json, value: Json, at: string): Issue[] {
  const typos = isObject(schema) && schema.drafted === true ? new Typos() : undefined
  const found = new Map<string, Issue>()
  walkSchema(schema, schema, firstItems(value), (schemas, part, path) => {
    if (!isObject(part)) return part
    const names = new Set(schemas.flatMap(({ properties }) => (isObject(properties) ? Object.keys(properties) : [])))
    // The properties of the schema that this object lacks: case-folded name → declared name.
    const absent = new Map([...names].filter((name) => !Object.hasOwn(part, name)).map((name) => [folded(name), name]))
    for (const key of Object.keys(part)) {
      if (names.has(key) || found.has(key) || found.size >= limits.warningsPerFileMax) continue
      const issue = typos?.issueOf(key, absent) ?? inOtherCase(key, absent)
      if (issue) found.set(key, { ...issue, pointer: [...path, key].reduce<string>(child, at), side: 'key' })
    }
    return part
  })
  return [...found.values()]
}

function inOtherCase(key: string, absent: ReadonlyMap<string, string>): Issue | undefined {
  const name = absent.get(folded(key))
  if (name === undefined) return undefined
  const message = `the schema spells ${JSON.stringify(key)} as ${JSON.stringify(name)}: letter case and spaces count`
  return { severity: 'warning', rule: 'schema/letter-case', message }
}

/** A shorter key is one typing error from too many others. */
const MISSPELLED_CHARS_MIN = 3

/** Finds the missing key for a misspelled one. It has an index, because a table may have thousands of both. */
class Typos {
  readonly #byHash = new Map<string, Set<string>>()
  readonly #names = new Set<string>()
  #absent: ReadonlyMap<string, string> | undefined

  issueOf(key: string, absent: ReadonlyMap<string, string>): Issue | undefined {
    if (absent !== this.#absent) for (const name of absent.values()) this.#add(name)
    this.#absent = absent
    const name = hashesOf(key)
      .flatMap((hash) => [...(this.#byHash.get(hash) ?? [])])
      .find((one) => absent.get(folded(one)) === one && keyDistance(key, one) <= 1)
    if (name === undefined) return undefined
    const message = `${JSON.stringify(key)} looks like ${JSON.stringify(name)}, which is missing: correct it, or add it to the config's schema`
    return { rule: 'schema/misspelled', message }
  }

  #add(name: string): void {
    if (name.length < MISSPELLED_CHARS_MIN || this.#names.has(name)) return
    this.#names.add(name)
    for (const hash of hashesOf(name)) this.#byHash.set(hash, (this.#byHash.get(hash) ?? new Set()).add(name))
  }
}

/** With the digits, because `db1` and `db2` are two names. */
function hashesOf(key: string): string[] {
  const digits = key.replace(/\D/g, '')
  return typoHashes(key).map((hash) => `${digits} ${hash}`)
}

/** Copies a value with each list cut to 100 items. That shows all keys, because long lists have uniform items. */
function firstItems(value: Json): Json {
  if (isArray(value)) return value.slice(0, 100).map(firstItems)
  return isObject(value)
    ? Object.fromEntries(Object.entries(value).map(([key, part]) => [key, firstItems(part)]))
    : value
}
