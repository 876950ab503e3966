import type { ConfigValue, DeepReadonly } from './config.js'
import type { ClientUse } from './core/client-use.js'
import type { Entry } from './core/entry.js'
import { Listener, type Round } from './core/listener.js'

type Values<Name extends string> = { readonly [Key in Name]: DeepReadonly<ConfigValue<Key>> | undefined }

/** The changes that one change set made to the configs of an `onChange` callback. */
export interface ChangeSet<Name extends string> {
  readonly revision: number
  /** Aborts when a newer change set supersedes this one, or the process leaves. */
  readonly signal: AbortSignal
  /** The configs whose value changed since the last call that completed. A call that threw does not count. */
  readonly changed: ReadonlySet<Name>
  /** The configs that were removed. They keep their last values. */
  readonly removed: ReadonlySet<Name>
  /** The current values of all configs, changed or not, as one consistent set; undefined where there is none yet. */
  readonly values: Values<Name>
  /** The values of the changed configs as of the last call that completed. */
  readonly previous: Partial<Values<Name>>
}

export type ChangeCallback<Name extends string> = (change: ChangeSet<Name>) => unknown

/** Subscribes to `names`, and calls `callback` once per change set that touches any. Returns a cancel function. */
export function onChange<Name extends string>(
  use: ClientUse,
  names: readonly Name[],
  callback: ChangeCallback<Name>,
  options: { readonly initial?: boolean },
): () => void {
  const entries: Entry[] = []
  const listener = new Listener(
    names,
    (round, { signal }) => callback(changeSet(entries, round, signal) as unknown as ChangeSet<Name>),
    { valuesOnly: false },
  )
  const { configs } = use.client
  const unsubscribe = () => {
    for (const entry of entries.splice(0)) configs.unsubscribe(entry)
  }
  try {
    for (const name of names) entries.push(configs.want(name))
  } catch (error) {
    unsubscribe()
    throw error
  }
  const stop = use.listen(listener, options.initial ?? false)
  const end = use.untilEnd(unsubscribe)
  return () => {
    stop()
    end()
  }
}

function changeSet(entries: readonly Entry[], round: Round, signal: AbortSignal): ChangeSet<string> {
  const changes = [...round.changes]
  const changed = changes.filter(([, change]) => change.valueChanged)
  return {
    revision: round.revision,
    signal,
    changed: new Set(changed.map(([name]) => name)),
    removed: new Set(entries.filter((entry) => entry.removed).map((entry) => entry.name)),
    values: Object.fromEntries(entries.map((entry) => [entry.name, entry.held?.value])),
    previous: Object.fromEntries(changed.map(([name, change]) => [name, change.previous])),
  } as ChangeSet<string>
}
