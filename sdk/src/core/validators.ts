import { isNativeError } from 'node:util/types'
import { KeeperClientError, messageOf } from '../errors.js'
import { limits } from '../limits.js'
import { isThenable } from './listener.js'

/** Throws to refuse a value. It must be pure, because it may be called for values that never become live. */
export type Validate = (value: unknown) => unknown

const answeredFalse = 'validate answered false, which refuses the value; to accept a value, return true or nothing'

/**
 * While a config has at most this many validators, they stay active after their `Config` is garbage-collected, because
 * a service may request a config only to validate it. The same number also limits a reference count: see `add`.
 */
const keptMax = 16

/** Calls the `release` function of `endWith` when a `Config` is garbage-collected. */
const inUse = new FinalizationRegistry<() => void>((release) => release())

export class Validators {
  /** Oldest first. Each validator has a reference count for each `Keeper` that registered it. */
  readonly #all = new Map<Validate, Map<object, number>>()

  /**
   * Adds a reference. `user` identifies the registering `Keeper`. Above `limits.validatorsMax` validators, the oldest
   * is dropped.
   */
  add(validate: Validate, user: object): void {
    const users = this.#all.get(validate) ?? new Map<object, number>()
    const calls = (users.get(user) ?? 0) + 1
    // A function with more than `keptMax` references is long-lived. Infinity keeps it from being released by the GC.
    users.set(user, calls > keptMax ? Number.POSITIVE_INFINITY : calls)
    this.#all.set(validate, users)
    const [oldest] = this.#all.keys()
    if (!oldest || this.#all.size <= limits.validatorsMax) return
    this.#all.delete(oldest)
    inUse.unregister(oldest)
  }

  /** Drops one reference when `config` is garbage-collected, but only if more than `keptMax` validators exist then. */
  endWith(config: object, validate: Validate, user: object): void {
    if (this.#all.get(validate)?.get(user) === Number.POSITIVE_INFINITY) return
    const release = () => {
      if (this.#all.size > keptMax) this.delete(validate, user)
    }
    inUse.register(config, release, validate)
  }

  /** Drops one reference to the validator. */
  delete(validate: Validate, user: object): void {
    const users = this.#all.get(validate)
    const left = (users?.get(user) ?? 0) - 1
    if (left > 0) users?.set(user, left)
    else users?.delete(user)
    if (users?.size === 0) this.#all.delete(validate)
  }

  /** Drops all references of one `Keeper`. */
  deleteOf(user: object): void {
    for (const [validate, users] of this.#all) if (users.delete(user) && users.size === 0) this.#all.delete(validate)
  }

  /** Runs all validators. Throws E_REJECTED with the config's name and the first refusal. */
  run(name: string, value: unknown): void {
    for (const validate of this.#all.keys()) runValidate(name, validate, value)
  }
}

/** Throws E_REJECTED with the validator's message if it refuses the value. */
export function runValidate(name: string, validate: Validate, value: unknown): void {
  let result: unknown
  try {
    result = validate(value)
  } catch (cause) {
    throw new KeeperClientError('E_REJECTED', `${name}: ${messageOf(cause)}`, {}, { cause })
  }
  if (isThenable(result)) {
    result.then(undefined, () => {})
    throw new KeeperClientError('E_REJECTED', `${name}: validate must not be asynchronous`)
  }
  const reason = refusalOf(result, value, validate)
  if (reason !== undefined) throw new KeeperClientError('E_REJECTED', `${name}: ${reason}`)
}

/**
 * The reason for a refusal that a validator returned instead of throwing; undefined if it accepts. Libraries return
 * false (ajv), `{ success: false }` (zod, valibot), `{ issues }` (Standard Schema), `{ error }` (joi) or an error. A
 * validator that returns the value itself always accepts.
 */
function refusalOf(result: unknown, value: unknown, validate: object): string | undefined {
  if (result === false) {
    const errors = 'errors' in validate ? textOf(validate.errors) : ''
    // A validator that returns the config value `false` itself accepts it.
    return value === false && errors === '' ? undefined : errors || answeredFalse
  }
  if (typeof result !== 'object' || result === null || result === value) return undefined
  if (isError(result)) return messageOf(result)
  if (Array.isArray(result)) return isError(result[0]) ? messageOf(result[0]) : undefined
  const { success, error, issues }: { success?: unknown; error?: unknown; issues?: unknown } = result
  const reason = isError(error) ? messageOf(error) : textOf(issues)
  // If the config value has such a key itself, the result may be a copy of the value, and not a library's result.
  if (reason !== '' && !has(value, 'error') && !has(value, 'issues')) return reason
  return success === false && !has(value, 'success') ? 'validate answered { success: false }' : undefined
}

const isError = (value: unknown): boolean => isNativeError(value) || value instanceof Error

const has = (value: unknown, key: string): boolean => typeof value === 'object' && value !== null && key in value

/** Formats the issues of ajv, zod and similar libraries, each as its path and message. */
function textOf(issues: unknown): string {
  if (!Array.isArray(issues)) return ''
  return issues
    .slice(0, 10)
    .map((issue: { instancePath?: unknown; path?: unknown; message?: unknown } | null) => {
      const where = issue?.instancePath ?? (Array.isArray(issue?.path) ? issue.path.map(segmentOf).join('.') : '')
      return `${where} ${issue?.message ?? 'is wrong'}`.trim()
    })
    .join('; ')
}

const segmentOf = (part: unknown): string => String(has(part, 'key') ? (part as { key: unknown }).key : part)
