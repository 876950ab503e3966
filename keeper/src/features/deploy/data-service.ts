/** `keeper data`: the only way to move an instance to another data folder, or to delete a folder. */

import type { ChangeDataRequest__Output, ChangeDataResponse, DataFoldersResponse, DataFolderView } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { instanceOf, roleOf } from '../../model/process.js'
import { type Tx, transact } from '../../runtime/transact.js'
import type { Caller } from '../../session/grpc/calls.js'
import type { Rights } from '../../session/rights.js'
import type { Platform } from '../feature.js'
import { HostChecks } from './checks.js'
import { type DeployedInstance, type Fleet, isBarred, readAll, readFleet } from './fleet.js'
import { hostsWithFolder, whyHostRefuses } from './pins.js'
import type { AgentQuestions } from './questions.js'
import { HostChooser, loadsOf } from './spread.js'
import type { Deploying } from './types.js'

type Context = Deploying & { readonly questions: AgentQuestions }
type Request = ChangeDataRequest__Output

interface Folder {
  readonly path: string
  readonly host: string
  /** `left`: the instance is pinned to another host. `new`: the agent has not created the folder yet. */
  readonly state: 'in use' | 'unused' | 'left' | 'missing' | 'new'
}

const conflict = (message: string): KeeperError => new KeeperError('E_CONFLICT', message)

const instanceAt = ({ instances }: Fleet, path: string): DeployedInstance | undefined =>
  instances.get(roleOf(path))?.find((instance) => instance.path === path)

/**
 * Lists the data folders: one for each pin (the record that ties an instance to the host with its data), and every
 * other folder that an agent has reported for a role that its host may run.
 */
function foldersOf({ member }: Platform, fleet: Fleet): Folder[] {
  const pins = readAll(member.store, 'pin')
  const reported = new Map([...(fleet.abilities ?? [])].map(([host, { data }]) => [host, new Set(data)]))
  const used = new Set(
    [...fleet.instances.values()].flat().flatMap(({ path, placement }) => (placement?.program.data ? [path] : [])),
  )
  const pinned = Array.from(pins, ([path, { host, isMade }]): Folder => {
    const isMissing = reported.get(host)?.has(path) === false
    return { path, host, state: !isMade ? 'new' : isMissing ? 'missing' : used.has(path) ? 'in use' : 'unused' }
  })
  const others = [...reported].flatMap(([host, paths]) =>
    [...paths]
      .filter((path) => pins.get(path)?.host !== host && !isBarred(fleet, host, roleOf(path)))
      .map((path): Folder => ({ path, host, state: pins.has(path) ? 'left' : 'unused' })),
  )
  return [...pinned, ...others].sort((a, b) => (a.path === b.path ? 0 : a.path < b.path ? -1 : 1))
}

export function listData(platform: Deploying, after: string, rights: Rights): DataFoldersResponse {
  const fleet = readFleet(platform)
  const all = foldersOf(platform, fleet).filter(({ path }) => path > after && rights.may('read', path))
  const last = all[limits.dataFoldersPerPage]?.path
  const page = last === undefined ? all : all.filter(({ path }) => path <= last)
  const viewOf = ({ path, host, state }: Folder): DataFolderView => ({
    role: roleOf(path),
    name: instanceOf(path),
    host,
    state,
    hostState: fleet.hosts.get(host)?.state ?? 'forgotten',
  })
  return { folders: page.map(viewOf), next: page.length < all.length ? (last ?? '') : '' }
}

/**
 * Moves an instance to another data folder, or deletes a folder.
 * Rejects with E_PERMISSION, E_NOT_FOUND, E_INVALID_ARGUMENT, E_CONFLICT or E_HOST_SILENT.
 */
export async function changeData(context: Context, given: Request, caller: Caller): Promise<ChangeDataResponse> {
  const { member, questions } = context
  if (!['move', 'delete'].includes(given.action)) throw invalidArgument('action: expected move or delete')
  const request = {
    ...given,
    author: given.author || caller.principal,
    reason: given.reason.slice(0, limits.reasonBytesMax),
  }
  // Request a fresh report from the agent, because the operator may have copied the folder a moment ago.
  if (request.host) await questions.ask(request.host, { kind: 'report' }).catch(() => {})
  await member.linearizableRead({ signal: caller.signal })
  const read = (): Fleet => readFleet(context)
  const folders = foldersNamed(foldersOf(context, read()), request.name, caller.rights)
  const [{ path }] = folders
  caller.rights.require('deploy', path)
  if (request.action === 'move') return transact(context, caller, (tx) => move(tx, read(), path, request))
  const { host } = folderToDelete(read(), folders, request)
  if (request.dryRun) return { path, from: host }
  if (read().hosts.has(host)) await questions.ask(host, { kind: 'delete-data', path })
  return transact(context, caller, (tx) => {
    const [pin, ability] = [tx.get('pin', path), tx.get('ability', host)]
    if (pin?.host === host) tx.set('pin', path, undefined)
    if (ability) tx.set('ability', host, { ...ability, data: ability.data.filter((one) => one !== path) })
    note(tx, request, path, `deletes the data of ${instanceOf(path)} on ${host}`)
    return { path, from: host }
  })
}

