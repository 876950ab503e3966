import type {
  CommandAnswer,
  CommandView,
  OperationsHandlers,
  ProcessView,
  ServedCommand,
  StoppingRequest__Output,
} from '@keeper/proto'
import { toSafe } from '@keeper/proto'
import type { Instance } from '@keeper/sdk'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { advertOf } from '../../model/presence.js'
import type { LiveProcess } from '../../model/process.js'
import {
  heldSlotOf,
  instanceOf,
  lifeStateOf,
  readLive,
  readProcess,
  readProgramPid,
  roleOf,
} from '../../model/process.js'
import { inOnePass, readPaths, readRecords } from '../../model/read.js'
import type { AnswerEntry, CommandRecord } from '../../model/records/control.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { isJustRestored, listsWithheld } from '../../model/restored.js'
import { readRole, roleFileName } from '../../model/role.js'
import { labelsOfPath, parseSelector, selectLive, selectPaths, selects } from '../../model/selector.js'
import { type ListedProcess, readListed, selectSilent } from '../../model/silent.js'
import type { Tx } from '../../runtime/transact.js'
import { commit, transact } from '../../runtime/transact.js'
import type { Calls } from '../../session/grpc/calls.js'
import type { Rights } from '../../session/rights.js'
import type { StoreReader } from '../../store/types.js'
import type { Platform } from '../feature.js'
import type { ProcessProgress } from './commands/messages.js'
import { beginCommand, cancelCommand, followCommand, newestAnswers, readAnswers } from './commands/requests.js'
import { wireStateOf } from './lifecycle-tracker.js'
import { automationView, setPaused } from './pause.js'
import type { PresenceFeed } from './presence.js'
import { readUnended } from './stopping.js'

export interface OperationsContext extends Platform {
  /** Called when control resumes, so that other features can clear their automatic pauses. */
  readonly onResume?: ((author: string, reason: string) => Promise<void>) | undefined
  /** Called after `keeper start`, to end the stops that agents hold. Rejects if a process stays stopped. */
  readonly onStart?: ((paths: readonly string[]) => Promise<void>) | undefined
  readonly progressOf: (id: string) => Promise<readonly ProcessProgress[]>
  readonly servedCommands: (target: string) => Promise<{ served: ServedCommand[]; unreachableMembers: string[] }>
  /** The eligible instances, best first. */
  readonly discover: (request: DiscoverQuery) => Promise<readonly Instance[]>
  readonly presence: Pick<PresenceFeed, 'loadsOf' | 'registrations'>
}

export interface DiscoverQuery {
  readonly role: string
  readonly key?: string
  /** The number of instances to return; 0 for all. */
  readonly count: number
  readonly strategy?: string
  readonly near?: Readonly<Record<string, string>>
  readonly except?: Readonly<Record<string, string>>
}

const namespace = DEFAULT_NAMESPACE

