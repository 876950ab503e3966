import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { readRecord, readRecords } from '../../../model/read.js'
import type { AnswerEntry, CommandRecord } from '../../../model/records/control.js'
import { answerOf, type ClientRequest } from '../../../model/records/request.js'
import { DEFAULT_NAMESPACE, recordKey } from '../../../model/records.js'
import { selectLive } from '../../../model/selector.js'
import { Writes } from '../../../model/writes.js'
import { proposeBody } from '../../../node/writes/propose.js'
import { watchRecords } from '../../../runtime/record-watch.js'
import type { Rights } from '../../../session/rights.js'
import type { Platform } from '../../feature.js'
import type { Progress } from './messages.js'
import { readAnswers } from './runner.js'

export interface CommandRequest {
  /** The same id is the same command. */
  readonly id: string
  /** Of this call: a repeated one begins no other attempt. */
  readonly call: string
  readonly target: string | Readonly<Record<string, string>>
  readonly name: string
  /** JSON; empty: none. */
  readonly args: string
  /** 0: all. */
  readonly atOnce: number
  /** 0: the default. */
  readonly timeoutMs: number
  readonly author: string
  /** Of the client. It needs `command` for the role of each target. */
  readonly rights?: Rights
}

const namespace = DEFAULT_NAMESPACE
const idPattern = /^[\w.:-]{1,128}$/

/**
 * Puts a command into the log, or finds the one that this call put there before. One that ended is begun again for
 * another call: only processes that did not answer `done` are asked. Rejects E_INVALID_ARGUMENT, E_TOO_LARGE, E_CONFLICT.
 */
export async function beginCommand({ member, clock }: Platform, request: CommandRequest): Promise<CommandRecord> {
  checkRequest(request)
  const { id, call, target, name, args, atOnce, author } = request
  await member.linearizableRead()
  const key = recordKey(namespace, 'command', id)
  const before = readRecord(member.store, namespace, 'command', id)
  const found = selectLive(member.store, target)
  const earlier = before ? [...before.record.targets, ...readAnswers(member, id)] : []
  for (const role of rolesOf([...found, ...earlier])) request.rights?.require('command', role)
  if (before && before.record.name !== name)
    throw new KeeperError(
      'E_CONFLICT',
      `the id ${id} belongs to the command ${before.record.name}: give each command its own id`,
    )
  if (before && (before.record.endedWallMs === undefined || before.record.call === call)) return before.record
  const done = new Set(
    before ? readAnswers(member, id).flatMap(({ path, state }) => (state === 'done' ? [path] : [])) : [],
  )
  const targets = found
    .filter(({ path }) => !done.has(path))
    .map(({ path, record }) => ({ path, incarnation: record.identity.incarnation }))
  if (targets.length > limits.commandTargetsMax)
    throw new KeeperError(
      'E_TOO_MANY',
      `${targets.length} processes: a command is for at most ${limits.commandTargetsMax}`,
    )
  const wallMs = clock.wall()
  const record: CommandRecord = {
    v: 1,
    id,
    attempt: (before?.record.attempt ?? 0) + 1,
    call,
    name,
    target: typeof target === 'string' ? target : labelText(target),
    args,
    atOnce,
    timeoutMs: request.timeoutMs || limits.commandTimeoutMs,
    author,
    wallMs,
    targets,
    ...(targets.length === 0 && { endedWallMs: wallMs }),
  }
  const writes = new Writes()
  writes.expect(key, before)
  writes.put(key, 'command', record)
  const txn = { compares: writes.compares, success: writes.puts, failure: [] }
  const { succeeded } = await proposeBody(member, author, { kind: 'txn', keyspace: 'system', txn })
  const now = readRecord(member.store, namespace, 'command', id)?.record
  // Another call with this id came first: it is one command.
  for (const role of rolesOf(now?.targets ?? [])) request.rights?.require('command', role)
  if (!succeeded && now) return now
  if (!succeeded) throw new KeeperError('E_CONFLICT', `command ${id} was begun by two at once`)
  return record
}

/** What is new of a command. */
export interface CommandNews {
  readonly record: CommandRecord
  /** Since the last news. */
  readonly answers: readonly AnswerEntry[]
  readonly progress: readonly Progress[]
}

