/** The user's settings: language, time zone and token. */

import { SITE_PATH, UNNAMED_SITE } from '../client/sites/overview-types.js'

type Setting = 'lang' | 'time' | 'token'

/** True if `keeper console` has served the page, and not a keeper. */
export const isLocal: boolean = location.pathname.startsWith(SITE_PATH)

const nameInPath = isLocal ? decodeURIComponent(location.pathname.slice(SITE_PATH.length, -1)) : UNNAMED_SITE

/** The site that the page shows, or `all`. Empty without a file of sites. */
export const site: string = nameInPath === UNNAMED_SITE ? '' : nameInPath

/**
 * A keeper's token goes to session storage, so that it is forgotten when the tab closes. That of `keeper console` ends
 * with the command, and further tabs need it too.
 */
const storageOf = (name: Setting): Storage => (name === 'token' && !isLocal ? sessionStorage : localStorage)

function stored(name: Setting): string | null {
  try {
    return storageOf(name).getItem(name)
  } catch {
    return null
  }
}

const urlParameters = new URLSearchParams(location.search)

export const namespace: string = urlParameters.get('namespace') ?? ''

export const settings: Record<Setting, string> = {
  lang: urlParameters.get('lang') ?? stored('lang') ?? (navigator.language.startsWith('zh') ? 'zh' : 'en'),
  time: urlParameters.get('time') ?? stored('time') ?? 'utc',
  token: stored('token') ?? '',
}

/** Draws the page again. */
export const redraw = (): void => void dispatchEvent(new Event('redraw'))

export function choose(name: Setting, value: string): void {
  settings[name] = value
  // A parameter in the address would win again at the next reload.
  urlParameters.delete(name)
  history.replaceState(null, '', Object.assign(new URL(location.href), { search: urlParameters }))
  try {
    storageOf(name).setItem(name, value)
  } catch {
    // A browser that forbids storage keeps the choice until the page is closed.
  }
  redraw()
}

/** Forgets the token and the unsent drafts, so that the next person at this tab gets neither. */
export function logOut(): void {
  choose('token', '')
  sessionStorage.clear()
}

export const switchTime = (): void => choose('time', settings.time === 'local' ? 'utc' : 'local')