/** keeper.v1.Operations: stops and discovers processes, and runs commands. */
export function operationsService(context: OperationsContext, all: Calls): Omit<OperationsHandlers, 'List'> {
  const calls = all.inDefaultNamespace()
  const { member } = context
  return {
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
        signal,
      })
      const states = new Map<string, AnswerEntry['state']>()
      const updates = followCommand(context, record.id, signal, context.progressOf)
      for await (const { record: now, answers, progress } of updates) {
        for (const { path, state } of answers) states.set(path, state)
        sink.send({
          command: viewOf(now, [...states.values()]),
          answers: [...answers.map(answerView), ...progress.map(progressView)],
          ended: now.endedWallMs !== undefined,
        })
        await sink.writable()
      }
    }),
    Commands: calls.unary(async ({ limit, target }, { signal, rights }) => {
      await member.linearizableRead({ signal })
      const mayRead = ({ path }: { path: string }): boolean => rights.may('read', path)
      const newest = readRecords(member.store, namespace, 'command')
        // The client must be allowed to read every target, or the target text if no process matched.
        .filter(({ record: { targets, target: path } }) => (targets.length > 0 ? targets : [{ path }]).every(mayRead))
        .sort((a, b) => b.record.wallMs - a.record.wallMs)
        .slice(0, limit || limits.eventsPerPage)
      const commands = newest.map(({ record }) => storedViewOf(member.store, record))
      return { commands, ...(await context.servedCommands(target)) }
    }),
    Cancel: calls.unary(async ({ id, author }, caller) => {
      const record = await cancelCommand(context, id, author || caller.principal, caller)
      return storedViewOf(member.store, record)
    }),
    SetStopped: calls.unary(async (request, caller) => {
      const author = request.author || caller.principal
      const { answer, revision } = await commit(context, caller, (tx) =>
        setStopped(tx, { ...request, author }, caller.rights),
      )
      if (!request.stopped && !request.dryRun) await context.onStart?.(answer)
      return { processes: answer, revision }
    }),
    Stopping: calls.unary(async ({ processes, revision }: StoppingRequest__Output, { rights, signal }) => {
      for (const path of processes) rights.require('command', path)
      await member.linearizableRead({ signal })
      return {
        processes: processes.flatMap((path) => {
          const unended = readUnended(member.store, path, toSafe(revision))
          return unended ? { role: roleOf(path), name: instanceOf(path), ...unended } : []
        }),
      }
    }),
    Automation: calls.unary(async ({ orOld }, { signal }) => {
      await context.quorum.read({ orOld, signal })
      return automationView(context)
    }),
    SetPaused: calls.unary(async (request, caller) => {
      const author = request.author || caller.principal
      await transact(context, caller, (tx) => setPaused(tx, { ...request, author }))
      if (!request.paused) await context.onResume?.(author, request.reason)
      return automationView(context)
    }),
    Discover: calls.unary(async ({ role, key, count, strategy, near, except }, caller) => {
      await member.linearizableRead({ signal: caller.signal })
      if (isJustRestored(member.store)) throw listsWithheld()
      const found = await context.discover({
        role,
        count,
        ...(key !== '' && { key }),
        ...(strategy !== '' && { strategy }),
        ...(Object.keys(near).length > 0 && { near }),
        ...(Object.keys(except).length > 0 && { except }),
      })
      const { loads, unreachable } = await context.presence.loadsOf(role)
      const registered = new Map(registeredViews(context.presence, role).map((view) => [view.name, view]))
      const viewOfFound = ({ name, unknown }: Instance): ProcessView | never[] => {
        const path = `${role}/${name}`
        const process = unknown ? readListed(member.store, path) : readProcess(member.store, path)
        const view = registered.get(name) ?? (process?.live && processView(member.store, process as ListedProcess))
        return view ? { ...view, load: loads[name] ?? 0 } : []
      }
      return { processes: inOnePass(member.store, () => found.flatMap(viewOfFound)), unreachableMembers: unreachable }
    }),
  }
}

/** The lifecycle state of a target's processes; of all processes for ''. */
export function lifecycleViews(
  { member: { store }, presence }: Pick<OperationsContext, 'member' | 'presence'>,
  target: string,
): ProcessView[] {
  const found =
    target === ''
      ? readLive(store)
      : selectLive(store, target).map(({ path }) => readProcess(store, path) as LiveProcess)
  return [...found.map((process) => processView(store, process)), ...registeredViews(presence, target)]
}

