import type { MonotonicMs } from '../../../base/clock.js'
import { limits } from '../../../base/limits.js'
import { getOrInsert } from '../../../base/maps.js'
import { readSession } from '../../../model/process.js'
import { readRecords, type Stored } from '../../../model/read.js'
import type { AnswerEntry, CommandRecord, CommandTarget } from '../../../model/records/control.js'
import type { SessionRecord } from '../../../model/records/process.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordKey } from '../../../model/records.js'
import type { Reconciler, Scope } from '../../../runtime/controller.js'
import { allSettled } from '../../../runtime/controller.js'
import type { RecordChange } from '../../../runtime/record-watch.js'
import type { Actor } from '../../../runtime/transact.js'
import { type Answers, type DeliveredCommand, inBatches, type ProcessProgress } from './messages.js'
import { readAnswers } from './requests.js'

export interface RunnerOptions extends Actor {
  /** Delivers to the processes connected to a member. Returns the paths of those that cannot take it yet. */
  readonly deliver: (member: number, delivery: DeliveredCommand) => Promise<readonly string[]>
}

const namespace = DEFAULT_NAMESPACE

/** A process that was sent the command and has not answered. */
interface InFlight {
  /** The revision of the session record whose stream got the command; 0: no stream got it. */
  stream: number
  /** Without an answer or progress by this deadline, the outcome is `unknown`. */
  until: MonotonicMs
}

interface Run {
  record: CommandRecord
  /** True if an earlier leader started the command, and so may have sent it to any target. */
  readonly isInherited: boolean
  readonly answered: Set<string>
  readonly asked: Map<string, InFlight>
  readonly progress: Map<string, ProcessProgress>
  /** Answers that are not in the log yet. */
  readonly unwritten: AnswerEntry[]
}

/**
 * Sends each command to its targets, `atOnce` at a time, and stores their answers. It lives for one leader term.
 * The next leader resends to the processes without a stored answer. A process then repeats its answer without
 * running the command again.
 */
export class CommandRunner implements Reconciler {
  readonly #options: RunnerOptions
  readonly #scope: Scope
  readonly #runs = new Map<string, Run>()
  #nextCheckMs = 0

  constructor(options: RunnerOptions, scope: Scope) {
    this.#options = options
    this.#scope = scope
    for (const { record } of readRecords(options.member.store, namespace, 'command')) this.#track(record, true)
  }

  changed({ kv }: RecordChange): boolean {
    if (kv) this.#track(decodeRecord('command', kv.value), false)
    return this.#runs.size > 0
  }

