import type { Clock } from '../../../base/clock.js'
import { KeeperError } from '../../../base/errors.js'
import type { Random } from '../../../base/random.js'
import type { SealingKeys } from '../../../base/sealing.js'
import type { Diagnostic } from '../../../compiler/types.js'
import { answerOf } from '../../../model/answers.js'
import { requireAsSeen } from '../../../model/confirmed.js'
import { newChangeSetId } from '../../../model/history.js'
import { KEEPER_AUTHOR, type PendingRecord } from '../../../model/records/config.js'
import { SECRET_ACTION } from '../../../model/records/secret.js'
import type { StoredVerdict } from '../../../model/records/verdict.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { findRollout } from '../../../model/rollout/writes.js'
import { WAY_BACK_RULE } from '../../../model/sources.js'
import { Writes } from '../../../model/writes.js'
import type { Member } from '../../../node/types.js'
import { transact } from '../../../runtime/transact.js'
import type { Compare } from '../../../store/types.js'
import { decisionFor } from '../plan/approval.js'
import { planEdit, requireBase } from '../plan/edit.js'
import { compileEdit } from '../plan/edit-scope.js'
import { planLastStep } from '../plan/intervention.js'
import { asStored } from '../plan/own-files.js'
import {
  findPending,
  parkedConfigs,
  planApproval,
  planParking,
  planRejection,
  planResumption,
  resumedOptions,
} from '../plan/parking.js'
import { idleReleases, planChangeSet } from '../plan/plan.js'
import { planRollback } from '../plan/rollback.js'
import { withRolledBackDependents } from '../plan/rollback-dependents.js'
import { planSecretRollout } from '../plan/secret-change.js'
import { planTakeBack } from '../plan/take-back.js'
import { planUndo } from '../plan/undo.js'
import { SecretValues } from '../push/secret-values.js'
import { ownersOf } from '../records/owners.js'
import { rememberingViews, type Views, viewOf } from '../records/view.js'
import { holdEntries } from '../records/writes.js'
import type {
  DecisionRequest,
  EditRequest,
  PublishRequest,
  ReleaseRequest,
  RollbackRequest,
  UndoRequest,
} from '../requests.js'
import type { Owners, PublishOptions, PublishResult, PublishView, SecretRolloutRequest } from '../types.js'
import { publishAnswerOf } from './answers.js'
import { rehearsed } from './rehearsal.js'
import { renderWarnings } from './render-warnings.js'
import { checkDecision, checkPublish, checkRelease, checkRollback, checkUndo } from './request-checks.js'
import { ChangeSetWriter, type ChangeSetWriterOptions } from './transaction.js'
import { type KeyWarnings, warningsOf, withWarnings } from './warnings.js'
import { reviewed } from './wave-checks.js'
import { folderOptionsOf, interventionRequestOf, writeRequestOf } from './write-requests.js'

export interface PublisherOptions extends Omit<ChangeSetWriterOptions, 'secrets' | 'views'> {
  readonly sealingKeys?: SealingKeys | undefined
  /** Why this member must not publish; undefined when it may. */
  readonly refusedHere?: () => KeeperError | undefined
  /** Warnings about changed keys that no running process takes. */
  readonly keyWarnings?: KeyWarnings
  /** True for `keeper dev`, whose user breaks things on purpose. */
  readonly neverTakesBack?: boolean | undefined
}

type CommonFields = Pick<PublishRequest, 'author' | 'reason' | 'gitCommit' | 'spreadMs' | 'affected' | 'wave'> &
  Pick<UndoRequest, 'takeBackId'>

const REASON_CHARS = 250

/** Changes configs: publish, rollback, undo, edit, release, and decisions on parked change sets. */
export class Publisher {
  readonly #member: Member
  readonly #clock: Clock
  readonly #random: Random
  readonly #writer: ChangeSetWriter
  readonly secrets: SecretValues
  readonly views: Views
  readonly neverTakesBack: boolean
  readonly #keyWarnings: PublisherOptions['keyWarnings']
  /** Why this member must not publish (E_SETTINGS_DIFFER); undefined when it may. */
  readonly refusedHere: () => KeeperError | undefined
  /** Change sets refused through this member since it started. */
  refusals = 0

  constructor(options: PublisherOptions) {
    const { member, clock, random, refusedHere = () => undefined } = options
    this.#member = member
    this.#clock = clock
    this.#random = random
    this.#keyWarnings = options.keyWarnings
    this.neverTakesBack = options.neverTakesBack === true
    this.refusedHere = refusedHere
    this.secrets = new SecretValues(member.store, options.sealingKeys)
    this.views = rememberingViews(member)
    this.#writer = new ChangeSetWriter({ ...options, secrets: this.secrets, views: this.views })
  }

