/** Retries a request at the next keeper when one fails. */

import { randomUUID } from 'node:crypto'
import { asKeeperError, KeeperError } from '../base/errors.js'

/** Creates a request id. Keepers deduplicate by it, so a retried request is executed once. */
export const newRequestId = (): string => randomUUID()

/** The request or its response was lost, so a retry may succeed at the same keeper. */
const lostCodes: ReadonlySet<string> = new Set(['E_CONNECTION', 'E_STOPPED', 'E_UNCERTAIN', 'E_PROPOSAL_DROPPED'])
/** The keeper hangs, has no leader or cannot write. */
const cannotServeCodes: ReadonlySet<string> = new Set([
  'E_TIMEOUT',
  'E_UNAVAILABLE',
  'E_NOT_LEADER',
  'E_DISK',
  'E_HALTED',
])
/** These errors guarantee that the request was not executed. */
const notExecutedCodes: ReadonlySet<string> = new Set(['E_PROPOSAL_DROPPED', 'E_UNAVAILABLE', 'E_NOT_LEADER'])

/** True if the error is specific to one keeper, so that another may succeed. */
export const isKeeperFailure = ({ code }: KeeperError): boolean => lostCodes.has(code) || cannotServeCodes.has(code)

const RETRY_DELAY_MS = 200
const RETRY_FOR_MS = 15_000

export interface RetryOptions {
  readonly signal?: AbortSignal
  readonly retryForMs?: number
  /** When a keeper is reachable but cannot serve, the request is retried only if `hasAnother` finds another. */
  readonly client?: { hasAnother(): Promise<boolean> }
  /** Called before the request is retried at the next keeper. */
  readonly onRetry?: (error: KeeperError) => void
}

/**
 * Retries a request until a keeper responds. `send` calls `reached` once it has a connection; a request that reached no
 * keeper is not retried. Rejects as `send` does, or with E_UNCERTAIN if the outcome is still unknown at the deadline.
 */
export async function withRetries<Answer>(
  send: (reached: () => void) => Promise<Answer>,
  { signal, client, retryForMs = RETRY_FOR_MS, onRetry = () => {} }: RetryOptions = {},
): Promise<Answer> {
  let isReached = false
  // True once an attempt may have been executed although it failed.
  let mayHaveExecuted = false
  let deadline: number | undefined
  for (;;) {
    try {
      return await send(() => {
        isReached = true
      })
    } catch (thrown) {
      const error = asKeeperError(thrown)
      if (!isReached || !isKeeperFailure(error) || signal?.aborted) throw thrown
      mayHaveExecuted ||= !notExecutedCodes.has(error.code)
      // The first failure that is not E_UNAVAILABLE starts the deadline. From then on, retries go on until it passes.
      if (deadline === undefined) {
        if (cannotServeCodes.has(error.code) && !(await client?.hasAnother())) throw thrown
        onRetry(error)
        // Without a quorum each keeper is tried once, and the last error is thrown.
        if (error.code !== 'E_UNAVAILABLE') deadline = performance.now() + retryForMs
      } else if (performance.now() >= deadline) throw mayHaveExecuted ? uncertain(error) : thrown
      await retryDelay()
      if (signal?.aborted) throw thrown
    }
  }
}

const uncertain = (cause: KeeperError): KeeperError =>
  new KeeperError('E_UNCERTAIN', `the connection was lost before the answer: ${cause.message}`, {}, { cause })

export const retryDelay = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, RETRY_DELAY_MS))
