/** Finds texts that were meant as Keeper's placeholders, and that nothing would fill in. */

import { isSecretName } from '../../model/records/secret.js'
import { doubt, type Issue } from '../text/finding.js'
import { child, isArray, isObject, type Json } from '../text/json.js'
import { keyDistance } from '../text/key-distance.js'
import { placeholdersIn, placeOfPlaceholder } from './placeholders.js'

const lookAlike = /([$＄] ?)?[{｛(]( ?([a-z]{3,7}) ?[:：] ?)?([^\s{}()｝]{1,300}) ?[}｝)]/gi
const refBody = /^(?:process|[\w-]+\/[\w./-]+)#\/[\w./~-]*$/

/** The placeholder that a look-alike stands for. Undefined for those of shells, Spring and other languages. */
function meantBy([all, dollar, , word, body = '']: RegExpExecArray): string | undefined {
  const isLike = (kind: string): boolean =>
    dollar ? keyDistance(word ?? kind, kind) <= 1 : all === `{${kind}:${body}}`
  if (refBody.test(body)) return isLike('ref') ? `\${ref:${body}}` : undefined
  // `${SECRET:default}` names a variable of the environment.
  if (word === undefined || word === word.toUpperCase() || !isSecretName(body.replace(/\|url$/, ''))) return undefined
  if (isLike('secret')) return `\${secret:${body}}`
  return dollar && /^refs?$/i.test(word) && body.includes('/') ? `\${ref:${body}}` : undefined
}

const slip = (place: Pick<Issue, 'pointer' | 'offset' | 'side'>, message: string): Issue =>
  doubt('slip', { rule: 'ref/slip', ...place, message })

/** A quick test of a file's text, which spares most files the walk of `placeholderSlips`. */
export const mayHaveSlips = (text: string): boolean => /[$＄] ?[{｛(]|\{(?:secret|ref):/.test(text)

/** The misspelled placeholders in a value, and the placeholders in its keys. */
export function* placeholderSlips(value: Json, pointer: string): Iterable<Issue> {
  if (typeof value === 'string')
    for (const match of value.matchAll(lookAlike)) {
      const meant = meantBy(match)
      if (meant !== undefined && meant !== match[0])
        yield slip(placeOfPlaceholder(pointer, { at: match.index }), `${match[0]} stays plain text: write ${meant}`)
    }
  if (!isArray(value) && !isObject(value)) return
  for (const [key, part] of Object.entries(value)) {
    const [inKey] = placeholdersIn(key)
    if (inKey)
      yield slip(
        { pointer: child(pointer, key), side: 'key' },
        `${inKey.text} stays plain text in a key: move it into a value`,
      )
    // YAML reads `{secret:db}` as a mapping.
    else if (part === null && /^(?:secret|ref):\S/.test(key)) yield* placeholderSlips(`{${key}}`, pointer)
    if (typeof part === 'object' || (typeof part === 'string' && mayHaveSlips(part)))
      yield* placeholderSlips(part, child(pointer, key))
  }
}
