/** One site during the waves: it publishes, waits, watches and takes back. */

import { setTimeout as sleep } from 'node:timers/promises'
import { asKeeperError, ExitCode, type KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { oneLine } from '../../base/one-line.js'
import { KEEPER_AUTHOR } from '../../model/records/config.js'
import { isKeeperFailure, retryDelay } from '../client/retry.js'
import { namesOf } from '../client/undoing.js'
import { type Wait, waitForProcesses } from '../client/waiting.js'
import { waitForRollout, waitForSecret } from '../client/waiting-for-rollout.js'
import { type ChangeSet, type History, readHistory, type Standing, standingOf } from '../sites/history.js'
import { within } from '../sites/link.js'
import { failureText } from '../sites/recording.js'
import { exitCodeAtSite, type SiteContext } from '../sites/several.js'
import type { Checked } from './change.js'
import { crashAfter } from './crashes.js'

/** Ends the waves. Only a `failure` is evidence against the change. */
export class Stop extends Error {
  readonly site: WaveSite
  readonly kind: 'failure' | 'halt'
  readonly exitCode: number

  constructor(site: WaveSite, kind: Stop['kind'], exitCode: number, text: string, cause?: KeeperError) {
    super(text, { cause })
    this.site = site
    this.kind = kind
    this.exitCode = exitCode
  }
}

/** Why a change has failed at a site, if its history says so. */
export function failureIn({ stage, later, parked }: Standing): string | undefined {
  const because = (reason = ''): string => reason && `: ${oneLine(reason)}`
  if (stage === 'rejected') return `rejected by ${parked?.rejectedBy}${because(parked?.rejectedReason)}`
  if (stage !== 'undone') return undefined
  return `${later?.author === KEEPER_AUTHOR ? 'went back' : `undone by ${later?.author}`}${because(later?.reason)}`
}

/** The change sets that a look reads first. */
const RECENT_SETS = 20

export class WaveSite {
  readonly context: SiteContext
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
  /** True if the change is undone, and some process has not taken the values from before. */
  hasStragglers = false
  /** What `--wait` has said at its end. */
  readonly report: string[] = []

  constructor(context: SiteContext, wave: number, id: string, history: History) {
    this.context = context
    this.name = context.site.name
    this.wave = wave
    this.id = id
    this.history = history
    this.standing = standingOf(history, id)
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
    const { stage, set, parked, later } = standing
    const failure = failureIn(standing)
    if (failure) throw new Stop(this, 'failure', ExitCode.rejected, failure)
    const halt = (text: string): Stop => new Stop(this, 'halt', ExitCode.conflict, text)
    if (stage === 'replaced') throw halt(`${later?.author} has published r${later?.revision} after it`)
    if (parked?.stale) throw halt('it is parked, and the configs have changed since')
    if (wasParked && stage === 'absent') throw halt('it was parked, and has expired or given way to another change')
    if (!set) return
    const { client, namespace } = this.context
    const { problems } = await this.patiently(() => client.call('problems', 'List', { namespace }))
    const problem = problems.find(({ suspects }) => suspects.some(({ revision }) => revision === set.revision))
    if (problem)
      throw new Stop(this, 'failure', ExitCode.rejected, oneLine(`is a suspect of: ${problem.title} ${problem.detail}`))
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
   * `--wait` at this site, which a `monitor` must accompany. Resolves with false if the change concerns no config
   * here, and so needs no watch.
   */
  async wait(checked: Checked, wait: Wait, signal: AbortSignal): Promise<boolean> {
    await this.#untilApproved(wait, signal)
    this.report.length = 0
    const { set, hasRollout } = this.standing
    const { output } = this.context
    const changed = set && { names: await this.changedNames(), revision: set.revision }
    if (changed?.names.length === 0) return false
    // The first line is the result. Errors after it give the reasons, and those before it the progress.
    const line: typeof output.line = (text) => void this.report.push(...[text].flat())
    const error: typeof output.error = (text) => (this.report.length > 0 ? line(text) : output.error(text))
    const context = { ...this.context, signal, output: { ...output, json: false, line, error } }
    const code = await this.#whileAnswering(async () => {
      if (!changed) return checked.waitForUnchanged(context, wait)
      const code = await this.waiterFor(set)(context, changed, wait)
      if (code !== ExitCode.done || !hasRollout) return code
      // The result of a good rollout is how many processes have the change.
      this.report.length = 0
      return waitForProcesses(context, changed, wait)
    })
    signal.throwIfAborted()
    if (code === ExitCode.done) {
      const crash = set && (await this.#whileAnswering(() => crashAfter(context, set)))
      if (!crash) return set !== undefined
      this.report.length = 0
      throw new Stop(this, 'failure', ExitCode.rejected, oneLine(crash))
    }
    const text = failureIn(await this.read()) ?? this.report.shift() ?? 'its processes lack the change'
    throw new Stop(this, code === ExitCode.rejected ? 'failure' : 'halt', code, text)
  }

  /** The configs by which the change reaches processes: its own, or those that name its secret. */
  async changedNames(): Promise<readonly string[]> {
    const { set } = this.standing
    if (!set?.secret) return set ? namesOf(set) : []
    const { client, namespace } = this.context
    const found = await this.patiently(() => client.call('changes', 'FindChangeSet', { namespace, changeSet: this.id }))
    return found.secretUsers
  }

  /** The kind of `--wait` for the change, or for its undo. */
  waiterFor({ id, secret }: ChangeSet): typeof waitForProcesses {
    if (this.history.rollouts.some(({ changeSet }) => changeSet === id)) return waitForRollout
    return secret ? waitForSecret : waitForProcesses
  }

  async #untilApproved({ hasDefaultTimeout, timeoutMs }: Wait, signal: AbortSignal): Promise<void> {
    const { output } = this.context
    const { parked } = this.standing
    if (!parked) return
    const guards = parked.guards.map(({ message }) => message).join('; ')
    output.error(
      `parked: ${guards} · keeper approve ${this.id}${output.siteOption} · keeper reject ${this.id}${output.siteOption}`,
    )
    const endMs = hasDefaultTimeout ? Number.POSITIVE_INFINITY : performance.now() + timeoutMs
    while (!this.standing.set) {
      if (performance.now() > endMs) throw new Stop(this, 'halt', ExitCode.timedOut, 'it is still parked')
      await sleep(limits.wavePollMs, undefined, { signal })
    }
  }
}

/** The Stop for anything that a step at a site has thrown. */
export function asStop(site: WaveSite, thrown: unknown): Stop {
  if (thrown instanceof Stop) return thrown
  const error = asKeeperError(thrown)
  return new Stop(site, 'halt', exitCodeAtSite(error), failureText(error), error)
}
