/** Parameters of the console's routes. Each reader throws E_INVALID_ARGUMENT. */

import { invalid } from '../../http/query.js'

/** Has no empty values. */
export type Query = Readonly<Record<string, string>>

export function required(query: Query, name: string): string {
  const value = query[name]
  if (value === undefined) throw invalid(`the parameter "${name}" is missing`)
  return value
}

/** `12` or `r12`; 0 when it is absent. */
export function wholeNumber(query: Query, name: string): number {
  const text = query[name] ?? '0'
  if (!/^r?\d{1,15}$/.test(text)) throw invalid(`${name}: expected a whole number, got "${text}"`)
  return Number(text.replace('r', ''))
}

export function oneOf(query: Query, name: string, choices: readonly string[]): string | undefined {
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
