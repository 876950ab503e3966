/** The SDK's logger interface: a field object, then the message, as in pino. `console` fits too. */
export interface Logger {
  info(fields: object, message: string): void
  warn(fields: object, message: string): void
}

export const silentLogger: Logger = { info() {}, warn() {} }

/** The default logger: it writes each message as one line to stderr. */
export const stderrLogger: Logger = {
  info: (_fields, message) => void process.stderr.write(`${message}\n`),
  warn: (_fields, message) => void process.stderr.write(`${message}\n`),
}

/** Wraps a logger, so that a missing, throwing or rejecting method never affects the SDK. */
export function guarded(logger: Logger): Logger {
  const write = (level: 'info' | 'warn') => (fields: object, message: string) => {
    // There is no other log for its error.
    Promise.try(() => logger[level](fields, message)).catch(() => {})
  }
  return { info: write('info'), warn: write('warn') }
}
