import { KeeperError } from '../../base/errors.js'
import type { SupervisorOptions } from './supervisor.js'

const wrong = (message: string): KeeperError => new KeeperError('E_INVALID_ARGUMENT', message)

/** Throws E_INVALID_ARGUMENT. */
export function parseOnChange(given: string | undefined, hasSignal: boolean): SupervisorOptions['onChange'] {
  if (given === undefined) return hasSignal ? 'signal' : undefined
  if (given === 'restart')
    throw wrong('--on-change restart: only an agent restarts a role in turn. Use deploy.onChange, or --signal')
  if (given !== 'signal' && given !== 'reread') throw wrong(`--on-change: expected signal or reread, got "${given}"`)
  if (given === 'signal' && !hasSignal) throw wrong('--on-change signal: name it, as in --signal HUP')
  if (given === 'reread' && hasSignal) throw wrong('--on-change reread sends no signal: leave one of the two out')
  return given
}

/** Splits at blanks outside of quotes. Nothing else has a meaning. Throws E_INVALID_ARGUMENT. */
export function parseCheck(text: string): string[] {
  const word = /(?:[^\s'"]|'[^']*'|"[^"]*")+/g
  const words = text.match(word)
  if (!words || text.replace(word, '').trim() !== '')
    throw wrong(`--check: expected a command such as 'nginx -t -c {file}', with closed quotes, got "${text}"`)
  return words.map((one) => one.replace(/'([^']*)'|"([^"]*)"/g, '$1$2'))
}
