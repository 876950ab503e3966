/** Follows a process until it is up. A start that works proves its values, and one that fails gets earlier values. */

import { limits } from '../../limits.js'
import type { Logger } from '../../logger.js'
import type { CancelTimer, Runtime } from '../../runtime.js'
import type { ConfigVersion } from '../config-version.js'
import type { Entry, Prepared } from '../entry.js'
import type { Done, Listener, Round } from '../listener.js'
import { type Blame, noBlame, type ValueId } from './blame.js'
import { type Choice, Fallback, type Phase } from './fallback.js'
import { afterCrash, type Routine, type StartFile, type StartNotes, type Supervision } from './notes.js'
import { Readiness, type Stage } from './readiness.js'

export interface StartDeps extends Supervision {
  readonly runtime: Runtime
  readonly log: Logger
  /** Without it, no end of the process counts. */
  readonly file: StartFile | undefined
  /** The configs that the process uses itself. */
  entries(): Entry[]
  hasCallbacks(): boolean
  /** The role's time limit for a start. */
  startMs(): number
  /** As `Swapper.replace`. */
  replace(swaps: readonly Prepared[], done?: Done): void
  /** As `Acks.values`. */
  report(entries: readonly Entry[]): void
  goodChanged(): void
}

/** The first values for which a validator or a callback runs. */
type Call = ReadonlyMap<Entry, ConfigVersion>

/**
 * While the process starts, the file says what the next start must believe if this one ends. A later push costs no
 * write, and a program may exit there on purpose, to be restarted with the new value.
 */
export class Start {
  readonly #deps: StartDeps
  readonly #fallback: Fallback
  readonly #readiness: Readiness
  /** The calls in progress, each with its timeout. */
  readonly #calls = new Map<Call, CancelTimer>()
  /** Until this time a callback's first call for a config belongs to the start. */
  readonly #opensUntilMs = new WeakMap<Entry, number>()
  #phase: Phase | 'left'
  #routine: Routine | undefined
  #hasBeenActive = false
  /** As `StartNotes.ifCrashed`. */
  #ifCrashed: Blame | undefined
  /** How often `start` has failed with all values. */
  #failedRounds = 0
  /** The blame for the next start, once this process has asked for it. */
  #givenUp: Blame | undefined
  #cancelUp: CancelTimer | undefined
  #cancelOverdue: CancelTimer | undefined

  constructor(deps: StartDeps) {
    const found: StartNotes = deps.file?.found ?? noBlame
    const notes = deps.crashedAfterMs ? afterCrash(found, deps.crashedAfterMs) : found
    this.#deps = deps
    this.#routine = notes.routine
    this.#fallback = new Fallback({ suspects: notes.suspects, isDoubtful: notes.isDoubtful })
    this.#readiness = new Readiness(deps.runtime, notes)
    this.#phase = deps.file ? 'starting' : 'serving'
    if (deps.file) this.#update()
  }

  /** False for a program that may never be up, such as a script. The values of its last start may be of any age. */
  get usesEarlierValues(): boolean {
    return this.#isService || (this.#deps.runsAs !== 'job' && this.#deps.file?.found !== undefined)
  }

  isOpening(entry: Entry): boolean {
    return this.#deps.runtime.monotonicMs() < (this.#opensUntilMs.get(entry) ?? 0)
  }

