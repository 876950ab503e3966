/**
 * Plans the changes of a secret that concern its configs: a rollout, and an undo.
 *
 * A rollout writes each config that names the secret again, with the same content. A process keeps the revision before
 * until its step, as in any rollout, and the push fills that revision with the former value.
 */

import { decodeText, encodeText } from '../../../base/codec.js'
import { KeeperError } from '../../../base/errors.js'
import { sha256 } from '../../../compiler/text/canonical.js'
import { deliversSecret } from '../../../model/env-secrets.js'
import type { Stored } from '../../../model/read.js'
import {
  type ChangedSecret,
  type ChangeSetRecord,
  type ConfigRecord,
  namesSecret,
} from '../../../model/records/config.js'
import { secretPlaceholder } from '../../../model/records/secret.js'
import { recordRange } from '../../../model/records.js'
import { envPointersOf } from '../../../model/role.js'
import type { Rollout } from '../../../model/rollout/record.js'
import { type ConfigDraft, planStaging, type StagedChange } from '../../../model/rollout/staging.js'
import { writeBeginning, writeEnd } from '../../../model/rollout/writes.js'
import { runningRolloutOf, type SealedValue, writeSecret } from '../../../model/secret-writes.js'
import { roleSpecsOf, type Subject } from '../../../model/touches/subjects.js'
import { type Touches, touchesOf } from '../../../model/touches.js'
import { Writes } from '../../../model/writes.js'
import { writeDrafts } from '../records/writes.js'
import type { ChangeSetPlan, PublishOptions, PublishView, SecretRolloutRequest } from '../types.js'
import { secretDelta } from './deltas.js'
import { noChange } from './drafts.js'
import { guardsOf, noAffectedLimit } from './guards.js'
import { carryRevisions } from './variants.js'
import { mayGoBack, writeChangeWatch, writeWentBack } from './watch.js'

/** Plans a new value that reaches each role by its steps. Throws E_SECRET_UNKNOWN, E_ROLLING_OUT. */
export function planSecretRollout(
  view: PublishView,
  { name, sealed, repeats, check }: Pick<SecretRolloutRequest, 'name' | 'sealed' | 'repeats' | 'check'>,
  options: PublishOptions,
): ChangeSetPlan {
  if (!view.secret(name)) throw new KeeperError('E_SECRET_UNKNOWN', `there is no secret ${name}`)
  check?.()
  const change = changeOf(view, name)
  const staging = planStaging(view, change, options)
  const [blocking] = staging.guards
  if (blocking)
    throw new KeeperError('E_ROLLING_OUT', `a rollout of the secret ${name} ${blocking.message}: try again then`)
  const staged = new Set(staging.roles.flatMap(({ names }) => names))
  const drafts = [...staged].flatMap((config) => rewritten(view, config, options))
  const writes = new Writes()
  const value = { sealed, origin: options.changeSet, valueId: sealed.nonce }
  const secret = writeSecret(writes, view, { name, value, repeats: repeats?.(options.wallMs) }, options)
  writeDrafts(writes, view, drafts, { ...options, secret }, true)
  const goesBack = mayGoBack(view, change, options)
  if (drafts.length > 0) writeBeginning(writes, view, drafts, staging, options, goesBack)
  if (!secret.repeats && !secret.adopts) writeChangeWatch(writes, view, change, options, { goesBack, staging })
  return { ...planOf(writes, view, change, secret), drafts, rollouts: staging.roles, problems: staging.problems }
}

/**
 * Plans the undo of a secret's change: the value before comes back at once. It sets no hold, because no source has the
 * value. Throws E_MOVED, E_NOT_FOUND and E_SECRET_IN_USE.
 */
export function planSecretUndo(
  view: PublishView,
  target: Stored<ChangeSetRecord>,
  changed: ChangedSecret,
  options: PublishOptions,
): ChangeSetPlan {
  const { name } = changed
  const value = valueBefore(view, target, changed)
  const rollout = runningRolloutOf(view, name)
  const whole = changeOf(view, name)
  const change = rollout ? { ...whole, touches: reachedBy(rollout, whole.touches) } : whole
  const drafts = rollout?.record.names.flatMap((config) => rewritten(view, config, options)) ?? []
  const writes = new Writes()
  const secret = writeSecret(writes, view, { name, value }, options)
  writeDrafts(writes, view, drafts, { ...options, secret, undoes: target.record.id })
  writeWentBack(writes, view, { ...options, undoes: target.record.id })
  writeChangeWatch(writes, view, change, options)
  const { author, reason, wallMs } = options
  if (rollout) writeEnd(writes, rollout, { as: 'reverted', author, reason, wallMs })
  const guards = rollout ? [] : guardsOf([], change.touches, options.affected ?? noAffectedLimit)
  return { ...planOf(writes, view, change, secret), drafts, guards }
}

