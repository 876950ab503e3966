/** The instances that the rendered files of one program list. Agents and `keeper exec` share it. */

import { setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import type { Instance, Omission, ProgramLink, ProgramRole } from '@keeper/sdk'
import type { Purpose } from '../files/file-rules.js'
import { limits } from '../limits.js'
import type { FilledList, Lists } from '../protocol.js'
import { Omissions } from './omissions.js'

export interface ListsOptions {
  readonly link: ProgramLink
  tell(line: string): void
  /** False while no process runs. The lists then delay no drain. */
  isRunning(): boolean
}

/** `taken`: the program runs these configs, and only the instances have changed. `new`: the program may still refuse the configs. */
type Configs = 'taken' | 'new'

/** Follows the roles that the files list, and tells the keepers which instances the program may still call. */
export class InstanceLists {
  readonly #options: ListsOptions
  readonly #changed: () => void
  readonly #closed = new AbortController()
  readonly #roles = new Map<string, ListedRole>()
  /** The warnings about omitted instances, for the last files and for those being rendered. Each is printed once. */
  #warnings = { before: new Set<string>(), now: new Set<string>() }
  /** The lists of the last delivery. */
  #filled: readonly FilledList[] = []
  #configs: Configs = 'new'

  constructor(options: ListsOptions, changed: () => void) {
    this.#options = options
    this.#changed = changed
  }

  get isFollowing(): boolean {
    return [...this.#roles.values()].some(({ isListed }) => isListed)
  }

  /**
   * Renders all files of the program by `work`. Rejects with E_REJECTED if a running program would lose the instances of
   * one role for a new role that has none, because a misspelled name would be an outage.
   */
  async render<Result>(purpose: Purpose, work: (lists: Lists) => Promise<Result>): Promise<Result> {
    const asked = new Set<string>()
    const filled: FilledList[] = []
    if (purpose === 'delivery') this.#filled = filled
    const result = await work({
      of: (name) => this.#take(name, asked),
      leftOut: (list) => {
        filled.push(list)
        for (const warning of list.warnings) this.#leftOut(warning)
      },
    }).finally(() => {
      // A rollout of the listed role must not wait for the reload. If no instance fits, the rendering even fails.
      if (this.#configs === 'taken' && this.#filled === filled) this.#report(new Set(filled.map(({ role }) => role)))
    })
    const roles = [...this.#roles]
    const [empty] = roles.find(([name, role]) => asked.has(name) && !role.isLive && role.isEmpty) ?? []
    const [lost] = roles.find(([name, role]) => !asked.has(name) && role.isLive && !role.isEmpty) ?? []
    if (empty === undefined || lost === undefined || !this.#options.isRunning()) return result
    const reason = `${empty} would replace ${lost} in the file, but has no active instance: correct its name, or start it first`
    throw Object.assign(new Error(reason), { code: 'E_REJECTED' })
  }

  async #take(name: string, asked: Set<string>): Promise<readonly Instance[]> {
    asked.add(name)
    const source = await this.#options.link.follow(name)
    // The file of a running program may be newer than the saved list, so it stays until a keeper answers.
    while (!source.isReceived() && this.#options.isRunning())
      await sleep(limits.pollMs, undefined, { signal: this.#closed.signal })
    const role = this.#roles.get(name) ?? new ListedRole(source, this.#changed, this.#options.isRunning)
    this.#roles.set(name, role)
    return role.take()
  }

  #report(roles: Iterable<string>): void {
    for (const name of roles) this.#roles.get(name)?.report(this.#filled.filter(({ role }) => role === name))
  }

  #leftOut(why: string): void {
    const { before, now } = this.#warnings
    if (!before.has(why) && !now.has(why)) this.#options.tell(why)
    now.add(why)
  }

  /** Rejects the renderings that wait for a keeper. */
  close(): void {
    this.#closed.abort()
  }

  /** Call it before the files are rendered. */
  begin(configs: Configs): void {
    this.#configs = configs
    this.#filled = []
    this.#warnings = { before: this.#warnings.now, now: new Set() }
    for (const role of this.#roles.values()) role.begin()
  }

  /** Call it when the program runs the files that were rendered since `begin`. Instances that they do not list may then drain. */
  commit(): void {
    for (const role of this.#roles.values()) role.commit()
    this.#report(this.#roles.keys())
  }
}

const namesOf = (instances: readonly Instance[]): Set<string> => new Set(instances.map(({ name }) => name))

class ListedRole {
  /** True while the role is followed: from the first rendering that asks for it, until files without it run. */
  isListed = false
  /** True if the files that the program runs list the role. */
  isLive = false
  readonly #source: ProgramRole
  readonly #changed: () => void
  readonly #isRunning: () => boolean
  #instances: readonly Instance[]
  /** The names that the program may have. */
  #inUse = new Set<string>()
  /** The names that the files since `begin` may have. */
  #recent = new Set<string>()
  #isTaken = false
  readonly #omissions = new Omissions()
  /** The instances of the last rendering that have not left since. */
  #stayed = new Set<string>()
  #omitted: readonly Omission[] = []

  constructor(source: ProgramRole, changed: () => void, isRunning: () => boolean) {
    this.#source = source
    this.#isRunning = isRunning
    this.#changed = changed
    this.#instances = source.pickable()
    source.onChange(() => this.#refresh())
  }

  get isEmpty(): boolean {
    return this.#instances.length === 0
  }

  take(): readonly Instance[] {
    this.#isTaken = true
    this.#stayed = namesOf(this.#instances)
    if (!this.isListed) {
      this.isListed = true
      this.#recent = namesOf(this.#instances)
      // An adopted program may have any instance in its file, also one that drains.
      this.#use(namesOf(this.#isRunning() ? this.#source.all() : this.#instances))
    }
    return this.#instances
  }

  begin(): void {
    this.#isTaken = false
    this.#recent = namesOf(this.#instances)
  }

  commit(): void {
    this.isListed = this.#isTaken
    this.isLive = this.#isTaken
    this.#use(new Set(this.isListed ? this.#recent : []))
  }

  /** Tells the keepers which instances these lists leave out. */
  report(lists: readonly FilledList[]): void {
    this.#omit(this.#omissions.of(lists))
  }

  #omit(rendered: readonly Omission[]): void {
    const omissions = rendered.filter(({ instance }) => this.#stayed.has(instance))
    if (isDeepStrictEqual(omissions, this.#omitted)) return
    this.#omitted = omissions
    this.#source.omit?.(omissions)
  }

  #refresh(): void {
    const before = this.#instances
    this.#instances = this.#source.pickable()
    if (!this.isListed || isDeepStrictEqual(before, this.#instances)) return
    // The successor of an instance has its name, and must not inherit its fault.
    this.#stayed = namesOf(this.#instances.filter(({ name }) => this.#stayed.has(name)))
    this.#omit(this.#omitted)
    for (const { name } of this.#instances) this.#recent.add(name)
    this.#use(this.#isRunning() ? new Set([...this.#inUse, ...this.#recent]) : namesOf(this.#instances))
    this.#changed()
  }

  #use(names: Set<string>): void {
    if (isDeepStrictEqual(names, this.#inUse)) return
    this.#inUse = names
    this.#source.use([...names])
  }
}
