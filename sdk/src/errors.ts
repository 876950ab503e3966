import { limits } from './limits.js'

/**
 * The codes of the SDK's errors. They are the same codes that the keepers use. Match on the code, never on the
 * message.
 */
export type ClientErrorCode =
  | 'E_INVALID_ARGUMENT'
  | 'E_NOT_FOUND'
  | 'E_NOT_IN_AUDIENCE'
  | 'E_REJECTED'
  | 'E_TIMEOUT'
  | 'E_TOO_LARGE'
  | 'E_TOO_MANY'
  | 'E_FRAME_GARBAGE'
  | 'E_SESSION_UNKNOWN'
  | 'E_FENCED'
  | 'E_BAD_NAME'
  | 'E_PERMISSION'
  | 'E_UNAUTHENTICATED'
  | 'E_UNAVAILABLE'
  | 'E_UNCERTAIN'
  | 'E_STOPPED'
  | 'E_CORRUPT'
  | 'E_CONNECTION'
  | 'E_TLS'
  | 'E_UNSUPPORTED'
  | 'E_INTERNAL'
  // Other codes that a keeper sends pass through unchanged.
  | (string & {})

/** A failure with a `code` for programs, a message for people, and `details` where a keeper sent some. */
export class KeeperClientError extends Error {
  override readonly name = 'KeeperClientError'
  readonly code: ClientErrorCode
  readonly details: Readonly<Record<string, unknown>>

  constructor(
    code: ClientErrorCode,
    message: string,
    details: Readonly<Record<string, unknown>> = {},
    options?: ErrorOptions,
  ) {
    super(message, options)
    this.code = code
    this.details = details
  }
}

/** Converts a keeper.v1.Status to an error. It drops details that are not a JSON object. */
export function errorOfStatus(status: { code: string; message: string; detailsJson: string }): KeeperClientError {
  return new KeeperClientError(status.code || 'E_INTERNAL', status.message || status.code, parseDetails(status))
}

function parseDetails(status: { detailsJson: string }): Record<string, unknown> {
  try {
    const details: unknown = JSON.parse(status.detailsJson || '{}')
    return typeof details === 'object' && details !== null ? { ...details } : {}
  } catch {
    return {}
  }
}

/** The message of any thrown value. It never throws. */
export function messageOf(thrown: unknown): string {
  try {
    // `instanceof Error` would fail in test runners that use their own realm.
    if (typeof thrown === 'object' && thrown !== null && 'message' in thrown) {
      return String(thrown.message || ('name' in thrown ? thrown.name : 'Error'))
    }
    return String(thrown)
  } catch {
    return 'something that cannot be printed was thrown'
  }
}

/** The `code` of a thrown value, such as ENOENT or E_TIMEOUT. */
export const codeOf = (thrown: unknown): unknown =>
  typeof thrown === 'object' && thrown !== null && 'code' in thrown ? thrown.code : undefined

/** Truncates a reason to `bytesMax`, or to the keepers' limit if that is lower, at a character boundary. */
export function cutReason(reason: string, bytesMax: number = limits.reasonBytesMax): string {
  const max = Math.min(bytesMax, limits.reasonBytesMax)
  // A UTF-16 code unit takes at most 3 bytes in UTF-8.
  if (3 * reason.length <= max) return reason
  const bytes = Buffer.from(reason)
  // With `stream`, the decoder drops an incomplete last character.
  return bytes.length <= max ? reason : new TextDecoder().decode(bytes.subarray(0, max), { stream: true })
}
