/** Parameters of the console's routes. Each reader throws E_INVALID_ARGUMENT. */

import { limits } from '../../base/limits.js'
import { invalid } from '../../http/query.js'
import type { ParameterOf, RouteName } from './routes.js'
import type { Paged } from './types.js'

/** The query parameters of a route. Parameters with empty values are left out. */
export type Query<Route extends RouteName = RouteName> = Values<ParameterOf<Route>>

type Values<Name extends string> = Readonly<Partial<Record<Name, string>>>

export function required<Name extends string>(query: Values<Name>, name: NoInfer<Name>): string {
  const value = query[name]
  if (value === undefined) throw invalid(`the parameter "${name}" is missing`)
  return value
}

/** Reads a parameter such as `12` or `r12` as a number. Returns 0 if it is absent. */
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

/** The rows of the page that the query asks for. */
export function pageOf<Row>(all: readonly Row[], query: Values<'page'>): Paged<Row> {
  const size = limits.consoleRowsPerPage
  const pages = Math.max(1, Math.ceil(all.length / size))
  const page = Math.min(pages, wholeNumber(query, 'page') || 1)
  return { page, pages, rows: all.slice((page - 1) * size, page * size) }
}
