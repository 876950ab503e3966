/** Finds the words of a schema that check nothing: misspelled keywords, formats and values of `onChange`. */

import type { Ajv } from 'ajv'
import { doubt, type Issue } from '../text/finding.js'
import { child, type Json, shown } from '../text/json.js'
import { keyDistance } from '../text/key-distance.js'
import { dataKeywords } from './walk.js'

export interface UnknownWord {
  readonly word: Json
  /** Undefined for an annotation. */
  readonly issue?: Issue
}

/** What the keys of an object are: keywords, the user's names for schemas, or the content of an unknown keyword. */
type Keys = 'keywords' | 'names' | 'foreign'

const withNames = /^(?:(?:patternP|p)roperties|definitions|\$defs|dependen(?:tSchemas|tRequired|cies))$/
/** The keywords of other tools. */
const annotation = /^x-|^markdown/i
/** A misspelled one of these changes no value. */
const describing =
  /^(?:title|description|examples|deprecated|drafted|(?:read|write)Only|content.*|\$(?:comment|id|schema))$/
/** Each of these is one typing error from an ordinary word, such as `note` or `when`. */
const short = /^(?:if|not|then|else|id)$/
/** The beginning of a keyword, such as `max` or `minLen`. */
const shortened = /^(?:min|max|exclusive|unique|additional)\w*?(?=(?:Value)?$)/
/** Formats of other tools that are one typing error from a known one. */
const otherFormat = /^(?:iri(?:-reference)?|uint\d+|guid|mime)$/
const onChangeValues: readonly Json[] = ['restart', 'reload']
/** A longer word may have two typing errors. */
const ONE_TYPO_CHARS_MAX = 9
const rule = 'schema/strict'

const anyText = (): boolean => true

/** It also makes Ajv accept unknown formats, as JSON Schema allows. */
export function unknownWords(ajv: Ajv, schema: Json, pointer = '', keys: Keys = 'keywords'): UnknownWord[] {
  if (typeof schema !== 'object' || schema === null) return []
  return Object.entries(schema).flatMap(([word, value]): UnknownWord[] => {
    const here = child(pointer, word)
    if (keys === 'names' || Array.isArray(schema))
      return unknownWords(ajv, value, here, keys === 'foreign' ? keys : 'keywords')
    if (word === 'format' && typeof value === 'string') return unknownFormat(ajv, value, here)
    // A `$ref` may lead to the formats below an unknown keyword.
    if (keys === 'foreign') return unknownWords(ajv, value, here, keys)
    if (!Object.hasOwn(ajv.RULES.keywords, word))
      return [...unknownKeyword(ajv, word, here), ...unknownWords(ajv, value, here, 'foreign')]
    if (word === 'onChange' && !onChangeValues.includes(value))
      return [slip(value, here, `expected ${onChangeValues.map(shown).join(' or ')}, got ${shown(value)}`)]
    return dataKeywords.test(word) ? [] : unknownWords(ajv, value, here, withNames.test(word) ? 'names' : keys)
  })
}

function unknownKeyword(ajv: Ajv, word: string, pointer: string): UnknownWord[] {
  if (annotation.test(word)) return [{ word }]
  const known = Object.keys(ajv.RULES.keywords).filter((one) => !short.test(one) || one === word.toLowerCase())
  const [start] = shortened.exec(word) ?? []
  const meant = nearest(word, known) ?? known.find((one) => start && one.startsWith(start))
  if (meant === undefined || describing.test(meant)) return []
  return [
    slip(word, pointer, `${shown(word)} is no keyword, and checks nothing: write "${meant}", or x-${word} for a note`),
  ]
}

function unknownFormat(ajv: Ajv, word: string, pointer: string): UnknownWord[] {
  if (!ajv.formats[word]) ajv.addFormat(word, anyText)
  if (ajv.formats[word] !== anyText) return []
  const known = Object.keys(ajv.formats).filter((one) => ajv.formats[one] !== anyText)
  const meant = otherFormat.test(word) ? undefined : nearest(word, known)
  const unchecked = `unknown format ${shown(word)} is not checked`
  if (meant !== undefined) return [slip(word, pointer, `${unchecked}: write "${meant}"`)]
  return [{ word, issue: { severity: 'warning', rule, pointer, message: `${unchecked}: add a pattern to check it` } }]
}

function nearest(word: string, known: readonly string[]): string | undefined {
  const [best] = known.toSorted((a, b) => keyDistance(word, a) - keyDistance(word, b))
  return best !== undefined && keyDistance(word, best) <= (word.length > ONE_TYPO_CHARS_MAX ? 2 : 1) ? best : undefined
}

const slip = (word: Json, pointer: string, message: string): UnknownWord => ({
  word,
  issue: doubt('slip', { rule, pointer, message }),
})
