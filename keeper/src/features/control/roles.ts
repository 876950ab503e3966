import { decodeText } from '../../base/codec.js'
import { decodeRecord, recordKey } from '../../model/records.js'
import type { StoreReader } from '../../store/types.js'

/** What a role file says, `_keeper/roles/<cluster>/<role>.yaml`. */
export interface RoleSettings {
  /** How many slots the role has; undefined: every instance is active. */
  readonly slots?: number
  /** What a holder does that reaches no keeper. */
  readonly whenCutOff: 'stop' | 'keep'
  /** Time limits without progress; 0: the SDK's own. */
  readonly startMs: number
  readonly drainMs: number
  readonly stopMs: number
}

const defaults: RoleSettings = { whenCutOff: 'stop', startMs: 0, drainMs: 0, stopMs: 0 }

export const ROLES_PREFIX = '_keeper/roles/'

/** The settings of roles, read of the configs that the role files became. */
export class Roles {
  readonly #store: StoreReader
  /** By role; with the revision of the config that it was read of. */
  readonly #known = new Map<string, { readonly modRevision: number; readonly settings: RoleSettings }>()

  constructor(store: StoreReader) {
    this.#store = store
  }

  of(namespace: string, role: string): RoleSettings {
    const kv = this.#store.get('system', recordKey(namespace, 'config', `${ROLES_PREFIX}${role}`))
    const known = this.#known.get(`${namespace}/${role}`)
    if (known && known.modRevision === (kv?.modRevision ?? 0)) return known.settings
    const record = kv && decodeRecord('config', kv.value)
    const value = record && !record.removed ? this.#valueOf(record.variants[0]?.hash ?? '') : {}
    const settings = { ...defaults, ...settingsOf(value) }
    this.#known.set(`${namespace}/${role}`, { modRevision: kv?.modRevision ?? 0, settings })
    return settings
  }

  #valueOf(hash: string): Readonly<Record<string, unknown>> {
    const bytes = this.#store.blob(hash)
    const value: unknown = bytes && JSON.parse(decodeText(bytes))
    return typeof value === 'object' && value !== null ? { ...value } : {}
  }
}

/** What is there and fits. `keeper check` refuses the rest before it gets here. */
function settingsOf(value: Readonly<Record<string, unknown>>): Partial<RoleSettings> {
  const { slots, whenCutOff } = value
  const limit = (name: 'start' | 'drain' | 'stop') => {
    const ms = value[name]
    return typeof ms === 'number' && ms > 0 ? { [`${name}Ms`]: ms } : {}
  }
  return {
    ...(typeof slots === 'number' && { slots }),
    ...(whenCutOff === 'keep' && { whenCutOff }),
    ...limit('start'),
    ...limit('drain'),
    ...limit('stop'),
  }
}
