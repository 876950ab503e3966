import type { LogPage, Used } from '@keeper/agent'
import type {
  ChangeHostRequest__Output,
  DeployHandlers,
  LogsRequest__Output,
  LogsResponse,
  PlacementsRequest__Output,
  PlacementsResponse,
  PlacementView,
  RestartRequest__Output,
} from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readRecord, readRecords } from '../../model/read.js'
import { answerOf } from '../../model/records/request.js'
import { DEFAULT_NAMESPACE as namespace } from '../../model/records.js'
import { selectPlaced } from '../../model/selector.js'
import type { Caller, Calls } from '../../session/grpc/calls.js'
import type { StoreReader } from '../../store/types.js'
import type { Platform } from '../feature.js'
import { isUnmanaged, readFleet, readName } from './fleet.js'
import { plan } from './plan.js'
import type { Questions } from './questions.js'
import { readRoles, roleOf } from './roles.js'
import { transact, type Update } from './update.js'
import { hostsView, placementView } from './views.js'

interface Context extends Platform {
  readonly questions: Questions
}

/** keeper.v1.Deploy. */
export function deployService(context: Context, calls: Calls): DeployHandlers {
  const { member, clock } = context
  const reading = <Request, Response>(
    read: (context: Context, request: Request, caller: Caller) => Response | Promise<Response>,
  ) =>
    calls.unary(async (request: Request, caller) => {
      await member.linearizableRead({ signal: caller.signal })
      return read(context, request, caller)
    })
  return {
    Hosts: reading(() => hostsView(readFleet(member.store, clock.wall()))),
    Placements: reading(placements),
    Logs: reading(logs),
    ChangeHost: calls.unary((request, caller) => once(context, changeHost, request, caller)),
    Restart: calls.unary((request, caller) => once(context, restart, request, caller)),
  }
}

/** Carries out a change once, however often its request comes. */
function once<Request extends { author: string; reason: string }, Answer>(
  { member, clock }: Platform,
  change: (update: Update, request: Request, wallMs: number) => Answer,
  request: Request,
  { principal, request: asked }: Caller,
): Promise<Answer> {
  const signed = {
    ...request,
    author: request.author || principal,
    reason: request.reason.slice(0, limits.reasonBytesMax),
  }
  return transact(member, principal, (update) => {
    const before = answerOf<Answer>(member.store, namespace, asked)
    if (before) return before.answer
    const answer = change(update, signed, clock.wall())
    if (asked && !update.isEmpty) update.answer(namespace, clock.wall(), asked, { answer })
    return answer
  })
}

async function placements(
  { member, clock, questions }: Context,
  { target, after, withUsage }: PlacementsRequest__Output,
  { rights }: Caller,
): Promise<PlacementsResponse> {
  const fleet = readFleet(member.store, clock.wall())
  const { waits } = plan(fleet)
  const named = new Set(target === '' ? [] : selectPlaced(member.store, target))
  const names = [...fleet.names.values()]
    .flat()
    // Before the page is cut, because `next` is a name, too.
    .filter(({ path }) => rights.may('read', path))
    .filter(({ path }) => path > after && (target === '' || target === roleOf(path) || named.has(path)))
    .sort((a, b) => (a.path < b.path ? -1 : 1))
  const views: PlacementView[] = []
  let bytes = 0
  for (const name of names) {
    const view = placementView(name, fleet, waits.get(name.path))
    bytes += JSON.stringify(view).length
    if (bytes > limits.placementsPageBytes) break
    views.push(view)
  }
  if (withUsage) await addUsage(questions, views)
  return { placements: views, next: views.length < names.length ? (names[views.length - 1]?.path ?? '') : '' }
}

/** The processes of an agent that does not answer stay without. */
async function addUsage(questions: Questions, views: readonly PlacementView[]): Promise<void> {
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

function requirePlaced(store: StoreReader, target: string): [string, ...string[]] {
  const [first, ...others] = selectPlaced(store, target)
  if (first === undefined)
    throw new KeeperError('E_NOT_FOUND', `no agent runs ${target}: \`keeper ps\` lists processes`)
  return [first, ...others]
}

async function logs(
  { member, questions }: Context,
  { target, lines, cursor }: LogsRequest__Output,
): Promise<LogsResponse> {
  const [path, ...others] = requirePlaced(member.store, target)
  if (others.length > 0)
    throw new KeeperError(
      'E_INVALID_ARGUMENT',
      `${target} is ${others.length + 1} processes: name one, such as ${path}`,
    )
  const host = readRecord(member.store, namespace, 'placement', path)?.record.host
  if (!host) throw new KeeperError('E_NOT_FOUND', `${target} has no host: \`keeper ps ${target}\` says why`)
  // The cursor of another host means nothing here: the process has moved.
  const here = cursor.startsWith(`${host}/`) ? cursor.slice(host.length + 1) : ''
  const page = await questions.ask<LogPage>(host, { kind: 'logs', path, lines, cursor: here })
  return {
    text: Buffer.from(String(page.base64), 'base64'),
    cursor: `${host}/${page.cursor}`,
    more: page.more === true,
  }
}

function restart(
  update: Update,
  { target, author, reason, dryRun }: RestartRequest__Output,
  wallMs: number,
): { processes: string[] } {
  const roles = readRoles(update.store)
  const obstacleOf = (path: string): string | undefined => {
    const name = readName(update.store, path, undefined)
    if (!roles.has(roleOf(path))) return 'its role has no deploy'
    if (name.stopped) return `it is stopped: keeper start ${target}`
    return isUnmanaged(name) || (name.run?.state === 'stopped' && !name.placement?.job) ? name.run?.reason : undefined
  }
  const named = requirePlaced(update.store, target)
  const processes = named.filter((path) => obstacleOf(path) === undefined)
  if (processes.length === 0) throw new KeeperError('E_CONFLICT', `${target} cannot restart: ${obstacleOf(named[0])}`)
  if (dryRun) return { processes }
  for (const path of processes) {
    const placement = readRecord(update.store, namespace, 'placement', path)?.record
    if (placement)
      update.set('placement', path, { ...placement, restart: `restart by ${author}${reason && `: ${reason}`}` })
  }
  update.tell(namespace, wallMs, {
    kind: 'started',
    text: `${author} restarts ${target}`,
    author,
    ...(reason && { reason }),
    names: processes,
  })
  return { processes }
}

function changeHost(
  update: Update,
  { name, action, author, reason }: ChangeHostRequest__Output,
  wallMs: number,
): { processes: number } {
  const host = readRecord(update.store, namespace, 'host', name)?.record
  if (!host) throw new KeeperError('E_NOT_FOUND', `there is no host ${name}: \`keeper host list\` shows them`)
  if (action === 'drain') update.set('host', name, { ...host, drained: { author, reason, wallMs } })
  else if (action === 'resume') update.set('host', name, { ...host, drained: undefined })
  else if (action !== 'forget') throw new KeeperError('E_INVALID_ARGUMENT', 'action: expected drain, resume or forget')
  else if (host.state === 'up')
    throw new KeeperError('E_CONFLICT', `host ${name} still answers: drain it and stop its agent first`)
  else for (const kind of ['host', 'fetched'] as const) update.set(kind, name, undefined)
  update.tell(namespace, wallMs, {
    kind: 'host',
    code: action,
    text: `${author} ${action}s host ${name}`,
    author,
    ...(reason && { reason }),
    names: [name],
  })
  return {
    processes: readRecords(update.store, namespace, 'placement').filter(({ record }) => record.host === name).length,
  }
}
