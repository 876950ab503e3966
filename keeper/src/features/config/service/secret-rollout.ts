import { briefList } from '../../../base/brief-list.js'
import { KeeperError } from '../../../base/errors.js'
import { touchGroupsOf } from '../../../model/touches.js'
import { readWatched } from '../../../model/verdict/stored.js'
import type { Member } from '../../../node/types.js'
import { reachOfSecret, steppedRolesOf } from '../plan/secret-change.js'
import { watchField } from '../plan/watch.js'
import type { Publisher } from '../publish/publisher.js'
import { viewOf } from '../records/view.js'
import type { RequireNoSteps, RollOutSecret, SecretReach } from '../types.js'
import { wireResult } from './apply.js'
import { wireTouches } from './wire-touches.js'

/** The part of Secrets.RollOut that publishes. The secrets feature seals the value. */
export const secretRollout =
  (publisher: Publisher): RollOutSecret =>
  async (request) =>
    await wireResult(await publisher.rollOutSecret(request), request.rights)

export const secretReach =
  (member: Member): SecretReach =>
  (namespace, name, rights, revision) => {
    const { touches, roles } = reachOfSecret(viewOf(member.store, namespace), name)
    // The permission on a secret does not cover the keys of the configs that name it.
    const groups = touchGroupsOf(touches).map(({ startOnly: _, ...group }) => group)
    return {
      touches: wireTouches(groups, rights),
      skippedSteps: roles.filter((role) => rights.may('read', role)),
      ...watchField(readWatched(member.store, revision)?.record),
    }
  }

export const secretWithoutSteps =
  (member: Member): RequireNoSteps =>
  (namespace, name, rights) => {
    const roles = steppedRolesOf(viewOf(member.store, namespace), name)
    if (roles.length === 0) return
    const shown = briefList(roles.filter((role) => rights.may('read', role))) || 'a role that you may not read'
    throw new KeeperError(
      'E_INVALID_ARGUMENT',
      `${name} would skip the \`rollout\` of ${shown}. Add --rollout to send it by steps, and take it back if processes fail. Or add --now to send it to all processes at once, and keep it`,
    )
  }
