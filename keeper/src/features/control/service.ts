import type { CommandAnswer, CommandView, OperationsHandlers, ProcessView, ServedCommand } from '@keeper/proto'
import type { Instance } from '@keeper/sdk'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readRecords } from '../../model/read.js'
import type { AnswerEntry, CommandRecord, LifeStateName } from '../../model/records/control.js'
import { answerOf, type ClientRequest } from '../../model/records/request.js'
import { DEFAULT_NAMESPACE, recordKey } from '../../model/records.js'
import { parseSelector, selectLive, selectPaths } from '../../model/selector.js'
import { Writes } from '../../model/writes.js'
import { proposeBody } from '../../node/writes/propose.js'
import type { Calls } from '../../session/grpc/calls.js'
import type { Platform } from '../feature.js'
import type { Progress } from './commands/messages.js'
import { beginCommand, cancelCommand, followCommand, newestAnswers } from './commands/requests.js'
import { readAnswers } from './commands/runner.js'
import { automationView, setPaused } from './pause.js'

export interface OperationsContext extends Platform {
  /** Lifts the brakes of other features. */
  readonly onResume?: ((author: string, reason: string) => Promise<void>) | undefined
  readonly progressOf: (id: string) => Promise<readonly Progress[]>
  /** Commands that the processes of all members serve. */
  readonly servedCommands: (target: string) => Promise<ServedCommand[]>
  /** Those that may be picked, best first. */
  readonly discover: (request: DiscoverQuestion) => Promise<readonly Instance[]>
  /** Loads of a role's instances, as all members know them. */
  readonly loadsOf: (role: string) => Promise<Readonly<Record<string, number>>>
}

export interface DiscoverQuestion {
  readonly role: string
  readonly key?: string
  /** 0: all. */
  readonly count: number
  readonly strategy?: string
  readonly near?: Readonly<Record<string, string>>
  readonly except?: Readonly<Record<string, string>>
}

const namespace = DEFAULT_NAMESPACE

/** keeper.v1.Operations: processes at work. */
export function operationsService(context: OperationsContext, calls: Calls): OperationsHandlers {
  const { member } = context
  return {
    Processes: calls.unary(async ({ target }, caller) => {
      await member.linearizableRead({ signal: caller.signal })
      return { processes: await processes(context, target), unreachableMembers: [] }
    }),
    Run: calls.serverStream(async (request, sink, { principal, signal, rights }) => {
      const record = await beginCommand(context, {
        id: request.id,
        call: request.attempt,
        target: request.target,
        name: request.name,
        args: request.argsJson,
        atOnce: request.atOnce,
        timeoutMs: request.timeoutMs,
        author: request.author || principal,
        rights,
      })
      const states = new Map<string, AnswerEntry['state']>()
      for await (const { record: now, answers, progress } of followCommand(
        context,
        record.id,
        signal,
        context.progressOf,
      )) {
        for (const { path, state } of answers) states.set(path, state)
        sink.send({
          command: viewOf(now, [...states.values()]),
          answers: [...answers.map(answerView), ...progress.map(progressView)],
          ended: now.endedWallMs !== undefined,
        })
        await sink.writable()
      }
    }),
    Commands: calls.unary(async ({ limit, target }, caller) => {
      await member.linearizableRead({ signal: caller.signal })
      const newest = readRecords(member.store, namespace, 'command')
        .sort((a, b) => b.record.wallMs - a.record.wallMs)
        .slice(0, limit || limits.eventsPerPage)
      const commands = newest.map(({ record }) =>
        viewOf(
          record,
          newestAnswers(readAnswers(member, record.id), record).map(({ state }) => state),
        ),
      )
      return { commands, served: await context.servedCommands(target) }
    }),
    Cancel: calls.unary(async ({ id, author }, { principal, request, rights }) => {
      const record = await cancelCommand(context, id, author || principal, request, rights)
      const answers = newestAnswers(readAnswers(member, record.id), record)
      return viewOf(
        record,
        answers.map(({ state }) => state),
      )
    }),
    SetStopped: calls.unary(async (request, caller) => {
      return await setStopped(context, { ...request, author: request.author || caller.principal }, caller.request)
    }),
    Automation: calls.unary(async (_request, caller) => {
      await member.linearizableRead({ signal: caller.signal })
      return automationView(context)
    }),
    SetPaused: calls.unary(async (request, { principal }) => {
      const author = request.author || principal
      await setPaused(context, { ...request, author })
      if (!request.paused) await context.onResume?.(author, request.reason)
      return automationView(context)
    }),
    Discover: calls.unary(async ({ role, key, count, strategy, near, except }, caller) => {
      await member.linearizableRead({ signal: caller.signal })
      const found = await context.discover({
        role,
        count,
        ...(key !== '' && { key }),
        ...(strategy !== '' && { strategy }),
        ...(Object.keys(near).length > 0 && { near }),
        ...(Object.keys(except).length > 0 && { except }),
      })
      const all = new Map((await processes(context, role)).map((one) => [one.name, one]))
      return { processes: found.flatMap(({ name }) => all.get(name) ?? []), unreachableMembers: [] }
    }),
  }
}

