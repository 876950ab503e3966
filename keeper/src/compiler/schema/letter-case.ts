import { limits } from '../../base/limits.js'
import { doubt, type Issue } from '../text/finding.js'
import { isArray, isObject, type Json, pointerOf } from '../text/json.js'
import { keyDistance, typoHashes } from '../text/key-distance.js'
import { walkSchema } from './walk.js'

const folded = (key: string): string => key.trim().toLowerCase()

/**
 * Finds keys that the schema spells in another letter case. The schema does not validate the value of such a key,
 * and the correctly spelled key gets its default. A drafted schema takes new keys, so there a key that is one typing
 * error from a missing one is an error.
 */
export function letterCaseIssues(schema: Json, value: Json): Issue[] {
  const typos = isObject(schema) && schema.drafted === true ? new Typos() : undefined
  const found = new Map<string, Issue>()
  walkSchema(schema, schema, sampleOf(value), (schemas, part, path) => {
    if (!isObject(part)) return part
    const names = new Set(schemas.flatMap(({ properties }) => (isObject(properties) ? Object.keys(properties) : [])))
    // The properties of the schema that this object lacks: case-folded name → declared name.
    const absent = new Map([...names].filter((name) => !Object.hasOwn(part, name)).map((name) => [folded(name), name]))
    for (const key of Object.keys(part)) {
      if (names.has(key) || found.has(key) || found.size >= limits.warningsPerFileMax) continue
      const issue = typos?.issueOf(key, absent) ?? inOtherCase(key, absent)
      if (issue) found.set(key, { ...issue, pointer: pointerOf([...path, key]), side: 'key' })
    }
    return part
  })
  return [...found.values()]
}

function inOtherCase(key: string, absent: ReadonlyMap<string, string>): Issue | undefined {
  const name = absent.get(folded(key))
  if (name === undefined) return undefined
  const message = `the schema spells ${JSON.stringify(key)} as ${JSON.stringify(name)}: write that, because letter case and spaces count`
  return doubt('slip', { rule: 'schema/letter-case', message })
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

/** The first items of a list are all checked, because each may have its own schema. */
const ITEMS_CHECKED = 100

/** Copies a value. A later item of a list becomes a hole unless it has a new key, because long lists are uniform. */
function sampleOf(value: Json): Json {
  if (isObject(value)) return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, sampleOf(part)]))
  if (!isArray(value)) return value
  const keys = new Set<string>()
  const sample: Json[] = []
  for (const [index, item] of value.entries())
    if (keys.size < addKeys(keys, item).size || index < ITEMS_CHECKED) sample[index] = sampleOf(item)
  return sample
}

function addKeys(keys: Set<string>, value: Json): Set<string> {
  if (isArray(value)) for (const item of value) addKeys(keys, item)
  else if (isObject(value)) for (const key in value) addKeys(keys.add(key), value[key] ?? null)
  return keys
}
