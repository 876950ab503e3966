/** Parameters of the console's routes. Each reader throws E_INVALID_ARGUMENT. */

import { invalid } from '../../http/query.js'
import type { ParameterOf, RouteName } from './types.js'

/** Has no empty values. */
export type Query<Route extends RouteName = RouteName> = Values<ParameterOf<Route>>

type Values<Name extends string> = Readonly<Partial<Record<Name, string>>>

export function required<Name extends string>(query: Values<Name>, name: NoInfer<Name>): string {
  const value = query[name]
  if (value === undefined) throw invalid(`the parameter "${name}" is missing`)
  return value
}

/** `12` or `r12`; 0 when it is absent. */
export function wholeNumber<Name extends string>(query: Values<Name>, name: NoInfer<Name>): number {
  const text = query[name] ?? '0'
  if (!/^r?\d{1,15}$/.test(text)) throw invalid(`${name}: expected a whole number, got "${text}"`)
  return Number(text.replace('r', ''))
}

export function oneOf<Name extends string>(
  query: Values<Name>,
  name: NoInfer<Name>,
  choices: readonly string[],
): string | undefined {
  const value = query[name]
  if (value !== undefined && !choices.includes(value))
    throw invalid(`${name}: expected one of ${choices.join(', ')}, got "${value}"`)
  return value
}

/** Tells whether a text has all words of `search`, in any letter case. */
export function searchFor(search = ''): (text: string) => boolean {
  const words = [...new Set(search.toLowerCase().split(/\s+/))]
  return (text) => {
    const lower = text.toLowerCase()
    return words.every((word) => lower.includes(word))
  }
}
