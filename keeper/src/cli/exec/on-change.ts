import { invalidArgument } from '../../base/errors.js'
import type { SupervisorOptions } from './supervisor.js'

/** Parses `--on-change`, which defaults to `signal` if a signal is given. Throws E_INVALID_ARGUMENT. */
export function parseOnChange(given: string | undefined, hasSignal: boolean): SupervisorOptions['onChange'] {
  if (given === undefined) return hasSignal ? 'signal' : undefined
  if (given === 'restart')
    throw invalidArgument(
      '--on-change restart: only an agent restarts a role’s processes one after the other. Use deploy.onChange, or --signal',
    )
  if (given !== 'signal' && given !== 'reread')
    throw invalidArgument(`--on-change: expected signal or reread, got "${given}"`)
  if (given === 'signal' && !hasSignal) throw invalidArgument('--on-change signal: name it, as in --signal HUP')
  if (given === 'reread' && hasSignal)
    throw invalidArgument('--on-change reread sends no signal: leave one of the two out')
  return given
}

/** Splits the command of an option at unquoted whitespace. No other character is special. Throws E_INVALID_ARGUMENT. */
export function parseCommand(option: string, text: string): string[] {
  const word = /(?:[^\s'"]|'[^']*'|"[^"]*")+/g
  const words = text.match(word)
  if (!words || text.replace(word, '').trim() !== '')
    throw invalidArgument(
      `${option}: expected a command such as 'nginx -t -c {file}', with closed quotes, got "${text}"`,
    )
  return words.map((one) => one.replace(/'([^']*)'|"([^"]*)"/g, '$1$2'))
}
