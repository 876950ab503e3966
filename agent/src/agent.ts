import { join } from 'node:path'
import type { Plain } from '@keeper/proto/wire'
import { Prefetches } from './artefacts/prefetches.js'
import type { Host } from './host.js'
import { checkDisk, cleanUp, logMasking, maskLog } from './housekeeping.js'
import { Preflights } from './launch/preflights.js'
import { limits } from './limits.js'
import { Answers } from './link/answers.js'
import { Link } from './link/link.js'
import type { LocalLink, LocalRequest } from './link/local.js'
import { Reporter } from './link/reporter.js'
import { type Machine, sleep } from './machine.js'
import type { AgentOptions } from './options.js'
import type { AllowList } from './permissions/allow-list.js'
import { type Artefact, type Following, features, type Inventory, type Message } from './protocol.js'
import { Secrets } from './secrets/secrets.js'
import type { Saved } from './state/saved-state.js'
import { Supervisors } from './supervise/supervisors.js'

/** Connects the parts of an agent: passes each message of the keepers to its part, and runs the periodic work. */
export class Agent {
  readonly #host: Host
  readonly #link: Link
  readonly #supervisors: Supervisors
  readonly #preflights: Preflights
  readonly #prefetches: Prefetches
  readonly #reporter: Reporter
  readonly #answers: Answers
  /** The keepers' newest list of all that belongs on this host; undefined until the first one arrives. */
  #inventory: Inventory | undefined
  readonly #firstOrders = Promise.withResolvers<void>()

  constructor(options: AgentOptions, machine: Machine, allowed: AllowList, survivors: ReadonlySet<string>) {
    this.#link = new Link(options, machine)
    this.#host = {
      ...options,
      machine,
      allowed,
      survivors,
      isShuttingDown: false,
      diskFault: '',
      artefacts: machine.openArtefacts(join(options.dataDir, 'artefacts'), allowed, (artefact) =>
        this.#login(artefact),
      ),
      data: machine.openData(join(options.dataDir, 'data')),
      exits: machine.openExits(options.dataDir, options.tell),
      stack: (path) => this.#link.stack(path),
      secrets: new Secrets(),
      firstOrders: this.#firstOrders.promise,
      states: () => this.#supervisors.all.map(({ saved }) => saved),
      drain: (request, signal) => this.#drain(request, signal),
      report: () => this.#reporter.report(),
    }
    this.#supervisors = new Supervisors(this.#host)
    this.#preflights = new Preflights(this.#host)
    this.#prefetches = new Prefetches(this.#host)
    this.#reporter = new Reporter(this.#host, this.#link, {
      inventory: () => this.#inventory,
      runs: () => this.#supervisors.reports(),
      fetched: () => this.#prefetches.results,
      preflights: () => this.#preflights.results,
    })
    this.#answers = new Answers(this.#host, this.#supervisors)
  }

  /** Adopts the saved instances, and follows the keepers' orders for ever. Rejects as `Link.follow` does. */
  run(states: readonly Saved[]): Promise<never> {
    const { tell, connection, machine } = this.#host
    for (const saved of states) {
      this.#host.secrets.restore(saved)
      this.#supervisors.add(saved)
    }
    this.#startPeriodicWork()
    machine.setTimer(limits.firstOrdersMs, () => {
      if (!this.#inventory) tell(`no orders from ${connection.endpoints.join(', ')} yet: following the saved ones`)
      this.#firstOrders.resolve()
    })
    const onStream = (): Following => {
      this.#reporter.onNewStream()
      return { follows: this.#supervisors.followedOrders(), features, runs: this.#supervisors.jobRuns() }
    }
    return this.#link.follow(
      onStream,
      (message) => this.#take(message),
      (ask) => this.#answers.toKeepers(ask),
    )
  }

  /** Leaves the keepers and saves all state. The processes keep running. */
  async close(): Promise<void> {
    for (const supervisor of this.#supervisors.all) maskLog(this.#host, supervisor)
    await this.#link.leave()
    await this.#host.exits.flush()
    await Promise.all(this.#supervisors.all.map(({ file }) => file.save()))
  }

  /** As `Supervisors.shutDown`. */
  shutDown(): Promise<string[]> {
    return this.#supervisors.shutDown()
  }

  /** Answers the command line on this host. */
  answer(request: LocalRequest): Promise<unknown> {
    if (request.kind === 'ps' && request.link)
      return Promise.resolve<LocalLink>({ isConnected: this.#link.isReachable && this.#inventory !== undefined })
    return this.#answers.toCommandLine(request)
  }

  #startPeriodicWork(): void {
    const maskSome = logMasking(this.#host, this.#supervisors)
    this.#every(limits.pollMs, () => {
      for (const supervisor of this.#supervisors.all) supervisor.poll()
      maskSome()
    })
    this.#every(limits.usageMs, () => void checkDisk(this.#host, this.#supervisors))
    this.#every(limits.cleanUpMs, () => {
      if (!this.#inventory) return
      cleanUp(this.#host, this.#supervisors, this.#inventory, this.#preflights).catch(() => {})
    })
    this.#every(limits.dataFoldersMs, () => void this.#reporter.report())
  }

  #every(intervalMs: number, work: () => void): void {
    this.#host.machine.setTimer(intervalMs, () => {
      this.#every(intervalMs, work)
      work()
    })
  }

  #take({ order, inventory, ask, secrets }: Message): void {
    if (secrets) {
      this.#host.secrets.add(secrets.path, secrets.values)
      this.#host.exits.scrub(secrets.path, this.#host.secrets.maskOf(secrets.path))
      const supervisor = this.#supervisors.get(secrets.path)
      if (supervisor && this.#host.secrets.store(supervisor.saved)) void supervisor.file.save()
    }
    if (order) {
      this.#supervisors.follow({ ...order, cause: this.#host.causeOf({ reason: order.why, cause: order.cause }) })
      this.#prefetches.copyVersion(order)
    }
    if (inventory) this.#takeInventory(inventory)
    if (ask)
      this.#answers
        .toKeepers(ask)
        .then((reply) => this.#link.ask('agent.answer', reply))
        .catch(() => {})
  }

  #takeInventory(inventory: Inventory): void {
    if (!this.#inventory) this.#host.tell(`agent ${this.#host.name} is ready`)
    this.#inventory = inventory
    this.#supervisors.dismissUnlisted(inventory)
    this.#prefetches.follow(inventory.fetch)
    this.#preflights.follow(inventory.trials ?? [])
    this.#firstOrders.resolve()
    void this.#reporter.report()
  }

  /** As `Host.drain`. Leaving an unhealthy keeper can take longer than `outageMs`, so it waits as long again for another. */
  async #drain(request: Plain.AgentDrain, signal: AbortSignal): Promise<void> {
    const { machine, tell } = this.#host
    const ask = (): Promise<unknown> => this.#link.ask('agent.drain', request, signal, limits.outageMs)
    if (!this.#link.isReachable || (await ask())) return
    for (const untilMs = machine.monotonicMs() + limits.outageMs; !signal.aborted;) {
      if (machine.monotonicMs() >= untilMs) return tell(`no keeper confirmed the drain of ${request.path}: stopping it`)
      await sleep(machine, limits.retryMs)
      if (await ask()) return
    }
  }

  /** Asks the keepers for the secret with which an artefact is downloaded. */
  async #login({ from, login }: Artefact): Promise<string> {
    const answer = (await this.#link.ask('agent.login', { from, login }, undefined, limits.outageMs))?.response
    if (answer?.login !== undefined) return answer.login
    throw new Error(`cannot get its login: ${answer?.error ?? 'no keeper answers'}`)
  }
}