function processView(store: StoreReader, process: ListedProcess): ProcessView {
  const { path, live, life, stopped } = process
  const { instance, host, labels, addresses } = live.identity
  const role = roleOf(path)
  const { number: slot = 0, epoch = 0 } = heldSlotOf(process) ?? {}
  const lacksSlots = life?.needsSlot && readRole(store, role).slots === undefined
  return {
    role,
    name: instance,
    state: wireStateOf(lifeStateOf(process)),
    away: life?.away === true,
    unknown: process.unknown === true,
    awaitedKeepers: [...(life?.awaitedKeepers ?? [])],
    slot,
    epoch,
    reason:
      stopped?.reason ??
      life?.reason ??
      (lacksSlots ? `it needs a slot: set \`slots\` in ${roleFileName(role)}.yaml` : ''),
    stoppedBy: stopped?.author ?? '',
    stoppedMs: stopped?.wallMs ?? 0,
    host,
    pid: readProgramPid(store, live.identity),
    startedMs: live.startedWallMs,
    labels,
    addresses,
    ...advertOf(life),
  }
}

/** The instances of a target that came through ZooKeeper's protocol. */
function registeredViews(feed: OperationsContext['presence'], target: string): ProcessView[] {
  const selector = target === '' ? undefined : parseSelector(target)
  return feed
    .registrations(selector?.path && roleOf(selector.path))
    .flatMap(({ role, presence, node, host, sinceMs }) => {
      const { name, labels, addresses, state } = presence
      if (selector && !selects(selector, { ...labels, ...labelsOfPath(`${role}/${name}`) })) return []
      const reason = `ZooKeeper node ${node}`
      return { role, name, state: wireStateOf(state), reason, host, startedMs: sinceMs, labels, addresses }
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
 * Stops or starts a target, and returns the matching processes. Stopping a role or an instance also stops its future
 * processes. A label selector stops only the instances that match now.
 */
function setStopped(
  tx: Tx,
  { target, stopped, atOnce, author, reason, dryRun }: StopRequest,
  rights: Rights,
): string[] {
  const { store, wallMs } = tx
  const isOwn = (path: string): boolean => rights.may('command', path)
  const found = [...new Set([...selectPaths(store, target), ...selectSilent(store, target)])].filter(isOwn)
  // `named` is set if the target is the path of a role or an instance, and not a label selector.
  const named = parseSelector(target).path
  const lifted = stopped ? [] : stopsOf(store, target, found).filter(isOwn)
  if (found.length === 0 && lifted.length === 0)
    throw new KeeperError('E_NOT_FOUND', `no process matches ${target}: \`keeper ps\` lists processes`)
  if (dryRun) return found
  const stops = named ? [named] : found
  const paths = stopped ? stops : [...new Set([...stops, ...lifted])]
  for (const path of paths)
    tx.set('stopped', path, stopped ? { v: 1, author, reason, wallMs, ...(atOnce && { atOnce }) } : undefined)
  tx.note({
    kind: stopped ? 'stopped' : 'started',
    text: `${author} ${stopped ? 'stopped' : 'started'} ${target}`,
    author,
    ...(reason !== '' && { reason }),
    names: paths,
  })
  return found
}

/**
 * Returns the stop records to delete when a target is started, including those of processes that have ended.
 * Throws E_CONFLICT if a process would stay stopped because its whole role is.
 */
function stopsOf(store: StoreReader, target: string, found: readonly string[]): string[] {
  const all = readPaths(store, namespace, 'stopped')
  const role = all.find((stop) => stop !== target && found.some((path) => path.startsWith(`${stop}/`)))
  if (role) throw new KeeperError('E_CONFLICT', `the whole role ${role} is stopped: \`keeper start ${role}\` starts it`)
  if (parseSelector(target).path) return all.filter((path) => `${path}/`.startsWith(`${target}/`))
  // A bare instance name that matches no process may still have a stop record.
  return found.length > 0 ? [] : all.filter((path) => path.split('/')[2] === target)
}

function storedViewOf(store: StoreReader, record: CommandRecord): CommandView {
  const states = newestAnswers(readAnswers(store, record.id), record).map(({ state }) => state)
  return viewOf(record, states)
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

const progressView = ({ path, progress, text }: ProcessProgress): CommandAnswer => ({
  instance: path,
  state: 'running',
  reason: text,
  resultJson: '',
  progress,
})
