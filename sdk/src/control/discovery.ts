import type { ClientFrame, Presence__Output, SparseQuestion } from '@keeper/proto/wire'
import { shown } from '../arguments.js'
import type { Caller } from '../core/calls.js'
import { KeeperClientError, messageOf } from '../errors.js'
import { limits } from '../limits.js'
import type { Logger } from '../logger.js'
import type { CancelTimer, Runtime } from '../runtime.js'
import { advertOf } from './advert.js'
import { askedPeersOf, PeerList, peersOf, type RememberedPeers } from './peer-list.js'
import type { AskedPeers, Instance, Omission, Peers, Strategy } from './types.js'

export interface DiscoveryDeps {
  readonly runtime: Runtime
  readonly log: Logger
  /** Sends on the live stream; without one the frame is dropped. */
  send(frame: ClientFrame): void
  readonly call: Caller
  /** The discovery lists from the last-good file. */
  readonly remembered: ReadonlyMap<string, RememberedPeers>
  /** Something that the last-good file keeps has changed. */
  goodChanged(): void
}

interface RoleSubscription {
  readonly list: PeerList
  readonly id: number
  /** The subscription ends with the last of these. */
  readonly users: Set<object>
  /** Each ends a user's wait for the first list, with an error or without. */
  readonly waits: Map<(error?: KeeperClientError) => void, object>
  /** `arriving`: a part of the first complete list has come. */
  state: 'asked' | 'arriving' | 'listed'
  /** As `Discover.in_use`. */
  inUse: readonly string[]
  omissions?: readonly Omission[]
}

const hasList = (followed: RoleSubscription | undefined): boolean => followed?.state === 'listed'

function endWaits({ waits }: RoleSubscription, error?: KeeperClientError): void {
  for (const end of [...waits.keys()]) end(error)
}

export class Discovery {
  readonly #deps: DiscoveryDeps
  readonly #followed = new Map<string, RoleSubscription>()
  /** The lists of earlier runs, and of subscriptions that have ended. */
  #remembered: ReadonlyMap<string, RememberedPeers>
  #ids = 0
  #live = false
  #fenced: KeeperClientError | undefined
  #cancelSave: CancelTimer | undefined

  constructor(deps: DiscoveryDeps) {
    this.#deps = deps
    this.#remembered = deps.remembered
  }

