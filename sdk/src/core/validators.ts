import { isNativeError } from 'node:util/types'
import { KeeperClientError, messageOf } from '../errors.js'
import { limits } from '../limits.js'
import { isThenable } from './listener.js'

/** Throws when the value will not do. Pure: it may be called for values that never become live. */
export type Validate = (value: unknown) => unknown

const answeredFalse = 'validate answered false, which refuses the value; to accept a value, return true or nothing'

/** So many stay for good; a service may ask for a config only to have it checked. */
const keptMax = 16

/** Calls what belongs to a `Config` when nothing refers to that any more. */
const inUse = new FinalizationRegistry<() => void>((release) => release())

/** What the calls that asked for one config demand of its values. */
export class Validators {
  /** Oldest first; each with the `Keeper`s that it came through, and how often it did. */
  readonly #all = new Map<Validate, Map<object, number>>()

  add(validate: Validate, user: object): void {
    const users = this.#all.get(validate) ?? new Map<object, number>()
    const calls = (users.get(user) ?? 0) + 1
    // A function that is given again and again is one of the service's own, and stays.
    users.set(user, calls > keptMax ? Number.POSITIVE_INFINITY : calls)
    this.#all.set(validate, users)
    const [oldest] = this.#all.keys()
    if (!oldest || this.#all.size <= limits.validatorsMax) return
    this.#all.delete(oldest)
    inUse.unregister(oldest)
  }

  /** The call was answered with `config`: its demand ends when nothing can read the value through that any more. */
  endWith(config: object, validate: Validate, user: object): void {
    if (this.#all.get(validate)?.get(user) === Number.POSITIVE_INFINITY) return
    const release = () => {
      if (this.#all.size > keptMax) this.delete(validate, user)
    }
    inUse.register(config, release, validate)
  }

  /** One call less demands it. */
  delete(validate: Validate, user: object): void {
    const users = this.#all.get(validate)
    const left = (users?.get(user) ?? 0) - 1
    if (left > 0) users?.set(user, left)
    else users?.delete(user)
    if (users?.size === 0) this.#all.delete(validate)
  }

  deleteOf(user: object): void {
    for (const [validate, users] of this.#all) if (users.delete(user) && users.size === 0) this.#all.delete(validate)
  }

  /** Throws E_REJECTED with the first complaint, the config's name before it. */
  run(name: string, value: unknown): void {
    for (const validate of this.#all.keys()) runValidate(name, validate, value)
  }
}

/** Throws E_REJECTED with the validator's words. */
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
 * Why `validate` refuses `value`, when it answers instead of throwing; undefined when it does not. Checkers answer with
 * false (ajv), `{ success: false }` (zod, valibot), `{ issues }` (Standard Schema), `{ error }` (joi) or an error. One
 * that gives back the value itself refuses nothing, whatever the value is.
 */
function refusalOf(result: unknown, value: unknown, validate: object): string | undefined {
  if (result === false) {
    const errors = 'errors' in validate ? textOf(validate.errors) : ''
    return value === false && errors === '' ? undefined : errors || answeredFalse
  }
  if (typeof result !== 'object' || result === null || result === value) return undefined
  if (isError(result)) return messageOf(result)
  if (Array.isArray(result)) return isError(result[0]) ? messageOf(result[0]) : undefined
  const { success, error, issues }: { success?: unknown; error?: unknown; issues?: unknown } = result
  const reason = isError(error) ? messageOf(error) : textOf(issues)
  if (reason !== '' && !has(value, 'error') && !has(value, 'issues')) return reason
  return success === false && !has(value, 'success') ? 'validate answered { success: false }' : undefined
}

const isError = (thing: unknown): boolean => isNativeError(thing) || thing instanceof Error

const has = (value: unknown, key: string): boolean => typeof value === 'object' && value !== null && key in value

/** What ajv, zod and others say of a value: where, and what is wrong there. */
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
