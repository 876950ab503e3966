import type { Plain } from '@keeper/proto'
import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { instanceOf, pathOf } from '../../../model/process.js'
import { readRecord } from '../../../model/read.js'
import type { AnswerEntry } from '../../../model/records/control.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import type { CallStream } from '../../../session/stream/calls.js'
import type { Session } from '../../../session/stream/session.js'
import type { Platform } from '../../feature.js'
import { inBatches } from './messages.js'
import { beginCommand, followCommand } from './requests.js'

/** The token bucket that limits each session's rate of commands. */
const budgets = new WeakMap<Session, { tokens: number; at: number }>()

/** Serves the SDK's `keeper.command`. Sends the answers in numbered parts once all have arrived. */
export async function runForSession(
  platform: Platform,
  session: Session,
  { id, call, target, labels, name, argsJson, atOnce, timeoutMs, handler }: Plain.CommandRun,
  stream: CallStream<'command.run'>,
  checkHandler: (session: Session, handler: Plain.HandlerFence) => Promise<void>,
): Promise<void> {
  // A call that is repeated on a new stream is not a new command, so it does not count against the rate limit.
  const isRepeated = call && readRecord(platform.member.store, DEFAULT_NAMESPACE, 'command', id)?.record.call === call
  if (!isRepeated) spend(session, platform.clock.monotonic())
  // `handler` is set if an event handler sends the command. A handler that has been replaced must not send any.
  if (handler) await checkHandler(session, handler)
  const record = await beginCommand(platform, {
    id,
    call,
    target: target ?? labels,
    name,
    args: argsJson,
    atOnce,
    timeoutMs,
    author: session.rights.sign(pathOf(session.identity)),
    rights: session.rights,
    signal: stream.signal,
  })
  // Acknowledge the command, so that the SDK stops its timeout for reaching a keeper.
  stream.send({ part: 0, answers: [] })
  const answers: AnswerEntry[] = []
  for await (const update of followCommand(platform, record.id, stream.signal, async () => []))
    answers.push(...update.answers)
  for (const [part, batch] of inBatches(answers).entries())
    if (!stream.send({ part, answers: batch.map(answerOf) })) await stream.writable()
}

const answerOf = ({ path, state, reason, result = '' }: AnswerEntry): Plain.InstanceAnswer => ({
  instance: instanceOf(path),
  state,
  reason,
  resultJson: result,
})

function spend(session: Session, now: number): void {
  const perSecond = limits.commandsPerSecond
  const budget = budgets.get(session) ?? { tokens: 2 * perSecond, at: now }
  budget.tokens = Math.min(2 * perSecond, budget.tokens + ((now - budget.at) * perSecond) / 1_000)
  budget.at = now
  budgets.set(session, budget)
  if (budget.tokens < 1)
    throw new KeeperError(
      'E_TOO_MANY',
      `a process sends at most ${perSecond} commands a second: traffic goes from process to process`,
    )
  budget.tokens--
}
