import type { CommandAck__Output } from '@keeper/proto'
import type { CancelTimer, Clock } from '../../../base/clock.js'
import { decodeText, encodeText } from '../../../base/codec.js'
import { asKeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import type { Logger } from '../../../base/logger.js'
import type { AnswerEntry, AnswerState } from '../../../model/records/control.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import type { Member } from '../../../node/types.js'
import type { Session } from '../../../session/stream/session.js'
import { type Lives, type LocalLife, pathOf } from '../lives.js'
import type { ArgumentCheck } from './argument-check.js'
import { ANSWERS, type Answers, DELIVER, type Delivery, decode, encode, inBatches, type Progress } from './messages.js'

export interface DeliveryOptions {
  readonly member: Member
  readonly clock: Clock
  readonly logger: Logger
  readonly lives: Lives
  readonly check: ArgumentCheck
  /** This member leads: answers go to its own runner. */
  readonly answered: (answers: Answers) => void
}

/** The wire's id of a command: another attempt is another command to a process. */
const wireId = ({ id, attempt }: Pick<Delivery, 'id' | 'attempt'>): string => `${id}/${attempt}`

const stateOfAck: Readonly<Record<string, AnswerState>> = {
  ACK_STATE_APPLIED: 'done',
  ACK_STATE_REJECTED: 'refused',
  ACK_STATE_FAILED: 'failed',
}

/** Hands commands to the processes with a stream here, and their answers to the leader. */
export class CommandDelivery {
  readonly #options: DeliveryOptions
  /** The unanswered commands of each stream, by their id on the wire. The leader hands them to a new stream again. */
  readonly #open = new WeakMap<Session, Map<string, Delivery>>()
  /** The sessions here whose SDK has no commands, by their path. */
  readonly #tooOld = new Map<string, Session>()
  /** Answers that are due at the leader, by the command's id on the wire. */
  #due = new Map<string, { id: string; attempt: number; answers: AnswerEntry[]; progress: Progress[] }>()
  #cancel: CancelTimer = () => {}
  #stopAnswering: () => void = () => {}
  #stopped = false

  constructor(options: DeliveryOptions) {
    this.#options = options
  }

  start(): void {
    this.#stopAnswering = this.#options.member.onAsk(DELIVER, async (body) =>
      encode(await this.deliver(decode<Delivery>(body))),
    )
  }

  stop(): void {
    this.#stopped = true
    this.#stopAnswering()
    this.#cancel()
  }

  /** Refuses each command for this process, because its SDK would never answer. */
  refuseFor(session: Session): void {
    if (session.namespace === DEFAULT_NAMESPACE) this.#tooOld.set(pathOf(session), session)
  }

  ended(session: Session): void {
    if (this.#tooOld.get(pathOf(session)) === session) this.#tooOld.delete(pathOf(session))
  }

  /** Gives the paths of the processes that cannot take it yet. */
  async deliver(delivery: Delivery): Promise<string[]> {
    const missed: string[] = []
    for (const { path, incarnation } of delivery.targets) {
      const local = this.#options.lives.find(path)
      if (local?.session.connected && local.session.identity.incarnation === incarnation)
        await this.#begin(local, path, delivery)
      else if (this.#tooOld.get(path)?.identity.incarnation === incarnation)
        this.#tell(delivery, { path, state: 'refused', reason: 'its SDK takes no commands: upgrade @keeper/sdk' })
      else missed.push(path)
    }
    return missed
  }

  answered(session: Session, acks: readonly CommandAck__Output[]): void {
    const path = pathOf(session)
    const open = this.#open.get(session)
    for (const { id, state, result, progress, ...ack } of acks) {
      const reason = ack.reason.slice(0, limits.reasonBytesMax)
      const delivery = open?.get(id)
      if (!delivery) continue
      const answer = stateOfAck[String(state)]
      if (answer) {
        open?.delete(id)
        const value = result.length > 0 && result.length <= limits.commandBytesMax ? { result: decodeText(result) } : {}
        this.#tell(delivery, { path, state: answer, ...(reason !== '' && { reason }), ...value })
      } else this.#dueOf(delivery).progress.push({ path, progress, text: reason })
    }
  }

  async #begin({ session, commands }: LocalLife, path: string, delivery: Delivery): Promise<void> {
    const id = wireId(delivery)
    const open = this.#open.get(session) ?? new Map<string, Delivery>()
    this.#open.set(session, open)
    if (!open.has(id) && !delivery.cancel) {
      const schema = commands.find(({ name }) => name === delivery.name)?.schemaJson ?? ''
      const fault = await this.#options.check.faultOf(schema, delivery.args)
      if (fault !== undefined) return this.#tell(delivery, { path, state: 'refused', reason: fault })
    }
    if (delivery.expired) open.delete(id)
    else open.set(id, delivery)
    this.#send(session, delivery)
  }

  #send(session: Session, { name, args, timeoutMs, cancel = false, ...delivery }: Delivery): void {
    const payload = Buffer.from(encodeText(args))
    session.stream?.control({
      commands: { commands: [{ id: wireId(delivery), kind: name, payload, timeoutMs, cancel }] },
    })
  }

  #tell(delivery: Delivery, answer: AnswerEntry): void {
    this.#dueOf(delivery).answers.push(answer)
  }

  #dueOf({ id, attempt }: Delivery) {
    const key = wireId({ id, attempt })
    const known = this.#due.get(key)
    if (known) return known
    const due = { id, attempt, answers: [], progress: [] }
    this.#due.set(key, due)
    if (this.#due.size === 1) this.#sendSoon(limits.answerBatchMs)
    return due
  }

  #sendSoon(delayMs: number): void {
    this.#cancel()
    this.#cancel = this.#options.clock.setTimer(delayMs, () => void this.#sendAnswers())
  }

  async #sendAnswers(): Promise<void> {
    const { member, logger, answered } = this.#options
    const all = [...this.#due.values()].flatMap(inMessages)
    this.#due = new Map()
    const { leader, identity } = member.status()
    for (const answers of all) {
      try {
        if (leader === identity.memberId) answered(answers)
        else await member.ask(leader, ANSWERS, encode(answers))
      } catch (thrown) {
        // Another leader asks again, and processes answer as before; this one may only be slow.
        logger.debug({ err: asKeeperError(thrown) }, 'answers of processes wait for a leader')
        const due = this.#dueOf({ ...answers, name: '', args: '', timeoutMs: 0, targets: [] })
        due.answers.unshift(...answers.answers)
      }
    }
    if (this.#due.size > 0 && !this.#stopped) this.#sendSoon(limits.answerRetryMs)
  }
}

const inMessages = (all: Answers): Answers[] => [
  ...inBatches(all.answers).map((answers) => ({ ...all, answers, progress: [] })),
  ...(all.progress.length > 0 ? [{ ...all, answers: [] }] : []),
]
