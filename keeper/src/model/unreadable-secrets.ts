/** Finds the stored secrets whose key is missing, as after a restore. Their configs reach no process. */

import type { SealingKeys } from '../base/sealing.js'
import type { StoreReader } from '../store/types.js'
import { readNamespaces, readRecords } from './read.js'
import { DEFAULT_NAMESPACE } from './records.js'

export interface UnreadableSecret {
  readonly name: string
  /** The id of its key. */
  readonly key: string
}

export const unreadableSecretsIn = (store: StoreReader, keys: SealingKeys | undefined): UnreadableSecret[] =>
  readNamespaces(store).flatMap((namespace) =>
    readRecords(store, namespace, 'secret').flatMap(({ path, record: { sealed } }) => {
      const name = namespace === DEFAULT_NAMESPACE ? path : `${path} (namespace ${namespace})`
      return keys?.ids.includes(sealed.key) ? [] : { name, key: sealed.key }
    }),
  )
