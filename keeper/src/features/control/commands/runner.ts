import type { CancelTimer, Clock, MonotonicMs } from '../../../base/clock.js'
import { asKeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import type { Logger } from '../../../base/logger.js'
import { readRecord, readRecords, type Stored } from '../../../model/read.js'
import type { AnswerEntry, CommandRecord, CommandTarget } from '../../../model/records/control.js'
import type { SessionRecord } from '../../../model/records/process.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordKey, recordRange } from '../../../model/records.js'
import { Writes } from '../../../model/writes.js'
import type { Member } from '../../../node/types.js'
import { proposeBody } from '../../../node/writes/propose.js'
import { watchRecords } from '../../../runtime/record-watch.js'
import type { Compare, Operation } from '../../../store/types.js'
import {
  ANSWERS,
  type Answers,
  DELIVER,
  type Delivery,
  decode,
  encode,
  inBatches,
  PROGRESS,
  type Progress,
} from './messages.js'

export interface RunnerOptions {
  readonly member: Member
  readonly clock: Clock
  readonly logger: Logger
  /** To the processes with a stream to this member. Gives the paths of those that cannot take it yet. */
  readonly deliver: (delivery: Delivery) => Promise<readonly string[]>
}

const namespace = DEFAULT_NAMESPACE

/** A process that was asked. */
interface Asked {
  /** The revision of the session record whose stream got the command; 0: no stream got it. */
  stream: number
  /** Without an answer or progress until then, nobody knows. */
  until: MonotonicMs
}

/** A command that runs. */
interface Run {
  record: CommandRecord
  /** An earlier leader began it, and may have asked any target. */
  readonly isInherited: boolean
  readonly answered: Set<string>
  readonly asked: Map<string, Asked>
  readonly progress: Map<string, Progress>
  /** Not in the log yet. */
  due: AnswerEntry[]
}

/**
 * Goes through the targets of each command, so many at a time, and writes down their answers. It runs on the leader. The
 * next leader asks again the processes whose answers the log lacks; a process answers as before, for it runs a command
 * once.
 */
export class CommandRunner {
  readonly #options: RunnerOptions
  readonly #runs = new Map<string, Run>()
  #term: number | undefined
  #stops: (() => void)[] = []
  #cancel: CancelTimer = () => {}
  #writing: Promise<void> | undefined

  constructor(options: RunnerOptions) {
    this.#options = options
  }

  start(): void {
    const { member } = this.#options
    this.#stops = [
      member.onLeadership((leading, term) => this.#lead(leading ? term : undefined)),
      watchRecords(member, namespace, ['command'], ({ path, kv, deleted }) => {
        if (kv && !deleted) this.#met(path, decodeRecord('command', kv.value), false)
      }),
      member.onAsk(ANSWERS, (body) => {
        this.answered(decode<Answers>(body))
        return new Uint8Array()
      }),
      member.onAsk(PROGRESS, (body) => encode(this.progressOf(decode<string>(body)))),
    ]
    const { role, term } = member.status()
    this.#lead(role === 'leader' ? term : undefined)
  }

  async stop(): Promise<void> {
    for (const stop of this.#stops) stop()
    this.#lead(undefined)
    await this.#writing
  }

  /** Of the processes that run the command now. */
  progressOf(id: string): Progress[] {
    return [...(this.#runs.get(id)?.progress.values() ?? [])]
  }

  answered({ id, attempt, answers, progress }: Answers): void {
    const run = this.#runs.get(id)
    if (run?.record.attempt !== attempt) return
    for (const one of progress) {
      const asked = run.asked.get(one.path)
      if (asked) asked.until = this.#patience(run)
      run.progress.set(one.path, one)
    }
    for (const answer of answers) this.#settle(run, answer)
    this.#goOn(run)
  }

  #lead(term: number | undefined): void {
    this.#term = term
    this.#runs.clear()
    this.#cancel()
    if (term === undefined) return
    for (const { path, record } of readRecords(this.#options.member.store, namespace, 'command'))
      this.#met(path, record, true)
  }

  #met(id: string, record: CommandRecord, isInherited: boolean): void {
    if (this.#term === undefined) return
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
    const answered = new Set(
      readAnswers(this.#options.member, id).flatMap(({ attempt, path }) => (attempt === record.attempt ? [path] : [])),
    )
    const run: Run = { record, isInherited, answered, asked: new Map(), progress: new Map(), due: [] }
    if (this.#runs.size === 0) this.#tickLater()
    this.#runs.set(id, run)
    this.#goOn(run)
  }

  #settle(run: Run, answer: AnswerEntry): void {
    run.asked.delete(answer.path)
    run.progress.delete(answer.path)
    if (run.answered.has(answer.path)) return
    run.answered.add(answer.path)
    run.due.push(answer)
  }

  /** Asks as many more as may run at a time, and writes what came. */
  #goOn(run: Run): void {
    const { record, answered, asked } = run
    const atOnce = Math.min(record.atOnce || limits.commandsAtOnceMax, limits.commandsAtOnceMax)
    const next: CommandTarget[] = []
    for (const target of record.targets) {
      if (asked.size + next.length >= atOnce) break
      if (answered.has(target.path) || asked.has(target.path)) continue
      if (record.cancelledBy !== undefined && !run.isInherited)
        this.#settle(run, refused(target, `cancelled by ${record.cancelledBy}`))
      else if (!this.#sessionOf(target))
        this.#settle(
          run,
          run.isInherited
            ? unknown(target, 'it ended without an answer')
            : refused(target, 'it ended before it was asked'),
        )
      else next.push(target)
    }
    this.#ask(run, next)
    if (run.due.length > 0 || answered.size === record.targets.length) this.#write()
  }

  /** Undefined when the process is gone. Each new stream rewrites the record. */
  #sessionOf({ path, incarnation }: CommandTarget): Stored<SessionRecord> | undefined {
    const { store } = this.#options.member
    const instance = readRecord(store, namespace, 'instance', ...path.split('/'))?.record
    if (instance?.identity.incarnation !== incarnation) return undefined
    return readRecord(store, namespace, 'session', instance.session)
  }

  /** Hands the command to processes, or its cancellation. */
  #ask(run: Run, targets: readonly CommandTarget[], expired = false): void {
    const byMember = new Map<number, CommandTarget[]>()
    for (const target of targets) {
      const session = this.#sessionOf(target)
      if (!session) continue
      const some = byMember.get(session.record.member) ?? []
      some.push(target)
      byMember.set(session.record.member, some)
      const until = run.asked.get(target.path)?.until ?? this.#patience(run)
      run.asked.set(target.path, { stream: session.modRevision, until })
    }
    const { id, attempt, name, args, timeoutMs, cancelledBy } = run.record
    const cancel = expired || cancelledBy !== undefined
    for (const [to, some] of byMember)
      void this.#send(run, to, { id, attempt, name, args, timeoutMs, targets: some, cancel, expired })
  }

  async #send(run: Run, to: number, delivery: Delivery): Promise<void> {
    const { member, deliver, logger } = this.#options
    const isHere = to === member.status().identity.memberId
    const sent = isHere ? deliver(delivery) : member.ask(to, DELIVER, encode(delivery)).then(decode<string[]>)
    const missed = await sent.catch((thrown: unknown) => {
      logger.debug({ err: asKeeperError(thrown) }, 'a command waits for a member')
      return delivery.targets.map(({ path }) => path)
    })
    // The next tick hands it over again.
    for (const path of missed) {
      const asked = run.asked.get(path)
      if (asked) asked.stream = 0
    }
  }

  #patience({ record }: Run): MonotonicMs {
    return (this.#options.clock.monotonic() + record.timeoutMs + limits.commandGraceMs) as MonotonicMs
  }

  #cancelRun(run: Run): void {
    this.#ask(
      run,
      run.record.targets.filter(({ path }) => run.asked.has(path)),
    )
    this.#goOn(run)
  }

  /** Only while commands run. */
  #tickLater(): void {
    this.#cancel()
    this.#cancel = this.#options.clock.setTimer(limits.commandTickMs, () => {
      for (const run of this.#runs.values()) this.#look(run)
      if (this.#runs.size > 0) this.#tickLater()
    })
  }

  /** Processes move to other members, end, or say nothing. */
  #look(run: Run): void {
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
    // A process that has not called `run` would otherwise run the command long after its end.
    this.#ask(run, late, true)
    for (const target of late) this.#settle(run, unknown(target, `no answer within ${run.record.timeoutMs} ms`))
    this.#ask(run, moved)
    this.#goOn(run)
  }

  /** One write at a time; what comes meanwhile goes with the next. */
  #write(): void {
    this.#writing ??= this.#writeAll().finally(() => {
      this.#writing = undefined
    })
  }

  async #writeAll(): Promise<void> {
    const { clock, logger } = this.#options
    const term = this.#term
    for (;;) {
      const run = [...this.#runs.values()].find(
        ({ due, answered, record }) => due.length > 0 || answered.size === record.targets.length,
      )
      if (!run || term === undefined || term !== this.#term) return
      const due = run.due.splice(0, inBatches(run.due)[0]?.length ?? 0)
      try {
        await this.#writeOne(term, run, due)
      } catch (thrown) {
        run.due.unshift(...due)
        logger.debug({ err: asKeeperError(thrown) }, 'answers are written a little later')
        await new Promise<void>((resolve) => clock.setTimer(limits.answerRetryMs, resolve))
      }
    }
  }

  async #writeOne(term: number, run: Run, due: readonly AnswerEntry[]): Promise<void> {
    const { member, clock } = this.#options
    const { record, answered } = run
    const isLast = run.due.length === 0 && answered.size === record.targets.length
    const writes = new Writes()
    if (due.length > 0)
      writes.put(
        recordKey(namespace, 'answer', record.id, ''),
        'answer',
        { v: 1, attempt: record.attempt, answers: due },
        true,
      )
    if (isLast)
      writes.put(recordKey(namespace, 'command', record.id), 'command', { ...record, endedWallMs: clock.wall() })
    const compares: Compare[] = [{ target: 'term', term }]
    const success: Operation[] = [...writes.puts, ...(isLast ? this.#surplus() : [])]
    const txn = { compares, success, failure: [] }
    const { succeeded } = await proposeBody(member, 'system', { kind: 'txn', keyspace: 'system', txn })
    if (succeeded && isLast && this.#runs.get(record.id) === run) this.#runs.delete(record.id)
  }

  /** The oldest commands that ended, where there are too many. */
  #surplus(): Operation[] {
    const all = readRecords(this.#options.member.store, namespace, 'command')
    const ended = all.filter(({ record }) => record.endedWallMs !== undefined)
    return ended
      .sort((a, b) => a.kv.modRevision - b.kv.modRevision)
      .slice(0, Math.max(0, Math.min(all.length - limits.commandsKeptMax, limits.commandTrimsMax)))
      .flatMap(({ path, kv }): Operation[] => [
        { kind: 'delete', key: kv.key, prevKv: false },
        { kind: 'delete', ...recordRange(namespace, 'answer', path), prevKv: false },
      ])
  }
}

/** Answers as the log has them; the newest of a process last. */
export function readAnswers({ store }: Pick<Member, 'store'>, id: string): (AnswerEntry & { attempt: number })[] {
  return readRecords(store, namespace, 'answer', id).flatMap(({ record }) =>
    record.answers.map((answer) => ({ ...answer, attempt: record.attempt })),
  )
}

const refused = ({ path }: CommandTarget, reason: string): AnswerEntry => ({ path, state: 'refused', reason })
const unknown = ({ path }: CommandTarget, reason: string): AnswerEntry => ({ path, state: 'unknown', reason })
