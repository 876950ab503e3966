import type { ApplyHeader__Output } from '@keeper/proto'
import { invalidArgument, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import type { CompileOutput } from '../../../compiler/types.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { isOwnFile } from '../../../model/sources.js'
import { checkedWaveId, waveField } from '../../../model/waves.js'
import { type Caller, uint } from '../../../session/grpc/calls.js'
import type { PublishRequest } from '../requests.js'
import type { AffectedLimit, PlannedName } from '../types.js'
import { checkoutOf } from './wire-checkout.js'

const DEFAULT_SOURCE = 'cli'

export type ChangeRequester = Pick<Caller, 'principal' | 'request' | 'rights'>

/** Copies these fields from a caller, without the call's abort signal. */
export const requesterOf = ({ principal, request, rights }: ChangeRequester): ChangeRequester => ({
  principal,
  rights,
  ...(request && { request }),
})

/** The publish request for an apply's header. Throws E_INVALID_ARGUMENT. */
export function publishRequest(
  header: ApplyHeader__Output,
  output: CompileOutput,
  caller: ChangeRequester,
): PublishRequest {
  return {
    namespace: header.namespace || DEFAULT_NAMESPACE,
    source: header.source || DEFAULT_SOURCE,
    output,
    author: header.author || caller.principal,
    reason: header.reason,
    action: 'apply',
    takeover: header.takeover,
    release: header.release,
    ...(header.checkout && { checkout: checkoutOf(header.checkout) }),
    dryRun: header.dryRun,
    skipsSteps: header.now,
    gitCommit: header.gitCommit,
    ...requesterOf(caller),
    spreadMs: spreadOf(header.spreadMs),
    refuseTypeChanges: header.refuseTypeChanges,
    affected: affectedLimit(header.maxAffected),
    ...waveField(header.wave, header.dryRun),
    ...(header.onlyRevert && { onlyBack: { wave: header.revertedWave && checkedWaveId(header.revertedWave) } }),
    ...(header.place !== '' && { place: header.place }),
    ...(header.asPlanned && { planned: header.planned.map(plannedName) }),
  }
}

/** Throws E_PERMISSION unless the client may send these configs as this source. The plan checks the changes. */
export function requireDirectory(
  { rights }: ChangeRequester,
  header: ApplyHeader__Output,
  { configs }: CompileOutput,
): void {
  const { takeover, dryRun } = header
  const names = configs.map(({ name }) => name)
  // Settings and `_shared/` files are left out, because their names in the store depend on the source.
  rights.ask('compiled', { names: names.filter((name) => !isOwnFile(name)), takeover })
  const where = { namespace: header.namespace || DEFAULT_NAMESPACE, source: header.source || DEFAULT_SOURCE }
  rights.ask('source', { ...where, names, takeover, permission: dryRun ? 'read' : 'publish' })
}

/** Converts the greatest share of processes that a change may affect; 0 means no limit. Throws E_INVALID_ARGUMENT. */
export function affectedLimit(maxAffected: number): AffectedLimit {
  if (!(maxAffected >= 0 && maxAffected <= 1))
    throw invalidArgument(`max_affected is a share between 0 and 1, not ${maxAffected}`)
  return { share: maxAffected === 0 ? 1 : maxAffected, atLeast: 1 }
}

export function spreadOf(spreadMs: number): number {
  if (spreadMs <= limits.spreadMsMax) return spreadMs
  throw invalidArgument(`a spread is at most ${limits.spreadMsMax} ms, not ${spreadMs}`)
}

/** Throws E_MOVED if the plan was made for another keeper cluster. */
export function checkCluster({ clusterId, asPlanned }: ApplyHeader__Output, own: string): void {
  if (asPlanned && clusterId !== '' && clusterId !== own)
    throw new KeeperError('E_MOVED', `the plan was made for cluster ${clusterId}, this is ${own}`, { own })
}

const plannedName = (wire: ApplyHeader__Output['planned'][number]): PlannedName => ({
  name: wire.name,
  fromRevision: uint('from_revision', wire.fromRevision),
  digest: wire.digest,
})
