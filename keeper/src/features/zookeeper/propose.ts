import { delay } from '../../base/clock.js'
import { asKeeperError } from '../../base/errors.js'
import { proposeBody } from '../../node/writes/propose.js'
import type { TreeAction, TreeCommandResult } from '../../store/tree/types.js'
import type { Platform } from '../feature.js'

type Proposer = Pick<Platform, 'member' | 'clock'>

const ATTEMPTS_MAX = 60
const RETRY_MS = 50

/** Proposes an action, and retries while it is certain that no leader accepted it. Rejects like `proposeBody`. */
export async function proposeTree(
  { member, clock }: Proposer,
  principal: string,
  action: TreeAction,
): Promise<TreeCommandResult> {
  for (let attempt = 1; ; attempt++) {
    try {
      return (await proposeBody(member, principal, { kind: 'tree', action })).tree ?? {}
    } catch (thrown) {
      if (asKeeperError(thrown).code !== 'E_PROPOSAL_DROPPED' || attempt === ATTEMPTS_MAX) throw thrown
      await delay(clock, RETRY_MS)
    }
  }
}

/** Makes the tree ready for its first use in this cluster, which may be a restored one. */
export async function beginTree(proposer: Proposer): Promise<void> {
  const { tree } = proposer.member.store
  const { storeEpoch } = proposer.member.status().identity
  if (tree.zxid === 0 || tree.storeEpoch !== storeEpoch)
    await proposeTree(proposer, 'system', { kind: 'begin', storeEpoch })
}
