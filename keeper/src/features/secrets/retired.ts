/**
 * Keeps the former values of secrets, sealed, because processes and their logs still have them. They serve for masking
 * only.
 */

import type { SealingKeys } from '../../base/sealing.js'
import { readPaths } from '../../model/read.js'
import { retiredSince, secretContext, withRetired } from '../../model/records/secret.js'
import { type Actor, type Tx, transact } from '../../runtime/transact.js'

/** To be called by the transaction that replaces or removes a secret. */
export function retire(tx: Tx, name: string): void {
  const before = tx.get('secret', name)
  if (!before || tx.store.clusterVersion() < retiredSince) return
  tx.set('retired', name, { v: 1, values: withRetired(tx.get('retired', name)?.values, before, tx.wallMs) })
}

/** Seals the former values with the newest key. A value whose key is gone is dropped. */
export async function resealRetired(actor: Actor, namespace: string, keys: SealingKeys): Promise<void> {
  for (const name of readPaths(actor.member.store, namespace, 'retired'))
    await transact(actor, { principal: 'system', namespace }, (tx) => {
      const before = tx.get('retired', name)?.values ?? []
      if (before.every(({ sealed }) => sealed.key === keys.sealsWith)) return
      const context = secretContext(namespace, name)
      const values = before
        .filter(({ sealed }) => keys.ids.includes(sealed.key))
        .map((one) => ({ ...one, sealed: keys.seal(keys.open(one.sealed, context), context) }))
      tx.set('retired', name, { v: 1, values })
    })
}
