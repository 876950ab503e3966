/** Bits of `Welcome.serves`; session.proto explains them. */
export const Serves = { control: 1, telemetry: 2, receipts: 4, typed: 8 } as const

/** The codes that have `Status.retryable`. Keepers before 0.8.0 send them without it. */
export const retryableCodes: ReadonlySet<string> = new Set([
  'E_UNAVAILABLE',
  'E_NOT_LEADER',
  'E_PROPOSAL_DROPPED',
  'E_UNCERTAIN',
  'E_STOPPED',
  'E_DISK',
  'E_HALTED',
])
