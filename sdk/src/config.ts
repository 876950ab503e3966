import { checkFunction, checkOptions } from './arguments.js'
import type { ClientUse } from './core/client-use.js'
import type { Entry } from './core/entry.js'
import { Listener } from './core/listener.js'
import type { Configs } from './index.js'

/** A config name in the generated types (the `Configs` interface). */
export type ConfigName = keyof Configs & string
/** An accepted config name: one of the generated types, or any string if no types were generated. */
export type KnownName = [ConfigName] extends [never] ? string : ConfigName
/** The type of a config's value from the generated types; `unknown` for other names. */
export type ConfigValue<Name extends string> = Name extends keyof Configs ? Configs[Name] : unknown

type Plain = string | number | boolean | bigint | symbol | null | undefined | ((...args: never) => unknown)
/** The type of a deeply frozen value. */
export type DeepReadonly<T> = T extends Plain
  ? T
  : T extends readonly unknown[]
    ? { readonly [Key in keyof T]: DeepReadonly<T[Key]> }
    : unknown extends T
      ? T
      : { readonly [Key in keyof T]: DeepReadonly<T[Key]> }

export interface ConfigOptions<T> {
  /**
   * Throws when this process cannot run with `value`. Pure and synchronous: it runs before anything changes, also for
   * values that never become live. Returning `false`, or a schema library's failure result, also refuses the value.
   */
  readonly validate?: (value: DeepReadonly<T>) => unknown
  /** How long to wait for the first value, in milliseconds, before E_TIMEOUT. Default: 10 s. Infinity: no limit. */
  readonly timeoutMs?: number
  /** Ends the wait for the first value. The call then rejects with the signal's reason. */
  readonly signal?: AbortSignal
}

export interface ConfigStatus {
  readonly revision: number
  /** `last-good` until a keeper has sent the value, or confirmed it, in this run of the process. */
  readonly from: 'live' | 'last-good'
  /** The config no longer exists; the last value stays. */
  readonly removed: boolean
  /** The value holds secrets: write it to no log, and to no file that others can read. */
  readonly secret?: true
}

/**
 * Receives a new value. `previous` is the last value whose call completed: a call that threw does not count. `signal`
 * aborts when a newer value supersedes this one, the callback is cancelled, or the process leaves.
 */
export type UpdateCallback<T> = (
  next: DeepReadonly<T>,
  previous: DeepReadonly<T> | undefined,
  context: { readonly revision: number; readonly signal: AbortSignal },
) => unknown

/** A live config. */
export class Config<T> {
  readonly name: string
  readonly #use: ClientUse
  readonly #entry: Entry

  /** Internal: use `keeper.config`. `entry` must hold a value. */
  constructor(use: ClientUse, entry: Entry) {
    this.name = entry.name
    this.#use = use
    this.#entry = entry
  }

  /** The current value, deeply frozen. Read it at each use, because an update replaces it. */
  get value(): DeepReadonly<T> {
    return this.#entry.held?.value as DeepReadonly<T>
  }

  /** The revision and origin of the current value. */
  get status(): ConfigStatus {
    const { held, from, removed } = this.#entry
    return { revision: held?.revision ?? 0, from, removed, ...(held?.secret && { secret: true }) }
  }

  /**
   * Calls `callback` after each new value has become live. It runs at most once per revision, never concurrently, and
   * always for the newest value. If it throws, the revision is reported as `failed`, and the value stays. With
   * `initial` (default: false) it is also called for the current value, asynchronously. If that call throws, it is
   * repeated with a backoff. Returns a cancel function.
   */
  onUpdate(callback: UpdateCallback<T>, options: { readonly initial?: boolean } = {}): () => void {
    checkFunction('the callback', callback)
    checkOptions(options)
    const listener = new Listener(
      [this.name],
      // This closure keeps the `Config` from being garbage-collected, and so keeps its `validate` active.
      ({ changes }, abort) => {
        const change = changes.get(this.name)
        if (!change) return undefined
        const { next, previous, revision } = change
        return callback(next as DeepReadonly<T>, previous as DeepReadonly<T> | undefined, {
          revision,
          get signal() {
            return abort.signal
          },
        })
      },
      { valuesOnly: true },
    )
    return this.#use.listen(listener, options.initial ?? false)
  }
}
