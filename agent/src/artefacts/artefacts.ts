import { createHash, randomUUID } from 'node:crypto'
import { existsSync, lstatSync, readlinkSync } from 'node:fs'
import { chmod, chown, lstat, mkdir, readdir, rename, rm, stat, symlink, utimes } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { reasonOf } from '../errors.js'
import { formatOf } from '../install/formats.js'
import { limits } from '../limits.js'
import { type AllowList, allowedFor, allowedUser, offerOf, type User } from '../permissions/allow-list.js'
import { idsOf, removeTree } from '../permissions/as-user.js'
import { shareOf } from '../permissions/bindings.js'
import type { Artefact, WantedArtefact } from '../protocol.js'
import { Mask } from '../secrets/mask.js'
import { runInstaller } from './installer.js'
import { fileNameOf, isUrl } from './wanted.js'

/** Asks the keepers for the login of an artefact, with its secrets. Rejects with a reason for people. */
export type AskLogin = (artefact: Artefact) => Promise<string>

type OnProgress = (text: string) => void

function nameOf(artefact: Artefact, ...more: unknown[]): string {
  const hash = createHash('sha256').update([artefact.from, String(artefact.sha256), ...more].join('\n'))
  const readable = fileNameOf(artefact).replace(/[^\w.-]/g, '_')
  return `${readable.slice(0, 80)}-${hash.digest('hex').slice(0, 16)}`
}

/** Returns the folder name that agents up to 0.2.0 used. They made one copy of an artefact for all users. */
const sharedNameOf = (artefact: Artefact): string => nameOf(artefact)
const isSharedName = (name: string): boolean => /-[0-9a-f]{16}$/.test(name)

/** Returns extra input for a copy's name, so that roles with different allowed folders share no local artefact. */
const reachOf = (
  { from }: Artefact,
  { folders, closed = [] }: { folders: readonly string[]; closed?: readonly string[] },
): string[] => (closed.length === 0 || isUrl(from) ? [] : [JSON.stringify([folders[0], closed])])

/** The name of one user's copy. The `.uid` suffix tells it from a shared copy. */
function ownNameOf(artefact: WantedArtefact, { uid }: User, reach: readonly string[] = []): string {
  const version = artefact.version === undefined ? [] : [`version ${artefact.version}`]
  return `${nameOf(artefact, artefact.login, artefact.staysFile === true, ...reach, ...version)}.${uid}`
}

/** The allowed folders of the artefact's role, as input for a copy's name. */
const reachOfRole = (allowed: AllowList, artefact: WantedArtefact): string[] =>
  reachOf(artefact, shareOf(offerOf(allowed), artefact.role ?? ''))

/** The name of the copy that `name` stands for. That is another one if `claimCopies` has made it a link. */
function targetOf(folder: string, name: string): string {
  const path = join(folder, name)
  return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() ? readlinkSync(path) : name
}

/** An older agent's shared copy is reused if this user owns it, or if all users may enter it. */
function mayUseShared(shared: string, user: User, reach: readonly string[]): boolean {
  const found = reach.length === 0 ? lstatSync(shared, { throwIfNoEntry: false }) : undefined
  return found !== undefined && (found.uid === user.uid || (found.mode & 0o001) !== 0)
}

/**
 * The artefact cache of a host: one folder for each artefact, version and user. A folder appears atomically, after its
 * checksum was verified. The user owns the folder, and its mode keeps other users out. The agent owns the files in it.
 */
export class Artefacts {
  readonly #folder: string
  readonly #allowed: AllowList
  readonly #askLogin: AskLogin
  readonly #fetching = new Map<string, { readonly done: Promise<void>; readonly listeners: Set<OnProgress> }>()
  #pruning: Promise<void> = Promise.resolve()

  /** `folder` lies in the agent's data folder. */
  constructor(folder: string, allowed: AllowList, askLogin: AskLogin) {
    this.#folder = folder
    this.#allowed = allowed
    this.#askLogin = askLogin
  }

