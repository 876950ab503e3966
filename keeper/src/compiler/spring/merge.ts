/** Lays documents over each other as Spring does: property by property, and each list as a whole. */

import { groupBy } from '../../base/lists.js'
import { isDelete } from '../overlays/overlays.js'
import type { Issue } from '../text/finding.js'
import { isArray, isObject, type Json, keyProblem, withValue } from '../text/json.js'
import type { SpringDocument } from './activation.js'
import { orAsText, profileRule, unlikeSpring } from './conditions.js'
import { byField, indexPattern, isIndexed, type Property, wordsOf } from './keys.js'
import { deleted, isTable, newTable, nodeAt, put, type TableNode, type TreeNode } from './value-tree.js'

/** Nests each property as the file first does, so that every profile has it at one path. */
export function withFirstPaths(documents: readonly SpringDocument[]): SpringDocument[] {
  const paths = new Map<string, readonly string[]>()
  const tables = new Set<string>()
  return documents.map((document) => {
    const properties = document.properties
      // A table whose keys are all commented out overrides nothing.
      .filter(({ name, value }) => value !== null || !tables.has(name))
      .map((one) => ({ ...one, path: paths.get(one.name) ?? one.path }))
    for (const { name, path } of document.properties) {
      if (!paths.has(name)) paths.set(name, path)
      for (let depth = 1; depth < path.length; depth++) tables.add(path.slice(0, depth).join('.'))
    }
    return { ...document, properties }
  })
}

/** Merges documents, the weakest first. `report` gets what one value cannot express. */
export function merged(documents: readonly SpringDocument[], report: (issue: Issue) => void): TableNode {
  const merger = new Merger(report)
  for (const { at, properties } of documents) for (const [field, own] of byField(properties)) merger.set(field, own, at)
  return merger.root
}

class Merger {
  readonly root = newTable({ at: '', anchor: '' })
  /** Field → the properties that spell it in `root`. */
  readonly #fields = new Map<string, readonly Property[]>()
  readonly #report: (issue: Issue) => void

  constructor(report: (issue: Issue) => void) {
    this.#report = report
  }

  /** `own` are the properties of the document at `at` for one field. */
  set(field: string, own: readonly Property[], at: string): void {
    const earlier = this.#fields.get(field)
    if (earlier) this.#checkSpelling(earlier, own)
    else for (const property of own) this.#put(property, at)
    const isList = earlier?.some(isIndexed) || own.some(isIndexed)
    if (!earlier) this.#fields.set(field, own)
    else this.#fields.set(field, isList ? this.#setList(earlier, own, at) : this.#setValue(earlier, own, at))
  }

  /** `db1-1` and `db-11` are one field of a class, and two keys of a map. Only the program knows which it has. */
  #checkSpelling(earlier: readonly Property[], [first]: readonly Property[]): void {
    if (!first || earlier.some(({ name }) => name === first.name || wordsOf(name) === wordsOf(first.name))) return
    const message = `${first.name} replaces ${earlier[0]?.name} in a class, and not in a map: spell both alike, write the keys of a map as "[key]"`
    this.#report(unlikeSpring('slip', { rule: 'spring/key', anchor: first.anchor, side: 'key', message }))
  }

  /** The value takes the earlier spelling. A document that has two spellings of a field means two keys of a map. */
  #setValue(earlier: readonly Property[], own: readonly Property[], at: string): Property[] {
    const added: Property[] = []
    const byName = groupBy(earlier, ({ name }) => name)
    for (const property of own) {
      const places = byName.get(property.name) ?? (own.length === 1 ? earlier : undefined)
      if (!places) added.push(property)
      for (const { path } of places ?? [property]) this.#put({ ...property, path }, at)
    }
    return [...earlier, ...added]
  }

  /** A list stays a list if keys such as `hosts[0]` replace it. */
  #setList(earlier: readonly Property[], own: readonly Property[], at: string): readonly Property[] {
    const [first] = own
    const list = earlier.find((one) => !isIndexed(one) && isArray(one.value))
    if (!first) return earlier
    if (own.some(isIndexed) && !isWholeList(own)) {
      const message = `${first.name} does not replace ${earlier[0]?.name} here, so both stay: write the whole list, numbered from 0 without gaps`
      this.#report(unlikeSpring('slip', { rule: profileRule, anchor: first.anchor, side: 'key', message }))
      for (const property of own) this.#put(property, at)
      return [...earlier, ...own]
    }
    for (const { path } of earlier) {
      const item = path.findIndex((key) => indexPattern.test(key))
      put(this.root, item < 0 ? path : path.slice(0, item + 1), { at, anchor: first.anchor, value: deleted })
    }
    const next = list ? [{ ...list, anchor: first.anchor, value: listOf(own) }] : own
    for (const property of next) this.#put(property, at)
    return next
  }

  #put({ name, path, value, anchor }: Property, at: string): void {
    const isEmptyTable = isObject(value) && !isDelete(value)
    const known = nodeAt(this.root, path)
    if (isEmptyTable && known) return
    const displaced = put(this.root, path, isEmptyTable ? newTable({ at, anchor }) : { at, anchor, value })
    // A leaf at the same path is replaced in Spring, too.
    if (!displaced || isEmpty(displaced) || isDelete(value) || (displaced === known && !isTable(known))) return
    const message = `${name} and ${isTable(displaced) ? 'the keys below it' : 'the value above it'} both count in Spring, and Keeper keeps one: join those keys by dots in each document, or list a .properties file under flatProperties`
    const issue: Issue = { rule: profileRule, anchor, side: 'key', message }
    this.#report(displaced.at === at ? orAsText(issue) : unlikeSpring('slip', issue))
  }
}

const isEmpty = (node: TreeNode): boolean => (isTable(node) ? node.members.size === 0 : node.value === null)

/** `hosts[1].tls.port` has the index 1 and the keys `tls` and `port`. */
function itemOf({ name }: Property): { index: number; keys: string[] } {
  const [, digits, rest = ''] = indexPattern.exec(name) ?? []
  return { index: Number(digits), keys: rest.split('.').filter((key) => key !== '') }
}

function isWholeList(properties: readonly Property[]): boolean {
  const items = properties.map(itemOf)
  const count = new Set(items.map(({ index }) => index)).size
  return items.every(({ index, keys }) => index < count && !keys.some(keyProblem))
}

function listOf(properties: readonly Property[]): Json {
  const list: Json[] = []
  for (const property of properties) {
    if (!isIndexed(property)) return property.value
    const { index, keys } = itemOf(property)
    list[index] = withValue(list[index], keys, property.value)
  }
  return list
}
