/** Chooses between the newest value of a config and its earlier ones, by the failures of starts. */

import { cutReason } from '../../errors.js'
import type { ConfigVersion } from '../config-version.js'
import type { Entry, Refusal, TakenBack } from '../entry.js'
import {
  afterFailure,
  afterGivingUp,
  afterSuccess,
  type Blame,
  type Candidate,
  culpritOf,
  noBlame,
  suspected,
  type ValueId,
} from './blame.js'

/** A process is up as a `standby`, whose `start` has proved nothing, or `serving`. */
export type Phase = 'starting' | 'standby' | 'serving'

export interface Choice {
  readonly held: ConfigVersion
  readonly takenBack?: TakenBack | undefined
}

/** Only ends outlast the process. It lives to see the other failures, so the next start may as well try again. */
export class Fallback {
  /** The ends of earlier starts. */
  #ends: Blame
  /** `#ends` as the process found it. */
  readonly #found: Blame
  #isMended = false
  /** The failures of `start`. */
  #starts = noBlame
  #startReason = ''
  /** By revision: the value for which a first callback has failed. */
  readonly #calls = new Map<number, ValueId & { readonly reason: string }>()

  constructor(ends: Blame) {
    this.#ends = ends
    this.#found = ends
  }

  /**
   * What the next start must believe. Once the process serves, a value that it has run gets another attempt there,
   * because a database that was late is the likelier cause.
   */
  ends(entries: readonly Entry[], phase: Phase): Blame {
    const ran = new Map(phase === 'serving' ? entries.map(({ name, ran }) => [name, ran?.hash]) : [])
    const suspects = this.#ends.suspects.map((one) => (ran.get(one.name) === one.hash ? suspected(one) : one))
    return { ...this.#ends, suspects }
  }

  /** What `ends` becomes if the process ends now. `inCall` are the first values for which its code runs. */
  endsAfterDeath(entries: readonly Entry[], inCall: ReadonlyMap<Entry, ConfigVersion>): Blame {
    return afterFailure(
      this.#ends,
      candidatesOf(entries, inCall, (value) => culpritOf(this.#ends, value) !== undefined),
    )
  }

  /** What the next start must believe if this process gives up, because `start` has failed with all values. */
  endsAfterGivingUp(entries: readonly Entry[]): Blame {
    const firsts = new Map(entries.map(({ name, opening }) => [name, opening?.held.hash]))
    const candidates = candidatesOf(entries, new Map(), (value) => culpritOf(this.#found, value) !== undefined)
    return afterGivingUp(
      this.#found,
      candidates.filter(({ name, hash }) => firsts.get(name) === hash),
    )
  }

  /** The value for the process, if the keepers know it to have `newest`. */
  choose(entry: Entry, newest: ConfigVersion, phase: Phase): Choice {
    const refusal = this.#refusalOf(newest, phase)
    const earlier = refusal ? entry.earlierThan(newest).filter((one) => entry.accepts(one)) : []
    const started = earlier.find((one) => !this.#refusalOf(one, phase)) ?? earlier.at(-1)
    if (!refusal || !started) return { held: newest }
    // Once it is up, the process gets the pushes of its last run again. They may span months.
    const ran = phase === 'starting' ? undefined : [newest, ...earlier].find(({ hash }) => hash === entry.ran?.hash)
    if (!ran || ran === started) return { held: started, takenBack: { newest, started, ...refusal } }
    const reason = cutReason(`${refusal.reason}; it starts with r${started.revision}, and then gets r${ran.revision}`)
    return { held: ran, takenBack: { newest, started, state: 'failed', reason } }
  }

  /** True if the last run has left a suspect of this change set, and no change has mended it. */
  hasEndedStarts({ revision }: ValueId): boolean {
    return !this.#isMended && this.#found.suspects.some((one) => one.revision === revision)
  }

  callFailed({ name, revision, hash }: ValueId, reason: string): void {
    if (!this.#calls.has(revision)) this.#calls.set(revision, { name, revision, hash, reason: cutReason(reason) })
  }

  /** Returns false if `start` has failed with all values, and gets the newest again. */
  startFailed(entries: readonly Entry[], reason: string): boolean {
    const candidates = candidatesOf(entries, new Map(), (value) => this.#refusalOf(value, 'starting') !== undefined)
    if (!this.#starts.suspects.some(({ state }) => state === 'refused')) this.#startReason = reason
    this.#starts = afterFailure(this.#starts, candidates)
    if (candidates.length === 0) this.#ends = afterFailure(this.#ends, [])
    return candidates.length > 0
  }

  up(phase: Exclude<Phase, 'starting'>): void {
    if (phase === 'serving') this.#starts = afterSuccess(this.#starts)
    if (phase === 'serving' || this.#ends.isDoubtful) this.#ends = afterSuccess(this.#ends)
  }

  /**
   * Takes note of the value that the keepers have for a config. If it replaces a suspect, all others are dropped too,
   * because they may have been blamed for that one. Returns true then.
   */
  forgiveIfMended(entry: Entry, live: ValueId | undefined): boolean {
    const all = [...this.#ends.suspects, ...this.#starts.suspects, ...this.#calls.values()]
    const own: ValueId[] = all.filter(({ name }) => name === entry.name)
    if (entry.takenBack) own.push(entry.takenBack.newest)
    if (own.length === 0 || [...all, ...own].some(({ revision }) => revision === live?.revision)) return false
    for (const { revision } of own) this.#calls.delete(revision)
    this.#ends = { ...this.#ends, suspects: [] }
    this.#starts = { ...this.#starts, suspects: [] }
    this.#isMended = true
    return true
  }

  /** The keepers take a refusal for evidence. An end or a failed `start` is none before the earlier values have worked. */
  #refusalOf(value: ValueId, phase: Phase): Refusal | undefined {
    const call = this.#calls.get(value.revision)
    if (call) return { state: 'failed', reason: call.reason }
    const ended = culpritOf(this.#ends, value)
    if (!ended && (phase === 'standby' || !culpritOf(this.#starts, value))) return undefined
    if (phase === 'starting') return { state: 'received', reason: '' }
    return ended
      ? { state: 'rejected', reason: `${ended.name}: two starts have failed with this value` }
      : { state: 'failed', reason: cutReason(`its start fails with this value: ${this.#startReason}`) }
  }
}

/** For each config, the newest value that is not refused, unless no earlier one is left. */
function candidatesOf(
  entries: readonly Entry[],
  inCall: ReadonlyMap<Entry, ConfigVersion>,
  isRefused: (value: ValueId) => boolean,
): Candidate[] {
  const candidates: Candidate[] = []
  for (const entry of entries) {
    const newest = entry.newest ?? inCall.get(entry)
    if (!newest) continue
    const earlier = entry.earlierThan(newest)
    const value = [newest, ...earlier].find((one, at) => at < earlier.length && !isRefused(one))
    if (!value) continue
    const { name, revision, hash } = value
    candidates.push({ name, revision, hash, isNew: hash !== entry.ran?.hash, isInCall: inCall.has(entry) })
  }
  return candidates
}