  /**
   * Publishes compiled files as one change set. Parks it if a guard stops it, and leaves held configs unchanged.
   * Rejects with E_INVALID_CONFIG, E_NOT_OWNER, E_TAKEN_OVER, E_STALE_SOURCE, E_DECLINED, E_TOO_LARGE, E_CONFLICT,
   * E_MOVED, E_TYPE_CHANGED, E_INVALID_ARGUMENT, E_SETTINGS_DIFFER, and the errors of proposals.
   */
  async publish(request: PublishRequest): Promise<PublishResult> {
    checkPublish(request)
    const options = await this.#publishOptions(request)
    const { recompile, guardedBy } = request
    let compiled = request.output
    let stored = { output: compiled, release: options.release }
    let warnings = Promise.resolve(compiled.diagnostics)
    let needsTwoSteps = false
    const plan = (view: PublishView) => {
      this.#requireAllowed()
      stored = asStored(view, { ...request, output: compiled })
      const { output, release } = stored
      const planned = planChangeSet(view, output, view.source(request.source), { ...options, release })
      const ofFiles = renderWarnings(view, output, planned.drafts, this.#clock)
      warnings = warningsOf(view, planned, output, this.#keyWarnings, idleReleases(view, release), ofFiles)
      const checked = reviewed(view, planned, { ...request, output })
      const { wayBack } = planned
      needsTwoSteps = !!wayBack && !request.dryRun && !request.onlyBack && (!wayBack.isAll || !!request.wave)
      // The writer still checks the permissions and the problems of the whole.
      return needsTwoSteps ? { ...checked, puts: [], deletes: [], guards: [] } : checked
    }
    const result = await this.#writer.write({
      ...writeRequestOf(request, options),
      plan,
      blobs: () => compiled.blobs,
      park: (view, parked) => planParking(view, stored.output.configs, parked, { ...options, release: stored.release }),
      beforeRetry: async () => {
        if (recompile) compiled = await recompile()
      },
      ...(guardedBy !== undefined && { guardedBy }),
    })
    return needsTwoSteps ? this.#backAndForward(request) : withWarnings(result, await warnings)
  }

