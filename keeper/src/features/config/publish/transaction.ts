import { type Clock, delay } from '../../../base/clock.js'
import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import type { Random } from '../../../base/random.js'
import { requireAsSeen } from '../../../model/confirmed.js'
import { newestChangeSets } from '../../../model/history.js'
import type { Permission } from '../../../model/records/access.js'
import type { ClientRequest } from '../../../model/records/request.js'
import { readRollout } from '../../../model/rollout/record.js'
import { touchGroupsOf } from '../../../model/touches.js'
import { requireAsChecked, requireUnusedId, type Wave } from '../../../model/waves.js'
import { Writes } from '../../../model/writes.js'
import type { Member } from '../../../node/types.js'
import type { Blob } from '../../../node/writes/blob-pieces.js'
import { BLOBS_IN_FLIGHT, proposeBody, putBlobs } from '../../../node/writes/propose.js'
import { ALL_NAMES, type Rights } from '../../../session/rights.js'
import type { Compare } from '../../../store/types.js'
import type { CheckChange, CollectChangeWarnings, GuardedChange } from '../../access/types.js'
import type { Parking } from '../plan/parking.js'
import { deltasOf } from '../plan/past.js'
import { accessWarnings } from '../plan/plan.js'
import { slotWarnings } from '../plan/slot-notes.js'
import { plannedWatch } from '../plan/watch.js'
import type { SecretValues } from '../push/secret-values.js'
import type { Views } from '../records/view.js'
import type { ChangeSetPlan, Published, PublishOptions, PublishResult, PublishView } from '../types.js'
import { publishAnswerOf, stepsOf, storedResultOf } from './answers.js'
import { urlRefusal } from './secret-urls.js'
import { pauseWarnings } from './warnings.js'
import { requireWaveRights } from './wave-checks.js'

type Readers = PublishView['readers']

export interface ChangeSetWriterOptions {
  readonly member: Member
  readonly clock: Clock
  readonly random: Random
  /** Called for each plan, before anything is written or shown. */
  readonly checkChange?: CheckChange | undefined
  readonly collectChangeWarnings?: CollectChangeWarnings | undefined
  /** Called for each change set that changed something, after it is applied on this member. */
  readonly onPublished?: (published: Published) => void
  /** The programs that read by HTTP, at any member. */
  readonly readers?: () => Promise<Readers>
  readonly secrets: SecretValues
  readonly views: Views
}

export interface WriteRequest extends Pick<GuardedChange, 'rights' | 'permission' | 'waitedFor'> {
  readonly namespace: string
  readonly principal: string
  readonly changeSet: string
  readonly by: Published['by'] & Pick<PublishOptions, 'wallMs'>
  /** Identifies the client's request, so that a retry gets the stored result. */
  readonly request?: ClientRequest
  readonly dryRun: boolean
  /** With either, the client has chosen `changeSet`. */
  readonly wave?: Wave | undefined
  readonly isTakeBack?: boolean
  /** Called for each attempt, with the store as it is then. */
  readonly plan: (view: PublishView) => ChangeSetPlan | Promise<ChangeSetPlan>
  /** Values and files of the plan, by hash. */
  readonly blobs: () => ReadonlyMap<string, Uint8Array>
  /** Called before another attempt, because the compile may have read old values. */
  readonly beforeRetry?: () => Promise<void>
  /** Plans the parking of a change set that a guard stops. */
  readonly park?: (view: PublishView, plan: ChangeSetPlan) => Parking
  /** Further conditions of each attempt. */
  readonly guardedBy?: readonly Compare[]
}

/**
 * Writes change sets, one at a time. For each, it makes a plan, writes the missing blobs, and proposes one transaction.
 * That transaction succeeds only if everything the plan read is unchanged. After a conflict the writer plans again.
 * A write resolves once the change set is applied on this member.
 */
export class ChangeSetWriter {
  readonly #options: ChangeSetWriterOptions
  #last: Promise<unknown> = Promise.resolve()