  /** As `Fallback.choose`. The first value of a config belongs to a start, however late it is requested. */
  choose(entry: Entry, newest: ConfigVersion): Choice & Pick<Prepared, 'needsRestart'> {
    const choice = this.#fallback.choose(entry, newest, entry.held && this.#phase !== 'left' ? this.#phase : 'starting')
    // After a start without keepers, such a value comes as a push.
    const hasEndedStarts = this.#fallback.hasEndedStarts(newest)
    return hasEndedStarts && entry.held ? { ...choice, needsRestart: this.#needsRestart(entry, choice) } : choice
  }

  /** Validates a value. If it is the first of its config and ends the process, that counts against it. */
  validate(entry: Entry, value: ConfigVersion): void {
    const isTrial = !entry.held && !entry.validators.isEmpty && entry.earlierThan(value).length > 0
    const end = isTrial ? this.#beginCall(new Map([[entry, value]])) : undefined
    try {
      entry.validate(value.value)
    } finally {
      end?.()
    }
  }

  /** Call it when configs have got their first values, before code of the service sees them. */
  opened(entries: readonly Entry[]): void {
    for (const entry of entries) {
      this.#opensUntilMs.set(entry, this.#deps.runtime.monotonicMs() + limits.openingMs)
      entry.beginStart()
    }
    if (!entries.some(hasEarlier)) return
    this.#reopen()
    this.#reportWhenOverdue()
  }

  /** Call it when a push has replaced values. It belongs to the start if the service has yet to read them. */
  pushed(entries: readonly Entry[]): void {
    if (entries.length === 0) return
    // From here on, the push is the likelier cause of a crash.
    this.#forgetIfCrashed()
    if (this.#phase !== 'starting' || this.#readiness.isComplete) return
    for (const entry of entries) entry.noteUntried()
    this.#reportWhenOverdue()
    this.#write()
  }

  /**
   * Call it before `listener` gets `round`, and give the listener the result in place of `done`. If it fails before it
   * has applied any value, earlier values come back, and `done` gets the outcome of their callbacks.
   */
  watch(listener: Listener, round: Round, entries: readonly Entry[], done: Done): Done {
    const opening = entries.filter((entry) => this.isOpening(entry))
    if (opening.length === 0) return done
    const first = opening.filter(({ name }) => round.changes.get(name)?.previous === undefined || listener.lacks(name))
    if (first.length === 0) return done
    // A serving process opens configs on demand, and the next start must not wait for those.
    const isRoutine = !this.#hasBeenActive && this.#readiness.ageMs <= limits.openingMs
    if (isRoutine) for (const { name } of first) this.#readiness.called(name)
    if (this.#phase === 'serving' && isRoutine) this.#resume()
    const call = new Map(first.flatMap((entry) => (entry.held ? [[entry, entry.held] as const] : [])))
    const end = this.#beginCall(call)
    return (outcome) => {
      end()
      if (typeof outcome !== 'string') return done(outcome)
      // Other listeners may have yet to get the failed values, which must not arrive after the earlier ones.
      this.#deps.runtime.defer(() => {
        const failed = [...call].filter(([entry, value]) => entry.held === value && listener.lacks(entry.name))
        this.#callFailed(new Map(failed), outcome, done)
      })
    }
  }

  /** Follows the lifecycle. Call it before `start` runs. */
  follow(stage: Stage): void {
    if (stage === this.#readiness.stage) return
    const isLate = this.#phase === 'serving' && !this.#readiness.routine.runs
    this.#readiness.enter(stage)
    if (isLate) this.#resume()
    if (stage === 'starting' && this.#deps.entries().some(hasEarlier)) {
      this.#reopen()
      this.#replace(this.swaps())
    } else this.#update()
  }

  /** Counts a failure of `start`. If that brings earlier values back, `retry` is called after their callbacks. */
  failed(reason: string, retry: () => void): void {
    if (this.#deps.runsAs === 'job' || this.#phase !== 'starting') return
    const hasMore = this.#fallback.startFailed(this.#deps.entries(), reason)
    if (!hasMore && ++this.#failedRounds >= limits.failedRoundsBeforeRestart) this.#giveUp()
    this.#replace(this.swaps(), hasMore ? retry : undefined)
  }

  /** As `Fallback.forgiveIfMended`. */
  forgiveIfMended(entry: Entry, live: ValueId | undefined): boolean {
    const isMended = this.#fallback.forgiveIfMended(entry, live)
    if (isMended) this.#write()
    return isMended
  }

  /** The swaps that give each config the value and the report that its failures call for. */
  swaps(entries: readonly Entry[] = this.#deps.entries()): Prepared[] {
    const phase = this.#phase
    return entries.flatMap((entry) => {
      if (!entry.newest || entry.removed || phase === 'left') return []
      const { held, takenBack } = this.#fallback.choose(entry, entry.newest, phase)
      const isReported = takenBack?.reason === entry.takenBack?.reason || takenBack?.state === 'received'
      if (held.hash === entry.held?.hash ? isReported : !takenBack && !entry.accepts(held)) return []
      return { entry, held, takenBack, change: entry.change, late: true }
    })
  }

  /** The process leaves in order. Only its exit code can still say that the start has failed. */
  close(): void {
    if (this.#phase === 'left') return
    if (!this.#isService && this.#calls.size === 0) this.#reportTried()
    this.#write('left')
    this.#end()
  }

  /** The file belongs to a newer process. */
  abandon(): void {
    this.#deps.file?.release()
    this.#end()
  }

  #end(): void {
    this.#phase = 'left'
    this.#cancelOverdue?.()
    this.#cancelUp?.()
    for (const cancel of this.#calls.values()) cancel()
  }

  get #isService(): boolean {
    return this.#deps.runsAs ? this.#deps.runsAs === 'service' : this.#routine !== undefined
  }

  /** The service may have read its values before `run`. Then only a new process can try the other ones. */
  #giveUp(): void {
    const { log, restart } = this.#deps
    const entries = this.#deps.entries()
    const changed = entries.find(({ hasChanged }) => hasChanged)
    if (!changed || this.#hasBeenActive || this.#givenUp) return
    const why = `keeper: start keeps failing, and code outside it may still use the first value of ${changed.name}`
    const next = restart
      ? 'the process ends for a restart'
      : 'restart the process. With KEEPER_RUNS_AS=service it exits by itself, for its supervisor to restart it'
    log.warn({ config: changed.name }, `${why}: ${next}`)
    this.#givenUp = this.#fallback.endsAfterGivingUp(entries)
    this.#write()
    restart?.()
  }

  #callFailed(call: Call, reason: string, done: Done): void {
    const replaceable = [...call].filter(([entry, value]) => entry.earlierThan(value).length > 0)
    const fresh = replaceable.filter(([entry, { hash }]) => hash !== entry.ran?.hash)
    for (const [, value] of fresh.length > 0 ? fresh : replaceable) this.#fallback.callFailed(value, reason)
    const swaps = this.swaps()
    const isReplaced = swaps.some(({ entry, held }) => call.has(entry) && held?.hash !== entry.held?.hash)
    if (isReplaced) this.#replace(swaps, done)
    else done(reason)
  }

  #replace(swaps: readonly Prepared[], done?: Done): void {
    if (swaps.length > 0) this.#deps.replace(swaps, done)
  }

  #beginCall(call: Call): () => void {
    const isTrial = [...call].some(([entry, value]) => entry.earlierThan(entry.newest ?? value).length > 0)
    if (this.#phase === 'left' || (!isTrial && this.#phase !== 'starting')) return () => {}
    const end = (): void => {
      this.#calls.get(call)?.()
      if (this.#calls.delete(call)) this.#update()
    }
    // A process that has lived this long has started, though a callback may run for good.
    this.#calls.set(call, this.#deps.runtime.setTimer(limits.openingMs, end))
    this.#reopen()
    return end
  }

  /** The process goes on with a start that was taken for over. The next start knows better. */
  #resume(): void {
    if (!this.#deps.file) return
    for (const entry of this.#deps.entries()) if (this.isOpening(entry)) entry.resumeStart()
    this.#deps.goodChanged()
    this.#routine &&= this.#readiness.routine
    this.#reopen()
  }

  #reopen(): void {
    if (this.#phase !== 'left') this.#phase = 'starting'
    this.#update()
  }

  #update(): void {
    if (this.#phase !== 'starting') return
    this.#write()
    this.#cancelUp?.()
    const upInMs = this.#calls.size > 0 ? undefined : this.#readiness.upInMs
    this.#cancelUp = upInMs === undefined ? undefined : this.#deps.runtime.setTimer(upInMs, () => this.#becomeUp())
  }

  #becomeUp(): void {
    const { stage, routine } = this.#readiness
    const entries = this.#deps.entries()
    const phase = stage === 'active' || stage === 'joined' ? 'serving' : 'standby'
    this.#phase = phase
    // A process that has given its slot back is a standby while it leaves.
    if (phase === 'serving') this.#givenUp = undefined
    // The turns of an outage may have ended on the newest value, and code outside `start` has read an earlier one.
    const hasTakenTurns = this.#failedRounds > 0 && !this.#hasBeenActive
    const missed = entries.filter((one) => hasTakenTurns && this.#needsRestart(one, one) && one.noteMissed())
    this.#hasBeenActive ||= stage === 'active'
    if (this.#isService || routine.runs || this.#deps.hasCallbacks()) this.#routine = routine
    // Without `run`, the service may still be connecting. So its values are proven only after a probation.
    const isPresumed =
      !routine.runs && this.#isService && entries.some(hasEarlier) && !entries.some((one) => one.takenBack)
    this.#ifCrashed = isPresumed ? this.#fallback.endsAfterDeath(entries, new Map()) : undefined
    if (isPresumed) this.#cancelUp = this.#deps.runtime.setTimer(limits.openingMs, () => this.#endProbation())
    this.#fallback.up(phase)
    this.#write()
    if (entries.some(hasEarlier)) this.#deps.goodChanged()
    this.#reportTried()
    this.#deps.report(missed)
    for (const entry of entries) entry.endStart(phase === 'serving' && !isPresumed)
    this.#replace(this.swaps().map((swap) => ({ ...swap, needsRestart: this.#needsRestart(swap.entry, swap) })))
  }

  /** Code outside callbacks has read the earlier value, so only a restart applies one that was refused in doubt. */
  #needsRestart({ name }: Entry, { takenBack }: Pick<Choice, 'takenBack'>): boolean {
    return this.#phase !== 'standby' && !takenBack && !this.#readiness.routine.calls.includes(name)
  }

  #endProbation(): void {
    for (const entry of this.#deps.entries()) entry.endStart(true)
    this.#deps.goodChanged()
    this.#forgetIfCrashed()
  }

  #forgetIfCrashed(): void {
    if (!this.#ifCrashed) return
    this.#ifCrashed = undefined
    this.#write()
  }

  /** A start with progress may outlast its role's limit, but a rollout goes back for a report that does. */
  #reportWhenOverdue(delayMs = this.#deps.startMs() * limits.reportWithinStartShare): void {
    this.#cancelOverdue ??= this.#deps.runtime.setTimer(delayMs, () => {
      this.#cancelOverdue = undefined
      if (this.#phase !== 'starting') return
      if (this.#calls.size === 0) this.#reportTried()
      this.#reportWhenOverdue(limits.upAfterStartMs)
    })
  }

  /** Reports the new values as applied, unless their callbacks still run or have failed. */
  #reportTried(): void {
    const tried = this.#deps.entries().filter((entry) => entry.awaitsStart && entry.reported === 'received')
    for (const entry of tried) entry.report('applied', '', this.#deps.runtime.wallMs())
    this.#deps.report(tried)
  }

  #write(next: Phase | 'left' = this.#phase): void {
    const { file, runsAs } = this.#deps
    if (!file || this.#phase === 'left') return
    const readiness = this.#readiness
    const notesOf = (blame: Blame): StartNotes => ({
      routine: this.#routine,
      ...blame,
      ...(blame.suspects.length > 0 && { crashedAfterMs: readiness.crashedAfterMs }),
    })
    const success = notesOf(this.#fallback.ends(this.#deps.entries(), this.#phase))
    const inCall = new Map([...this.#calls.keys()].flatMap((call) => [...call]))
    const counts =
      this.#isService || (runsAs !== 'job' && [...inCall.keys()].some((one) => !one.held || hasEarlier(one)))
    if (this.#givenUp) file.write(notesOf(this.#givenUp))
    else if (this.#phase === 'starting' && counts) {
      const failure = notesOf(this.#fallback.endsAfterDeath(this.#deps.entries(), inCall))
      file.write(next === 'left' ? success : failure, { success, failure: () => failure })
    } else if (this.#ifCrashed) {
      const open = { ...success, ifCrashed: this.#ifCrashed }
      file.write(open, { success, failure: () => afterCrash(open, readiness.ageMs) })
    } else file.write(success)
  }
}

const hasEarlier = (entry: Entry): boolean => entry.newest !== undefined && entry.earlierThan(entry.newest).length > 0
