import { type DestinationStream, pino } from 'pino'
import type { Logger } from './logger.js'
import { oneLine } from './one-line.js'
import { safeLine } from './safe-text.js'

/**
 * Logs JSON lines to standard error. On a terminal it logs plain lines, and only warnings and errors by default.
 * Diagnostics are the errors and warnings from compiling a config directory that the keeper watches.
 * `omitsDiagnostics` omits the plain lines that carry them, because the caller prints those itself.
 */
export function createLogger(level: string, terminal: boolean, omitsDiagnostics: boolean = terminal): Logger {
  return pino(
    {
      level: terminal && level === 'info' ? 'warn' : level,
      // Omit pino's default fields `pid` and `hostname`.
      base: null,
      // An error's message and stack are not enumerable, so they need a serializer.
      serializers: { error: pino.stdSerializers.err },
    },
    terminal ? plainLines(omitsDiagnostics) : pino.destination({ dest: 2, sync: false }),
  )
}

const plainLines = (omitsDiagnostics: boolean): DestinationStream => ({
  write(json) {
    const line: LogLine = JSON.parse(json)
    if (line.diagnostics === undefined || !omitsDiagnostics) process.stderr.write(`${plainLine(line)}\n`)
  },
})

interface LogLine {
  readonly level: number
  readonly time: number
  readonly msg: string
  /** Keeper logs an error as `error`. `err` is pino's own name for it. */
  readonly error?: { readonly message?: string }
  readonly err?: { readonly message?: string }
  /** Present on lines that report the result of compiling a watched directory. */
  readonly diagnostics?: unknown
}

/** Formats a terminal line: `14:03:07 warning · n2 is not reached at 10.0.0.2:7401: its certificate is not trusted`. */
export function plainLine({ level, time, msg, error, err = error }: LogLine): string {
  // The numbers are pino's levels.
  const levelName = level >= 50 ? 'error' : level >= 40 ? 'warning' : level >= 30 ? 'info' : 'debug'
  const why = err?.message && !msg.includes(err.message) ? `: ${err.message}` : ''
  // Keep the text on one line, and replace control characters that could affect the terminal.
  const text = safeLine(oneLine(`${msg}${why}`))
  return `${new Date(time).toTimeString().slice(0, 8)} ${levelName} · ${text}`
}
