/** The user's settings: language, time zone and token. */

type Setting = 'lang' | 'time' | 'token'

/** The token goes to session storage, so that it is forgotten when the tab closes. */
const storageOf = (name: Setting): Storage => (name === 'token' ? sessionStorage : localStorage)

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
  try {
    storageOf(name).setItem(name, value)
  } catch {
    // A browser that forbids storage keeps the choice until the page is closed.
  }
  redraw()
}

export const switchTime = (): void => choose('time', settings.time === 'local' ? 'utc' : 'local')
