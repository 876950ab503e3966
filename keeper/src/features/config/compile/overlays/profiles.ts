/** Spring's profiles: a YAML document with `spring.config.activate.on-profile` is an overlay for the label `env`. */

import { limits } from '../../../../base/limits.js'
import { documentPointer } from '../formats/yaml.js'
import type { Issue } from '../text/finding.js'
import { child, copy, isArray, isObject, type Json, type JsonObject, shown } from '../text/json.js'
import { checkLabel, type ListedOverlay } from './overlay-list.js'
import { checkOverlay } from './overlays.js'

/** The documents of a file as a base and its overlays. They hold only if no issue is an error. */
export interface Profiles {
  readonly base: Json
  /** In the order of the file. */
  readonly overlays: readonly ListedOverlay[]
  readonly issues: readonly Issue[]
}

/** A value that has no keys, with the name that Spring gives it. */
interface Property {
  /** Its keys joined by dots, however the file nests them. */
  readonly name: string
  readonly path: readonly string[]
  readonly value: Json
}

const activation = /^spring\.config\.activate\./
/** Before Spring Boot 2.4 the key was `spring.profiles`. The keys below that, such as `active`, are ordinary values. */
const profileKey = /^spring\.(?:config\.activate\.on[-_]?profile|profiles)(?:\[\d+\])?$/i

export function profilesOf(documents: readonly Json[]): Profiles {
  const overlays: ListedOverlay[] = []
  const issues: Issue[] = []
  const spellings = new Map<string, readonly string[]>()
  let base: Json = {}
  for (const [index, document] of documents.entries()) {
    const at = documentPointer(index)
    const properties = isObject(document) ? [...propertiesOf(document, [])] : []
    const conditions = properties.filter(({ name }) => profileKey.test(name) || activation.test(name))
    if (conditions.length === 0 && index > 0) return { base, overlays, issues: [withoutProfile(at)] }
    const values = properties.filter((one) => !conditions.includes(one))
    // Spring takes `a.b: 1` and `a: {b: 1}` for one key, so a profile nests each key as the file first did.
    for (const { name, path } of values) if (!spellings.has(name)) spellings.set(name, path)
    if (conditions.length === 0) base = document
    else {
      const value = objectOf(values.map((one) => ({ ...one, path: spellings.get(one.name) ?? one.path })))
      // An empty value is usual in a profile, and sets null.
      issues.push(...checkOverlay(value, at).filter(({ rule }) => rule !== 'overlay/null'))
      const profiles = new Set(conditions.flatMap((one) => profilesIn(one, one.path.reduce(child, at), issues)))
      for (const env of profiles) overlays.push({ when: { env }, at, value })
    }
  }
  if (overlays.length <= limits.overlayCombinationsMax) return { base, overlays, issues }
  const message = `${overlays.length} profiles; at most ${limits.overlayCombinationsMax} are allowed`
  return { base, overlays: [], issues: [{ rule: 'limit/overlay-combinations', message }] }
}

const withoutProfile = (pointer: string): Issue => ({
  rule: 'yaml/documents',
  anchor: pointer,
  message:
    'several documents in one file: only the first may lack spring.config.activate.on-profile; merge this one into it',
})

function* propertiesOf(object: JsonObject, above: readonly string[]): Generator<Property> {
  for (const [key, value] of Object.entries(object)) {
    const path = [...above, key]
    if (isObject(value) && Object.keys(value).length > 0) yield* propertiesOf(value, path)
    else yield { name: path.join('.'), path, value }
  }
}

function objectOf(properties: readonly Property[]): JsonObject {
  const root: Record<string, Json> = {}
  for (const { path, value } of properties) {
    let object = root
    for (const key of path.slice(0, -1)) {
      if (!Object.hasOwn(object, key) || !isObject(object[key])) object[key] = {}
      object = object[key] as Record<string, Json>
    }
    object[path.at(-1) ?? ''] = copy(value)
  }
  return root
}

/** The profiles that a condition names. Adds to `issues` what no value of `env` can express. */
function profilesIn({ name, value }: Property, anchor: string, issues: Issue[]): string[] {
  const refuse = (message: string): string[] => {
    issues.push({ rule: 'overlay/profile', anchor, message })
    return []
  }
  if (!profileKey.test(name)) return refuse(`${name} has no label in Keeper: give the document a profile instead`)
  const items = isArray(value) ? value : [value]
  if (items.length === 0 || items.some((item) => typeof item !== 'string' && typeof item !== 'number'))
    return refuse(`expected the name of a profile, or a list of names, got ${shown(value)}`)
  const text = items.join(',')
  if (text.includes('&'))
    return refuse(`${shown(text)} needs two profiles at once, and a process has one env: name one`)
  if (text.includes('!'))
    return refuse(`${shown(text)} excludes a profile, which an overlay cannot: list the profiles that it is for`)
  const profiles = text.split(/[,|]/).map((one) => one.replace(/[()]/g, '').trim())
  if (profiles.includes('default')) {
    const message =
      'this document is for env=default; unlike in Spring, a process without the label env does not get it'
    issues.push({ severity: 'warning', rule: 'overlay/profile', anchor, message })
  }
  const isName = (one: string): boolean => /^[^\s=${}]+$/.test(one) && checkLabel('env', one, '').length === 0
  return profiles.every(isName) ? profiles : refuse(`expected names of profiles, e.g. "dev | test", got ${shown(text)}`)
}
