/** Turns a client's request into that of the writer: who writes, with which permission, and how a change is parked. */

import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { parkedContent } from '../plan/intervention.js'
import { planParking } from '../plan/parking.js'
import type { PublishRequest, UndoRequest } from '../requests.js'
import type { ChangeSetPlan, PublishOptions, PublishView } from '../types.js'
import type { WriteRequest } from './transaction.js'

type Caller = Pick<PublishRequest, 'namespace' | 'principal' | 'rights' | 'request' | 'dryRun' | 'wave'> &
  Pick<UndoRequest, 'takeBackId'>

const noBlobs = (): ReadonlyMap<string, Uint8Array> => new Map<string, Uint8Array>()

export function writeRequestOf(
  { namespace, principal, rights, request, wave, takeBackId, dryRun = false }: Caller,
  by: PublishOptions,
): Omit<WriteRequest, 'plan'> {
  const { changeSet } = by
  return {
    namespace: namespace || DEFAULT_NAMESPACE,
    principal: principal ?? 'system',
    rights,
    permission: by.action === 'undo' || by.action === 'rollback' ? 'undo' : 'publish',
    changeSet,
    by,
    dryRun,
    blobs: noBlobs,
    wave,
    isTakeBack: takeBackId !== undefined,
    ...(request && !dryRun && { request }),
  }
}

export function interventionRequestOf(request: Caller, by: PublishOptions): Omit<WriteRequest, 'plan'> {
  const park = (view: PublishView, plan: ChangeSetPlan) => planParking(view, parkedContent(plan.drafts), plan, by)
  return { ...writeRequestOf(request, by), park }
}
