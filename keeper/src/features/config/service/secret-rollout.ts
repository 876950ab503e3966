import { touchGroupsOf } from '../../../model/touches.js'
import type { Member } from '../../../node/types.js'
import { reachOfSecret } from '../plan/secret-change.js'
import type { Publisher } from '../publish/publisher.js'
import { viewOf } from '../records/view.js'
import type { RollOutSecret, SecretReach } from '../types.js'
import { wireResult } from './apply.js'
import { wireTouches } from './wire-touches.js'

/** The part of Secrets.RollOut that publishes. The secrets feature seals the value. */
export const secretRollout =
  (publisher: Publisher): RollOutSecret =>
  async (request) =>
    await wireResult(await publisher.rollOutSecret(request), request.rights)

export const secretReach =
  (member: Member): SecretReach =>
  (namespace, name, rights) => {
    const { touches, roles } = reachOfSecret(viewOf(member.store, namespace), name)
    // The permission on a secret does not cover the keys of the configs that name it.
    const groups = touchGroupsOf(touches).map(({ startOnly: _, ...group }) => group)
    return { touches: wireTouches(groups, rights), skippedSteps: roles.filter((role) => rights.may('read', role)) }
  }
