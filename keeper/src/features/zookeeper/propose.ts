import { delay } from '../../base/clock.js'
import { asKeeperError, type ErrorCode } from '../../base/errors.js'
import { proposeBody } from '../../node/writes/propose.js'
import type { TreeAction, TreeResult } from '../../store/tree/types.js'
import type { Platform } from '../feature.js'

type Log = Pick<Platform, 'member' | 'clock'>

/** After these, nothing is in the log. A new cluster lacks the version for this command during its first moments. */
const passing: readonly ErrorCode[] = ['E_PROPOSAL_DROPPED', 'E_UNSUPPORTED']
const ATTEMPTS_MAX = 60
const RETRY_MS = 50

/** Proposes an action, and again while it is certain that no leader took it. Rejects as `proposeBody`. */
export async function proposeTree({ member, clock }: Log, principal: string, action: TreeAction): Promise<TreeResult> {
  for (let attempt = 1; ; attempt++) {
    try {
      return (await proposeBody(member, principal, { kind: 'tree', action })).tree ?? {}
    } catch (thrown) {
      if (!passing.includes(asKeeperError(thrown).code) || attempt === ATTEMPTS_MAX) throw thrown
      await delay(clock, RETRY_MS)
    }
  }
}

/** Makes the tree ready for its first use in this cluster, which may be a restored one. */
export async function beginTree(log: Log): Promise<void> {
  const { tree } = log.member.store
  const { storeEpoch } = log.member.status().identity
  if (tree.zxid === 0 || tree.storeEpoch !== storeEpoch) await proposeTree(log, 'system', { kind: 'begin', storeEpoch })
}
