/** Spring sees a document as a list of properties, however the document nests and spells its keys. */

import { groupBy } from '../../base/lists.js'
import { isDelete } from '../overlays/overlays.js'
import { child, isObject, type Json } from '../text/json.js'

/** A value that has no keys, with the name that Spring gives it. A list is one value. */
export interface Property {
  /** Its keys joined by dots. */
  readonly name: string
  /** Equal for names that Spring binds to one field: `maxSize` and `max-size`, `hosts` and `hosts[0]`. */
  readonly field: string
  readonly path: readonly string[]
  readonly value: Json
  /** Its JSON pointer in the file. */
  readonly anchor: string
}

/** The first index in a name, and what follows it. */
export const indexPattern = /\[(\d+)\](.*)/s

export function propertiesOf(document: Json, at: string): Property[] {
  const properties: Property[] = []
  const visit = (table: Json, above: readonly string[], pointer: string): void => {
    for (const [key, value] of isObject(table) ? Object.entries(table) : []) {
      const path = [...above, key]
      const anchor = child(pointer, key)
      if (isObject(value) && Object.keys(value).length > 0 && !isDelete(value)) visit(value, path, anchor)
      else {
        const name = path.join('.').replaceAll('.[', '[')
        properties.push({ name, field: fieldOf(name), path, value, anchor })
      }
    }
  }
  visit(document, [], at)
  return properties
}

/** Spring takes a key in brackets as it is written. */
export const fieldOf = (name: string): string =>
  name
    .replace(indexPattern, '')
    .replace(/\[([^[\]]*)\]|[^[]+/g, (text: string, exact: string | undefined) =>
      exact === undefined ? text.replace(/[-_]/g, '').toLowerCase() : `.${exact}`,
    )

/** Equal for `max-size` and `maxSize`, and for `a[b]` and `a.b`. */
export const wordsOf = (name: string): string =>
  name
    .replace(indexPattern, '')
    .replace(/\[([^[\]]*)\]/g, '.$1')
    .replace(/(?<=[a-z\d])[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)

export const isIndexed = ({ name }: Property): boolean => indexPattern.test(name)

export const isSpringKey = (name: string): boolean => name.startsWith('spring.')

export const byField = (properties: readonly Property[]): Map<string, Property[]> =>
  groupBy(properties, ({ field }) => field)

/** The items of a property that is a list, or a text with commas. */
export const itemsOf = ({ value }: Property): string[] =>
  [value]
    .flat()
    .flatMap((item) => String(item ?? '').split(','))
    .map((item) => item.trim())
    .filter((item) => item !== '')
