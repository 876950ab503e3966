/** Looks up the value that a process with certain labels gets, at the newest or an older revision. */

import type { ConfigView } from '@keeper/proto'
import { decodeText } from '../../../base/codec.js'
import { KeeperError } from '../../../base/errors.js'
import { inAudience, type Labels, variantFor } from '../../../model/audience.js'
import { historyAt, historyRevisions } from '../../../model/history.js'
import { pathOf } from '../../../model/process.js'
import { readInstances, readRecord } from '../../../model/read.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { labelsOf } from '../../../model/records/process.js'
import { recordKey } from '../../../model/records.js'
import { desiredConfig, rolloutIdOf } from '../../../model/rollout/record.js'
import type { Rights } from '../../../session/rights.js'
import type { StoreReader } from '../../../store/types.js'
import type { Platform } from '../../feature.js'

/** The labels of the process; undefined for the base value. */
export type Viewer = Labels | undefined

export interface ConfigVersion {
  readonly namespace: string
  readonly name: string
  /** The revision to read; 0 means the newest. */
  readonly revision: number
  /** If `revision` is 0: how many revisions to go back from the newest. */
  readonly stepsBack: number
}

/**
 * Returns the labels of `instance`, or `labels` if no instance is given. Throws E_NOT_FOUND for an instance that is not
 * live, and E_INVALID_ARGUMENT if several roles have an instance of that name.
 */
export function viewerOf(
  store: StoreReader,
  rights: Pick<Rights, 'may'>,
  namespace: string,
  instance: string,
  labels: Labels,
): Viewer {
  if (instance === '') return Object.keys(labels).length > 0 ? labels : undefined
  const found = readInstances(store, namespace).filter(
    ({ identity }) => identity.instance === instance && rights.may('read', pathOf(identity)),
  )
  const [only] = found
  if (!only) throw new KeeperError('E_NOT_FOUND', `no live process ${instance}`, { instance })
  if (found.length > 1) {
    const where = found.map(({ identity }) => `${identity.cluster}/${identity.role}`).join(', ')
    throw new KeeperError('E_INVALID_ARGUMENT', `${instance} lives in ${where}: ask by labels`, { instance })
  }
  return labelsOf(only.identity)
}

export interface Effective {
  readonly revision: number
  /** Empty for a removed config, and for a process without a variant. */
  readonly hash: string
  readonly removed: boolean
  readonly overlays: readonly string[]
  /** True if a variant references secrets. The value contains the names of the secrets, not their contents. */
  readonly namesSecrets: boolean
}

/** Throws E_NOT_FOUND (no such config or revision), E_NOT_IN_AUDIENCE. */
export function effective(store: StoreReader, which: ConfigVersion, viewer: Viewer): Effective {
  const isNewest = which.revision === 0 && which.stepsBack === 0
  const { record, revision } = isNewest ? recordFor(store, which, viewer) : recordAt(store, which)
  if (record.removed) return { revision, hash: '', removed: true, overlays: [], namesSecrets: false }
  if (viewer && !inAudience(record.audience, viewer))
    throw new KeeperError('E_NOT_IN_AUDIENCE', `${which.name} is not meant for a process with these labels`)
  const variant = viewer ? variantFor(record, viewer) : record.variants[0]
  return {
    // A variant's revision is 0 if the variant got its value in this very record.
    revision: variant?.revision || revision,
    hash: variant?.hash ?? '',
    removed: false,
    overlays: (variant?.overlays ?? []).flatMap((at) => record.overlays[at]?.file ?? []),
    namesSecrets: record.secrets !== undefined,
  }
}

/** Returns the JSON of a value. Throws E_NOT_FOUND if its blob has been deleted. */
export function valueBytes(store: StoreReader, name: string, { hash, revision }: Pick<Effective, 'hash' | 'revision'>) {
  const value = hash === '' ? undefined : store.blob(hash)
  if (!value) throw new KeeperError('E_NOT_FOUND', `the value of ${name} r${revision} is gone`)
  return value
}

/** As `effective`, with the value. Throws as `effective` and `valueBytes`. */
export function effectiveView(
  store: StoreReader,
  which: ConfigVersion,
  viewer: Viewer,
  storeEpoch: number,
): ConfigView {
  const { name } = which
  const { overlays, namesSecrets: _, ...found } = effective(store, which, viewer)
  if (found.removed) return { name, revision: found.revision, removed: true, storeEpoch }
  const valueJson = decodeText(valueBytes(store, name, found))
  return { name, ...found, valueJson, overlays: [...overlays], storeEpoch }
}

/** The revision that the viewer should have, which during a rollout may not be the newest. Throws E_NOT_FOUND. */
function recordFor(
  store: StoreReader,
  { namespace, name }: ConfigVersion,
  viewer: Viewer,
): { record: ConfigRecord; revision: number } {
  const desired = desiredConfig(store, namespace, name)(viewer)
  if (desired) return { record: desired.record, revision: desired.modRevision }
  const staged = readRecord(store, namespace, 'config', name)
  const yet = staged ? ` yet: the rollout r${staged.modRevision} brings it` : ''
  throw new KeeperError('E_NOT_FOUND', `no config ${name}${yet}`, { name })
}

/** Calls `changed` when a config is published and at each step of its rollout. Returns the unsubscribe function. */
export function watchEffective(
  { member, systemKeys }: Pick<Platform, 'member' | 'systemKeys'>,
  namespace: string,
  name: string,
  changed: () => void,
): () => void {
  const followRollout = () => {
    const record = readRecord(member.store, namespace, 'config', name)?.record
    // `stagedFrom` is set only if the config was published through a rollout.
    if (record?.stagedFrom === undefined) return undefined
    return systemKeys.listen(recordKey(namespace, 'rollout', rolloutIdOf(record)), changed)
  }
  let stopRollout = followRollout()
  const stopConfig = systemKeys.listen(recordKey(namespace, 'config', name), () => {
    stopRollout?.()
    stopRollout = followRollout()
    changed()
  })
  return () => {
    stopConfig()
    stopRollout?.()
  }
}

export function recordAt(store: StoreReader, which: ConfigVersion): { record: ConfigRecord; revision: number } {
  const { namespace, name, stepsBack } = which
  const live = readRecord(store, namespace, 'config', name)
  if (!live) throw new KeeperError('E_NOT_FOUND', `no config ${name}`, { name })
  if (which.revision === 0 && stepsBack === 0) return { record: live.record, revision: live.modRevision }
  const revisions = historyRevisions(store, namespace, name)
  // A revision between two revisions of this config stands for the earlier one.
  const revision = which.revision
    ? revisions.findLast((known) => known <= which.revision)
    : revisions.at(-1 - stepsBack)
  const old = revision === undefined ? undefined : historyAt(store, namespace, name, revision)
  if (revision === undefined || !old) {
    const what = which.revision ? `r${which.revision}` : `~${stepsBack}`
    throw new KeeperError('E_NOT_FOUND', `the history of ${name} has no ${what}`, { name })
  }
  return { record: old.config, revision }
}
