/** Spring's profiles: a YAML document with `spring.config.activate.on-profile` is an overlay for the label `env`. */

import { limits } from '../../../../base/limits.js'
import { documentPointer } from '../formats/yaml.js'
import type { Issue } from '../text/finding.js'
import { child, isArray, isObject, type Json, type JsonObject, shown } from '../text/json.js'
import { checkLabel, type ListedOverlay } from './overlay-list.js'
import { checkOverlay, isDelete } from './overlays.js'
import { type Property, WrittenKeys } from './profile-keys.js'

/** The documents of a file as a base and its overlays. They hold only if no issue is an error. */
export interface Profiles {
  readonly base: Json
  /** In the order of the file. */
  readonly overlays: readonly ListedOverlay[]
  readonly issues: readonly Issue[]
}

const activation = /^spring\.config\.activate\./
/** Before Spring Boot 2.4 the key was `spring.profiles`. The keys below that, such as `active`, are ordinary values. */
const profileKey = /^spring\.(?:config\.activate\.on[-_]?profile|profiles)(?:\[\d+\])?$/i

const isCondition = ({ name }: Property): boolean => profileKey.test(name) || activation.test(name)

export function profilesOf(documents: readonly Json[]): Profiles {
  const overlays: ListedOverlay[] = []
  const issues: Issue[] = []
  const keys = new WrittenKeys()
  let base: Json = {}
  for (const [index, document] of documents.entries()) {
    const at = documentPointer(index)
    const properties = isObject(document) ? [...propertiesOf(document, [])] : []
    const conditions = properties.filter(isCondition)
    if (conditions.length === 0 && index > 0) return { base, overlays, issues: [withoutProfile(at)] }
    const values = properties.filter((one) => !isCondition(one))
    if (conditions.length === 0) base = document
    else {
      const value = keys.overlayOf(values, at, issues)
      // An empty value is usual in a profile, and sets null.
      issues.push(...checkOverlay(value, at).filter(({ rule }) => rule !== 'overlay/null'))
      const profiles = new Set(conditions.flatMap((one) => profilesIn(one, one.path.reduce(child, at), issues)))
      for (const env of profiles) overlays.push({ when: { env }, at, value })
    }
    keys.add(values)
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
    if (isObject(value) && Object.keys(value).length > 0 && !isDelete(value)) yield* propertiesOf(value, path)
    else yield { name: path.join('.'), path, value }
  }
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