  /** The lists for the last-good file: those received in this run, then those from earlier runs. */
  get lists(): ReadonlyMap<string, RememberedPeers> {
    const received = [...this.#followed.values()].filter(hasList)
    const own = received.map(({ list }): [string, RememberedPeers] => [list.role, list.remembered])
    const earlier = [...this.#remembered].filter(([role]) => !hasList(this.#followed.get(role)))
    return new Map([...own, ...earlier].slice(0, limits.listsRememberedMax))
  }

  /** Drops the remembered lists, because they are of another keeper cluster. */
  forget(): void {
    this.#remembered = new Map()
  }

  /** Subscribes again on a new stream. */
  welcomed(): void {
    this.#live = true
    for (const followed of this.#followed.values()) this.#follow(followed)
  }

  /** Called when the stream to the keeper is lost. */
  disconnected(): void {
    this.#live = false
  }

  receive(presence: Presence__Output): void {
    const followed = this.#followed.get(presence.role)
    // A change before the first list belongs to an earlier subscription to the role.
    if (!followed || (followed.state === 'asked' && !presence.whole)) return
    if (followed.state === 'asked') followed.state = 'arriving'
    const { keptCount } = followed.list
    const shouldSave = followed.list.update(presence)
    // `more` means that further frames complete the list.
    if (presence.more) return
    // A keeper ignores names in use that are not on its list. So they are sent again when a kept instance is back on it.
    if (followed.list.keptCount < keptCount && followed.inUse.length > 0) this.#follow(followed)
    endWaits(followed)
    if (!hasList(followed)) this.#deps.goodChanged()
    else if (shouldSave) this.#saveLater()
    followed.state = 'listed'
  }

  /** Empties every list permanently after a newer process replaced this one, because the lists get no more updates. */
  fenced(error: KeeperClientError): void {
    this.#fenced = error
    for (const followed of this.#followed.values()) {
      followed.list.clear()
      endWaits(followed, error)
    }
  }

  /** Rejects a user's waits, and ends the subscriptions that only it needs. Their lists are remembered. */
  release(user: object, error: KeeperClientError): void {
    this.#remembered = this.lists
    for (const [role, { id, users, waits }] of [...this.#followed]) {
      for (const [end, waiter] of [...waits]) if (waiter === user) end(error)
      if (!users.delete(user) || users.size > 0) continue
      this.#followed.delete(role)
      if (this.#live) this.#deps.send({ discover: { id, role, cancel: true } })
    }
  }

  /** Rejects the waits for a first list, and saves a list at once if its throttled save is still pending. */
  close(error: KeeperClientError): void {
    this.#live = false
    for (const followed of this.#followed.values()) endWaits(followed, error)
    if (!this.#cancelSave) return
    this.#cancelSave()
    this.#deps.goodChanged()
  }

  /** Throttles saves, because a large role changes constantly and each save writes the whole file. */
  #saveLater(): void {
    this.#cancelSave ??= this.#deps.runtime.setTimer(limits.listsSaveEveryMs, () => {
      this.#cancelSave = undefined
      this.#deps.goodChanged()
    })
  }

  /**
   * As `Keeper.discover`. While no keeper answers, it uses the list of an earlier run, if there is one. Rejects with
   * E_BAD_NAME, E_FENCED, and E_TIMEOUT when no keeper sends the list.
   */
  async discover(user: object, role: string, strategy?: string | Strategy): Promise<Peers | AskedPeers> {
    const list = await this.list(user, role)
    if (typeof strategy !== 'string') return peersOf(list, this.#deps.runtime, strategy)
    return askedPeersOf(list, (ask) => this.#askStrategy({ role, strategy, ...ask }))
  }

  /** The list of a role, once it is known; it is kept up to date until `user` is released. */
  async list(user: object, role: string): Promise<PeerList> {
    if (typeof role !== 'string' || role.length > limits.nameBytesMax || !/^[^/]+\/[^/]+$/.test(role))
      throw new KeeperClientError('E_BAD_NAME', `role ${shown(role)}: expected CLUSTER/ROLE, e.g. push/room`)
    if (this.#fenced) throw this.#fenced
    const followed = this.#followed.get(role) ?? this.#open(role)
    const { list, users, waits } = followed
    users.add(user)
    if (hasList(followed) || (!this.#live && this.#remembered.has(role))) return list
    const { runtime } = this.#deps
    await new Promise<void>((resolve, reject) => {
      const end = (error?: KeeperClientError): void => {
        cancel()
        waits.delete(end)
        if (error) reject(error)
        else resolve()
      }
      const late = `no keeper listed the instances of ${role} within ${limits.configTimeoutMs} ms`
      const cancel = runtime.setDeadline(limits.configTimeoutMs, () => end(new KeeperClientError('E_TIMEOUT', late)))
      waits.set(end, user)
    })
    return list
  }

  /** As `ProgramRole.use`. */
  use(role: string, names: readonly string[]): void {
    const followed = this.#followed.get(role)
    if (!followed) return
    followed.inUse = names
    if (this.#live) this.#follow(followed)
    // A start without keepers renders the saved list, so this save is not throttled.
    this.#deps.goodChanged()
  }

  /** As `ProgramRole.omit`. */
  omit(role: string, omissions: readonly Omission[]): void {
    const followed = this.#followed.get(role)
    if (!followed) return
    followed.omissions = omissions
    if (this.#live) this.#follow(followed)
  }

  /** False while the list of a role is only the remembered one. */
  isReceived(role: string): boolean {
    return hasList(this.#followed.get(role))
  }

  #open(role: string): RoleSubscription {
    const list = new PeerList(role, this.#remembered.get(role), {
      needsLoadChanged: () => this.#live && followed.users.size > 0 && this.#follow(followed),
      listenerFailed: (error) =>
        this.#deps.log.warn({ error }, `keeper: onChange of ${role} failed: ${messageOf(error)}`),
    })
    const id = ++this.#ids
    const followed: RoleSubscription = { list, id, users: new Set(), waits: new Map(), state: 'asked', inUse: [] }
    this.#followed.set(role, followed)
    if (this.#live) this.#follow(followed)
    return followed
  }

  #follow({ id, list, inUse, omissions = [] }: RoleSubscription): void {
    const discover = { id, role: list.role, withLoad: list.needsLoad, ...(inUse.length > 0 && { inUse: [...inUse] }) }
    this.#deps.send({ discover: { ...discover, ...(omissions.length > 0 && { omissions: [...omissions] }) } })
  }

  async #askStrategy(question: SparseQuestion): Promise<readonly Instance[]> {
    const { runtime, call } = this.#deps
    const controller = new AbortController()
    const cancel = runtime.setDeadline(limits.strategyTimeoutMs, () =>
      controller.abort(new KeeperClientError('E_TIMEOUT', `no answer within ${limits.strategyTimeoutMs} ms`)),
    )
    try {
      const { near = {}, except = {} } = question
      const choice = await call('discover.ask', { ...question, near, except }, { signal: controller.signal })
      return (choice?.instances ?? []).map(({ slot, unknown, metadata, weight, ...rest }) => ({
        ...rest,
        ...(slot && { slot }),
        ...(unknown && { unknown }),
        ...advertOf({ metadata, weight }),
      }))
    } finally {
      cancel()
    }
  }
}
