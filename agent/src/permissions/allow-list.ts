import { execFile } from 'node:child_process'
import { readFile, realpath, stat } from 'node:fs/promises'
import { userInfo } from 'node:os'
import { join, relative } from 'node:path'
import { promisify } from 'node:util'
import { AgentError, codeOf } from '../errors.js'
import type { Binding, Program } from '../protocol.js'
import type { Offer } from './bindings.js'
import { bindingFault, CLOSED, isBelow, isClosed, shareOf } from './bindings.js'

export interface User {
  readonly name: string
  readonly uid: number
  readonly gid: number
  readonly home: string
}

/** The users and folders that the host's owner permits for programs. The keepers cannot override them. */
export interface AllowList {
  readonly users: readonly User[]
  /** The user for roles without `deploy.user`: the one that is, or was, the only allowed user. */
  readonly defaultUser?: string
  /** Real paths. The first is the working folder of programs without an artefact. */
  readonly folders: readonly [string, ...string[]]
  /** The users and folders that are reserved for certain roles. */
  readonly bindings?: readonly Binding[]
  /** Set by `allowedFor`: the folders that are reserved for other roles. */
  readonly closed?: readonly string[]
}

const invalidArgument = (message: string): AgentError => new AgentError('E_INVALID_ARGUMENT', message)

/**
 * Resolves `--allow-user` and `--allow-dir`. A non-root agent defaults to its own user.
 * Rejects with E_INVALID_ARGUMENT.
 */
export async function readAllowList(users: readonly string[], folders: readonly string[]): Promise<AllowList> {
  const own = userInfo()
  if (users.length === 0 && own.uid === 0)
    throw invalidArgument('--allow-user is missing: name the user that programs run as. Root must be allowed by name')
  const dirs = await Promise.all(folders.map(readFolder))
  const named = users.map((value) => readBinding('user', value))
  const [first, ...others] = dirs.map(({ name }) => name)
  if (first === undefined) throw invalidArgument('--allow-dir is missing: name the folder of programs and artefacts')
  const found = await Promise.all((users.length > 0 ? named.map(({ name }) => name) : [own.username]).map(lookUp))
  const other = own.uid !== 0 && found.find(({ uid }) => uid !== own.uid)
  if (other)
    throw invalidArgument(
      `--allow-user ${other.name}: only an agent that runs as root can start programs as another user`,
    )
  return { users: found, folders: [first, ...others], bindings: joinBindings([...named, ...dirs]) }
}

const options = { user: '--allow-user', folder: '--allow-dir' } as const

/** Parses `NAME` or `NAME=ROLES`. Without roles it is open to all roles. */
function readBinding(kind: Binding['kind'], value: string): Binding {
  const at = value.lastIndexOf('=')
  if (at < 0) return { kind, name: value, roles: [] }
  const roles = value.slice(at + 1).split(',')
  // Each entry is `cluster/role`, or `cluster/` for all roles of that cluster.
  if (!roles.every((role) => /^[^/\s*]+\/[^/\s*]*$/.test(role)))
    throw invalidArgument(
      `${options[kind]} ${value}: ${kind === 'folder' ? 'no such folder; ' : ''}after "=" come roles, as in billing/ or push/room,push/gate`,
    )
  return { kind, name: value.slice(0, at), roles }
}

const isFolder = async (path: string): Promise<boolean> =>
  (await stat(path).catch(() => undefined))?.isDirectory() === true

/** Parses an `--allow-dir`. An existing folder wins, because its name may contain `=`. */
async function readFolder(value: string): Promise<Binding> {
  const binding: Binding = (await isFolder(value))
    ? { kind: 'folder', name: value, roles: [] }
    : readBinding('folder', value)
  if (!(await isFolder(binding.name))) throw invalidArgument(`--allow-dir ${binding.name}: no such folder`)
  return { ...binding, name: await realpath(binding.name) }
}

