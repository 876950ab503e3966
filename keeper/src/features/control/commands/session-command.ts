import type { Answer } from '@keeper/sdk'
import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { instanceOf, pathOf } from '../../../model/process.js'
import { readRecord } from '../../../model/read.js'
import type { AnswerEntry } from '../../../model/records/control.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import type { CallStream } from '../../../session/stream/calls.js'
import { sendJson } from '../../../session/stream/calls.js'
import type { Session } from '../../../session/stream/session.js'
import type { Platform } from '../../feature.js'
import { inBatches } from './messages.js'
import { beginCommand, followCommand } from './requests.js'

/** How many commands a session may send now, and since when it fills up again. */
const budgets = new WeakMap<Session, { tokens: number; at: number }>()

/** `keeper.command` of a process: sends the answers in numbered parts once all are there. */
export async function runForSession(
  platform: Platform,
  session: Session,
  body: Readonly<Record<string, unknown>>,
  stream: CallStream,
  checkHandler: (session: Session, handler: unknown) => Promise<void>,
): Promise<void> {
  const { clock } = platform
  const { id, call, to, name, args, atOnce = 0, timeoutMs = 0 } = body
  if (typeof to !== 'string' && (typeof to !== 'object' || to === null))
    throw new KeeperError('E_INVALID_ARGUMENT', 'to: expected a role, an instance or labels')
  // A call that is repeated on a new stream is no new command.
  const isRepeated =
    call && readRecord(platform.member.store, DEFAULT_NAMESPACE, 'command', String(id))?.record.call === call
  if (!isRepeated) spend(session, clock.monotonic())
  await checkHandler(session, body.handler)
  const record = await beginCommand(platform, {
    id: String(id),
    call: String(call ?? ''),
    target: to as string | Record<string, string>,
    name: String(name),
    args: args === undefined ? '' : JSON.stringify(args),
    atOnce: Number(atOnce),
    timeoutMs: Number(timeoutMs),
    author: session.rights.sign(pathOf(session.identity)),
    rights: session.rights,
    signal: stream.signal,
  })
  // The receipt: the process waits for a keeper no longer.
  sendJson(stream, { part: 0, answers: [] })
  const answers: AnswerEntry[] = []
  for await (const news of followCommand(platform, record.id, stream.signal, async () => []))
    answers.push(...news.answers)
  for (const [part, batch] of inBatches(answers).entries())
    if (!sendJson(stream, { part, answers: batch.map(answerOf) })) await stream.writable()
}

const answerOf = ({ path, state, reason, result }: AnswerEntry): Answer => ({
  instance: instanceOf(path),
  state,
  ...(reason !== undefined && { reason }),
  ...(result !== undefined && result !== '' && { result: JSON.parse(result) }),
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
