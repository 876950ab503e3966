/** What a group of processes should run with: the effective value of one config for one variant. */

import { hash } from 'node:crypto'
import { ALL_KEYS } from '@keeper/proto/wire'
import { encodeText } from '../../../base/codec.js'
import type { KeeperError } from '../../../base/errors.js'
import { getOrInsert } from '../../../base/maps.js'
import { parseJson } from '../../../compiler/formats/json.js'
import { bareSyntaxOf, syntaxOf } from '../../../compiler/formats/syntax.js'
import { filesOfVariant } from '../../../compiler/rewrite/spelling.js'
import { unitGraph } from '../../../compiler/schema/unit-graph.js'
import { sha256 } from '../../../compiler/text/canonical.js'
import { sourceText } from '../../../compiler/text/text.js'
import type { ConfigRecord, ConfigVariant } from '../../../model/records/config.js'
import { startOnlyOf } from '../../../model/start-only.js'
import type { StoreReader } from '../../../store/types.js'
import { asWhitespace, type Filled } from './secret-values.js'

export interface PushTarget {
  readonly name: string
  /**
   * `removed`: the config was deleted. `excluded`: it exists, but this group is outside its audience.
   * `absent`: it never existed; nothing is pushed.
   */
  readonly kind: 'value' | 'removed' | 'excluded' | 'absent'
  /** Revision of the last change. */
  readonly revision: number
  /** '' unless `kind` is `value`. */
  readonly hash: string
  /** The leader's clock at that revision; 0 if not known. */
  readonly committedUnixMs: number
  /**
   * The same value under the record's own revision, if that is newer. A process that moves from a newer variant to an
   * older one, because the overlays changed, gets this instead, so that its revision never decreases.
   */
  readonly late?: PushTarget
  /** The JSON with its secrets filled in, or with the mark of its files. It is sent instead of the blob of `hash`. */
  readonly opened?: Uint8Array
  /** As `ConfigChange.short_secrets`, if the value has secrets. */
  readonly shortSecrets?: readonly string[]
  /** The hash of the stored value, if that has secrets. */
  readonly storedHash?: string
  /** The rules for start-only keys; absent if there are none. */
  readonly startOnly?: readonly string[]
  /** As `ConfigChange.units`, with its SHA-256. */
  readonly units?: { readonly text: string; readonly hash: string } | undefined
  /** As `ConfigChange.syntax`. */
  readonly syntax?: string
  /** For a client that writes files: what its spelling is made of. */
  readonly source?: { readonly record: ConfigRecord; readonly variant: ConfigVariant }
  /** As `ConfigChange.wants_receipt`. */
  readonly wantsReceipt?: true
  /** A delta from another value, sent instead of the value. */
  readonly delta?: Delta
  /** Why the value is missing: a secret cannot be decrypted. */
  readonly refusal?: KeeperError
  /** Set on a copy for one process that is ahead of the keepers: the store epoch and revision that it is sent with. */
  readonly raised?: { readonly storeEpoch: number; readonly revision: number }
}

/** Instructions that build a value from a base value. `brief` sends a short checksum instead of the hashes. */
export interface Delta {
  readonly baseHash: string
  readonly bytes: Uint8Array
  readonly brief?: true
}

/** Key of the group of processes that a config is not meant for. */
export const EXCLUDED = 'excluded'

/** Does a process that holds (or was sent) the value of `hash`, '' for none, lack `target`? */
export function lacks(hash: string, target: PushTarget): boolean {
  if (target.kind === 'value') return hash !== target.hash
  // The process must be told to drop its value if the config was removed, or if it left the audience.
  return target.kind !== 'absent' && hash !== ''
}

/** Chooses the target to send to a process that has `revision` of the config. */
export const dueTarget = (target: PushTarget, revision: number): PushTarget =>
  revision >= target.revision && target.late ? target.late : target

/** Caches one copy of each target with `fields`, so that the processes of a role share its encoded bytes. */
function copiesWith(fields: Partial<PushTarget>): (target: PushTarget) => PushTarget {
  const copies = new WeakMap<PushTarget, PushTarget>()
  return (target) => getOrInsert(copies, target, () => ({ ...target, ...fields }))
}

/** The target for a process that reads every key only at its start. */
export const withAllStartOnly = copiesWith({ startOnly: ALL_KEYS })

export const withReceipt = copiesWith({ wantsReceipt: true })

export const withoutUnits = copiesWith({ units: undefined })

const unitsByRecord = new WeakMap<ConfigRecord, PushTarget['units']>()