/** Merges repeated options into one binding for each user and folder that is reserved for roles. */
function joinBindings(all: readonly Binding[]): Binding[] {
  return all.flatMap((one) => {
    const same = all.filter(({ kind, name }) => kind === one.kind && name === one.name)
    if (one.roles.length > 0 && same.some(({ roles }) => roles.length === 0))
      throw invalidArgument(
        `${options[one.kind]} ${one.name} is given for all roles and for ${one.roles.join()}: remove one`,
      )
    // Only the first option for a name yields a binding. A name that is open to all roles needs none.
    return same[0] === one && one.roles.length > 0 ? [{ ...one, roles: same.flatMap(({ roles }) => roles) }] : []
  })
}

/** The allow list in the form that the agent reports to the keepers. */
export const offerOf = ({ users, defaultUser, folders, bindings }: AllowList): Offer => ({
  users: [...new Set(users.map(({ name }) => name))],
  defaultUser,
  folders,
  ...(bindings?.length ? { bindings } : {}),
})

/** Narrows the allow list to one role. Throws if that leaves no user or no folder, or refuses the role's program. */
export function allowedFor(allowed: AllowList, role: string, program: Partial<Program> = {}): AllowList {
  if (!allowed.bindings?.length) return allowed
  const fault = bindingFault(offerOf(allowed), role, program)
  if (fault) throw new Error(fault)
  const { users, defaultUser, folders, closed } = shareOf(offerOf(allowed), role)
  return {
    users: allowed.users.filter(({ name }) => users.includes(name)),
    ...(defaultUser !== undefined && { defaultUser }),
    folders: folders as AllowList['folders'],
    closed,
  }
}

/** Returns lines in the format of /etc/passwd. BusyBox has no `getent`, and that of musl takes `--` for a name. */
async function usersLike(name: string): Promise<string> {
  if (name.startsWith('-')) return ''
  return promisify(execFile)('getent', ['passwd', name]).then(
    ({ stdout }) => stdout,
    (error: unknown) => (codeOf(error) === 'ENOENT' ? readFile('/etc/passwd', 'utf8').catch(() => '') : ''),
  )
}

async function lookUp(name: string): Promise<User> {
  const own = userInfo()
  if (name === own.username) return { name, uid: own.uid, gid: own.gid, home: own.homedir }
  const line = (await usersLike(name)).split('\n').find((one) => one.startsWith(`${name}:`)) ?? ''
  const [found, , uid, gid, , home = '/'] = line.split(':')
  if (!line || found !== name) throw invalidArgument(`--allow-user ${name}: this host has no such user`)
  return { name, uid: Number(uid), gid: Number(gid), home }
}

/** The user that a program runs as. Throws for one that is not allowed. */
export function allowedUser({ users, defaultUser }: AllowList, wanted = defaultUser): User {
  const names = users.map(({ name }) => name).join(', ')
  if (wanted === undefined && users.length > 1) throw new Error(`deploy.user is missing: this agent allows ${names}`)
  const user = users.find(({ name }) => wanted === undefined || name === wanted)
  if (!user) throw new Error(`user ${wanted} is not allowed: this agent has --allow-user ${names}`)
  return user
}

/** A path to an open descriptor. No rename or symbolic link can redirect it. */
export const pathOf = ({ fd }: { readonly fd: number }): string => `/proc/self/fd/${fd}`

const agentFolders = ['processes', 'artefacts', 'private', 'data', 'checked-endpoints']

/**
 * Returns why a role may not use this real path, if so. The agent's data folder is off limits even below an allowed
 * folder. Only an allowed folder inside it opens a part of it, and never the agent's own subfolders.
 */
export function whyOutOfReach(
  { folders, closed = [] }: Pick<AllowList, 'folders' | 'closed'>,
  dataDir: string,
  path: string,
): string | undefined {
  if (isClosed({ folders, closed }, path)) return CLOSED
  const above = folders.filter((folder) => isBelow(folder, path))
  const isAgents =
    agentFolders.some((name) => isBelow(join(dataDir, name), path)) ||
    (isBelow(dataDir, path) && !above.some((folder) => isBelow(dataDir, folder)))
  if (above.length === 0) return 'is not below an --allow-dir of this agent'
  return isAgents ? "is in the agent's --data-dir, where a role reaches only its own files" : undefined
}

/** `path` relative to `cwd` if it is below it. A program then needs no permission on the folders above `cwd`. */
export const pathFrom = (cwd: string, path: string): string => (isBelow(cwd, path) ? `./${relative(cwd, path)}` : path)