  /** Resolves with the folder of the artefact for its user. Rejects with a reason for people. */
  async fetch(artefact: WantedArtefact, onProgress?: OnProgress): Promise<string> {
    const { role, user: named } = artefact
    const program = { artefact, ...(named !== undefined && { user: named }) }
    const allowed = role === undefined ? this.#allowed : allowedFor(this.#allowed, role, program)
    const [first, ...others] = usersOf(allowed, artefact)
    // The next user is tried only if the fetch for the previous one fails.
    return others.reduce(
      (before, user) => before.catch(() => this.#fetch(artefact, user, allowed, onProgress)),
      this.#fetch(artefact, first, allowed, onProgress),
    )
  }

  /**
   * Removes the artefacts that are not in `used`, except the most recently used ones and the `running` folders, in which
   * processes run. Never rejects.
   */
  prune(used: readonly WantedArtefact[], running: readonly string[] = []): Promise<void> {
    const names = used.flatMap((one) => {
      // A copy's name depends on the role's folders. It is kept under its name both with and without them.
      const reach = reachOfRole(this.#allowed, one)
      const own = possibleUsers(this.#allowed, one).flatMap((user) => [
        ownNameOf(one, user),
        ownNameOf(one, user, reach),
      ])
      return [sharedNameOf(one), ...own]
    })
    this.#pruning = this.#pruning
      .then(() => this.#prune([...names, ...running.map((path) => basename(path))]))
      .catch(() => {})
    return this.#pruning
  }

  async #fetch(
    artefact: WantedArtefact,
    user: User,
    allowed: AllowList,
    onProgress: OnProgress | undefined,
  ): Promise<string> {
    await this.#pruning
    const reach = reachOf(artefact, allowed)
    const name = ownNameOf(artefact, user, reach)
    const [own, shared] = [join(this.#folder, name), join(this.#folder, sharedNameOf(artefact))]
    if (existsSync(own)) return join(this.#folder, targetOf(this.#folder, name))
    const hasShared = artefact.version === undefined && mayUseShared(shared, user, reach)
    if (hasShared && !isPacked(shared, artefact)) return shared
    let fetching = this.#fetching.get(name)
    if (!fetching) {
      const listeners = new Set<OnProgress>()
      const done = this.#install(artefact, user, allowed, own, listeners).finally(() => this.#fetching.delete(name))
      fetching = { done, listeners }
      this.#fetching.set(name, fetching)
    }
    if (onProgress) fetching.listeners.add(onProgress)
    return fetching.done.then(
      () => own,
      // If the install fails, the older agent's copy is used, although it is still packed.
      (error: unknown) => (hasShared ? shared : Promise.reject(error)),
    )
  }

  async #prune(names: readonly string[]): Promise<void> {
    const used = new Set(names.flatMap((name) => [name, targetOf(this.#folder, name)]))
    const links: string[] = []
    const spare: { path: string; usedMs: number }[] = []
    for (const name of await readdir(this.#folder)) {
      const path = join(this.#folder, name)
      if ([...this.#fetching.keys()].some((one) => name.startsWith(one))) continue
      // A folder's mtime records its last use. `.part` marks an unfinished install or removal.
      if ((await lstat(path)).isSymbolicLink()) links.push(path)
      else if (used.has(name)) await utimes(path, new Date(), new Date())
      else if (name.endsWith('.part')) await removeTree(path)
      else spare.push({ path, usedMs: (await stat(path)).mtimeMs })
    }
    for (const { path } of spare.sort((a, b) => b.usedMs - a.usedMs).slice(limits.spareArtefacts)) {
      await rename(path, `${path}.part`)
      await removeTree(`${path}.part`)
    }
    for (const link of links) if (!existsSync(link)) await rm(link)
  }

  async #install(
    artefact: WantedArtefact,
    user: User,
    allowed: AllowList,
    to: string,
    listeners: Set<OnProgress>,
  ): Promise<void> {
    // The installer of an agent that was killed may still be writing into its own folder.
    const work = `${to}.${randomUUID().slice(0, 8)}.part`
    // A server may quote the login in its response, so messages are masked.
    let mask = new Mask([])
    const named = (text: string): string => `artefact ${fileNameOf(artefact)}: ${mask.text(text)}`
    try {
      await mkdir(this.#folder, { recursive: true, mode: 0o711 })
      const login = artefact.login === undefined ? undefined : await this.#askLogin(artefact)
      if (login) mask = new Mask([login, login.slice(login.indexOf(':') + 1)])
      const place = { folders: allowed.folders, closed: allowed.closed ?? [], dataDir: dirname(this.#folder), work }
      const job = { artefact, user, login, stallMs: limits.stallMs, ...place }
      const { folder, isPublic } = await runInstaller(job, (text) => {
        for (const listener of listeners) listener(named(text))
      })
      // A public artefact of root stays readable by all, because a daemon such as nginx drops to another user.
      if (!(isPublic && user.uid === 0)) await giveTo(user, folder)
      // Only a link whose copy is gone can be in the way.
      await rm(to, { force: true })
      await rename(folder, to)
    } catch (cause) {
      throw new Error(named(reasonOf(cause)), { cause })
    } finally {
      await removeTree(work)
    }
  }
}

async function giveTo(user: User, folder: string): Promise<void> {
  await chmod(folder, idsOf(user) ? 0o500 : 0o700)
  await chown(folder, user.uid, -1)
}

/**
 * The users to fetch for. A prefetch without `staysFile` comes from keepers up to 0.2.0. They name no user, so each
 * allowed user is tried.
 */
const usersOf = (allowed: AllowList, { user, staysFile }: WantedArtefact): [User, ...User[]] =>
  staysFile === undefined ? (allowed.users as [User, ...User[]]) : [allowedUser(allowed, user)]

const possibleUsers = ({ users }: AllowList, { user }: WantedArtefact): User[] =>
  users.filter(({ name }) => user === undefined || name === user)

/** Whether a shared copy is still an archive, because an older agent recognised archives by their name only. */
function isPacked(shared: string, artefact: WantedArtefact): boolean {
  const file = join(shared, fileNameOf(artefact))
  return !artefact.staysFile && lstatSync(file, { throwIfNoEntry: false })?.isFile() === true && !!formatOf(file)
}

/**
 * Gives the copies of an older agent, which have no version, to the versions that ran in them. Their source may have
 * changed or be gone. A link does it, because a process that runs in a copy knows its path.
 */
export async function claimCopies(folder: string, allowed: AllowList, ran: readonly WantedArtefact[]): Promise<void> {
  for (const artefact of ran)
    for (const user of possibleUsers(allowed, artefact)) {
      const reach = reachOfRole(allowed, artefact)
      const link = join(folder, ownNameOf(artefact, user, reach))
      const own = ownNameOf({ ...artefact, version: undefined }, user, reach)
      const shared = sharedNameOf(artefact)
      if (lstatSync(link, { throwIfNoEntry: false })) continue
      if (existsSync(join(folder, own))) await symlink(own, link)
      else if (mayUseShared(join(folder, shared), user, reach)) await symlink(shared, link)
    }
}

/**
 * Restricts the copies that an older agent left readable by all users. A copy goes to the user whose processes use it,
 * because they may run in it and its source may be gone. A copy that root or several users use stays open until pruned.
 */
export async function closeSharedCopies(
  folder: string,
  allowed: AllowList,
  used: readonly WantedArtefact[],
): Promise<void> {
  for (const name of (await readdir(folder)).filter(isSharedName)) {
    const path = join(folder, name)
    if (((await stat(path)).mode & 0o001) === 0) continue
    const users = used.flatMap((one) => (sharedNameOf(one) === name ? possibleUsers(allowed, one) : []))
    // An unused copy goes to the only allowed user, unless that is root. Otherwise only the agent may enter it.
    const [owner, other] = new Set(users.length > 0 ? users : allowed.users)
    if (owner && !other && owner.uid !== 0) await giveTo(owner, path)
    else if (users.length === 0) await chmod(path, 0o700)
  }
}