/** Reads the units from the stored schema, which the records of all releases have. */
function unitsOf(record: ConfigRecord, store: Pick<StoreReader, 'blob'>): PushTarget['units'] {
  const { schemaHash } = record
  if (schemaHash === undefined) return undefined
  return getOrInsert(unitsByRecord, record, () => {
    const schema = store.blob(schemaHash)
    const text = schema ? unitGraph(parseJson(sourceText(schema)).value ?? null) : ''
    return text === '' ? undefined : { text, hash: sha256(encodeText(text)) }
  })
}

const bySyntax = new WeakMap<PushTarget, Map<string, PushTarget>>()

/** The target with another syntax. Processes that get the same one share a target, and so its encoded bytes. */
export function withSyntax(target: PushTarget, syntax: string | undefined): PushTarget {
  if (syntax === undefined || syntax === target.syntax) return target
  const copies = getOrInsert(bySyntax, target, () => new Map())
  return getOrInsert(copies, syntax, () => ({ ...target, syntax }))
}

/** The variant with exactly the overlays of a group key (`0,2`); the base if the record has none. */
export function variantOf(record: ConfigRecord, groupKey: string): ConfigVariant | undefined {
  return record.variants.find((variant) => variant.overlays.join(',') === groupKey) ?? record.variants[0]
}

/** Derives a group's target from the record. `groupKey` is `EXCLUDED` or its overlay indexes. Units need `store`. */
export function targetOf(
  name: string,
  groupKey: string,
  record: ConfigRecord | undefined,
  modRevision: number,
  committedMs: (revision: number) => number,
  store?: Pick<StoreReader, 'blob'>,
): PushTarget {
  const bare = (kind: 'removed' | 'excluded' | 'absent'): PushTarget => ({
    name,
    kind,
    revision: modRevision,
    hash: '',
    committedUnixMs: kind === 'absent' ? 0 : committedMs(modRevision),
  })
  if (!record) return bare('absent')
  if (record.removed) return bare('removed')
  if (groupKey === EXCLUDED) return bare('excluded')
  const variant = variantOf(record, groupKey)
  if (!variant) return bare('removed')
  // A variant's revision is 0 if the variant got its value in this very record.
  const revision = variant.revision || modRevision
  const startOnly = startOnlyOf(record)
  const syntax = bareSyntaxOf(record.files[0])
  const units = store && unitsOf(record, store)
  const value = {
    name,
    kind: 'value',
    hash: variant.hash,
    ...(startOnly && { startOnly }),
    ...(syntax && { syntax }),
    ...(units && { units }),
  } as const
  const at = (revision: number): PushTarget => ({ ...value, revision, committedUnixMs: committedMs(revision) })
  return revision < modRevision ? { ...at(revision), late: at(modRevision) } : at(revision)
}

/**
 * The target with its secrets in place. A change of any secret that the config names counts for all its variants
 * (`secretsRevision`), so that the revision never steps back for a process that changes its variant.
 */
export function withSecrets(target: PushTarget, filled: Filled | undefined, secretsRevision: number): PushTarget {
  if (target.kind !== 'value') return target
  if (filled?.error) return { ...target, kind: 'absent', hash: '', refusal: filled.error }
  const value = filled
    ? { ...target, hash: filled.hash, opened: filled.bytes, shortSecrets: filled.shortSecrets, storedHash: target.hash }
    : target
  const newest = Math.max(target.late?.revision ?? target.revision, secretsRevision)
  const revision = Math.max(target.revision, filled?.revision ?? 0)
  const { late: _, ...own } = {
    ...value,
    revision,
    // The commit time of a secret's revision is not known here, and 0 says so.
    committedUnixMs: revision === target.revision ? target.committedUnixMs : 0,
  }
  return newest > revision ? { ...own, late: { ...own, revision: newest, committedUnixMs: 0 } } : own
}

/**
 * The target for a client that writes files. White space after the JSON encodes a hash of the source files. So a new
 * order or comment counts as another value for that client, in the push and in the ledger.
 */
export function withSource(
  target: PushTarget,
  source: NonNullable<PushTarget['source']>,
  modRevision: number,
  store: Pick<StoreReader, 'blob'>,
): PushTarget {
  const { record, variant } = source
  const isMarked = record.keepsSource && syntaxOf(record.files[0])
  const json = isMarked && (target.opened ?? store.blob(target.hash))
  const { late, ...own } = target
  if (!json) return { ...own, source, ...(late && { late: { ...late, source } }) }
  const files = JSON.stringify([filesOfVariant(record, variant), variant.documents])
  const opened = Buffer.concat([json, encodeText(asWhitespace(hash('sha256', files, 'buffer')))])
  const marked = { source, opened, hash: sha256(opened) }
  if (late?.revision === modRevision) return { ...late, ...marked }
  const revision = Math.max(own.revision, modRevision)
  return { ...own, ...marked, revision, ...(late && late.revision > revision && { late: { ...late, ...marked } }) }
}
