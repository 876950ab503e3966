/** Keeps the secrets of configs out of the SDK's own log lines. */

import type { ConfigVersion } from '../core/config-version.js'
import { codeOf, KeeperClientError, messageOf } from '../errors.js'
import { limits } from '../limits.js'
import type { Logger } from '../logger.js'
import { MASK, Mask, SecretStrings } from './mask.js'

/** The fields for text that the SDK has not written. A line that quotes such text must have it in one of them. */
const foreignFields: readonly string[] = ['reason', 'failure', 'error']

/** The longest character in UTF-8. A text that was cut between two characters may be that much below its limit. */
const CHAR_BYTES_MAX = 4

export class MaskingLogger implements Logger {
  readonly #log: Logger
  readonly #strings = new SecretStrings()
  /** Undefined while the process has had no secret. The mask is built at the first line that needs it. */
  #mask: Mask | 'outdated' | undefined

  constructor(log: Logger) {
    this.#log = log
  }

  /** Call it before any code of the service sees the value. Returns `version`. */
  learn(version: ConfigVersion): ConfigVersion {
    if (!version.secret) return version
    this.#strings.learn(version.name, version.value, version.shortSecrets)
    this.#mask = 'outdated'
    return version
  }

  /** Returns an error that a service may log. Once the process has a secret, that is a masked copy without `cause`. */
  shown(error: KeeperClientError): KeeperClientError {
    return this.#mask ? new KeeperClientError(error.code, this.#text(error.message), error.details) : error
  }

  info(fields: object, message: string): void {
    this.#log.info(...this.#masked(fields, message))
  }

  warn(fields: object, message: string): void {
    this.#log.warn(...this.#masked(fields, message))
  }

  #masked(fields: object, message: string): [fields: object, message: string] {
    if (!this.#mask) return [fields, message]
    const shown: Record<string, unknown> = { ...fields }
    let line = message
    for (const key of foreignFields.filter((one) => shown[one] !== undefined)) {
      const value = shown[key]
      const text = messageOf(value)
      const masked = this.#text(text)
      // The last occurrence is the quoted text, because a short text may also occur in the line's own words.
      const at = line.lastIndexOf(text)
      if (at >= 0) line = line.slice(0, at) + masked + line.slice(at + text.length)
      shown[key] = typeof value === 'string' ? masked : this.#error(value, masked)
    }
    return [shown, line]
  }

  #text(text: string): string {
    const mask = this.#mask instanceof Mask ? this.#mask : new Mask(this.#strings.all())
    this.#mask = mask
    const masked = mask.pieces(text.slice(0, limits.maskedLogChars))
    const mayBeCut = Buffer.byteLength(text) > limits.reasonBytesMax - CHAR_BYTES_MAX
    // A cut may leave a piece of a secret that is too short to be found.
    return mayBeCut ? masked.slice(0, -limits.secretPieceChars) + MASK : masked
  }

  /** A copy with only the message, code and frames, because a logger also prints the cause and other properties. */
  #error(thrown: unknown, message: string): Error {
    const code = codeOf(thrown)
    const stack = thrown instanceof Error ? String(thrown.stack).replace(thrown.message, '') : ''
    const frames = stack.split('\n').filter((line) => /^ {4}at /.test(line))
    return Object.assign(new Error(message), {
      stack: [`Error: ${message}`, ...frames].join('\n'),
      ...(typeof code === 'string' && { code: this.#text(code) }),
    })
  }
}
