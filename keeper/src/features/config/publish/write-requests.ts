/** Turns a client's request into that of the writer: who writes, with which permission, and how a change is parked. */

import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { ALL_NAMES } from '../../../session/rights.js'
import { parkedContent } from '../plan/intervention.js'
import { planParking } from '../plan/parking.js'
import type { PublishRequest, UndoRequest } from '../requests.js'
import type { ChangeSetPlan, PublishOptions, PublishView } from '../types.js'
import type { WriteRequest } from './transaction.js'

type Caller = Pick<PublishRequest, 'namespace' | 'principal' | 'rights' | 'request' | 'dryRun' | 'wave'> &
  Pick<UndoRequest, 'takeBackId'>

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
    blobs: () => new Map(),
    wave,
    isTakeBack: takeBackId !== undefined,
    ...(request && !dryRun && { request }),
  }
}

export function interventionRequestOf(request: Caller, by: PublishOptions): Omit<WriteRequest, 'plan'> {
  const park = (view: PublishView, plan: ChangeSetPlan) => planParking(view, parkedContent(plan.drafts), plan, by)
  return { ...writeRequestOf(request, by), park }
}

type FolderOptions = Pick<PublishOptions, 'place' | 'checkout' | 'mayPublish' | 'mayRead' | 'restorable'>

/** The options of a plan that say where the folder comes from, and what it may change besides its changed files. */
export function folderOptionsOf(request: PublishRequest): FolderOptions {
  const { place, checkout, rights, dryRun, action } = request
  // A dry run by a client that may publish nothing shows what an authorized client would get.
  const isLimited = rights !== undefined && (!dryRun || rights.mayBelow('publish', ALL_NAMES))
  return {
    ...(place !== undefined && { place }),
    ...(checkout && { checkout }),
    ...(isLimited && { mayPublish: (name: string) => rights.may('publish', name) }),
    ...(rights && { mayRead: (name: string) => rights.may('read', name) }),
    // A watched directory restores nothing, because it also publishes at a restart, and would bring old mistakes back.
    ...(action === 'watch' && { restorable: [] }),
  }
}
