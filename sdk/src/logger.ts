import { isThenable } from './core/listener.js'

/** What the SDK logs through: a field object first, as pino has it. `console` fits too. */
export interface Logger {
  info(fields: object, message: string): void
  warn(fields: object, message: string): void
}

/** Says nothing. */
export const silentLogger: Logger = { info() {}, warn() {} }

/** The default: one line on stderr for what the operator of the service must know. */
export const stderrLogger: Logger = {
  info: (_fields, message) => void process.stderr.write(`${message}\n`),
  warn: (_fields, message) => void process.stderr.write(`${message}\n`),
}

/** The same lines through `logger`; a method that is missing or fails, at once or later, harms no caller. */
export function guarded(logger: Logger): Logger {
  const write = (level: 'info' | 'warn') => (fields: object, message: string) => {
    try {
      const result: unknown = logger[level](fields, message)
      if (isThenable(result)) result.then(undefined, () => {})
    } catch {
      // There is no other log.
    }
  }
  return { info: write('info'), warn: write('warn') }
}
