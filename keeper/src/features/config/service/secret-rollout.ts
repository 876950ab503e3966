import { briefList } from '../../../base/brief-list.js'
import { decodeText } from '../../../base/codec.js'
import { invalidArgument } from '../../../base/errors.js'
import { namesSecret } from '../../../model/records/config.js'
import { servedConfigs } from '../../../model/secret-uses.js'
import { touchGroupsOf } from '../../../model/touches.js'
import { readWatched } from '../../../model/verdict/stored.js'
import type { Member } from '../../../node/types.js'
import type { ClusterLedger } from '../ledger/cluster-ledger.js'
import { reachOfSecret, steppedRolesOf } from '../plan/secret-change.js'
import { watchField } from '../plan/watch.js'
import type { Publisher } from '../publish/publisher.js'
import { spoiledUrl } from '../publish/secret-urls.js'
import { viewOf } from '../records/view.js'
import type { RollOutSecret, SecretCheck, SecretReach } from '../types.js'
import { wireResult } from './apply.js'
import { wireTouches } from './wire-touches.js'

/** The part of Secrets.RollOut that publishes. The secrets feature seals the value. */
export const secretRollout =
  (publisher: Publisher): RollOutSecret =>
  async (request) =>
    await wireResult(await publisher.rollOutSecret(request), request.rights)

export const secretReach =
  (member: Member, cluster: Pick<ClusterLedger, 'readers'>): SecretReach =>
  async (namespace, name, rights, revision) => {
    const readers = await cluster.readers()
    const { touches, roles } = reachOfSecret({ ...viewOf(member.store, namespace), readers }, name)
    // The permission on a secret does not cover the keys of the configs that name it.
    const groups = touchGroupsOf(touches).map(({ startOnly: _, ...group }) => group)
    return {
      touches: wireTouches(groups, rights),
      skippedSteps: roles.filter((role) => rights.may('read', role)),
      ...watchField(readWatched(member.store, revision)?.record),
    }
  }

export const secretCheck =
  ({ store }: Member, cluster: Pick<ClusterLedger, 'readers'>): SecretCheck =>
  async (namespace, { name, value, now, rollout }, rights) => {
    const readers = now || rollout ? undefined : await cluster.readers()
    const textOf = (secret: string): string | undefined => (secret === name ? decodeText(value) : undefined)
    return () => {
      for (const record of servedConfigs(store, namespace).filter((one) => namesSecret(one, name))) {
        const found = spoiledUrl(record, (hash) => store.blob(hash), textOf)
        const hidden = `the value would spoil a URL in a config that you may not read: that needs \${secret:${name}|url}`
        if (found) throw invalidArgument(rights.may('read', record.name) ? found : hidden)
      }
      const roles = readers ? steppedRolesOf({ ...viewOf(store, namespace), readers }, name) : []
      if (roles.length === 0) return
      const shown = briefList(roles.filter((role) => rights.may('read', role))) || 'a role that you may not read'
      throw invalidArgument(
        `${name} would skip the \`rollout\` of ${shown}. Add --rollout to send it by steps, and take it back if processes fail. Or add --now to send it to all processes at once, and keep it`,
      )
    }
  }