  /**
   * Ends a change that the files revert, and then publishes the rest as a change set of its own. So the revert does not
   * wait with the rest, and an undo of the rest does not bring the bad change back.
   */
  async #backAndForward({ planned: _checked, request, wave, ...files }: PublishRequest): Promise<PublishResult> {
    const back = await this.publish({ ...files, onlyBack: { alsoRestored: true } })
    const rest = await this.publish({
      ...files,
      ...(request && { request }),
      ...(wave && { wave: { ...wave, checkedRevision: back.revision } }),
    })
    const notes = back.diagnostics.filter(({ rule }) => rule === WAY_BACK_RULE)
    return withWarnings(rest, notes)
  }

  /** Returns which source owns each prefix (first segment) of config names. A takeover reads it before it compiles. */
  async owners(namespace = DEFAULT_NAMESPACE): Promise<Owners> {
    await this.#member.linearizableRead()
    return ownersOf(this.#view(namespace))
  }

  /**
   * Publishes an old revision's values again, and puts a hold on the config. `changed` is false if they are already
   * live. Parks the change if a guard stops it. Rejects with E_NOT_FOUND or E_TOO_MANY.
   */
  async rollback(request: RollbackRequest): Promise<PublishResult> {
    checkRollback(request)
    const options = this.#options(request, { source: 'rollback', action: 'rollback' })
    let warnings: readonly Diagnostic[] = []
    const planWith = async (view: PublishView, compile: RollbackRequest['compile']) =>
      withRolledBackDependents(view, planRollback(view, request, options), { ...request, compile }, options)
    // If this member must not compile, it still rolls the config back, but without its dependents.
    const given = this.refusedHere() ? undefined : request.compile
    const compile = given && (await rehearsed(given, (one) => planWith(this.#view(request.namespace), one)))
    const plan = async (view: PublishView) => {
      const found = await planWith(view, compile)
      warnings = found.diagnostics
      return found.plan
    }
    return withWarnings(await this.#writer.write({ ...interventionRequestOf(request, options), plan }), warnings)
  }

  /**
   * Undoes a change set or a part of it, and puts a hold on its configs. Parks the change if a guard stops it. Rejects with
   * E_NOT_FOUND, E_TOO_MANY, or E_MOVED if one of its configs has changed since.
   */
  async undo(request: UndoRequest): Promise<PublishResult> {
    checkUndo(request)
    const options = this.#options(request, { source: 'undo', action: 'undo' })
    let warnings: readonly Diagnostic[] = []
    const plan = (view: PublishView) => {
      const found = planUndo(view, request, options)
      warnings = found.warnings
      return found.plan
    }
    return withWarnings(await this.#writer.write({ ...interventionRequestOf(request, options), plan }), warnings)
  }

  /** Gives a secret a new value, by the steps of each role. Rejects as `planSecretRollout` throws. */
  async rollOutSecret(request: SecretRolloutRequest): Promise<PublishResult> {
    checkRollback(request)
    const options = this.#options(request, { source: SECRET_ACTION, action: SECRET_ACTION })
    const plan = (view: PublishView) => planSecretRollout(view, request, options)
    return this.#writer.write({ ...writeRequestOf(request, options), plan })
  }

  /**
   * Replaces source files of one live config, compiles them within its source, and puts a hold on the config. Parks the
   * change if a guard stops it. Rejects with E_NOT_FOUND, E_INVALID_CONFIG, E_SETTINGS_DIFFER, or E_MOVED if the config
   * changed after the editor read it.
   */
  async edit(request: EditRequest): Promise<PublishResult> {
    checkRollback(request)
    const options = this.#options(request, { source: 'edit', action: 'edit' })
    let warnings: Promise<readonly Diagnostic[]> = Promise.resolve([])
    const compileWith = async (view: PublishView, compile: EditRequest['compile']) => {
      this.#requireAllowed()
      requireBase(view, request)
      return await compileEdit(view, { ...request, compile })
    }
    const compile = await rehearsed(request.compile, (one) => compileWith(this.#view(request.namespace), one))
    const plan = async (view: PublishView) => {
      const output = await compileWith(view, compile)
      request.onCompiled?.(output)
      const planned = planEdit(view, output, request, options)
      warnings = warningsOf(view, planned, output, this.#keyWarnings)
      return { ...planned, blobs: output.blobs }
    }
    const result = await this.#writer.write({ ...interventionRequestOf(request, options), plan })
    return withWarnings(result, await warnings)
  }

  /** Releases the hold on a config. Resolves with false if there was none. */
  async release(request: ReleaseRequest): Promise<boolean> {
    checkRelease(request)
    const { name, author, reason = '', principal = 'system' } = request
    const by = { principal, namespace: request.namespace || DEFAULT_NAMESPACE, request: request.request }
    return await transact({ member: this.#member, clock: this.#clock }, by, (tx) => {
      if (!tx.get('hold', name)) return false
      tx.set('hold', name, undefined)
      tx.note(...holdEntries('released', [name], { author: author || principal, ...(reason && { reason }) }))
      this.#writer.check({ rights: request.rights, namespace: by.namespace, permission: 'undo' }, tx)
      return true
    })
  }

  /**
   * Publishes a parked change set exactly as parked. Approving a running rollout sends it to all its processes.
   * Rejects with E_DECLINED if the change set was rejected, and with E_PENDING_STALE if it is too old or its configs
   * have changed. Also rejects with E_NOT_FOUND, E_ROLLING_OUT and the errors of `publish`.
   */
  async approve(request: DecisionRequest): Promise<PublishResult> {
    checkDecision(request)
    await this.#member.linearizableRead()
    const namespace = request.namespace || DEFAULT_NAMESPACE
    const answered = await publishAnswerOf(this.#member.store, namespace, request.request)
    if (answered) return answered
    if (findRollout(this.#view(namespace), request.id)) return this.#lastStep(request)
    const { record } = findPending(this.#view(namespace), request.id)
    const { source, action, author, reason } = record
    const options = { ...this.#options({ author, reason }, { source, action }), changeSet: record.id }
    const plan = (view: PublishView) => planApproval(view, record.id, decisionFor(request, options.wallMs))
    return this.#writer.write({ ...writeRequestOf(request, options), permission: 'approve', plan })
  }

  /** Takes failing change sets back. Rejects as `planTakeBack` throws. */
  takeBack(ids: readonly string[], verdict: StoredVerdict, guardedBy: readonly Compare[]): Promise<PublishResult> {
    const by = { author: KEEPER_AUTHOR, reason: verdict.reason }
    const options = { ...this.#options(by, { source: 'undo', action: 'undo' }), verdict }
    const plan = (view: PublishView) => planTakeBack(view, ids, options)
    return this.#writer.write({ ...writeRequestOf({}, options), plan, guardedBy })
  }

  /**
   * Publishes a change set that waited for a rollout or a hold, or parks it anew. One that can no longer be published
   * is rejected with the reason, so that `keeper pending` shows it.
   */
  async resume(id: string, guardedBy: readonly Compare[]): Promise<void> {
    const now = this.#view(DEFAULT_NAMESPACE)
    const parked = findPending(now, id)
    const options = resumedOptions(now, parked, this.#clock.wall())
    try {
      await this.#writer.write({
        ...writeRequestOf({}, options),
        waitedFor: options.author,
        plan: (view) => planResumption(view, options),
        park: (view, plan) => planParking(view, parkedConfigs(view, parked.record), plan, options),
        guardedBy,
      })
    } catch (error) {
      if (!(error instanceof KeeperError) || error.kind.retry) throw error
      await this.reject({ id, author: KEEPER_AUTHOR, reason: error.message.slice(0, REASON_CHARS) })
    }
  }

  /** Marks a parked change set as rejected. Fails with E_NOT_FOUND, E_CONFLICT, or E_DECLINED if it already is. */
  async reject(request: DecisionRequest): Promise<PendingRecord> {
    checkDecision(request)
    await this.#member.linearizableRead()
    const namespace = request.namespace || DEFAULT_NAMESPACE
    const answered = () => answerOf<PendingRecord>(this.#member.store, namespace, request.request)?.answer
    const before = answered()
    if (before) return before
    const by = { author: request.author, reason: request.reason, wallMs: this.#clock.wall() }
    const { writes, record } = planRejection(this.#view(namespace), request.id, by)
    this.#writer.check({ rights: request.rights, namespace, permission: 'approve' }, writes)
    requireAsSeen(this.#member.store, request.request, writes)
    if (request.request) writes.answer(namespace, by.wallMs, request.request, { answer: record })
    if (await this.#writer.propose(request.principal ?? 'system', writes)) return record
    // The conflict may come from a retry of this same request, whose stored answer then counts.
    const meanwhile = answered()
    if (meanwhile) return meanwhile
    throw new KeeperError('E_CONFLICT', `somebody else approved or rejected ${record.id} at the same time`)
  }

  /** Writes a refusal into the timeline. Ignores errors. */
  async noteRefusal(
    request: Pick<PublishRequest, 'namespace' | 'source' | 'author' | 'reason'> & {
      request?: PublishRequest['request']
    },
    { code, message, details }: KeeperError,
  ): Promise<void> {
    this.refusals++
    const { source, author, reason } = request
    const namespace = request.namespace || DEFAULT_NAMESPACE
    const writes = new Writes()
    const wallMs = this.#clock.wall()
    const text = `change of ${source} by ${author} refused: ${message}`
    writes.addToTimeline(namespace, wallMs, { kind: 'refused', text, author, reason, source, code })
    const refused = { code, message, details }
    if (request.request) writes.answer(namespace, wallMs, request.request, { answer: null, refused })
    await this.#writer.propose('system', writes).catch(() => {})
  }

  #lastStep(request: DecisionRequest): Promise<PublishResult> {
    const options = this.#options(request, { source: 'approve', action: 'approve' })
    const { author, reason, wallMs } = options
    const plan = (view: PublishView) => planLastStep(view, request.id, { author, reason, wallMs })
    return this.#writer.write({ ...writeRequestOf(request, options), permission: 'approve', plan })
  }

  #requireAllowed(): void {
    const refusal = this.refusedHere()
    if (refusal) throw refusal
  }

  async #publishOptions(request: PublishRequest): Promise<PublishOptions> {
    const { source, action, takeover = false, release = [] } = request
    const seen = takeover ? (request.seen ?? (await this.owners(request.namespace))) : undefined
    return {
      ...this.#options(request, { source, action }),
      takeover,
      release,
      ...folderOptionsOf(request),
      skipsSteps: request.skipsSteps,
      ...(request.wave?.leftOut && { leftOut: request.wave.leftOut }),
      ...(request.onlyBack && { onlyBack: request.onlyBack }),
      ...(seen !== undefined && { seen }),
    }
  }

  #options(request: CommonFields, rest: Pick<PublishOptions, 'source' | 'action'>): PublishOptions {
    const { author, reason, gitCommit = '', spreadMs = 0, affected } = request
    const changeSet = request.wave?.changeSet || request.takeBackId || newChangeSetId(this.#random)
    const wallMs = this.#clock.wall()
    const { wave } = request
    const watch = { watchMs: wave?.watchMs, neverGoesBack: this.neverTakesBack || (wave && !wave.needsUndo) }
    const how = { gitCommit, spreadMs, ...watch, ...(affected !== undefined && { affected }) }
    return { ...rest, ...how, author, reason, changeSet, wallMs, takeover: false, release: [] }
  }

  #view(namespace: string | undefined): PublishView {
    return viewOf(this.#member.store, namespace || DEFAULT_NAMESPACE)
  }
}