/** The processes that a new value touches, and the roles to which a rollout would bring it in steps. */
export function reachOfSecret(view: PublishView, name: string): { touches: Touches; roles: string[] } {
  const change = changeOf(view, name)
  return { touches: change.touches, roles: planStaging(view, change, {}).roles.map(({ role }) => role) }
}

/** The roles with `rollout` in their file whose processes a new value reaches. */
export function steppedRolesOf(view: PublishView, name: string): string[] {
  const change = changeOf(view, name)
  const stepped = new Set(planStaging(view, change, {}).roles.map(({ role }) => role))
  return roleSpecsOf(view, change.drafts, view.blob).flatMap(({ role, after }) =>
    after.hasRollout && stepped.has(role) ? role : [],
  )
}

/** The value that a change set replaced; undefined if it created the secret. Throws as `planSecretUndo`. */
export function valueBefore(
  view: PublishView,
  { record, modRevision }: Stored<ChangeSetRecord>,
  { name, version, origin, isNew, adopts }: ChangedSecret,
): SealedValue | undefined {
  const live = view.secret(name)
  const isAsLeft = version === 0 ? !live : live !== undefined && live.record.origin === origin
  if (!isAsLeft) {
    const message = `the secret ${name} has changed since r${modRevision}: \`keeper undo ${name}\` takes its newest change back`
    throw new KeeperError('E_MOVED', message, { names: [] })
  }
  if (isNew) {
    if (usersOf(view, name).length === 0) return undefined
    throw new KeeperError('E_SECRET_IN_USE', `r${modRevision} created the secret ${name}, and a config names it`)
  }
  const first = adopts ? view.changeSetAt(adopts)?.record : record
  const former = view.retired(name)?.record.values.findLast(({ endedBy }) => first && endedBy === first.id)
  if (former) return former
  const message = `the value of ${name} before r${modRevision} is gone: put it again with \`keeper secret put ${name}\``
  throw new KeeperError('E_NOT_FOUND', message)
}

export const usersOf = (view: Pick<PublishView, 'configs'>, name: string): Stored<ConfigRecord>[] =>
  view.configs().filter(({ record }) => namesSecret(record, name))

/** The configs through which processes get the secret. Only agents get the login of an artefact. */
export const deliveredUsersOf = (view: Pick<PublishView, 'configs'>, name: string): Stored<ConfigRecord>[] =>
  view.configs().filter(({ record }) => deliversSecret(record, name))

/**
 * The change as processes see it. Stored values have only the secret's name, so these drafts append a mark to that
 * name to make the values differ. They are never written.
 */
function changeOf(view: PublishView, name: string): StagedChange {
  const blobs = new Map<string, Uint8Array>()
  const changedHash = (hash: string): string => {
    const text = decodeText(view.blob(hash) ?? new Uint8Array())
    const bytes = encodeText(text.replace(secretPlaceholder, (all, found) => (found === name ? `${all} changed` : all)))
    blobs.set(sha256(bytes), bytes)
    return sha256(bytes)
  }
  const drafts = deliveredUsersOf(view, name).map((before): ConfigDraft => {
    const rotatedAt = envPointersOf(before.record, name)
    if (rotatedAt.length > 0) return { record: before.record, before, rotatedAt }
    const variants = before.record.variants.map((variant) => ({ ...variant, hash: changedHash(variant.hash) }))
    return { record: { ...before.record, variants }, before }
  })
  const readers = view.readers.filter(({ secrets }) => secrets === 'values')
  const touches: Touches = touchesOf({ ...view, readers }, { drafts, blobs })
  return { drafts, heldDrafts: [], blobs, touches }
}

/** Leaves out the processes that the rollout has not reached, because they still have the value that comes back. */
function reachedBy(rollout: Rollout, touches: Touches): Touches {
  const isReached = ({ labels }: Subject): boolean => rollout.reaches(labels)
  return {
    ...touches,
    touched: touches.touched.filter(({ subject }) => isReached(subject)),
    byConfig: new Map(Array.from(touches.byConfig, ([name, subjects]) => [name, subjects.filter(isReached)])),
  }
}

/** The draft that writes a live config again. */
function rewritten(view: PublishView, name: string, { changeSet }: PublishOptions): ConfigDraft[] {
  const before = view.config(name)
  return before
    ? [{ record: { ...before.record, variants: carryRevisions(before.record, before), changeSet }, before }]
    : []
}

function planOf(
  writes: Writes,
  view: PublishView,
  { drafts, touches }: StagedChange,
  secret: ChangedSecret,
): ChangeSetPlan {
  // A config that is written meanwhile may name the secret.
  writes.expectUnwritten(recordRange(view.namespace, 'config'), view.revision)
  const { puts, deletes, compares } = writes
  const deltas = drafts.map(({ record: { name }, before }) =>
    secretDelta({ name, fromRevision: before?.modRevision ?? 0, reaches: touches.byConfig.get(name)?.length ?? 0 }),
  )
  return { ...noChange, puts, deletes, compares, deltas, touches, secret }
}
