import { once as onceEvent } from 'node:events'
import type { LogPage, Used } from '@keeper/agent'
import type {
  ActionRequest__Output,
  ChangeHostRequest__Output,
  DataFoldersRequest__Output,
  DeployHandlers,
  LogsRequest__Output,
  LogsResponse,
  PlacementsRequest__Output,
  PlacementsResponse,
  PlacementView,
  RestartRequest__Output,
  RunsRequest__Output,
} from '@keeper/proto'
import { type AgentAsk, fromPlain, type Plain, toPlain } from '@keeper/proto'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { batchesBySize } from '../../base/lists.js'
import type { Moment } from '../../model/health.js'
import { isUnmanaged, roleOf } from '../../model/process.js'
import { readRecord, readRecords } from '../../model/read.js'
import { DEFAULT_NAMESPACE as namespace } from '../../model/records.js'
import { parseSelector, selectPlaced } from '../../model/selector.js'
import type { Tx } from '../../runtime/transact.js'
import { commit } from '../../runtime/transact.js'
import { type Caller, type Calls, uint } from '../../session/grpc/calls.js'
import type { Rights } from '../../session/rights.js'
import type { StoreReader } from '../../store/types.js'
import { actionView, watchAction } from './action-verdicts.js'
import { changeData, listData } from './data-service.js'
import { readFleet, readInstance } from './fleet.js'
import { listRuns } from './job-runs.js'
import { type LogSource, readLogPage } from './logs.js'
import { maskOfInstance } from './masking.js'
import { pinOf } from './pins.js'
import { plan } from './plan.js'
import type { AgentQuestions, AgentStream } from './questions.js'
import { readDeployedRoles } from './roles.js'
import type { Deploying } from './types.js'
import { hostsView, placementView } from './views.js'

interface Context extends Deploying {
  readonly questions: AgentQuestions
}

/** keeper.v1.Deploy: lists and changes hosts, placements and data folders, and serves logs and job runs. */
export function deployService(context: Context, all: Calls): DeployHandlers {
  const calls = all.inDefaultNamespace()
  const { member } = context
  const reading = <Request, Response>(
    read: (context: Context, request: Request, caller: Caller) => Response | Promise<Response>,
  ) =>
    calls.unary(async (request: Request, caller) => {
      await member.linearizableRead({ signal: caller.signal })
      return read(context, request, caller)
    })
  return {
    Hosts: calls.unary(async ({ orOld }, { rights, signal }) => {
      const oldSinceMs = await context.quorum.read({ orOld, signal })
      return { ...hostsView(readFleet(context), rights), oldSinceMs }
    }),
    Placements: reading(placements),
    Logs: calls.unary((request, caller) => logs(context, request, caller)),
    Runs: reading((_context, request: RunsRequest__Output, { rights }) => listRuns(member.store, request, rights)),
    DataFolders: reading((_context, { after }: DataFoldersRequest__Output, { rights }) =>
      listData(context, after, rights),
    ),
    // An agent opens this fallback stream while it has no session, so that its logs can be read without a quorum.
    Questions: calls.serverStream(async ({ host }, sink, { signal }) => {
      if (!readRecord(member.store, namespace, 'host', host))
        throw new KeeperError('E_NOT_FOUND', 'there is no such host')
      if (signal.aborted) return
      const send: AgentStream['send'] = ({ ask }) => sink.send(fromPlain('AgentAsk', ask) as AgentAsk)
      context.questions.attach(host, { signal, send }, true)
      await onceEvent(signal, 'abort')
    }),
    Answer: calls.unary(({ host, answer }) => {
      if (answer) context.questions.answered(host, toPlain('AgentAnswer', answer) as Plain.AgentAnswer)
      return {}
    }),
    ChangeData: calls.unary((request, caller) => changeData(context, request, caller)),
    Action: reading((_context, { revision }: ActionRequest__Output, { rights }) =>
      actionView(member.store, uint('revision', revision), placementViews(context, '', rights), rights),
    ),
    ChangeHost: calls.unary((request, caller) => once(context, changeHost, request, caller)),
    Restart: calls.unary((request, caller) => once(context, restart, request, caller)),
  }
}