  async reconcile(): Promise<number | undefined> {
    const { clock } = this.#options
    if (clock.monotonic() >= this.#nextCheckMs) {
      this.#nextCheckMs = clock.monotonic() + limits.commandTickMs
      for (const run of this.#runs.values()) this.#checkTargets(run)
    }
    await allSettled([...this.#runs.values()].filter(needsWrite).map((run) => this.#write(run)))
    return this.#runs.size > 0 ? Math.max(0, this.#nextCheckMs - clock.monotonic()) : undefined
  }

  progressOf(id: string): ProcessProgress[] {
    return [...(this.#runs.get(id)?.progress.values() ?? [])]
  }

  answered({ id, attempt, answers, progress }: Answers): void {
    const run = this.#runs.get(id)
    if (run?.record.attempt !== attempt) return
    for (const one of progress) {
      const asked = run.asked.get(one.path)
      if (asked) asked.until = this.#deadline(run)
      run.progress.set(one.path, one)
    }
    for (const answer of answers) this.#settle(run, answer)
    this.#advance(run)
  }

  #track(record: CommandRecord, isInherited: boolean): void {
    const { id } = record
    if (record.endedWallMs !== undefined) {
      this.#runs.delete(id)
      return
    }
    const known = this.#runs.get(id)
    if (known?.record.attempt === record.attempt) {
      const isCancelled = record.cancelledBy !== undefined && known.record.cancelledBy === undefined
      known.record = record
      if (isCancelled) this.#cancelRun(known)
      return
    }
    const stored = readAnswers(this.#options.member.store, id).filter(({ attempt }) => attempt === record.attempt)
    const answered = new Set(stored.map(({ path }) => path))
    const run: Run = { record, isInherited, answered, asked: new Map(), progress: new Map(), unwritten: [] }
    this.#runs.set(id, run)
    this.#advance(run)
  }

  #settle(run: Run, answer: AnswerEntry): void {
    run.asked.delete(answer.path)
    run.progress.delete(answer.path)
    if (run.answered.has(answer.path)) return
    run.answered.add(answer.path)
    run.unwritten.push(answer)
  }

  /** Sends the command to further targets, up to `atOnce`, and schedules the write of new answers. */
  #advance(run: Run): void {
    const { record, answered, asked } = run
    const atOnce = Math.min(record.atOnce || limits.commandsAtOnceMax, limits.commandsAtOnceMax)
    const next: CommandTarget[] = []
    for (const target of record.targets) {
      if (asked.size + next.length >= atOnce) break
      if (answered.has(target.path) || asked.has(target.path)) continue
      // An earlier leader may have sent an inherited command to this target, so the target must get the cancellation.
      if (record.cancelledBy !== undefined && !run.isInherited)
        this.#settle(run, refused(target, `cancelled by ${record.cancelledBy}`))
      else if (this.#sessionOf(target)) next.push(target)
      else if (run.isInherited) this.#settle(run, unknown(target, 'it ended without an answer'))
      else this.#settle(run, refused(target, 'it ended before it was asked'))
    }
    this.#dispatch(run, next)
    if (needsWrite(run)) this.#scope.wake()
  }

  /** Returns the target's session record; undefined if the process is gone. Each new stream rewrites the record. */
  #sessionOf({ path, incarnation }: CommandTarget): Stored<SessionRecord> | undefined {
    const session = readSession(this.#options.member.store, path)
    return session?.record.identity.incarnation === incarnation ? session : undefined
  }

  /** Sends the command to the targets. If it is cancelled or `expired`, sends its cancellation instead. */
  #dispatch(run: Run, targets: readonly CommandTarget[], expired = false): void {
    const byMember = new Map<number, CommandTarget[]>()
    for (const target of targets) {
      const session = this.#sessionOf(target)
      if (!session) continue
      getOrInsert(byMember, session.record.member, () => []).push(target)
      const until = run.asked.get(target.path)?.until ?? this.#deadline(run)
      run.asked.set(target.path, { stream: session.modRevision, until })
    }
    const { id, attempt, name, args, timeoutMs, cancelledBy } = run.record
    const cancel = expired || cancelledBy !== undefined
    for (const [to, some] of byMember)
      void this.#send(run, to, { id, attempt, name, args, timeoutMs, targets: some, cancel, expired })
  }

  async #send(run: Run, to: number, delivery: DeliveredCommand): Promise<void> {
    const missed = await this.#options.deliver(to, delivery).catch(() => delivery.targets.map(({ path }) => path))
    // With `stream` at 0, the next `#checkTargets` sends the command again.
    for (const path of missed) {
      const asked = run.asked.get(path)
      if (asked) asked.stream = 0
    }
  }

  #deadline({ record }: Run): MonotonicMs {
    return (this.#options.clock.monotonic() + record.timeoutMs + limits.commandGraceMs) as MonotonicMs
  }

  #cancelRun(run: Run): void {
    const asked = run.record.targets.filter(({ path }) => run.asked.has(path))
    this.#dispatch(run, asked)
    this.#advance(run)
  }

  /** Handles targets that have reconnected, exited or timed out. */
  #checkTargets(run: Run): void {
    const now = this.#options.clock.monotonic()
    const moved: CommandTarget[] = []
    const late: CommandTarget[] = []
    for (const target of run.record.targets) {
      const asked = run.asked.get(target.path)
      if (!asked) continue
      const session = this.#sessionOf(target)
      if (!session) this.#settle(run, unknown(target, 'it ended while it ran the command'))
      else if (now >= asked.until) late.push(target)
      else if (session.modRevision !== asked.stream) moved.push(target)
    }
    // Cancel on timeout. A process that has not called `run` yet would otherwise run the command much later.
    this.#dispatch(run, late, true)
    for (const target of late) this.#settle(run, unknown(target, `no answer within ${run.record.timeoutMs} ms`))
    this.#dispatch(run, moved)
    this.#advance(run)
  }

  /** Writes one batch of answers. With the last batch it also marks the command as ended. */
  async #write(run: Run): Promise<void> {
    const { id, attempt, targets } = run.record
    const [answers = []] = inBatches(run.unwritten)
    const isLast = answers.length === run.unwritten.length && run.answered.size === targets.length
    await this.#scope.transact((tx) => {
      const record = isLast ? tx.get('command', id) : run.record
      if (record?.attempt !== attempt || record.endedWallMs !== undefined) return
      // The last argument makes the store append the revision of this transaction to the key.
      if (answers.length > 0) tx.put(recordKey(namespace, 'answer', id, ''), 'answer', { v: 1, attempt, answers }, true)
      if (isLast) tx.set('command', id, { ...record, endedWallMs: tx.wallMs })
    })
    run.unwritten.splice(0, answers.length)
    if (run.unwritten.length > 0) this.#scope.wake()
  }
}

const needsWrite = ({ unwritten, answered, record }: Run): boolean =>
  unwritten.length > 0 || answered.size === record.targets.length

const refused = ({ path }: CommandTarget, reason: string): AnswerEntry => ({ path, state: 'refused', reason })
const unknown = ({ path }: CommandTarget, reason: string): AnswerEntry => ({ path, state: 'unknown', reason })
