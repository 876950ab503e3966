/** One site during the waves: it publishes, waits, watches and takes back. */

import { setTimeout as sleep } from 'node:timers/promises'
import type { ChangeVerdict__Output, FollowView__Output, PendingSet__Output } from '@keeper/proto'
import { asKeeperError, type KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { oneLine } from '../../base/one-line.js'
import { KEEPER_AUTHOR } from '../../model/records/config.js'
import { isMajority } from '../../model/verdict/goal.js'
import type { Changed, Wait } from '../following.js'
import { awaitRollout, isRoleFile, viewNow } from '../following.js'
import { isKeeperFailure, retryDelay } from '../retry.js'
import { isHalted, isInProgress } from '../rollouts.js'
import { type ChangeSet, type History, hasFailed, readHistory, type Standing, standingOf } from '../sites/history.js'
import { within } from '../sites/link.js'
import type { SiteClient } from '../sites/sites.js'
import { headline, summary } from '../summary.js'
import type { ClientEvent } from '../types.js'
import { namesOf } from '../undoing.js'
import type { Checked } from './change.js'
import type { Forerunner } from './forerunner.js'

/** Ends the waves. Only a `failure` is evidence against the change. */
export class Stop extends Error {
  readonly site: WaveSite
  readonly kind: 'failure' | 'halt'
  /** `conflict`: another change has come between. An error is that of a call. */
  readonly why: 'bad' | 'inconclusive' | 'needs-restart' | 'conflict' | KeeperError
  /** The earlier publishes, if only their verdict has stayed inconclusive. */
  doubted: readonly ChangeSet[] = []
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

type Verdict = Pick<ChangeVerdict__Output, 'state' | 'cause' | 'reason' | 'role'>

/** Keepers give no verdict outside the default namespace, because only that one has processes. */
const verdictOfCounts = (view: FollowView__Output): Verdict => ({
  state: view.enough ? 'good' : 'inconclusive',
  reason: summary(view),
  role: '',
  cause: '',
})

/** What a site has said last. With `isEarly` its goal is reached, but its rollout goes on. */
export interface Said {
  readonly view: FollowView__Output
  readonly verdict: Verdict
  readonly isEarly: boolean
}

export const resultOf = ({ view, verdict }: Said): string =>
  `${headline(view)}${verdict.cause === 'untried' ? ' · nothing tried it' : ''}`

/** What happens at one site. */
export type WaveSiteEvent =
  | ClientEvent
  | { readonly kind: 'parked'; readonly parked: PendingSet__Output }
  /** The verdict is still open. */
  | { readonly kind: 'judging'; readonly view: FollowView__Output }
  /** The change is undone, but not every process is well with the values from before. */
  | { readonly kind: 'stragglers'; readonly view: FollowView__Output | undefined }
  | { readonly kind: 'end-unrecorded'; readonly error: KeeperError }

/** The change sets that a look reads first. */
const RECENT_SETS = 20

interface Followed {
  readonly set: Standing['set']
  readonly changed: Changed
  readonly wait: Wait
  readonly watchMs: number
}

export class WaveSite {
  readonly context: SiteClient
  readonly notify: (event: WaveSiteEvent) => void
  readonly name: string
  /** From 1. */
  readonly wave: number
  readonly id: string
  /** As of the last look. */
  standing: Standing
  history: History
  /** True if it has not answered since that look. */
  isSilent = false
  /** True once this run has sent the change there. */
  isBegun = false
  /** True if it had the files, or the secret's value, before this run, by another change set. */
  readonly hadIt: boolean
  /** True if the change is undone, and some process has not taken the values from before. */
  hasStragglers = false
  /** `ended`: earlier waves have brought the change to its end here. Undefined if it has judged nothing. */
  said: Said | 'ended' | undefined
  /** The share of its processes that were sick before the change. */
  sickShare = 0
  forerunner: Forerunner | undefined
  /** What it waits for if it has the files already. */
  unproven: ReadonlySet<string> = new Set()
  #followed: Followed | undefined
  #doubtAt: number | undefined

  constructor(
    context: SiteClient,
    wave: number,
    id: string,
    history: History,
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
    this.hadIt = isLive && this.standing.stage === 'absent'
  }

  /** The earlier publishes that it is judging; none while it judges its own change set. */
  get earlierOnTrial(): readonly ChangeSet[] {
    const all = this.forerunner?.all ?? []
    return all.some(({ id }) => id === this.#followed?.set?.id) ? all : []
  }

  /** An earlier publish that has gone back since the check. */
  get withdrawn(): Standing | undefined {
    return this.forerunner?.all.map(({ id }) => standingOf(this.history, id)).find(hasFailed)
  }

  /** Repeats a step through a failover. Rejects with E_TIMEOUT when the site has been silent for too long. */
  async patiently<Result>(step: () => Promise<Result>): Promise<Result> {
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

  /** Reads where the change stands. */
  async read(): Promise<Standing> {
    const history = await this.patiently(async () => {
      const recent = await readHistory(this.context, RECENT_SETS)
      const isEnough = recent.sets.length < RECENT_SETS || standingOf(recent, this.id).stage !== 'absent'
      return isEnough ? recent : await readHistory(this.context, limits.undoChangeSetsMax)
    })
    this.isSilent = false
    this.history = history
    this.standing = standingOf(history, this.id)
    return this.standing
  }

  /** Rejects with a Stop unless the site answers, and nothing there speaks against the change. */
  async look(): Promise<void> {
    const wasParked = this.standing.stage === 'parked'
    const standing = await this.read()
    const { stage, parked, later } = standing
    const failure = failureIn(standing)
    if (failure) throw new Stop(this, 'failure', 'bad', failure)
    const halt = (text: string): Stop => new Stop(this, 'halt', 'conflict', text)
    if (stage === 'replaced') throw halt(`${later?.author} has published r${later?.revision} after it`)
    if (parked?.stale) throw halt('it is parked, and the configs have changed since')
    if (wasParked && stage === 'absent') throw halt('it was parked, and has expired or given way to another change')
    const { withdrawn } = this
    if (withdrawn)
      throw new Stop(this, 'halt', 'bad', `the earlier r${withdrawn.set?.revision}: ${failureIn(withdrawn)}`)
    if (this.#followed?.set) await this.#verdict(this.#followed, false)
  }

  /** Asks the site for its verdict. Rejects with a Stop if that is bad, or has been inconclusive for too long. */
  async #verdict({ set, changed, wait, watchMs }: Followed, isFinal: boolean): Promise<Verdict> {
    const { context } = this
    const view = await this.patiently(() => viewNow(context, changed, wait, watchMs))
    if (!view) throw context.signal.reason
    const verdict = view.verdict ?? verdictOfCounts(view)
    // The verdict counts only the role that decided.
    const sick = Math.max(
      view.verdict?.sickBeforeCount ?? 0,
      view.settling?.unsettled.filter(({ wasSick }) => wasSick).length ?? 0,
    )
    this.sickShare = Math.max(this.sickShare, sick / (view.processes || 1))
    const isEarly = verdict.state === 'good' && !isMajority(wait) && this.standing.stage === 'rolling-out'
    this.said = { view, verdict, isEarly }
    if (verdict.cause !== 'watching' && isFinal) this.notify({ kind: 'judging', view })
    if (isFinal || view.verdict) this.#doubtAt = isHalted(verdict) ? (this.#doubtAt ?? performance.now()) : undefined
    const doubtMs = performance.now() - (this.#doubtAt ?? Number.POSITIVE_INFINITY)
    const earlier = set && set.id !== this.id && `the earlier r${set.revision}`
    const why = oneLine([earlier, verdict.role, verdict.reason].filter(Boolean).join(': '))
    if (verdict.state === 'bad') {
      // A site that had the files before says nothing about the change at the others.
      const text = failureIn(await this.read()) ?? why
      throw new Stop(this, set?.id === this.id ? 'failure' : 'halt', 'bad', text)
    }
    if (isFinal && verdict.cause === 'needs-restart') throw new Stop(this, 'halt', 'needs-restart', why)
    const patienceMs = verdict.cause === 'common-failure' ? limits.waveOutageMs : limits.waveDoubtMs
    if (doubtMs > (wait.hasDefaultTimeout ? patienceMs : wait.timeoutMs)) {
      throw this.#timedOut(`${verdict.state}: ${why}`, this.standing.stage === 'rolling-out' ? undefined : view)
    }
    return verdict
  }

  #timedOut(text: string, view?: FollowView__Output): Stop {
    return Object.assign(new Stop(this, 'halt', 'inconclusive', text), { doubted: this.earlierOnTrial, view })
  }

  /** Looks again and again, until `signal` aborts. */
  async monitor(signal: AbortSignal): Promise<never> {
    for (;;) {
      await sleep(limits.wavePollMs, undefined, { signal })
      await this.look()
    }
  }

  /** A large directory may take long to compile. So the call has no deadline, but the site must answer meanwhile. */
  async publish(checked: Checked, needsUndo: boolean): Promise<void> {
    this.isBegun = true
    const wave = { changeSet: this.id, checkedRevision: checked.revision, needsUndo }
    try {
      await this.#whileAnswering(() => checked.publish(wave))
    } catch (thrown) {
      // An earlier attempt may have published the change, and its undo is the reason for this refusal.
      if (!this.isSilent) await this.look()
      throw thrown
    }
    await this.look()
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
   * Waits until the processes have the change, and their watch begins. A `monitor` must accompany it. Resolves with
   * the length of that watch; undefined if the change concerns no config here.
   */
  async wait(checked: Checked, wait: Wait, watchMs: number, signal: AbortSignal): Promise<number | undefined> {
    await this.#untilApproved(wait, signal)
    const { set, hasRollout } = this.standing
    // Done is final, so nothing is judged again.
    if (set?.waveEnded) {
      this.said = 'ended'
      return undefined
    }
    if (set) {
      const names = await this.changedNames()
      if (names.length === 0) return undefined
      await this.#follow({ set, changed: { names, revision: set.revision, hasRollout }, wait, watchMs }, signal)
      return watchMs
    }
    if (this.forerunner) {
      await this.#followForerunner(this.forerunner, wait, signal)
      return this.forerunner.watchMs
    }
    const follow = async (changed: Changed): Promise<undefined> =>
      void (await this.#follow({ set, changed, wait, watchMs: 0 }, signal))
    if (this.unproven.size > 0) await checked.awaitUnchanged?.({ ...this.context, signal }, follow, this.unproven)
    this.#followed = undefined
    this.said = undefined
    return undefined
  }

  /** For a site whose own change set has passed its watch. */
  async judgeForerunner(wait: Wait): Promise<void> {
    if (!this.forerunner || !this.standing.set) return
    const followed = this.#followed
    const { said } = this
    await this.#followForerunner({ ...this.forerunner, watchMs: 0 }, wait, this.context.signal)
    this.#followed = followed
    this.said = said
  }

  /** Each publish may have a rollout to wait for. The oldest comes last, and is watched. */
  async #followForerunner({ all, set: oldest, watchMs }: Forerunner, wait: Wait, signal: AbortSignal): Promise<void> {
    for (const set of [...all.slice(0, -1), oldest]) {
      const hasRollout = this.history.rollouts.some((one) => one.changeSet === set.id && isInProgress(one))
      const changed = { names: set.names, revision: set.revision, hasRollout }
      await this.#follow({ set, changed, wait, watchMs: set === oldest ? watchMs : 0 }, signal)
    }
  }

  async #follow(followed: Followed, signal: AbortSignal): Promise<void> {
    const { changed, wait, watchMs } = followed
    const beganAt = performance.now()
    this.#followed = { ...followed, watchMs: Math.ceil(watchMs) }
    if (changed.hasRollout) await this.#whileAnswering(() => awaitRollout({ ...this.context, signal }, changed, wait))
    await this.until(watchMs > 0 ? 'watching' : 'good', signal, beganAt)
  }

  /** Asks until the verdict has come so far. */
  async until(goal: 'watching' | 'good', signal: AbortSignal, beganAt = performance.now()): Promise<void> {
    for (
      let pauseMs: number = limits.waveFirstPollMs;
      this.#followed;
      pauseMs = Math.min(2 * pauseMs, limits.wavePollMs)
    ) {
      const { hasDefaultTimeout, timeoutMs } = this.#followed.wait
      const { state, cause, reason } = await this.#verdict(this.#followed, true)
      if (state === 'good' || cause === goal) return
      if (!hasDefaultTimeout && cause !== 'watching' && performance.now() - beganAt > timeoutMs)
        throw this.#timedOut(oneLine(`the time is over: ${reason || state}`))
      await sleep(pauseMs, undefined, { signal })
    }
  }

  /** The configs by which the change reaches processes: its own, or those that name its secret. */
  async changedNames(): Promise<readonly string[]> {
    const { set } = this.standing
    if (!set?.secret) return set ? namesOf(set) : []
    const { client, namespace } = this.context
    const found = await this.patiently(() => client.call('changes', 'FindChangeSet', { namespace, changeSet: this.id }))
    return found.secretUsers.filter((name) => !isRoleFile(name))
  }

  async #untilApproved({ hasDefaultTimeout, timeoutMs }: Wait, signal: AbortSignal): Promise<void> {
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

/** The Stop for anything that a step at a site has thrown. */
export function asStop(site: WaveSite, thrown: unknown): Stop {
  if (thrown instanceof Stop) return thrown
  const error = asKeeperError(thrown)
  return new Stop(site, 'halt', error, error.message)
}
