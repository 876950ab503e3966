/** The URL fragment `#/VIEW/NAME?QUERY` holds the view and its filters, so that a link opens the same view. */

import type { LiveViews, Summary } from '../features/console/types.js'
import { redraw } from './settings.js'

export type AddressQuery = Readonly<Record<string, string | number | undefined>>

export interface Address {
  readonly view: string
  readonly name: string
  readonly query: Readonly<Record<string, string>>
}

export function currentAddress(): Address {
  const [path = '', ...query] = location.hash.slice(2).split('?')
  const [view = '', ...name] = path.split('/')
  return { view, name: decoded(name.join('/')), query: Object.fromEntries(new URLSearchParams(query.join('?'))) }
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

/** Formats a query string such as `?a=1`, without empty values. */
export function searchOf(query: AddressQuery): string {
  const pairs = Object.entries(query).flatMap(([key, value]) => (value ? [[key, String(value)]] : []))
  return pairs.length > 0 ? `?${new URLSearchParams(pairs)}` : ''
}

export const hrefOf = (view: string, name = '', query: AddressQuery = {}): string =>
  `#/${view}${name && `/${encodeURIComponent(name).replaceAll('%2F', '/')}`}${searchOf(query)}`

/** The address of another site's page, without a view. */
export const sitePath = (name: string): string => `../${encodeURIComponent(name)}/`

export const siteHref = (name: string, view = '', of = ''): string =>
  `${sitePath(name)}${location.search}${hrefOf(view, of)}`

/** Returns a link to the first page of the current view, with changed filters. */
export function hrefWith(changes: AddressQuery): string {
  const { view, name, query } = currentAddress()
  return hrefOf(view, name, { ...query, page: '', until: '', ...changes })
}

/** Changes filters without a new entry in the browser's history. */
export function setQuery(changes: AddressQuery): void {
  history.replaceState(null, '', hrefWith(changes))
  redraw()
}

/** The props of a view. */
export interface ViewProps<Name extends keyof LiveViews> extends Address {
  readonly data: LiveViews[Name] & { readonly summary: Summary }
}
