/**
 * Keeps the former (retired) values of secrets, encrypted, because processes and their logs may still contain them.
 * They are used only to mask logs.
 */

import type { SealingKeys } from '../../base/sealing.js'
import { readPaths, readRecord } from '../../model/read.js'
import { retiredSince, secretContext, withRetired } from '../../model/records/secret.js'
import { type Actor, type Tx, transact } from '../../runtime/transact.js'

/** Adds a secret's current value to its former values. Call it in the transaction that replaces or removes a secret. */
export function retire(tx: Tx, name: string): void {
  const stored = tx.get('secret', name)
  if (!stored || tx.store.clusterVersion() < retiredSince) return
  const revisions = [
    readRecord(tx.store, tx.namespace, 'secret', name)?.modRevision ?? 0,
    tx.store.revision('system'),
  ] as const
  const values = withRetired(tx.get('retired', name)?.values, stored, { untilWallMs: tx.wallMs, revisions })
  tx.set('retired', name, { v: 1, values })
}

/** Re-encrypts the former values with the newest key. A value whose key is gone is dropped. */
export async function resealRetired(actor: Actor, namespace: string, keys: SealingKeys): Promise<void> {
  for (const name of readPaths(actor.member.store, namespace, 'retired'))
    await transact(actor, { principal: 'system', namespace }, (tx) => {
      const stored = tx.get('retired', name)?.values ?? []
      if (stored.every(({ sealed }) => sealed.key === keys.sealsWith)) return
      const context = secretContext(namespace, name)
      const values = stored
        .filter(({ sealed }) => keys.ids.includes(sealed.key))
        .map((one) => ({ ...one, sealed: keys.seal(keys.open(one.sealed, context), context) }))
      tx.set('retired', name, { v: 1, values })
    })
}