async function processes(context: OperationsContext, target: string): Promise<ProcessView[]> {
  const { store } = context.member
  const found = target === '' ? readRecords(store, namespace, 'instance') : selectLive(store, target)
  const lives = new Map(readRecords(store, namespace, 'life').map(({ path, record }) => [path, record]))
  const stops = new Map(readRecords(store, namespace, 'stopped').map(({ path, record }) => [path, record]))
  const roles = [...new Set(found.map(({ path }) => path.split('/', 2).join('/')))]
  const loads = new Map(await Promise.all(roles.map(async (role) => [role, await context.loadsOf(role)] as const)))
  return found.map(({ path, record }): ProcessView => {
    const role = path.split('/', 2).join('/')
    const known = lives.get(path)
    const life = known?.session === record.session ? known : undefined
    const stopped = stops.get(path) ?? stops.get(role)
    const { instance, host, pid, labels, addresses } = record.identity
    return {
      role,
      name: instance,
      state: `LIFE_STATE_${(life?.state ?? 'joined').toUpperCase() as Uppercase<LifeStateName>}`,
      away: life?.away === true,
      load: loads.get(role)?.[instance] ?? 0,
      slot: life?.slot ?? 0,
      epoch: (life?.state !== 'standby' && life?.state !== 'joined' && life?.epoch) || 0,
      reason: stopped?.reason ?? life?.reason ?? '',
      stoppedBy: stopped?.author ?? '',
      stoppedMs: stopped?.wallMs ?? 0,
      host,
      pid,
      startedMs: record.startedWallMs,
      labels: { ...labels },
      addresses: { ...addresses },
    }
  })
}

interface StopRequest {
  readonly target: string
  readonly stopped: boolean
  readonly atOnce: boolean
  readonly author: string
  readonly reason: string
  readonly dryRun: boolean
}

/**
 * A role and an instance are stopped as such, so that processes that come later are stopped, too. Labels stop the processes
 * that have them now.
 */
async function setStopped(
  { member, clock }: Platform,
  request: StopRequest,
  asked: ClientRequest | undefined,
): Promise<{ processes: string[]; revision: number }> {
  await member.linearizableRead()
  const { store } = member
  const answered = () => {
    const found = answerOf<string[]>(store, namespace, asked)
    return found && { processes: found.answer, revision: found.revision }
  }
  const before = answered()
  if (before) return before
  const { target, stopped, atOnce, author, reason } = request
  const found = selectPaths(store, target)
  const named = parseSelector(target).path
  const lifted = stopped ? [] : stopsOf(store, target, found)
  if (found.length === 0 && lifted.length === 0)
    throw new KeeperError('E_NOT_FOUND', `nobody is ${target}: \`keeper ps\` lists processes`)
  const answer = { processes: found, revision: store.revision('system') }
  if (request.dryRun) return answer
  const writes = new Writes()
  const wallMs = clock.wall()
  const stops = named ? [named] : found
  const paths = stopped ? stops : [...new Set([...stops, ...lifted])]
  for (const path of paths) {
    const key = recordKey(namespace, 'stopped', path)
    if (stopped) writes.put(key, 'stopped', { v: 1, author, reason, wallMs, ...(atOnce && { atOnce }) })
    else writes.delete(key)
  }
  writes.tell(namespace, wallMs, {
    kind: stopped ? 'stopped' : 'started',
    text: `${author} ${stopped ? 'stopped' : 'started'} ${target}`,
    author,
    ...(reason !== '' && { reason }),
    names: paths,
  })
  if (asked) writes.answer(namespace, wallMs, asked, { answer: found })
  const txn = { compares: writes.compares, success: [...writes.puts, ...writes.deletes], failure: [] }
  const { revision } = await proposeBody(member, author, { kind: 'txn', keyspace: 'system', txn })
  return answered() ?? { processes: found, revision }
}

/**
 * The stops that starting a target lifts, also of processes that have ended since. Throws E_CONFLICT when a process would stay
 * stopped with its role.
 */
function stopsOf(store: Platform['member']['store'], target: string, found: readonly string[]): string[] {
  const all = readRecords(store, namespace, 'stopped').map(({ path }) => path)
  const role = all.find((stop) => stop !== target && found.some((path) => path.startsWith(`${stop}/`)))
  if (role) throw new KeeperError('E_CONFLICT', `the whole role ${role} is stopped: \`keeper start ${role}\` starts it`)
  if (parseSelector(target).path) return all.filter((path) => `${path}/`.startsWith(`${target}/`))
  return found.length > 0 ? [] : all.filter((path) => path.split('/')[2] === target)
}

function viewOf(record: CommandRecord, states: readonly AnswerEntry['state'][]): CommandView {
  const count = (wanted: AnswerEntry['state']) => states.filter((state) => state === wanted).length
  return {
    id: record.id,
    name: record.name,
    target: record.target,
    argsJson: record.args,
    author: record.author,
    startedMs: record.wallMs,
    endedMs: record.endedWallMs ?? 0,
    targets: Math.max(record.targets.length, states.length),
    done: count('done'),
    failed: count('failed'),
    refused: count('refused'),
    unknown: count('unknown'),
    cancelled: record.cancelledBy !== undefined,
  }
}

const answerView = ({ path, state, reason = '', result = '' }: AnswerEntry): CommandAnswer => ({
  instance: path,
  state,
  reason,
  resultJson: result,
  progress: 0,
})

const progressView = ({ path, progress, text }: Progress): CommandAnswer => ({
  instance: path,
  state: 'running',
  reason: text,
  resultJson: '',
  progress,
})
