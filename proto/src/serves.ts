/** The feature bits that a keeper announces in `Welcome.serves`. session.proto explains each. */
export const Serves = { control: 1, telemetry: 2, receipts: 4, typed: 8, adverts: 16, verdicts: 32 } as const

/**
 * The error codes after which a client may send the same request again. Keepers set `Status.retryable` for them.
 * Keepers before 0.12.0 never set that flag, so a client checks this list too.
 */
export const retryableCodes: ReadonlySet<string> = new Set([
  'E_UNAVAILABLE',
  'E_NOT_LEADER',
  'E_PROPOSAL_DROPPED',
  'E_UNCERTAIN',
  'E_STOPPED',
  'E_DISK',
  'E_HALTED',
])