interface Ordered<Processes> {
  readonly processes: Processes
  /** True if the transaction has begun a watch. */
  readonly isWatched?: boolean
}

/** Applies a change exactly once, even if its request is retried. */
async function once<Request extends { author: string; reason: string }, Processes>(
  context: Context,
  change: (tx: Tx, request: Request, moment: Moment, rights: Rights) => Ordered<Processes>,
  request: Request,
  caller: Caller,
): Promise<{ processes: Processes; verdictRevision: number }> {
  const signed = { author: request.author || caller.principal, reason: request.reason.slice(0, limits.reasonBytesMax) }
  const { answer, revision } = await commit(context, caller, (tx) =>
    change(tx, { ...request, ...signed }, context.quorum.moment(), caller.rights),
  )
  return { processes: answer.processes, verdictRevision: answer.isWatched ? revision : 0 }
}

/** The deployed instances of a target that the client may read, sorted by path; all for ''. */
export function placementViews(context: Deploying, target: string, rights: Rights): PlacementView[] {
  const { member } = context
  const fleet = readFleet(context)
  const { waits } = plan(fleet)
  const named = new Set(target === '' ? [] : selectPlaced(member.store, target))
  return [...fleet.instances.values()]
    .flat()
    .filter(({ path }) => rights.may('read', path) && (target === '' || target === roleOf(path) || named.has(path)))
    .sort((a, b) => (a.path < b.path ? -1 : 1))
    .map((instance) => placementView(instance, fleet, waits.get(instance.path)?.why))
}

async function placements(
  context: Context,
  { target, after, withUsage }: PlacementsRequest__Output,
  { rights }: Caller,
): Promise<PlacementsResponse> {
  const pathOfView = ({ role, name }: PlacementView): string => `${role}/${name}`
  const all = placementViews(context, target, rights).filter((view) => pathOfView(view) > after)
  const [views = []] = batchesBySize(all, limits.placementsPageBytes, (view) => JSON.stringify(view).length)
  if (withUsage) await addUsage(context.questions, views)
  const last = views.at(-1)
  return { placements: views, next: last && views.length < all.length ? pathOfView(last) : '' }
}

/** Adds resource usage to the views. Processes whose agent does not answer get none. */
export async function addUsage(questions: AgentQuestions, views: readonly PlacementView[]): Promise<void> {
  const hosts = [...new Set(views.flatMap(({ host, pid }) => (host && pid ? [host] : [])))]
  const ask = (host: string) => questions.ask<Record<string, Used>>(host, { kind: 'usage' }).catch(() => undefined)
  const answers = new Map(await Promise.all(hosts.map(async (host) => [host, await ask(host)] as const)))
  const whole = (value: number): number => Math.max(0, Math.round(value) || 0)
  for (const view of views) {
    const used = answers.get(view.host ?? '')?.[`${view.role}/${view.name}`]
    if (used)
      view.usage = {
        cpu: whole(used.cores * 1_000),
        rssBytes: whole(used.rssBytes),
        descriptors: whole(used.descriptors),
      }
  }
}

function requirePlaced(
  store: StoreReader,
  target: string,
  isSelected: (path: string) => boolean,
): [string, ...string[]] {
  const [first, ...others] = selectPlaced(store, target).filter(isSelected)
  if (first !== undefined) return [first, ...others]
  const advice = '`keeper ps` lists processes. Restart one without an agent by its own supervisor'
  throw new KeeperError('E_NOT_FOUND', `no agent runs ${target}: ${advice}`)
}

