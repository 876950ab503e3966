/** Reads the keys that state the profiles for which a document is active. */

import { doubt, type Issue } from '../text/finding.js'
import { isArray, shown } from '../text/json.js'
import type { Doubt } from '../types.js'
import { type Expression, parseExpression } from './expression.js'
import type { Property } from './keys.js'

export interface ProfileCondition {
  /** The document counts if one of them holds. */
  readonly alternatives: readonly Expression[]
  /** It has the key `spring.profiles`, which only Spring Boot before 2.4 reads. */
  readonly isLegacy: boolean
  readonly anchor: string
}

export const profileRule = 'overlay/profile'

/** Adds the remedy that every file has. */
export const orAsText = (issue: Issue): Issue => ({
  ...issue,
  message: `${issue.message}, or give the file the format text`,
})

/** Marks an issue for which Spring gives other values than Keeper. `kind` is `reading` if Spring reads the rendered file itself. */
export const unlikeSpring = (kind: Doubt, issue: Issue): Issue => doubt(kind, orAsText(issue))

const profileField = 'spring.config.activate.onprofile'
const legacyField = 'spring.profiles'

export const isCondition = ({ field, value }: Property): boolean =>
  field.startsWith('spring.config.activate.') || (field === legacyField && value !== null)

/** The condition that the properties state, or why no value of `env` can express it. */
export function conditionOf(properties: readonly Property[]): ProfileCondition | Issue {
  const alternatives: Expression[] = []
  for (const { name, field, value, anchor } of properties) {
    const refusal = (message: string): Issue => ({ rule: profileRule, anchor, message })
    if (field !== profileField && field !== legacyField)
      return refusal(`${name} has no label in Keeper: give the document a profile instead`)
    const items = isArray(value) ? value : [value]
    if (items.length === 0 || items.some((item) => typeof item !== 'string' && typeof item !== 'number'))
      return refusal(`expected the name of a profile, or a list of names, got ${shown(value)}`)
    const text = items.join(',')
    for (const expression of text.split(',').map(parseExpression)) {
      if (!expression) return refusal(`expected profiles, e.g. "dev | test" or "!prod & (eu | us)", got ${shown(text)}`)
      alternatives.push(expression)
    }
  }
  const isLegacy = properties.every(({ field }) => field === legacyField)
  return { alternatives, isLegacy, anchor: properties[0]?.anchor ?? '' }
}
