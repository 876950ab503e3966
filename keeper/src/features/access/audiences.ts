/**
 * A team may add other clusters to the audience of its configs. It must not send a secret to such a cluster, or start
 * a rollout there, which would block that cluster's changes. Both are allowed if the audience comes from settings
 * whose publisher also has the permission `publish` on that cluster.
 */

import { KeeperError } from '../../base/errors.js'
import { historyAt, historyRevisions } from '../../model/history.js'
import { principalOf } from '../../model/records/access.js'
import type { ConfigRecord } from '../../model/records/config.js'
import { decodeRecord, recordPath } from '../../model/records.js'
import { roleOfFile } from '../../model/role.js'
import { plainName, SETTINGS_CONFIG } from '../../model/sources.js'
import type { Gate, Rights } from '../../session/rights.js'
import type { StoreReader } from '../../store/types.js'
import { settingsFor } from './sources.js'
import type { GuardedChange } from './types.js'

/** An effect of a config on the processes of a cluster or role (`name`). `effect` describes it for the error. */
type AudienceEffect = readonly [config: string, name: string, effect: string]

/** Throws E_PERMISSION if a config of the change set starts a rollout in, or sends a secret to, a foreign cluster. */
export function requireAudiences(
  store: StoreReader,
  gate: Pick<Gate, 'rightsOf'>,
  rights: Rights,
  change: GuardedChange,
): void {
  const hasSettings = change.records.some(({ name }) => plainName(name) === SETTINGS_CONFIG)
  for (const [config, name, effect] of [...rolloutEffects(change), ...change.records.flatMap(secretEffects)]) {
    // A config may always affect the cluster in its own name, which is its default audience.
    if (config.split('/')[0] === name.split('/')[0] || rights.may('publish', name)) continue
    // If this change set publishes the settings too, their publisher is this client.
    const publisher = hasSettings ? rights : publisherOf(store, gate, change.namespace, config)
    // Refuse only if the settings' publisher is known and may publish the config, but not in the foreign cluster.
    if (!publisher?.may('publish', config) || publisher.may('publish', name)) continue
    const message = `${rights.principal} lacks the permission publish on a cluster in the audience of ${config}, where it would ${effect}: name only your own clusters in \`audiences\`, or let an administrator publish ${SETTINGS_CONFIG}`
    throw rights.refused(new KeeperError('E_PERMISSION', message))
  }
}

const rolloutEffects = ({ operations }: GuardedChange): AudienceEffect[] =>
  operations.flatMap((one) =>
    one.kind === 'put' && recordPath(one.key).kind === 'rollout'
      ? decodeRecord('rollout', one.value).roles.flatMap(({ role, names }) =>
          names.flatMap((config): AudienceEffect[] => (roleOfFile(config) ? [] : [[config, role, 'start a rollout']])),
        )
      : [],
  )

function secretEffects({ name, secrets, audience }: ConfigRecord): AudienceEffect[] {
  if (!secrets || audience.nobody) return []
  const { cluster, role = '' } = audience.labels
  // An audience without a `cluster` label reaches every cluster, and the name '' means all names.
  const names = cluster ? [cluster].flat().flatMap((one) => [role].flat().map((below) => `${one}/${below}`)) : ['']
  return names.map((one) => [name, one, 'hand out a secret'])
}

/** The rights of the client that has published the settings for a config. */
function publisherOf(
  store: StoreReader,
  gate: Pick<Gate, 'rightsOf'>,
  namespace: string,
  config: string,
): Rights | undefined {
  const settings = settingsFor(store, namespace, config)
  if (settings === undefined) return undefined
  const newest = historyAt(store, namespace, settings, historyRevisions(store, namespace, settings).at(-1) ?? 0)
  return newest && gate.rightsOf([principalOf(newest.author)])
}