async function logs(
  { member, quorum, questions, masks, sealingKeys }: Context,
  { target, lines, cursor, orOld }: LogsRequest__Output,
  { rights, signal }: Caller,
): Promise<LogsResponse> {
  let oldSinceMs = await quorum.read({ orOld, signal })
  const [path, ...others] = requirePlaced(member.store, target, (one) => rights.may('read', one))
  if (others.length > 0) throw invalidArgument(`${target} is ${others.length + 1} processes: name one, such as ${path}`)
  const host = readRecord(member.store, namespace, 'placement', path)?.record.host
  if (!host) throw new KeeperError('E_NOT_FOUND', `${target} has no host: \`keeper ps ${target}\` says why`)
  const read: LogSource['read'] = async (from) => {
    const page = await questions.ask<LogPage>(host, { kind: 'logs', path, lines, cursor: from })
    // Catch up again before masking, because the process may have printed a secret that is newer than the request.
    oldSinceMs ||= await quorum.read({ orOld, signal })
    return { page, masking: maskOfInstance(member.store, masks, host, path) }
  }
  return { ...(await readLogPage({ host, path, keys: sealingKeys, read }, cursor)), oldSinceMs }
}

function restart(
  tx: Tx,
  { target, author, reason, dryRun, watchMs }: RestartRequest__Output,
  moment: Moment,
  rights: Rights,
): Ordered<string[]> {
  const roles = readDeployedRoles(tx.store)
  const { role, instance: name } = parseSelector(target).labels
  const blockerOf = (path: string): string | undefined => {
    const instance = readInstance(tx.store, path, undefined)
    if (!roles.has(roleOf(path))) return 'its role has no deploy'
    if (instance.stopped) return `it is stopped: keeper start ${target}`
    if (instance.placement?.job && !role && !name) return `only its name runs a job: keeper restart ${roleOf(path)}`
    // Keeper cannot restart a process that no agent started, nor a stopped one, unless it is a job between runs.
    return isUnmanaged(instance) || (instance.run?.state === 'stopped' && !instance.placement?.job)
      ? instance.run?.reason
      : undefined
  }
  const named = requirePlaced(tx.store, target, (path) => rights.may('command', path))
  const processes = named.filter((path) => blockerOf(path) === undefined)
  if (processes.length === 0) throw new KeeperError('E_CONFLICT', `${target} cannot restart: ${blockerOf(named[0])}`)
  if (dryRun) return { processes }
  for (const path of processes) {
    const placement = tx.get('placement', path)
    if (placement)
      tx.set('placement', path, { ...placement, restart: `restart by ${author}${reason && `: ${reason}`}` })
  }
  const text = `${author} restarts ${target}`
  tx.note({ kind: 'started', text, author, ...(reason && { reason }), names: processes })
  return { processes, isWatched: watchAction(tx, moment, { kind: 'restart', target, paths: processes }, watchMs) }
}

function changeHost(
  tx: Tx,
  { name, action, author, reason }: ChangeHostRequest__Output,
  moment: Moment,
): Ordered<number> {
  const host = tx.get('host', name)
  if (!host) throw new KeeperError('E_NOT_FOUND', `there is no host ${name}: \`keeper host list\` shows them`)
  if (action === 'drain') tx.set('host', name, { ...host, drained: { author, reason, wallMs: tx.wallMs } })
  else if (action === 'resume') tx.set('host', name, { ...host, drained: undefined })
  else if (action !== 'forget') throw invalidArgument('action: expected drain, resume or forget')
  else if (host.state === 'up')
    throw new KeeperError('E_CONFLICT', `host ${name} still answers: drain it and stop its agent first`)
  else for (const kind of ['host', 'fetched', 'ability'] as const) tx.set(kind, name, undefined)
  const text = `${author} ${action}s host ${name}`
  tx.note({ kind: 'host', code: action, text, author, ...(reason && { reason }), names: [name] })
  const placed = readRecords(tx.store, namespace, 'placement').filter(({ record }) => record.host === name)
  const paths = placed.flatMap(({ path, record }) =>
    pinOf(readInstance(tx.store, path, undefined), record.program) === name ? [] : path,
  )
  return {
    processes: placed.length,
    isWatched: action === 'drain' && watchAction(tx, moment, { kind: 'drain', target: name, paths }),
  }
}
