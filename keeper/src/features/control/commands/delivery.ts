import type { CommandAck__Output } from '@keeper/proto'
import { decodeText, encodeText } from '../../../base/codec.js'
import { limits } from '../../../base/limits.js'
import { getOrInsert } from '../../../base/maps.js'
import type { AnswerEntry, AnswerState } from '../../../model/records/control.js'
import type { Controller, Reconciler, Scope } from '../../../runtime/controller.js'
import type { LocalSessions, Session } from '../../../session/stream/session.js'
import type { ArgumentCheck } from './argument-check.js'
import { type Answers, type DeliveredCommand, inBatches, type ProcessProgress } from './messages.js'

export interface DeliveryOptions {
  readonly sessions: LocalSessions
  readonly check: ArgumentCheck
  readonly sendToLeader: (answers: Answers) => Promise<void>
}

/** The id on the wire. It includes the attempt, so that a process treats a new attempt as a new command. */
const wireId = ({ id, attempt }: Pick<DeliveredCommand, 'id' | 'attempt'>): string => `${id}/${attempt}`

const stateOfAck: Readonly<Record<string, AnswerState>> = {
  ACK_STATE_APPLIED: 'done',
  ACK_STATE_REJECTED: 'refused',
  ACK_STATE_FAILED: 'failed',
}

/** Sends commands to the processes that are connected to this member, and forwards their answers to the leader. */
export class CommandDelivery implements Controller {
  readonly name = 'command answers'
  readonly runsOn = 'every-member'
  readonly batchMs = limits.answerBatchMs
  readonly #options: DeliveryOptions
  /** The unanswered commands of each stream, by wire id. The leader resends them when the process reconnects. */
  readonly #open = new WeakMap<Session, Map<string, DeliveredCommand>>()
  /** Answers not yet sent to the leader, by the command's id on the wire. */
  #unsent = new Map<string, { id: string; attempt: number; answers: AnswerEntry[]; progress: ProcessProgress[] }>()
  #wake = (): void => {}

  constructor(options: DeliveryOptions) {
    this.#options = options
  }

  open({ wake }: Scope): Reconciler {
    this.#wake = wake
    return { reconcile: () => this.#sendAnswers() }
  }

  /** Sends a command to its local targets. Returns the paths of the processes that cannot receive it yet. */
  async deliver(delivery: DeliveredCommand): Promise<string[]> {
    const missed: string[] = []
    for (const { path, incarnation } of delivery.targets) {
      const session = this.#options.sessions.at(path)
      const isTarget = session?.identity.incarnation === incarnation
      if (isTarget && session.life && session.connected) await this.#begin(session, delivery)
      else missed.push(path)
    }
    return missed
  }

  answered(session: Session, acks: readonly CommandAck__Output[]): void {
    const { path } = session
    const open = this.#open.get(session)
    for (const { id, state, result, progress, ...ack } of acks) {
      const reason = ack.reason.slice(0, limits.reasonBytesMax)
      const delivery = open?.get(id)
      if (!delivery) continue
      // An ack without a final state is a progress report.
      const answer = stateOfAck[String(state)]
      if (answer) {
        open?.delete(id)
        const value = result.length > 0 && result.length <= limits.commandBytesMax ? { result: decodeText(result) } : {}
        this.#queueAnswer(delivery, { path, state: answer, ...(reason !== '' && { reason }), ...value })
      } else this.#unsentOf(delivery).progress.push({ path, progress, text: reason })
    }
  }

  async #begin(session: Session, delivery: DeliveredCommand): Promise<void> {
    const { path, life } = session
    const id = wireId(delivery)
    const open = getOrInsert(this.#open, session, () => new Map())
    if (!open.has(id) && !delivery.cancel) {
      const schema = life?.commands.find(({ name }) => name === delivery.name)?.schemaJson ?? ''
      const fault = await this.#options.check.faultOf(schema, delivery.args)
      if (fault !== undefined) return this.#queueAnswer(delivery, { path, state: 'refused', reason: fault })
    }
    if (delivery.expired) open.delete(id)
    else open.set(id, delivery)
    this.#send(session, delivery)
  }

  #send(session: Session, { name, args, timeoutMs, cancel = false, ...delivery }: DeliveredCommand): void {
    const payload = Buffer.from(encodeText(args))
    session.stream?.control({
      commands: { commands: [{ id: wireId(delivery), kind: name, payload, timeoutMs, cancel }] },
    })
  }

  #queueAnswer(delivery: DeliveredCommand, answer: AnswerEntry): void {
    this.#unsentOf(delivery).answers.push(answer)
  }

  #unsentOf({ id, attempt }: Pick<DeliveredCommand, 'id' | 'attempt'>) {
    const key = wireId({ id, attempt })
    const known = this.#unsent.get(key)
    if (known) return known
    const due = { id, attempt, answers: [], progress: [] }
    this.#unsent.set(key, due)
    this.#wake()
    return due
  }

  async #sendAnswers(): Promise<undefined> {
    const all = [...this.#unsent.values()].flatMap(inMessages)
    this.#unsent = new Map()
    for (const [at, answers] of all.entries())
      await this.#options.sendToLeader(answers).catch((thrown: unknown) => {
        // Retry, because the leader may only be slow. A new leader would resend the command and get the same answers.
        for (const unsent of all.slice(at)) this.#unsentOf(unsent).answers.unshift(...unsent.answers)
        throw thrown
      })
  }
}

/** Splits answers into messages of limited size. The progress reports go into a message of their own. */
const inMessages = (all: Answers): Answers[] => [
  ...inBatches(all.answers).map((answers) => ({ ...all, answers, progress: [] })),
  ...(all.progress.length > 0 ? [{ ...all, answers: [] }] : []),
]