  constructor(options: ChangeSetWriterOptions) {
    this.#options = options
  }

  /** Writes a change set after all earlier ones, so that the change sets of one member never conflict. */
  write(write: WriteRequest): Promise<PublishResult> {
    const run = this.#last.then(() => this.#run(write))
    this.#last = run.then(
      ({ result, isRepeated }) => {
        if (result.changed && !isRepeated) this.#options.onPublished?.({ result, by: write.by })
      },
      () => {},
    )
    return run.then(({ result }) => result)
  }

  /** Throws E_PERMISSION unless the client may make these writes. Only for writes that change no config. */
  check(caller: Pick<WriteRequest, 'rights' | 'permission' | 'namespace'>, { puts, deletes }: Writes): void {
    this.#options.checkChange?.({ ...caller, operations: [...puts, ...deletes], records: [], blob: () => undefined })
  }

  /** Proposes `writes` at once. False when a condition fails. */
  async propose(principal: string, { compares, puts, deletes }: Writes): Promise<boolean> {
    const txn = { compares, success: [...puts, ...deletes], failure: [] }
    return (await proposeBody(this.#options.member, principal, { kind: 'txn', keyspace: 'system', txn })).succeeded
  }

  async #run(write: WriteRequest): Promise<{ readonly result: PublishResult; readonly isRepeated?: boolean }> {
    const { member } = this.#options
    // True once an attempt of this call may have been applied. A result found later then counts as this call's own.
    let uncertain = false
    for (let attempt = 0; attempt < limits.publishAttemptsMax; attempt++) {
      if (attempt > 0) await this.#backOff(write, attempt)
      // The members are asked for their readers during the read, so that a publish waits for only one round trip.
      const [readers = []] = await Promise.all([this.#options.readers?.(), member.linearizableRead()])
      const answered = await publishAnswerOf(member.store, write.namespace, write.request)
      if (answered) return { result: answered, isRepeated: !uncertain }
      const before = uncertain ? this.#earlierAttempt(write) : undefined
      if (before) return { result: before }
      const done = await this.#attempt(write, readers)
      if (typeof done === 'object') return { result: done }
      uncertain ||= done === 'uncertain'
    }
    throw new KeeperError('E_CONFLICT', `others changed the same configs ${limits.publishAttemptsMax} times meanwhile`)
  }

  async #backOff(write: WriteRequest, attempt: number): Promise<void> {
    const { clock, random } = this.#options
    await delay(clock, limits.publishBackoffMs * 2 ** attempt * (0.5 + random.unit()))
    await write.beforeRetry?.()
  }

  /** Plans and proposes once. Gives the result or the reason to plan again. */
  async #attempt(write: WriteRequest, readers: Readers): Promise<PublishResult | 'conflict' | 'uncertain'> {
    try {
      return (await this.#planAndWrite(write, readers)) ?? 'conflict'
    } catch (error) {
      if (error instanceof KeeperError && error.code === 'E_CONFLICT') return 'conflict'
      if (error instanceof KeeperError && leadershipChanged.has(error.code)) return 'uncertain'
      throw error
    }
  }

  async #planAndWrite(write: WriteRequest, readers: Readers): Promise<PublishResult | undefined> {
    const { member, clock, views } = this.#options
    const { storeEpoch } = member.status().identity
    const view = { ...views(write.namespace, clock.wall()), readers, storeEpoch }
    const plan = await hidingSecrets(write, () => write.plan(view))
    const [problem] = plan.problems
    const blob = (hash: string): Uint8Array | undefined =>
      write.blobs().get(hash) ?? plan.blobs?.get(hash) ?? view.blob(hash)
    const written = plan.drafts.map(({ record }) => record)
    const ofPlan = slotWarnings(view, written, blob)
    const records = [...plan.drafts, ...(plan.heldDrafts ?? [])].map(({ record }) => record)
    const warnings = this.#options.checkChange?.({
      rights: write.rights,
      namespace: write.namespace,
      waitedFor: write.waitedFor,
      permission: write.permission,
      isPlan: write.dryRun && !write.wave,
      operations: [...plan.puts, ...plan.deletes],
      records,
      secret: plan.secret?.name,
      blob,
    })
    // Permissions are checked first, because a problem's message may name configs that the client may not read.
    if (write.wave && write.rights && !plan.secret) requireWaveRights(write.rights, write.wave, plan)
    if (problem) throw problem
    requireAsSeen(member.store, write.request, plan)
    // The change of a secret has its own check. An undo or a rollback is not refused, and gets a warning.
    const spoiled = urlRefusal(this.#options.secrets, view, plan.secret ? [] : written, blob)
    if (spoiled && write.by.action !== 'undo' && write.by.action !== 'rollback') throw spoiled
    if (spoiled) ofPlan.push({ severity: 'warning', rule: 'secret/url', file: '', message: spoiled.message })
    this.#checkChosenId(write, plan)
    const memberWarnings = await this.#options.collectChangeWarnings?.({ records, blob })
    const result = await (plan.guards.length > 0 ? this.#park(write, view, plan) : this.#writePlan(write, view, plan))
    const ofAccess = [...accessWarnings(warnings), ...accessWarnings(memberWarnings)]
    return result && { ...result, diagnostics: [...ofAccess, ...ofPlan, ...pauseWarnings(member.store, plan)] }
  }

  /** Throws E_MOVED if a change set with the client's id must not be written. */
  #checkChosenId({ namespace, changeSet, by, wave, isTakeBack, dryRun }: WriteRequest, plan: ChangeSetPlan): void {
    const { store } = this.#options.member
    if (dryRun || (plan.deltas.length === 0 && !plan.secret)) return
    if (isTakeBack) requireUnusedId(store, namespace, changeSet, by.source)
    if (!wave) return
    const name = plan.secret?.name ?? by.source
    requireAsChecked(store, namespace, wave, { kind: plan.secret ? 'secret' : 'source', name })
  }

  /** Parks a change set that a guard stopped. Resolves with undefined if the store changed since the plan read it. */
  async #park(write: WriteRequest, view: PublishView, plan: ChangeSetPlan): Promise<PublishResult | undefined> {
    const { guards } = plan
    // A parked change set has only configs, so a guard just stops the undo of a secret.
    if (write.dryRun || !write.park || plan.secret) return { ...unchanged(view, plan), parked: { id: '', guards } }
    const { id, writes, content } = write.park(view, plan)
    const result = { ...unchanged(view, plan), parked: { id, guards } }
    if (writes.puts.length > 0) {
      storeResult(writes, write, result)
      await this.#putBlobs(write, [...blobsOf(write, plan), content])
      writes.compares.push(...(write.guardedBy ?? []))
      if (!(await this.propose(write.principal, writes))) return undefined
    }
    return result
  }

  /** Writes the blobs and proposes the transaction. Resolves with undefined if the store changed since the plan. */
  async #writePlan(write: WriteRequest, view: PublishView, plan: ChangeSetPlan): Promise<PublishResult | undefined> {
    const { member } = this.#options
    const { puts, deletes, deltas, secret } = plan
    if (write.dryRun || puts.length + deletes.length === 0) return unchanged(view, plan)
    const blobs = blobsOf(write, plan)
    const written = this.#putBlobs(write, blobs)
    // A few small blobs are proposed in the same tick as the transaction, just before it, so they share one log
    // entry. More or larger blobs are written first, because the transaction compares that they exist.
    if (!sharesEntry(plan, blobs)) await written
    for (const { hash, bytes } of blobs) member.store.cacheBlob(hash, bytes)
    const changed = deltas.length > 0 || secret !== undefined
    const changeSet = changed ? write.changeSet : ''
    const result = { ...unchanged(view, plan), changed, changeSet, ...plannedWatch(plan) }
    const answer = new Writes()
    // The revision is not known yet. It is later read from the stored result's own record.
    storeResult(answer, write, result)
    const txn = {
      compares: [...plan.compares, ...answer.compares, ...(write.guardedBy ?? [])],
      success: [...puts, ...deletes, ...answer.puts],
      failure: [],
    }
    const body = { kind: 'txn', keyspace: 'system', txn } as const
    const [{ succeeded, revision }] = await Promise.all([proposeBody(member, write.principal, body), written])
    return succeeded ? { ...result, revision } : undefined
  }

  #putBlobs({ principal }: WriteRequest, blobs: readonly Blob[]): Promise<void> {
    const { member, clock } = this.#options
    return putBlobs(member, principal, blobs, () => delay(clock, 0))
  }

  /** Looks for the change set of an attempt with an unknown outcome. */
  #earlierAttempt({ namespace, changeSet }: WriteRequest): PublishResult | undefined {
    const { store } = this.#options.member
    const found = newestChangeSets(store, namespace, 100).find(({ record }) => record.id === changeSet)
    if (!found) return undefined
    const deltas = deltasOf(store, namespace, found)
    return {
      changed: true,
      revision: found.modRevision,
      changeSet,
      deltas,
      diagnostics: [],
      ...(found.record.secret && { secret: found.record.secret }),
      ...stepsOf(readRollout(store, namespace, changeSet)?.record.roles),
    }
  }
}

