import { once } from 'node:events'
import { mkdir, realpath } from 'node:fs/promises'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { Plain } from '@keeper/proto/wire'
import { type AllowList, offerOf, readAllowList } from './allow-list.js'
import { roleOfName } from './bindings.js'
import { withDefaultUser } from './default-user.js'
import { AgentError, reasonOf } from './errors.js'
import type { Host } from './host.js'
import { limits } from './limits.js'
import { Link } from './link.js'
import { type LocalExits, type LocalProcess, type LocalRequest, pathNamed, serveLocally } from './local.js'
import { type Machine, sleep, thisMachine } from './machine.js'
import type { AgentOptions } from './options.js'
import { closeDataFolder } from './own-files.js'
import { isHostStopping, requireLinux } from './platform.js'
import { Preflights } from './preflights.js'
import { readMarkers } from './proc.js'
import type {
  Ability,
  Artefact,
  Feature,
  Fetched,
  Following,
  Inventory,
  LogPage,
  LogQuestion,
  Message,
  Order,
  Question,
  Report,
  Used,
  WantedArtefact,
} from './protocol.js'
import type { Saved } from './saved-state.js'
import { Secrets } from './secrets.js'
import { requireTools } from './shell.js'
import { folderOf, newState } from './state-file.js'
import { Supervisor } from './supervisor.js'
import { isSameArtefact, wantedBy } from './wanted.js'

const features: readonly Feature[] = ['trials', 'data', 'process-values', 'secrets', 'exits']

/**
 * Runs an agent until `signal` aborts. The caller must then exit: the programs keep running, and the next agent adopts
 * them. If the host is shutting down, the agent stops them first. Rejects with E_INVALID_ARGUMENT, E_DATA_LOCKED or
 * E_UNSUPPORTED. It also rejects when the keepers refuse the agent.
 */
export async function runAgent(options: AgentOptions, signal: AbortSignal): Promise<void> {
  requireLinux()
  requireTools()
  const stopped = once(signal, 'abort').then(isHostStopping)
  const allowed = await readAllowList(options.allowUsers, options.allowDirs)
  // The programs' users must be able to read their artefacts.
  process.umask(0o022)
  await mkdir(join(options.dataDir, 'processes'), { recursive: true }).catch((error: unknown) => {
    throw new AgentError('E_INVALID_ARGUMENT', `--data-dir: ${reasonOf(error)}`)
  })
  const dataDir = await realpath(options.dataDir)
  const agent = new Agent(
    { ...options, dataDir },
    thisMachine,
    await withDefaultUser(allowed, dataDir),
    await readMarkers(),
  )
  await serveLocally(options.dataDir, (request) => agent.answer(request))
  await closeDataFolder(
    dataDir,
    allowed,
    thisMachine.readStates(dataDir, () => {}),
  ).catch((error: unknown) => options.tell(`cannot set the modes in --data-dir: ${reasonOf(error)}`))
  const ended = stopped.then((isForHost) => (isForHost ? agent.shutDown() : []))
  await Promise.race([agent.run(), ended]).finally(() => agent.close())
}

