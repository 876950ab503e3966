export class AgentError extends Error {
  readonly code: 'E_INVALID_ARGUMENT' | 'E_NOT_FOUND' | 'E_DATA_LOCKED' | 'E_UNSUPPORTED'

  constructor(code: AgentError['code'], message: string) {
    super(message)
    this.code = code
  }
}

export const codeOf = (thrown: unknown): string => String((thrown as { code?: unknown } | undefined)?.code ?? '')

/** Why something failed, for people. */
export function reasonOf(thrown: unknown): string {
  if (codeOf(thrown) === 'ENOSPC') return 'the disk is full'
  if (!(thrown instanceof Error)) return String(thrown)
  // `fetch` only says "fetch failed", and has the real reason in `cause`.
  return thrown instanceof TypeError && thrown.cause ? reasonOf(thrown.cause) : thrown.message
}

/** The result of `work`, or undefined if it throws. */
export function attempt<Result>(work: () => Result): Result | undefined {
  try {
    return work()
  } catch {
    return undefined
  }
}
