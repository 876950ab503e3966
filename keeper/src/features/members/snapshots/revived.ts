/** What an operator must know of the state that a restore brings back. */

import { briefList } from '../../../base/brief-list.js'
import { KeeperError } from '../../../base/errors.js'
import type { SealingKeys } from '../../../base/sealing.js'
import { readRecords } from '../../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { type UnreadableSecret, unreadableSecretsIn } from '../../../model/unreadable-secrets.js'
import type { StoreReader } from '../../../store/types.js'

export interface Revived {
  /** The tokens that are valid in the state. It cannot know which of them were revoked later. */
  readonly tokens: readonly string[]
  readonly unreadableSecrets: readonly UnreadableSecret[]
}

export function revivedIn(store: StoreReader, keys: SealingKeys | undefined, nowMs: number): Revived {
  const tokens = readRecords(store, DEFAULT_NAMESPACE, 'token').flatMap(({ record: { name, revokedMs, endsMs } }) =>
    revokedMs === undefined && endsMs > nowMs ? name : [],
  )
  return { tokens: tokens.sort(), unreadableSecrets: unreadableSecretsIn(store, keys) }
}

export function unreadableError({ unreadableSecrets: all }: Revived): KeeperError {
  const names = all.map(({ name }) => name)
  const keys = [...new Set(all.map(({ key }) => key))]
  return new KeeperError(
    'E_SECRET_KEY',
    `nothing is restored, because the secrets ${briefList(names, NAMES_SHOWN)} need the key ${briefList(keys)}: give the keepers' --secret-key-file with that key in it. If the key is lost, --allow-unreadable-secrets restores the rest`,
    { names, keys },
  )
}

const NAMES_SHOWN = 50
