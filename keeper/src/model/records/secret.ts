import { limits } from '../../base/limits.js'
import type { Sealed } from '../../base/sealing.js'
import type { Authored } from './config.js'

/** `/<ns>/secret/<name>`: an encrypted secret. Its plaintext is never stored. */
export interface SecretRecord extends Authored {
  readonly v: 1
  readonly sealed: Sealed
  /** How many values the secret has had. */
  readonly version: number
  /** The id of the change set that wrote this record. Absent up to 0.12.0. */
  readonly changeSet?: string
  /** The id of the change set that first stored this value. An undo brings it back with the value. */
  readonly origin?: string
  /** A random id of the value. Unlike `origin`, two changes in waves never share it. Absent up to 0.14.0. */
  readonly valueId?: string | undefined
}

/** The action of a change set that stores or removes a secret. */
export const SECRET_ACTION = 'secret'

/** A former value of a secret, and the period in which it was current. */
export interface RetiredValue extends Pick<SecretRecord, 'origin' | 'valueId'> {
  readonly sealed: Sealed
  readonly fromWallMs: number
  readonly untilWallMs: number
  /** The same period in revisions, which keep their order if the time steps back. Absent up to 0.12.0. */
  readonly revisions?: readonly [from: number, until: number]
  /** The id of the change set that replaced or removed it. Absent up to 0.12.0. */
  readonly endedBy?: string
}

/** `/<ns>/retired/<name>`: a secret's former values, oldest first. Masks, undos and rollouts need them. */
export interface RetiredRecord {
  readonly v: 1
  readonly values: readonly RetiredValue[]
}

/** The former values after `ended` was replaced or removed. */
export function withRetired(
  before: readonly RetiredValue[] | undefined,
  ended: SecretRecord,
  end: Pick<RetiredValue, 'untilWallMs' | 'revisions' | 'endedBy'>,
): RetiredValue[] {
  const { sealed, wallMs: fromWallMs, origin, valueId } = ended
  const values = [...(before ?? []), { sealed, fromWallMs, ...(origin !== undefined && { origin }), valueId, ...end }]
  while (values.length > limits.retiredValuesMax || JSON.stringify(values).length > limits.retiredBytesMax)
    values.shift()
  return values
}

/** The plaintext that is sealed. The salt keeps the hash of a config value from confirming a guess of the secret. */
export interface SecretPlain {
  /** Base64, 16 bytes. */
  readonly salt: string
  readonly text: string
}

/** Matches `${secret:NAME}` and `${secret:NAME|url}`. It is global, so use it only with `replace` or `matchAll`. */
export const secretPlaceholder = /\$\{secret:([^{}]*?)(\|url)?\}/g

export const hasPlaceholderOf = (text: string, name: string): boolean =>
  text.matchAll(secretPlaceholder).some(([, found]) => found === name)

/** A secret as `|url` gives it: all but the unreserved characters of RFC 3986 are percent-encoded. */
export const urlEncoded = (text: string): string =>
  encodeURIComponent(text).replace(/[!'()*]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`)

export const isSecretName = (name: string): boolean => /^[a-z0-9](?:[a-z0-9._/-]{0,126}[a-z0-9])?$/i.test(name)

/** The associated data for encrypting a secret. */
export const secretContext = (namespace: string, name: string): string => `secret ${namespace}/${name}`