const unchanged = (
  { revision }: PublishView,
  { deltas, touches, held, files, secret, rollouts }: ChangeSetPlan,
): PublishResult => ({
  changed: false,
  revision,
  changeSet: '',
  deltas,
  touches: touchGroupsOf(touches),
  diagnostics: [],
  held,
  ...(files && { files }),
  ...(secret && { secret }),
  ...stepsOf(rollouts),
})

function storeResult(writes: Writes, { namespace, request, by }: WriteRequest, result: PublishResult): void {
  if (request) writes.answer(namespace, by.wallMs, request, { answer: storedResultOf(result) })
}

/** Errors after which some proposals of a change set may have been applied and others not. */
const leadershipChanged: ReadonlySet<string> = new Set(['E_UNCERTAIN', 'E_PROPOSAL_DROPPED'])

const SHARED_ENTRY_BYTES = 256 * 1024

const sharesEntry = (plan: ChangeSetPlan, blobs: readonly Blob[]): boolean =>
  blobs.length <= BLOBS_IN_FLIGHT &&
  blobs.reduce((sum, { bytes }) => sum + bytes.length, 0) <= SHARED_ENTRY_BYTES &&
  plan.compares.some((compare) => compare.target === 'blob')

const blobsOf = (write: WriteRequest, plan: ChangeSetPlan): Blob[] =>
  plan.blobsNeeded.map((hash) => {
    const bytes = write.blobs().get(hash) ?? plan.blobs?.get(hash)
    if (!bytes) throw new KeeperError('E_INTERNAL', `the compiler’s output lacks the value ${hash}`)
    return { hash, bytes }
  })

/** Runs a plan. Another team's missing secret gives E_PERMISSION, so the error does not reveal whether it exists. */
export async function hidingSecrets<Plan>(
  { rights, permission }: { readonly rights?: Rights | undefined; readonly permission: Permission },
  plan: () => Plan | Promise<Plan>,
): Promise<Plan> {
  try {
    return await plan()
  } catch (error) {
    // `missing` lists the secrets that configs name. It is absent if the request itself names the secret.
    const { missing = [] } = error instanceof KeeperError && error.code === 'E_SECRET_UNKNOWN' ? error.details : {}
    // A secret that an access line names is hidden, unless the client may read it or may act on all names.
    for (const name of (missing as string[]).map((one) => `secret:${one}`))
      if (rights?.isReserved(name) && !rights.may(permission, ALL_NAMES) && !rights.may('read', name))
        rights.require(permission, name)
    throw error
  }
}
