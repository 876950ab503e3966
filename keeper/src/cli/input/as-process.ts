import { asKeeperError, invalidArgument, isErrorCode, KeeperError } from '../../base/errors.js'
import { parseAs } from './arguments.js'

/** The identity from `--as`. The SDK takes the missing fields from KEEPER_* variables. */
export interface AssumedIdentity {
  readonly cluster?: string
  readonly role?: string
  readonly instance?: string
  readonly labels?: Readonly<Record<string, string>>
}

/** Parses `--as` into a process identity. Throws E_INVALID_ARGUMENT if it is only an instance name. */
export function processIdentity(as: string | undefined): AssumedIdentity {
  const { asInstance, asLabels = {} } = parseAs(as)
  if (asInstance !== undefined)
    throw invalidArgument(`--as: expected cluster=…,role=…[,instance=…][,label=…], got "${as}"`)
  const { cluster, role, instance, ...labels } = asLabels
  return {
    ...(cluster === undefined ? {} : { cluster }),
    ...(role === undefined ? {} : { role }),
    ...(instance === undefined ? {} : { instance }),
    ...(Object.keys(labels).length > 0 ? { labels } : {}),
  }
}

/** Converts an error of the SDK to a KeeperError. Both use the same codes. */
export function typedError(thrown: unknown): KeeperError {
  const { code, message, details } = thrown as { code?: unknown; message?: string; details?: Record<string, unknown> }
  if (thrown instanceof KeeperError || typeof code !== 'string' || !isErrorCode(code)) return asKeeperError(thrown)
  return new KeeperError(code, message ?? code, details, { cause: thrown })
}
