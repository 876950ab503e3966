/** The former (retired) values of secrets stay encrypted in the store, for masks, undos and rollouts. */

import type { SealingKeys } from '../../base/sealing.js'
import { readPaths } from '../../model/read.js'
import { secretContext } from '../../model/records/secret.js'
import { type Actor, transact } from '../../runtime/transact.js'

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
