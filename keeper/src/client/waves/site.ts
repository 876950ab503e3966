/** One site during the waves: it publishes, and waits for the site's verdict. */

import { setTimeout as sleep } from 'node:timers/promises'
import type { ChangeVerdict__Output, FollowView__Output, PendingSet__Output } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { asKeeperError, type KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { oneLine } from '../../base/one-line.js'
import { KEEPER_AUTHOR } from '../../model/records/config.js'
import { isMajority } from '../../model/verdict/goal.js'
import { headline, summary } from '../../model/wait-summary.js'
import { awaitRollout, type Changed, viewNow, type WaitGoal } from '../following.js'
import { isKeeperFailure, retryDelay } from '../retry.js'
import { isInProgress } from '../rollouts.js'
import {
  type ChangeSet,
  hasFailed,
  readHistory,
  type SiteHistory,
  type Standing,
  standingOf,
} from '../sites/history.js'
import { within } from '../sites/link.js'
import type { SiteClient } from '../sites/sites.js'
import type { ClientEvent } from '../types.js'
import { namesOf } from '../undoing.js'
import { verdictText } from '../verdict-text.js'
import type { Checked } from './change.js'
import { moveAt } from './move.js'

/** Ends the waves. Only a `failure` is evidence against the change. */
export class Stop extends Error {
  readonly site: WaveSite
  readonly kind: 'failure' | 'halt'
  /** `conflict`: another change has come between. An error is that of a call. */
  readonly why: 'bad' | 'inconclusive' | 'needs-restart' | 'conflict' | KeeperError
  /** The earlier publishes whose pending or inconclusive verdict is the only reason for this stop. */
  doubted: readonly ChangeSet[] = []
  /** True if the message begins with the revision. */
  isVerdict = false
  /** The view that has stayed inconclusive, if a lower goal might be reached. */
  view: FollowView__Output | undefined

  constructor(site: WaveSite, kind: Stop['kind'], why: Stop['why'], message: string) {
    super(message)
    this.site = site
    this.kind = kind
    this.why = why
  }
}

/** Why a change has failed at a site, if its history says so. */
export function failureIn({ stage, later, parked }: Standing): string | undefined {
  const because = (reason = ''): string => reason && `: ${oneLine(reason)}`
  if (stage === 'rejected') return `rejected by ${parked?.rejectedBy}${because(parked?.rejectedReason)}`
  if (stage !== 'undone') return undefined
  return `${later?.author === KEEPER_AUTHOR ? 'went back' : `undone by ${later?.author}`}${because(later?.reason)}`
}

type SiteVerdict = Pick<
  ChangeVerdict__Output,
  'state' | 'cause' | 'reason' | 'role' | 'fate' | 'revision' | 'watchLeftMs'
>

/** Keepers give no verdict outside the default namespace, and none on a change set from before they stored any. */
const verdictOfCounts = (view: FollowView__Output): SiteVerdict => ({
  state: view.enough ? 'good' : 'pending',
  reason: summary(view),
  role: '',
  cause: '',
  fate: '',
  revision: '0',
  watchLeftMs: 0,
})

/** A site's last answer. With `isEarly` its goal is reached, but its rollout goes on. */
export interface SiteAnswer {
  readonly view: FollowView__Output
  readonly verdict: SiteVerdict
  readonly isEarly: boolean
}

export const resultOf = ({ view, verdict }: SiteAnswer): string =>
  `${headline(view)}${verdict.cause === 'untried' ? ' · nothing tried it' : ''}`

export type WaveSiteEvent =
  | ClientEvent
  | { readonly kind: 'parked'; readonly parked: PendingSet__Output }
  /** The verdict is still open. */
  | { readonly kind: 'judging'; readonly view: FollowView__Output }
  | { readonly kind: 'watching'; readonly leftMs: number }
  /** The change is undone, but not every process is healthy with the previous values. */
  | { readonly kind: 'stragglers'; readonly view: FollowView__Output | undefined }
  | { readonly kind: 'end-unrecorded'; readonly error: KeeperError }

export const allProcesses: WaitGoal = { share: 1, count: 0, selector: {}, timeoutMs: limits.applyWaitDefaultMs }

/** The number of change sets that a poll reads first. */
const RECENT_SETS = 20

export interface WaveTerms {
  readonly wait: WaitGoal
  readonly watchMs: number
  /** A bad change stays at the sites that have it. */
  readonly keep: boolean
}

interface Followed extends WaveTerms {
  readonly changed: Changed
  /** The earlier publishes that are followed. Empty if the change itself is followed. */
  readonly earlier: readonly ChangeSet[]
}

export class WaveSite {
  readonly context: SiteClient
  readonly notify: (event: WaveSiteEvent) => void
  readonly name: string
  /** From 1. */
  readonly wave: number
  readonly id: string
  /** As of the last poll. */
  standing: Standing
  history: SiteHistory
  /** True if the site has not answered since that poll. */
  isSilent = false
  /** True once this run has sent the change there. */
  isBegun = false
  /** True if it had the files, or the secret's value, before this run, by another change set. */
  readonly hadIt: boolean
  /** True if an earlier run has published the change there. */
  readonly isResumed: boolean
  /** True if the change is undone, and some process has not taken the values from before. */
  hasStragglers = false
  /** `ended`: an earlier run has finished the waves at this site. Undefined until the site gives a verdict. */
  answer: SiteAnswer | 'ended' | undefined
  /** The share of its processes that were sick before the change. */
  sickShare = 0
  /** As `earlierAt` finds them. */
  earlier: readonly ChangeSet[] = []
  /** As `failedAt` finds it. */
  failed: ChangeSet | undefined

  constructor(
    context: SiteClient,
    wave: number,
    id: string,
    history: SiteHistory,
    isLive: boolean,
    notify: WaveSite['notify'],
  ) {
    this.context = { ...context, notify }
    this.notify = notify
    this.name = context.site.name
    this.wave = wave
    this.id = id
    this.history = history
    this.standing = standingOf(history, id)
    this.isResumed = this.standing.set !== undefined
    this.hadIt = isLive && this.standing.stage === 'absent'
  }

  /** An earlier publish that has gone back since the check. */
  get withdrawn(): Standing | undefined {
    return this.earlier.map(({ id }) => standingOf(this.history, id)).find(hasFailed)
  }

  /** Repeats a step through a failover. Rejects with E_TIMEOUT when the site has been silent for too long. */
  async retrying<Result>(step: () => Promise<Result>): Promise<Result> {
    const endMs = performance.now() + limits.waveSilentMs
    const repeat = async (): Promise<Result> => {
      for (;;) {
        try {
          return await step()
        } catch (thrown) {
          if (!isKeeperFailure(asKeeperError(thrown)) || performance.now() > endMs + limits.wavePollMs) throw thrown
          await retryDelay()
        }
      }
    }
    try {
      return await within(limits.waveSilentMs, repeat())
    } catch (thrown) {
      this.isSilent ||= isKeeperFailure(asKeeperError(thrown))
      throw thrown
    }
  }

  async read(): Promise<Standing> {
    const history = await this.retrying(async () => {
      const recent = await readHistory(this.context, RECENT_SETS)
      const isEnough = recent.sets.length < RECENT_SETS || standingOf(recent, this.id).stage !== 'absent'
      return isEnough ? recent : await readHistory(this.context, limits.undoChangeSetsMax)
    })
    this.isSilent = false
    this.history = history
    this.standing = standingOf(history, this.id)
    return this.standing
  }

  /** Reads the site's history. Rejects with a Stop if the change has failed, is stale, or was replaced there. */
  async poll(): Promise<void> {
    const wasParked = this.standing.stage === 'parked'
    const standing = await this.read()
    const { stage, parked, later } = standing
    const failure = failureIn(standing)
    if (failure) throw (await this.#keepersFailure(standing)) ?? new Stop(this, 'failure', 'bad', failure)
    const halt = (text: string): Stop => new Stop(this, 'halt', 'conflict', text)
    if (stage === 'replaced') throw halt(`${later?.author} has published r${later?.revision} after it`)
    if (parked?.stale) throw halt('it is parked, and the configs have changed since')
    if (wasParked && stage === 'absent') throw halt('it was parked, and has expired or given way to another change')
    const { withdrawn } = this
    if (withdrawn)
      throw new Stop(this, 'halt', 'bad', `the earlier r${withdrawn.set?.revision}: ${failureIn(withdrawn)}`)
  }

  /** If the site's keepers have taken the change back, returns a Stop with their verdict, so that the text matches `--wait`. */
  async #keepersFailure({ set, later }: Standing): Promise<Stop | undefined> {
    const names = set && later?.author === KEEPER_AUTHOR ? await this.changedNames() : []
    if (!set || names.length === 0) return undefined
    const followed = {
      changed: { names, revision: set.revision },
      wait: allProcesses,
      watchMs: 0,
      keep: false,
      earlier: [],
    }
    const { view, verdict } = await this.#ask(followed)
    return verdict.fate === 'went-back' ? this.#stopFor(followed, view, verdict) : undefined
  }

  /** Polls the site until `signal` aborts. */
  async monitor(signal: AbortSignal): Promise<never> {
    for (;;) {
      await sleep(limits.wavePollMs, undefined, { signal })
      await this.poll()
    }
  }

  /** A large directory may take long to compile. So the call has no deadline, but the site must answer meanwhile. */
  async publish(checked: Checked, { keep, watchMs }: WaveTerms): Promise<void> {
    this.isBegun = true
    const wave = { changeSet: this.id, checkedRevision: checked.revision, needsUndo: !keep, watchMs }
    try {
      await this.#whileAnswering(() => checked.publish(wave))
    } catch (thrown) {
      // An earlier attempt may have published the change, and its undo is the reason for this refusal.
      if (!this.isSilent) await this.poll()
      throw thrown
    }
    await this.poll()
  }

  /** Repeats a long step after a keeper's failure, for as long as the site answers. */
  async #whileAnswering<Result>(step: () => Promise<Result>): Promise<Result> {
    for (let attempt = 1; ; attempt++) {
      const ended = new AbortController()
      const silence = async (): Promise<never> => {
        for (;;) await sleep(limits.siteAnswerMs, undefined, { signal: ended.signal }).then(() => this.read())
      }
      try {
        return await Promise.race([step(), silence()])
      } catch (thrown) {
        if (this.isSilent || !isKeeperFailure(asKeeperError(thrown)) || attempt === limits.waveAttemptsMax) throw thrown
      } finally {
        ended.abort()
      }
      await this.read()
    }
  }

  /**
   * Waits until the site's verdict on the change is `good`, and then that on the earlier publishes. A `monitor` must
   * accompany it. Rejects with a Stop.
   */
  async pass(terms: WaveTerms, signal: AbortSignal): Promise<void> {
    await this.#untilApproved(terms.wait, signal)
    const { set, hasRollout } = this.standing
    const names = await this.changedNames()
    if (set?.waveEnded) this.answer = 'ended'
    else if (set && names.length > 0)
      await this.#untilGood({ ...terms, changed: { names, revision: set.revision, hasRollout }, earlier: [] }, signal)
    // The earlier publishes are followed after the change itself, because the change may fix them.
    const { answer, earlier } = this
    const rolling = earlier.filter(({ id }) =>
      this.history.rollouts.some((one) => one.changeSet === id && isInProgress(one)),
    )
    for (const one of rolling)
      await this.#untilGood({ ...terms, watchMs: 0, changed: { ...one, hasRollout: true }, earlier: [one] }, signal)
    if (earlier.length > 0) {
      const changed = { names: earlier.flatMap(namesOf), revision: 0 }
      await this.#untilGood({ ...terms, watchMs: set ? 0 : terms.watchMs, changed, earlier }, signal)
    }
    this.answer = answer
    const sick = typeof answer === 'object' ? answer.view.settling?.skipped.filter(({ wasSick }) => wasSick) : undefined
    if (!this.failed || !sick?.length || terms.wait.share < 1) return
    const victims = briefList(sick.map(({ instance }) => instance).sort())
    const message = `it has not cured ${victims} after the earlier r${this.failed.revision} · a share such as --wait 90% allows for that`
    throw new Stop(this, 'halt', 'inconclusive', message)
  }

  async #untilGood(followed: Followed, signal: AbortSignal): Promise<void> {
    const { changed, wait, watchMs } = followed
    const beganAt = performance.now()
    const ended = new AbortController()
    // This call only reports the rollout's progress.
    if (changed.hasRollout) awaitRollout({ ...this.context, signal: ended.signal }, changed, wait).catch(() => {})
    let watchedAt: number | undefined
    try {
      for (let pauseMs: number = limits.waveFirstPollMs; ; pauseMs = Math.min(2 * pauseMs, limits.wavePollMs)) {
        const { view, verdict, isEarly } = await this.#ask(followed)
        const rollouts = this.history.rollouts.filter((one) => one.revision === changed.revision && isInProgress(one))
        const isWatching = isEarly || (rollouts[0] ? isInLastWatch(rollouts, watchMs) : verdict.cause === 'watching')
        const now = performance.now()
        const leftMs = ((followed.earlier[0] || this.isResumed) && verdict.watchLeftMs) || watchMs
        if (isWatching && watchedAt === undefined && leftMs > 0) this.notify({ kind: 'watching', leftMs })
        if (isWatching) watchedAt ??= now
        const isRollingOut = rollouts.length > 0
        const times = { waitedMs: now - beganAt, watchedMs: watchedAt === undefined ? undefined : now - watchedAt }
        const move = moveAt({ verdict, isEarly, isRollingOut, isJudged: !!view.verdict, ...times }, wait, watchMs)
        if (move === 'pass') return
        if (move === 'stop') throw await this.#stopFor(followed, view, verdict)
        if (!isWatching && !isRollingOut) this.notify({ kind: 'judging', view })
        await sleep(pauseMs, undefined, { signal })
      }
    } finally {
      ended.abort()
    }
  }

  async #ask({ changed, wait, watchMs }: Followed): Promise<SiteAnswer> {
    const { context } = this
    const view = await this.retrying(() => viewNow(context, changed, wait, watchMs))
    if (!view) throw context.signal.reason
    const verdict = view.verdict ?? verdictOfCounts(view)
    // The verdict counts only the role that decided.
    const sick = Math.max(
      view.verdict?.sickBeforeCount ?? 0,
      view.settling?.unsettled.filter(({ wasSick }) => wasSick).length ?? 0,
    )
    this.sickShare = Math.max(this.sickShare, sick / (view.processes || 1))
    const isEarly = verdict.state === 'good' && !isMajority(wait) && this.standing.stage === 'rolling-out'
    // An early verdict ignores the rollout, so it does not count the processes that have reached the goal.
    this.answer = { view, isEarly, verdict: isEarly && view.applied > 0 ? { ...verdict, cause: 'proven' } : verdict }
    return this.answer
  }

  /** Builds the Stop for a verdict that is not `good`. Only a bad verdict on the change itself is a failure. */
  async #stopFor({ earlier, keep }: Followed, view: FollowView__Output, verdict: SiteVerdict): Promise<Stop> {
    const { state, cause, role, reason } = verdict
    // A keeper of 0.14.0 names no revision.
    const named = earlier.filter(({ revision }) => revision === verdict.revision)
    const doubted = named.length > 0 ? named : earlier
    const { set, stage } = await this.read()
    const isOwn = earlier.length === 0
    const willGoBack = isOwn && !keep && !set?.isKept
    const hasGoneBack = verdict.fate === 'went-back' || (isOwn && stage === 'undone')
    const fate = hasGoneBack ? 'went-back' : willGoBack ? 'may-go-back' : 'stays'
    const revision = (doubted[0] ?? set)?.revision ?? 0
    const why = cause === 'needs-restart' ? cause : state === 'bad' ? state : 'inconclusive'
    const open = oneLine([why !== cause && 'the time is over', role, reason || state].filter(Boolean).join(': '))
    const text =
      state === 'pending' ? open : verdictText({ ...verdict, revision, fate }, ` --site ${this.name}`, !isOwn)
    const message = isOwn ? (text ?? open) : `the earlier ${state === 'pending' ? `r${revision}: ` : ''}${text}`
    return Object.assign(new Stop(this, isOwn && state === 'bad' ? 'failure' : 'halt', why, message), {
      isVerdict: isOwn && state !== 'pending',
      ...(why === 'inconclusive' && { doubted, view: stage === 'rolling-out' ? undefined : view }),
    })
  }

  /** The configs by which the change reaches processes: its own, or those that name its secret. */
  async changedNames(): Promise<readonly string[]> {
    const { set } = this.standing
    if (!set?.secret) return set ? namesOf(set) : []
    const { client, namespace } = this.context
    const found = await this.retrying(() => client.call('changes', 'FindChangeSet', { namespace, changeSet: this.id }))
    return found.secretUsers
  }

  async #untilApproved({ hasDefaultTimeout, timeoutMs }: WaitGoal, signal: AbortSignal): Promise<void> {
    const { parked } = this.standing
    if (!parked) return
    this.notify({ kind: 'parked', parked })
    const endMs = hasDefaultTimeout ? Number.POSITIVE_INFINITY : performance.now() + timeoutMs
    while (!this.standing.set) {
      if (performance.now() > endMs) throw new Stop(this, 'halt', 'inconclusive', 'it is still parked')
      await sleep(limits.wavePollMs, undefined, { signal })
    }
  }
}

/** True while all these rollouts are healthy in their last step, and that step lasts `watchMs`. */
const isInLastWatch = (rollouts: SiteHistory['rollouts'], watchMs: number): boolean =>
  watchMs > 0 &&
  rollouts.every((one) => one.step === one.steps && one.watchMs === watchMs && one.verdict?.cause === 'watching')

export function asStop(site: WaveSite, thrown: unknown): Stop {
  if (thrown instanceof Stop) return thrown
  const error = asKeeperError(thrown)
  return new Stop(site, 'halt', error, error.message)
}
