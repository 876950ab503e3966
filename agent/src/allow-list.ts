import { execFile } from 'node:child_process'
import { realpath, stat } from 'node:fs/promises'
import { userInfo } from 'node:os'
import { join, relative } from 'node:path'
import { promisify } from 'node:util'
import { AgentError } from './errors.js'

export interface User {
  readonly name: string
  readonly uid: number
  readonly gid: number
  readonly home: string
}

/** What the owner of a host permits, whatever the keepers ask for. */
export interface AllowList {
  readonly users: readonly User[]
  /** Of roles without `deploy.user`: the user that is or was the only one. */
  readonly defaultUser?: string
  /** Without symbolic links. The first is the working folder of programs without an artefact. */
  readonly folders: readonly [string, ...string[]]
}

const wrong = (message: string): AgentError => new AgentError('E_INVALID_ARGUMENT', message)

/** Without `users` an agent that is not root allows its own user. Rejects E_INVALID_ARGUMENT. */
export async function readAllowList(users: readonly string[], folders: readonly string[]): Promise<AllowList> {
  const own = userInfo()
  if (users.length === 0 && own.uid === 0)
    throw wrong('--allow-user is missing: name the user that programs run as. Root must be allowed by name')
  const [first, ...others] = await Promise.all(folders.map(realFolder))
  if (first === undefined) throw wrong('--allow-dir is missing: name the folder of programs and artefacts')
  const found = await Promise.all((users.length > 0 ? users : [own.username]).map(lookUp))
  const other = own.uid !== 0 && found.find(({ uid }) => uid !== own.uid)
  if (other)
    throw wrong(`--allow-user ${other.name}: only an agent that runs as root can start programs as another user`)
  return { users: found, folders: [first, ...others] }
}

async function realFolder(folder: string): Promise<string> {
  if (!(await stat(folder).catch(() => undefined))?.isDirectory()) throw wrong(`--allow-dir ${folder}: no such folder`)
  return realpath(folder)
}

async function lookUp(name: string): Promise<User> {
  const own = userInfo()
  if (name === own.username) return { name, uid: own.uid, gid: own.gid, home: own.homedir }
  const { stdout } = await promisify(execFile)('getent', ['passwd', '--', name]).catch(() => ({ stdout: '' }))
  const [found, , uid, gid, , home = '/'] = stdout.split(':')
  if (found !== name) throw wrong(`--allow-user ${name}: this host has no such user`)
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

/** The path of what is open, which no rename and no link can change. */
export const pathOf = ({ fd }: { readonly fd: number }): string => `/proc/self/fd/${fd}`

/** Is `path` this folder, or in it? Both are absolute, and without links. */
export const isBelow = (folder: string, path: string): boolean => folder === '/' || `${path}/`.startsWith(`${folder}/`)

/** The folders that an agent makes in its data folder. */
const agentFolders = ['processes', 'artefacts', 'private', 'data']

/** Why no role may name this path, which is without links. The data folder counts even below an allowed folder. */
export function whyOutOfReach(folders: readonly string[], dataDir: string, path: string): string | undefined {
  const above = folders.filter((folder) => isBelow(folder, path))
  const isAgents =
    agentFolders.some((name) => isBelow(join(dataDir, name), path)) ||
    (isBelow(dataDir, path) && !above.some((folder) => isBelow(dataDir, folder)))
  if (above.length === 0) return 'is not below an --allow-dir of this agent'
  return isAgents ? "is in the agent's --data-dir, where a role reaches only its own files" : undefined
}

/** The path by which a program in `cwd` reaches `path`. It needs no right to the folders above its own. */
export const pathFrom = (cwd: string, path: string): string => (isBelow(cwd, path) ? `./${relative(cwd, path)}` : path)