/** Resolves a short name among the folders that the client may change, or else among those that it may read. */
function foldersNamed(all: readonly Folder[], name: string, rights: Rights): [Folder, ...Folder[]] {
  if (name.includes('/')) rights.require('deploy', name)
  const named = all.filter(({ path }) => path === name || instanceOf(path) === name)
  const own = named.filter(({ path }) => rights.may('deploy', path))
  const [first, ...others] = own.length > 0 ? own : named.filter(({ path }) => rights.may('read', path))
  if (!first) throw new KeeperError('E_NOT_FOUND', `${name} has no data folder: \`keeper data list\` shows all`)
  const other = others.find(({ path }) => path !== first.path)
  if (other) throw invalidArgument(`${name} is ambiguous: say ${first.path} or ${other.path}`)
  return [first, ...others]
}

function folderToDelete(fleet: Fleet, folders: readonly [Folder, ...Folder[]], { name, host }: Request): Folder {
  const hosts = briefList(folders.map((one) => one.host))
  if (host === '' && folders.length > 1) throw invalidArgument(`${name} has data on ${hosts}: name one with --host`)
  const folder = folders.find((one) => host === '' || one.host === host)
  if (!folder) throw new KeeperError('E_NOT_FOUND', `${name} has no data folder on ${host}, only on ${hosts}`)
  const { placement } = instanceAt(fleet, folder.path) ?? {}
  // A placed instance with data needs its folder, unless it is pinned to another host and has left this one.
  if (placement?.program.data && (folder.state !== 'left' || placement.host === folder.host))
    throw conflict(
      `${name} uses its data on ${folder.host}: lower the count of its role, remove the role, or keeper data move ${name} first`,
    )
  if ((fleet.hosts.get(folder.host)?.state ?? 'up') === 'up') return folder
  const message = `the agent of ${folder.host} does not answer: start it, or keeper host remove ${folder.host}`
  throw new KeeperError('E_HOST_SILENT', message)
}

function move(tx: Tx, fleet: Fleet, path: string, request: Request): ChangeDataResponse {
  const instance = instanceOf(path)
  const { empty, dryRun } = request
  if (request.host === '' && !empty)
    throw invalidArgument('give --to HOST for a folder that you have copied there, or --empty')
  const [before, placement] = [tx.get('pin', path), tx.get('placement', path)]
  const folderHosts = hostsWithFolder(fleet, path)
  const host = request.host || emptyHostFor(fleet, path, folderHosts)
  if (!fleet.hosts.has(host))
    throw new KeeperError('E_NOT_FOUND', `there is no host ${host}: \`keeper host list\` shows them`)
  if (isBarred(fleet, host, roleOf(path))) throw conflict(`the access file keeps ${roleOf(path)} off ${host}`)
  if (empty && folderHosts.includes(host))
    throw conflict(
      `${host} has a data folder of ${instance}: use it without --empty, or keeper data remove ${instance} --host ${host}`,
    )
  if (!empty && !folderHosts.includes(host))
    throw conflict(
      `${host} has no data folder of ${instance}: copy data/${path.replaceAll('/', ',')} into the --data-dir of its agent, or give --empty`,
    )
  const role = fleet.roles.get(roleOf(path))
  const blocker = role && whyHostRefuses(fleet, role, host)
  if (blocker) throw conflict(`${host} ${blocker}`)
  const refusal = role && new HostChecks(fleet).refusal(host, role.name, role.releaseFor(instance).program)
  if (refusal) throw conflict(`${host} cannot run ${instance}: ${refusal}`)
  if (!dryRun) {
    tx.set('pin', path, { v: 1, host, ...(!empty && { isMade: true }) })
    // Restart the instance, because its agent may be in a long backoff over the missing old folder.
    if (empty && placement?.host === host && !placement.job)
      tx.set('placement', path, { ...placement, restart: `empty data folder by ${request.author}` })
    note(tx, request, path, `moves ${instance} to ${empty ? 'an empty' : 'the'} data folder on ${host}`)
  }
  const hasRefused = placement?.host !== host && fleet.refusedConfigOf?.(path) !== undefined
  return { path, from: before?.host ?? '', to: host, hasRefused }
}

/** The host that the scheduler would choose among the hosts without a folder of the instance. */
function emptyHostFor(fleet: Fleet, path: string, folderHosts: readonly string[]): string {
  const [role, instance] = [fleet.roles.get(roleOf(path)), instanceAt(fleet, path)]
  if (!role || !instance)
    throw conflict(`no role has the name ${instanceOf(path)}: keeper data remove ${instanceOf(path)}`)
  const checks = new HostChecks(fleet)
  const release = role.releaseFor(instanceOf(path))
  const among = (host: string): boolean => !folderHosts.includes(host)
  const chooser = new HostChooser(fleet, role, loadsOf(fleet), checks)
  const choice = chooser.choose({ instance, release, among, skipsPreflight: true })
  if ('why' in choice) throw conflict(`${instanceOf(path)} cannot move: ${choice.why}`)
  return choice.host
}

function note(tx: Tx, { author, reason, action }: Request, path: string, text: string): void {
  const about = { names: [instanceOf(path)], about: roleOf(path), ...(reason && { reason }) }
  tx.note({ kind: 'host', code: `data-${action}`, text: `${author} ${text}`, author, ...about })
}
