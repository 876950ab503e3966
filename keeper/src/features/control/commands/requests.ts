import { isDeepStrictEqual } from 'node:util'
import { invalidArgument, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { roleOf } from '../../../model/process.js'
import { readRecord, readRecords } from '../../../model/read.js'
import type { AnswerEntry, CommandRecord } from '../../../model/records/control.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { labelText, selectLive } from '../../../model/selector.js'
import type { RecordChange } from '../../../runtime/record-watch.js'
import { onEachChange } from '../../../runtime/record-watch.js'
import type { Actor } from '../../../runtime/transact.js'
import { transact } from '../../../runtime/transact.js'
import type { Caller } from '../../../session/grpc/calls.js'
import type { Rights } from '../../../session/rights.js'
import type { StoreReader } from '../../../store/types.js'
import type { ProcessProgress } from './messages.js'

export interface CommandRequest {
  /** The idempotency key: requests with the same id refer to the same command. */
  readonly id: string
  /** The id of this call. A retried call starts no new attempt. */
  readonly call: string
  readonly target: string | Readonly<Record<string, string>>
  readonly name: string
  /** The arguments as JSON; empty if there are none. */
  readonly args: string
  /** How many processes run the command at a time; 0 for all. */
  readonly atOnce: number
  /** 0 selects the default timeout. */
  readonly timeoutMs: number
  readonly author: string
  /** The client's rights. It needs `command` for the role of each target. */
  readonly rights: Rights
  /** If the call is cancelled before its write, no command starts. */
  readonly signal: AbortSignal
}

const namespace = DEFAULT_NAMESPACE
const idPattern = /^[\w.:-]{1,128}$/

/**
 * Writes a command to the log, or returns the one that this call wrote before. A new call restarts a finished command
 * for the processes that did not answer `done`. Rejects with E_INVALID_ARGUMENT, E_TOO_LARGE or E_CONFLICT.
 */
export async function beginCommand(actor: Actor, request: CommandRequest): Promise<CommandRecord> {
  checkRequest(request)
  const { id, call, target, name, args, atOnce, author, rights, signal } = request
  return await transact(actor, { principal: author }, (tx) => {
    signal.throwIfAborted()
    const before = tx.get('command', id)
    const found = selectLive(tx.store, target).filter(({ path }) => rights.may('command', path))
    const answers = before ? readAnswers(tx.store, id) : []
    for (const role of rolesOf(found)) rights.require('command', role)
    // A client may reuse an id only if it may command every role that the earlier attempts reached.
    if (!rolesOf([...(before?.targets ?? []), ...answers]).every((role) => rights.may('command', role)))
      throw rights.refused(
        new KeeperError('E_PERMISSION', `the id ${id} belongs to a command for other roles: choose another id`),
      )
    const done = new Set(answers.flatMap(({ path, state }) => (state === 'done' ? [path] : [])))
    const isRunning = before !== undefined && before.endedWallMs === undefined
    if (before && before.name !== name) throw idTaken(id, `the command ${before.name}`)
    // A retry may change the arguments, unless the command is running or has succeeded on every target. After a success
    // the caller would get the results for the old arguments.
    const hasFailed = done.size === 0 || answers.some(({ path }) => !done.has(path))
    if (before && (isRunning || !hasFailed) && !isDeepStrictEqual(parsed(before.args), parsed(args)))
      throw idTaken(id, `${name} with other arguments`)
    if (before && (isRunning || before.call === call)) return before
    const targets = found
      .filter(({ path }) => !done.has(path))
      .map(({ path, record }) => ({ path, incarnation: record.identity.incarnation }))
    const { commandTargetsMax } = limits
    if (targets.length > commandTargetsMax)
      throw new KeeperError('E_TOO_MANY', `${targets.length} processes: a command is for at most ${commandTargetsMax}`)
    const record: CommandRecord = {
      v: 1,
      id,
      attempt: (before?.attempt ?? 0) + 1,
      call,
      name,
      target: typeof target === 'string' ? target : labelText(target),
      args,
      atOnce,
      timeoutMs: request.timeoutMs || limits.commandTimeoutMs,
      author,
      wallMs: tx.wallMs,
      targets,
      ...(targets.length === 0 && { endedWallMs: tx.wallMs }),
    }
    tx.set('command', id, record)
    return record
  })
}

const parsed = (args: string): unknown => (args === '' ? undefined : JSON.parse(args))

const idTaken = (id: string, by: string): KeeperError =>
  new KeeperError('E_CONFLICT', `the id ${id} belongs to ${by}: give each command its own id`)

/** The stored answers, with the newest of each process last. */
export const readAnswers = (store: StoreReader, id: string): (AnswerEntry & { attempt: number })[] =>
  readRecords(store, namespace, 'answer', id).flatMap(({ record }) =>
    record.answers.map((answer) => ({ ...answer, attempt: record.attempt })),
  )

export interface CommandUpdate {
  readonly record: CommandRecord
  /** The answers since the last update. */
  readonly answers: readonly AnswerEntry[]
  readonly progress: readonly ProcessProgress[]
}

/** Follows a command until it has ended. Rejects with the signal's reason. */
export async function* followCommand(
  actor: Actor,
  id: string,
  signal: AbortSignal,
  progressOf: (id: string) => Promise<readonly ProcessProgress[]>,
): AsyncGenerator<CommandUpdate> {
  const { store } = actor.member
  const concerns = ({ path }: RecordChange): boolean => path === id || path.startsWith(`${id}/`)
  const reported = new Set<string>()
  for await (const againIn of onEachChange(actor, { kinds: ['command', 'answer'], concerns, signal })) {
    const record = readRecord(store, namespace, 'command', id)?.record
    if (!record) throw new KeeperError('E_NOT_FOUND', `no command ${id}`)
    const answers = newestAnswers(readAnswers(store, id), record).filter(({ path }) => !reported.has(path))
    for (const { path } of answers) reported.add(path)
    const hasEnded = record.endedWallMs !== undefined
    yield { record, answers, progress: hasEnded ? [] : await progressOf(id) }
    if (hasEnded) return
    againIn(limits.progressEveryMs)
  }
}

/** The last answer of each process in this attempt, plus `done` answers from earlier attempts. */
export function newestAnswers(
  all: readonly (AnswerEntry & { attempt: number })[],
  record: CommandRecord,
): AnswerEntry[] {
  const newest = new Map<string, AnswerEntry>()
  for (const { attempt, ...answer } of all)
    if (answer.state === 'done' || attempt === record.attempt) newest.set(answer.path, answer)
  return [...newest.values()]
}

/** Cancels a command by id or id prefix. Rejects with E_NOT_FOUND, or E_INVALID_ARGUMENT if several matches run. */
export async function cancelCommand(actor: Actor, id: string, author: string, caller: Caller): Promise<CommandRecord> {
  const wholeId = await transact(actor, caller, (tx) => {
    const found = readRecords(tx.store, namespace, 'command').filter(
      ({ path, record }) =>
        path.startsWith(id) && rolesOf(record.targets).every((role) => caller.rights.may('command', role)),
    )
    const running = found.filter(({ record }) => record.endedWallMs === undefined)
    // If the prefix matches several commands, only the running ones count.
    const [only] = found.length > 1 ? running : found
    if (!only) throw new KeeperError('E_NOT_FOUND', `no command ${id} runs`)
    if (running.length > 1) throw invalidArgument(`${id} begins ${running.length} commands that run`)
    if (only.record.endedWallMs === undefined) tx.set('command', only.path, { ...only.record, cancelledBy: author })
    return only.path
  })
  const record = readRecord(actor.member.store, namespace, 'command', wholeId)?.record
  if (!record) throw new KeeperError('E_NOT_FOUND', `no command ${id} runs`)
  return record
}

function checkRequest({ id, name, args, atOnce, timeoutMs }: CommandRequest): void {
  if (!idPattern.test(id))
    throw invalidArgument(`id ${JSON.stringify(id)}: expected 1 to 128 letters, digits, "_", "-", "." or ":"`)
  if (!idPattern.test(name))
    throw invalidArgument(`command ${JSON.stringify(name)}: expected a name as onCommand has it`)
  if (name.startsWith('keeper:')) throw invalidArgument(`command ${name}: names that begin with "keeper:" are reserved`)
  if (Buffer.byteLength(args) > limits.commandBytesMax)
    throw new KeeperError('E_TOO_LARGE', `the arguments have more than ${limits.commandBytesMax} bytes`)
  for (const [what, value] of Object.entries({ atOnce, timeoutMs }))
    if (!Number.isSafeInteger(value) || value < 0 || value > 2 ** 31)
      throw invalidArgument(`${what}: expected a whole number`)
  try {
    if (args !== '') JSON.parse(args)
  } catch {
    throw invalidArgument('the arguments are not valid JSON')
  }
}

const rolesOf = (all: readonly { readonly path: string }[]): string[] => [
  ...new Set(all.map(({ path }) => roleOf(path))),
]