/** Passes each order (an instance's desired state) from the keepers to its supervisor, and sends the reports back. */
export class Agent {
  readonly #host: Host
  readonly #link: Link
  readonly #supervisors = new Map<string, Supervisor>()
  readonly #preflights: Preflights // Dry runs that show the keepers whether a program could start here.
  #unscrubbed: Supervisor[] = [] // Their logs are still to be searched for secrets in this round.
  #inventory: Inventory | undefined
  #ability: Ability | undefined // What this host offers: features, users, folders and memory.
  #fetched: readonly Fetched[] = []
  /** The objects that the keepers have received on this stream. A changed report is a new object, so it is absent. */
  #reported = new WeakSet<object>()
  #reporting: Promise<void> = Promise.resolve()
  #resolveFirstOrders: () => void = () => {}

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
      firstOrders: new Promise((resolve) => {
        this.#resolveFirstOrders = resolve
      }),
      drain: async (request, signal) => void (await this.#link.ask('agent.drain', request, signal, limits.outageMs)),
      report: () => this.#report(),
    }
    this.#preflights = new Preflights(this.#host)
  }

  run(): Promise<never> {
    const { dataDir, tell, connection, machine } = this.#host
    for (const saved of machine.readStates(dataDir, tell)) this.#supervise(saved)
    this.#every(limits.pollMs, () => {
      for (const supervisor of this.#supervisors.values()) supervisor.poll()
      this.#scrubSomeLogs()
    })
    this.#every(limits.usageMs, () => void Promise.all([this.#checkDisk(), this.#link.reconnectIfCertificateRenewed()]))
    this.#every(limits.cleanUpMs, () => void this.#cleanUp().catch(() => {}))
    this.#every(limits.dataFoldersMs, () => void this.#report())
    machine.setTimer(limits.firstOrdersMs, () => {
      if (!this.#inventory) tell(`no orders from ${connection.endpoints.join(', ')} yet: following the saved ones`)
      this.#resolveFirstOrders()
    })
    const onStream = (): Following => {
      this.#reported = new WeakSet()
      return { follows: this.#followed(), features }
    }
    return this.#link.follow(onStream, (message) => this.#take(message), this.#reply)
  }

  async close(): Promise<void> {
    for (const supervisor of this.#supervisors.values()) this.#scrub(supervisor)
    await this.#link.leave()
    await this.#host.exits.flush()
    await Promise.all([...this.#supervisors.values()].map(({ file }) => file.save()))
  }

  /** Drains and stops all processes, and reports that if the keepers are reachable. The next agent restarts them. */
  async shutDown(): Promise<string[]> {
    const host = this.#host
    const living = (): string[] => [...this.#supervisors].flatMap(([path, { saved }]) => (saved.started ? [path] : []))
    const isStopped = ({ saved }: Supervisor): boolean => ['stopped', 'done'].includes(saved.report.state)
    const paths = living()
    host.tell(`the host shuts down: stopping ${paths.length} processes`)
    host.isShuttingDown = true
    for (const supervisor of this.#supervisors.values()) supervisor.wake()
    while (![...this.#supervisors.values()].every(isStopped)) await sleep(host.machine, limits.pollMs)
    await Promise.race([this.#report(), sleep(host.machine, limits.outageMs)])
    return paths
  }

  /** Answers the command line on this host. */
  async answer(request: LocalRequest): Promise<unknown> {
    if (request.kind === 'shutdown') return this.shutDown()
    if (request.kind === 'ps') {
      const usage = await this.#usage()
      return this.#reports().map(
        ({ ended: _ended, credential: _credential, ...report }): LocalProcess => ({ ...report, ...usage[report.path] }),
      )
    }
    if (request.kind === 'logs') return request.exits ? this.#readExits(request.path) : this.#readLog(request)
    const supervisor = this.#find(request.path)
    this.#scrub(supervisor)
    supervisor.setStoppedHere(request.kind === 'stop')
    await supervisor.file.save()
    if (request.kind === 'stop') await supervisor.running?.gone
    return supervisor.saved.order
  }

  readonly #reply = async ({ id, question }: Plain.AgentAsk): Promise<Plain.AgentAnswer> => ({
    id,
    ...(await this.#answerKeepers(question).catch((error: unknown) => ({ error: reasonOf(error) }))),
  })

  async #answerKeepers({ kind, path = '', lines = 0, cursor = '' }: Question): Promise<Omit<Plain.AgentAnswer, 'id'>> {
    if (kind === 'usage') return { usage: await this.#usage() }
    if (kind === 'exits') return { exits: this.#host.exits.read(path) }
    if (kind === 'logs') {
      const { base64, ...page } = await this.#readLog({ kind, path, lines, cursor })
      return { logs: { ...page, text: Buffer.from(base64, 'base64') } }
    }
    if (kind === 'delete-data') await this.#deleteData(path)
    await this.#report()
    return {}
  }

  #readLog(question: LogQuestion): Promise<LogPage> {
    const supervisor = this.#find(question.path)
    this.#scrub(supervisor)
    return supervisor.log.read(question)
  }

  /** Reads an instance's stored exits, even if it is no longer placed here. */
  #readExits(name: string): LocalExits {
    const { exits, machine } = this.#host
    const path = pathNamed(this.#host.name, name, [...this.#supervisors.keys(), ...exits.paths(machine.wallMs())])
    return { path, exits: exits.read(path) }
  }

  async #deleteData(path: string): Promise<void> {
    const { saved, isDismissed } = this.#supervisors.get(path) ?? {}
    if (saved?.started?.launch.data || (saved?.order.program.data && !isDismissed))
      throw new Error(`${path} still uses its data folder on ${this.#host.name}`)
    await this.#host.data.remove(path)
    this.#host.tell(`${path}: its data folder is deleted`)
  }

  #every(intervalMs: number, work: () => void): void {
    this.#host.machine.setTimer(intervalMs, () => {
      this.#every(intervalMs, work)
      work()
    })
  }

  #find(name: string): Supervisor {
    return this.#supervisors.get(pathNamed(this.#host.name, name, [...this.#supervisors.keys()])) as Supervisor
  }

  async #usage(): Promise<Record<string, Used>> {
    const usage: Record<string, Used> = {}
    for (const [path, { running }] of this.#supervisors) {
      await running?.measure(limits.memoryMs)
      const suspended = running?.tree.isSuspended() && { isSuspended: true }
      if (running) usage[path] = { ...running.usage, ...suspended, descriptors: await running.tree.descriptors() }
    }
    return usage
  }

  #supervise(saved: Saved): Supervisor {
    const supervisor = new Supervisor(this.#host, saved)
    this.#supervisors.set(saved.order.path, supervisor)
    void supervisor.run(() => void this.#release(supervisor))
    return supervisor
  }

  /** Forgets an instance that has left this host. Its log stays for a while, so the last output is masked first. */
  async #release({ saved, log }: Supervisor): Promise<void> {
    const { secrets, machine } = this.#host
    const mask = secrets.maskOf(saved.order.path)
    secrets.forget(saved.order.path)
    this.#supervisors.delete(saved.order.path)
    while (mask && log.scrub(mask)) await sleep(machine, limits.pollMs)
  }

  /** Masks secrets in the logs for a bounded time, so that the agent stays responsive. The next call continues. */
  #scrubSomeLogs(): void {
    const { monotonicMs } = this.#host.machine
    const endMs = monotonicMs() + limits.scrubMs
    if (this.#unscrubbed.length === 0) this.#unscrubbed = [...this.#supervisors.values()]
    while (this.#unscrubbed.length > 0 && monotonicMs() < endMs) this.#scrub(this.#unscrubbed.pop() as Supervisor)
  }

  #scrub({ saved, log }: Supervisor): void {
    const mask = this.#host.secrets.maskOf(saved.order.path)
    if (mask) log.scrub(mask)
  }

  #take({ order, inventory, ask, secrets }: Message): void {
    if (secrets) this.#host.secrets.add(secrets.path, secrets.values)
    if (secrets) this.#host.exits.scrub(secrets.path, this.#host.secrets.maskOf(secrets.path))
    if (order) this.#takeOrder(order)
    if (inventory) this.#takeInventory(inventory)
    if (ask)
      this.#reply(ask)
        .then((reply) => this.#link.ask('agent.answer', reply))
        .catch(() => {})
  }

  #takeOrder(order: Order): void {
    const supervisor =
      this.#supervisors.get(order.path) ?? this.#supervise(newState(order, this.#host.machine.wallMs()))
    const { saved } = supervisor
    // A restored snapshot may name an old session as holder. With '', `reasonToStop` does not take it for a rival.
    if (saved.session && order.storeEpoch !== saved.order.storeEpoch) saved.session = ''
    supervisor.follow(order)
  }

  #takeInventory(inventory: Inventory): void {
    if (!this.#inventory) this.#host.tell(`agent ${this.#host.name} is ready`)
    this.#inventory = inventory
    const paths = new Set(inventory.paths)
    for (const [path, supervisor] of this.#supervisors)
      if (!paths.has(path))
        supervisor.dismiss(inventory.roles.some((role) => path.startsWith(`${role}/`)) ? 'stop' : 'leave')
    this.#fetched = this.#fetched.filter(({ artefact }) => inventory.fetch.some((one) => isSameArtefact(one, artefact)))
    for (const artefact of inventory.fetch) void this.#fetchAhead(artefact)
    this.#preflights.follow(inventory.trials ?? [])
    this.#resolveFirstOrders()
    void this.#report()
  }

  async #login({ from, login }: Artefact): Promise<string> {
    const answer = (await this.#link.ask('agent.login', { from, login }, undefined, limits.outageMs))?.response
    if (answer?.login !== undefined) return answer.login
    throw new Error(`cannot get its login: ${answer?.error ?? 'no keeper of 0.6.0 or later answers'}`)
  }

  async #fetchAhead(artefact: WantedArtefact): Promise<void> {
    const outcome = await this.#host.artefacts.fetch(artefact).then(
      () => ({}),
      (error: unknown) => ({ error: reasonOf(error).slice(0, limits.reasonChars) }),
    )
    if (!this.#inventory?.fetch.some((one) => isSameArtefact(one, artefact))) return
    this.#fetched = [
      ...this.#fetched.filter((one) => !isSameArtefact(one.artefact, artefact)),
      { artefact, isForUser: artefact.staysFile !== undefined, isForRole: artefact.role !== undefined, ...outcome },
    ]
    await this.#report()
  }

  /** The orders of the processes that run or are about to start, up to a size limit. Sent on each new stream. */
  #followed(): Order[] {
    let bytes = 0
    return [...this.#supervisors.values()].flatMap(({ saved: { order, started }, isDismissed }) => {
      if (!started && (isDismissed || order.want !== 'run')) return []
      const { holder: _, ...followed } = { ...order, ...started?.launch.order, storeEpoch: order.storeEpoch ?? 1 }
      bytes += Buffer.byteLength(JSON.stringify(followed))
      return bytes > limits.listedOrdersBytesMax ? [] : [followed]
    })
  }

  #reports(): Report[] {
    return [...this.#supervisors.values()].map(({ saved }) => saved.report)
  }

  /** Sends reports one call at a time, so that an older report never overwrites a newer one. */
  #report(): Promise<void> {
    this.#reporting = this.#reporting
      .then(() => this.#sendReports())
      .catch((error: unknown) => this.#host.tell(`the keepers refuse a report: ${reasonOf(error)}`))
    return this.#reporting
  }

  /** Sends the changed reports. It gives up when disconnected, because the next stream reports everything again. */
  async #sendReports(): Promise<void> {
    await this.#readAbility()
    while (this.#inventory) {
      const [reported, fetched] = [this.#reported, this.#fetched]
      const changed = this.#reports().filter((one) => !reported.has(one))
      const runs = changed.slice(0, limits.reportsPerCall)
      // Older keepers send no `trials`, and get neither the ability nor the preflight results.
      const isUnreported = (one: object): boolean => this.#inventory?.trials !== undefined && !reported.has(one)
      const updates = {
        ...(this.#ability && isUnreported(this.#ability) && { ability: this.#ability }),
        ...(isUnreported(this.#preflights.results) && { trials: this.#preflights.results }),
      }
      const all = [...runs, fetched, ...Object.values(updates)]
      if (all.every((one) => reported.has(one))) return
      if (!(await this.#link.ask('agent.report', { runs, fetched, trials: [], ...updates }))) return
      for (const one of all) reported.add(one)
    }
  }

  /** Refreshes the host's capabilities, because an operator may copy a data folder here at any time. */
  async #readAbility(): Promise<void> {
    const { allowed, machine, data, exits } = this.#host
    const ability: Ability = {
      features,
      ...offerOf(allowed),
      exits: exits.paths(machine.wallMs()),
      memoryBytes: this.#ability?.memoryBytes ?? machine.memoryBytes(),
      data: (await data.list().catch(() => this.#ability?.data ?? [])).slice(0, limits.dataFoldersMax),
    }
    if (!isDeepStrictEqual(ability, this.#ability)) this.#ability = ability
  }

  async #checkDisk(): Promise<void> {
    const host = this.#host
    const fault = (await host.machine.isFull(host.dataDir))
      ? 'the disk of its agent is full: its log lines are lost'
      : ''
    if (fault === host.diskFault) return
    host.diskFault = fault
    for (const supervisor of this.#supervisors.values()) supervisor.wake()
  }

  /** Removes old artefacts, and the folders of instances that left this host long ago. */
  async #cleanUp(): Promise<void> {
    if (!this.#inventory) return
    const { artefacts, dataDir, machine } = this.#host
    const orders = [...this.#supervisors.values()].flatMap(({ saved }) => [saved.order, saved.started?.launch.order])
    await artefacts.prune([
      ...this.#inventory.fetch,
      ...orders.flatMap((order) => (order && wantedBy(order.program, roleOfName(order.path))) ?? []),
      ...this.#preflights.artefacts,
    ])
    await this.#host.data.sweep()
    await machine.removeLeftovers(join(dataDir, 'processes'), (folder) =>
      [...this.#supervisors.keys()].some((path) => folderOf(dataDir, path) === folder),
    )
  }
}
