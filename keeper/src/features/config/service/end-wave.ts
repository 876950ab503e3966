import type { EndWaveRequest__Output } from '@keeper/proto'
import { KeeperError } from '../../../base/errors.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { isOwnFile } from '../../../model/sources.js'
import { checkedWaveId } from '../../../model/waves.js'
import { transact } from '../../../runtime/transact.js'
import type { Caller } from '../../../session/grpc/calls.js'
import type { ConfigContext } from '../context.js'
import { findChangeSet, namesOf } from '../plan/find-change-set.js'
import { viewOf } from '../records/view.js'
import { visibleTo } from './permitted.js'

/** Changes.EndWave, for a client that may publish the change. Rejects with E_NOT_FOUND. */
export async function endWave(
  context: ConfigContext,
  request: EndWaveRequest__Output,
  { principal, rights }: Caller,
): Promise<void> {
  const namespace = request.namespace || DEFAULT_NAMESPACE
  const id = checkedWaveId(request.changeSet)
  await transact(context, { principal, namespace }, (tx) => {
    const { record } = findChangeSet(visibleTo(rights, viewOf(tx.store, namespace)), id)
    const secret = record.secret && `secret:${record.secret.name}`
    if (secret && !rights.may('write', secret)) rights.require('publish', secret)
    if (!secret && !namesOf(record).every((name) => isOwnFile(name) || rights.may('publish', name)))
      throw rights.refused(
        new KeeperError('E_PERMISSION', `${principal} lacks the permission publish on a config of ${id}`),
      )
    if (!tx.get('wave', record.id)) tx.set('wave', record.id, { v: 1, endedWallMs: tx.wallMs })
  })
}
