import type { KeeperError } from '../../../base/errors.js'
import type { Logger } from '../../../base/logger.js'
import type { Diagnostic } from '../../../compiler/types.js'
import type { HeldName } from '../types.js'
import type { DirectoryState, SourceOutcome } from './types.js'

export interface SourceReportOptions {
  readonly source: string
  readonly logger: Logger
  readonly onOutcome?: (outcome: SourceOutcome) => void
}

/** Tracks a watched directory's state for `keeper status` and `onOutcome`, and logs it without repeating a message. */
export class SourceReport {
  readonly #options: SourceReportOptions
  #error: KeeperError | undefined
  #waitsFor = ''
  #held: readonly HeldName[] = []
  #diagnostics: readonly Diagnostic[] = []
  #lastPublishedRevision = 0
  #lastRefusal = ''
  /** The last logged message. The same message is not logged twice in a row. */
  #logged = ''

  constructor(options: SourceReportOptions) {
    this.#options = options
  }

  state(): Omit<DirectoryState, 'source' | 'directory' | 'namespace'> {
    return {
      lastError: this.#error?.message ?? '',
      lastErrorCode: this.#error?.code ?? '',
      waitsFor: this.#waitsFor,
      held: this.#held.map(({ name }) => name),
      diagnostics: this.#diagnostics,
      lastPublishedRevision: this.#lastPublishedRevision,
    }
  }

  onDirectoryBack(): void {
    this.#error = undefined
  }

  onRetry(error: KeeperError): void {
    this.#error = error
    this.#logOnce('warn', { source: this.#options.source, code: error.code }, `publishing waits: ${error.message}`)
  }

  /** Remembers a refusal. Returns false if the previous refusal had the same code and message. */
  isNewRefusal({ code, message }: KeeperError): boolean {
    const refusal = `${code} ${message}`
    if (refusal === this.#lastRefusal) return false
    this.#lastRefusal = refusal
    return true
  }

  note(outcome: SourceOutcome): void {
    this.#diagnostics = outcome.diagnostics
    this.#error = outcome.kind === 'refused' ? outcome.error : undefined
    this.#waitsFor = outcome.kind === 'standby' ? outcome.reason : ''
    this.#held = heldOf(outcome)
    if (outcome.kind === 'published') this.#lastPublishedRevision = outcome.result.revision
    if (outcome.kind !== 'refused') this.#lastRefusal = ''
    this.#log(outcome)
    this.#options.onOutcome?.(outcome)
  }

  #log(outcome: SourceOutcome): void {
    const { logger, source } = this.#options
    const fields = { source, diagnostics: outcome.diagnostics.slice(0, 20) }
    const held = this.#held.map(({ name }) => name)
    if (outcome.kind === 'refused')
      this.#logOnce('warn', { ...fields, code: outcome.error.code }, `refused: ${outcome.error.message}`)
    else if (outcome.kind === 'standby') this.#logOnce('info', fields, `stands by: ${outcome.reason}`)
    else if (outcome.kind === 'published') {
      const { revision, deltas, changeSet } = outcome.result
      this.#logged = ''
      logger.info({ ...fields, revision, changeSet, configs: deltas.map(({ name }) => name) }, `published r${revision}`)
    }
    const message = `left unchanged, because they are held: ${held.join(', ')}`
    if (held.length > 0) this.#logOnce('warn', { ...fields, code: 'E_HELD', held }, message)
  }

  #logOnce(level: 'info' | 'warn', fields: object, message: string): void {
    if (message !== this.#logged) this.#options.logger[level](fields, message)
    this.#logged = message
  }
}

export function heldOf(outcome: SourceOutcome): readonly HeldName[] {
  if (outcome.kind === 'published') return outcome.result.held ?? []
  return outcome.kind === 'unchanged' ? outcome.held : []
}