/** Follows a command until it has ended. Rejects with the signal's reason. */
export async function* followCommand(
  { member, clock }: Platform,
  id: string,
  signal: AbortSignal,
  progressOf: (id: string) => Promise<readonly Progress[]>,
): AsyncGenerator<CommandNews> {
  let wake = () => {}
  const stop = watchRecords(member, namespace, ['command', 'answer'], ({ kind, path }) => {
    if (kind === '' || path === id || path.startsWith(`${id}/`)) wake()
  })
  const onAbort = () => wake()
  signal.addEventListener('abort', onAbort)
  const told = new Set<string>()
  try {
    for (;;) {
      signal.throwIfAborted()
      const changed = new Promise<void>((resolve) => {
        wake = resolve
      })
      const record = readRecord(member.store, namespace, 'command', id)?.record
      if (!record) throw new KeeperError('E_NOT_FOUND', `no command ${id}`)
      const answers = newestAnswers(readAnswers(member, id), record).filter(({ path }) => !told.has(path))
      for (const { path } of answers) told.add(path)
      const hasEnded = record.endedWallMs !== undefined
      yield { record, answers, progress: hasEnded ? [] : await progressOf(id) }
      if (hasEnded) return
      const cancel = clock.setTimer(limits.progressEveryMs, () => wake())
      await changed
      cancel()
    }
  } finally {
    stop()
    signal.removeEventListener('abort', onAbort)
  }
}

/** Every process once: what it said last. Those that were `done` in an earlier attempt are among them. */
export function newestAnswers(
  all: readonly (AnswerEntry & { attempt: number })[],
  record: CommandRecord,
): AnswerEntry[] {
  const newest = new Map<string, AnswerEntry>()
  for (const { attempt, ...answer } of all)
    if (answer.state === 'done' || attempt === record.attempt) newest.set(answer.path, answer)
  return [...newest.values()]
}

/** Rejects E_NOT_FOUND, E_INVALID_ARGUMENT when `id` begins several. */
export async function cancelCommand(
  { member, clock }: Pick<Platform, 'member' | 'clock'>,
  id: string,
  author: string,
  request?: ClientRequest,
  rights?: Rights,
): Promise<CommandRecord> {
  await member.linearizableRead()
  const answered = answerOf<string>(member.store, namespace, request)
  const before = answered && readRecord(member.store, namespace, 'command', answered.answer)
  if (before) return before.record
  const found = readRecords(member.store, namespace, 'command').filter(
    ({ path, record }) =>
      path.startsWith(id) && rolesOf(record.targets).every((role) => rights?.may('command', role) ?? true),
  )
  const running = found.filter(({ record }) => record.endedWallMs === undefined)
  const [only] = found.length > 1 ? running : found
  if (!only) throw new KeeperError('E_NOT_FOUND', `no command ${id} runs`)
  if (running.length > 1)
    throw new KeeperError('E_INVALID_ARGUMENT', `${id} begins ${running.length} commands that run`)
  if (only.record.endedWallMs !== undefined) return only.record
  const record = { ...only.record, cancelledBy: author }
  const writes = new Writes()
  writes.expect(only.kv.key, { record: only.record, modRevision: only.kv.modRevision })
  writes.put(only.kv.key, 'command', record)
  if (request) writes.answer(namespace, clock.wall(), request, { answer: only.path })
  const txn = { compares: writes.compares, success: writes.puts, failure: [] }
  const { succeeded } = await proposeBody(member, author, { kind: 'txn', keyspace: 'system', txn })
  return succeeded ? record : cancelCommand({ member, clock }, only.path, author, request, rights)
}

function checkRequest({ id, name, args, atOnce, timeoutMs }: CommandRequest): void {
  if (!idPattern.test(id))
    throw invalid(`id ${JSON.stringify(id)}: expected 1 to 128 letters, digits, "_", "-", "." or ":"`)
  if (!idPattern.test(name)) throw invalid(`command ${JSON.stringify(name)}: expected a name as onCommand has it`)
  if (name.startsWith('keeper:')) throw invalid(`command ${name}: names that begin with "keeper:" are reserved`)
  if (Buffer.byteLength(args) > limits.commandBytesMax)
    throw new KeeperError('E_TOO_LARGE', `the arguments have more than ${limits.commandBytesMax} bytes`)
  for (const [what, value] of Object.entries({ atOnce, timeoutMs }))
    if (!Number.isSafeInteger(value) || value < 0 || value > 2 ** 31) throw invalid(`${what}: expected a whole number`)
  try {
    if (args !== '') JSON.parse(args)
  } catch {
    throw invalid('the arguments are no JSON')
  }
}

const rolesOf = (all: readonly { readonly path: string }[]): string[] => [
  ...new Set(all.map(({ path }) => path.split('/', 2).join('/'))),
]

const invalid = (message: string) => new KeeperError('E_INVALID_ARGUMENT', message)

const labelText = (labels: Readonly<Record<string, string>>): string =>
  Object.entries(labels)
    .map(([label, value]) => `${label}=${value}`)
    .join(',')
