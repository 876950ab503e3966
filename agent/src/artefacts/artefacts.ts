import { createHash, randomUUID } from 'node:crypto'
import { existsSync, lstatSync, readlinkSync } from 'node:fs'
import { chmod, chown, lstat, mkdir, readdir, rename, rm, stat, utimes } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { reasonOf } from '../errors.js'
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

export function nameOf(artefact: Artefact, ...more: unknown[]): string {
  const hash = createHash('sha256').update([artefact.from, String(artefact.sha256), ...more].join('\n'))
  const readable = fileNameOf(artefact).replace(/[^\w.-]/g, '_')
  return `${readable.slice(0, 80)}-${hash.digest('hex').slice(0, 16)}`
}

/** Returns extra input for a copy's name, so that roles with different allowed folders share no local artefact. */
const reachOf = (
  { from }: Artefact,
  { folders, closed = [] }: { folders: readonly string[]; closed?: readonly string[] },
): string[] => (closed.length === 0 || isUrl(from) ? [] : [JSON.stringify([folders[0], closed])])

/** The name of one user's copy. */
export function ownNameOf(artefact: WantedArtefact, { uid }: User, reach: readonly string[] = []): string {
  const version = artefact.version === undefined ? [] : [`version ${artefact.version}`]
  return `${nameOf(artefact, artefact.login, artefact.staysFile === true, ...reach, ...version)}.${uid}`
}

/** The allowed folders of the artefact's role, as input for a copy's name. */
export const reachOfRole = (allowed: AllowList, artefact: WantedArtefact): string[] =>
  reachOf(artefact, shareOf(offerOf(allowed), artefact.role ?? ''))

/** Resolves the name of a copy. The migration may have made that name a link to another copy. */
function targetOf(folder: string, name: string): string {
  const path = join(folder, name)
  return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() ? readlinkSync(path) : name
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
    const user = allowedUser(allowed, named)
    await this.#pruning
    const name = ownNameOf(artefact, user, reachOf(artefact, allowed))
    const own = join(this.#folder, name)
    if (existsSync(own)) return join(this.#folder, targetOf(this.#folder, name))
    let fetching = this.#fetching.get(name)
    if (!fetching) {
      const listeners = new Set<OnProgress>()
      const done = this.#install(artefact, user, allowed, own, listeners).finally(() => this.#fetching.delete(name))
      fetching = { done, listeners }
      this.#fetching.set(name, fetching)
    }
    if (onProgress) fetching.listeners.add(onProgress)
    await fetching.done
    return own
  }

  /**
   * Removes the artefacts that are not in `used`, except the most recently used ones and the `running` folders, in which
   * processes run. Never rejects.
   */
  prune(used: readonly WantedArtefact[], running: readonly string[] = []): Promise<void> {
    const names = used.flatMap((one) => {
      // A copy's name depends on the role's folders. It is kept under its name both with and without them.
      const reach = reachOfRole(this.#allowed, one)
      return possibleUsers(this.#allowed, one).flatMap((user) => [ownNameOf(one, user), ownNameOf(one, user, reach)])
    })
    this.#pruning = this.#pruning
      .then(() => this.#prune([...names, ...running.map((path) => basename(path))]))
      .catch(() => {})
    return this.#pruning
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

export async function giveTo(user: User, folder: string): Promise<void> {
  await chmod(folder, idsOf(user) ? 0o500 : 0o700)
  await chown(folder, user.uid, -1)
}

export const possibleUsers = ({ users }: AllowList, { user }: WantedArtefact): User[] =>
  users.filter(({ name }) => user === undefined || name === user)
