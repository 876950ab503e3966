import type { Host } from '../host.js'
import { limits } from '../limits.js'
import { pathNamed } from '../link/local.js'
import { sleep } from '../machine.js'
import type { Following, Inventory, Order, Report, Used } from '../protocol.js'
import { withSealedSecrets } from '../secrets/env-secrets.js'
import { removeFolders } from '../state/last-good.js'
import type { Saved } from '../state/saved-state.js'
import { folderOf, newState } from '../state/state-file.js'
import { Supervisor } from './supervisor.js'

/** The supervisors of this host, one for each instance, from its first order until it has left. */
export class Supervisors {
  readonly #host: Host
  readonly #byPath = new Map<string, Supervisor>()

  constructor(host: Host) {
    this.#host = host
  }

  /** A new list at each read. */
  get all(): Supervisor[] {
    return [...this.#byPath.values()]
  }

  get paths(): string[] {
    return [...this.#byPath.keys()]
  }

  get(path: string): Supervisor | undefined {
    return this.#byPath.get(path)
  }

  /** Finds a supervisor by a full path or a short name. Throws E_NOT_FOUND, E_INVALID_ARGUMENT. */
  named(name: string): Supervisor {
    return this.#byPath.get(pathNamed(this.#host.name, name, this.paths)) as Supervisor
  }

  add(saved: Saved): Supervisor {
    // The secrets of a new instance come before its order.
    this.#host.secrets.store(saved)
    const supervisor = new Supervisor(this.#host, saved)
    this.#byPath.set(saved.order.path, supervisor)
    void supervisor.run(() => void this.#release(supervisor))
    return supervisor
  }

  /** Passes an order (an instance's desired state) to its supervisor, which is created if there is none. */
  follow(sent: Order): void {
    const known = this.#byPath.get(sent.path)
    const { secrets: _, ...bare } = sent
    const saved = known?.saved ?? newState(bare, this.#host.machine.wallMs())
    const order = withSealedSecrets(sent, saved)
    const supervisor = known ?? this.add(saved)
    // Keepers that were restored or set back may name an old session as holder. The session '' keeps that from stopping the process.
    const isFormer = saved.sessions?.slice(1).includes(order.holder?.session ?? '')
    if (saved.session && (isFormer || order.storeEpoch !== saved.order.storeEpoch)) saved.session = ''
    supervisor.follow(order)
  }

  /** Dismisses each instance that the inventory lacks. Its process stops only if the keepers still deploy its role. */
  dismissUnlisted(inventory: Inventory): void {
    const paths = new Set(inventory.paths)
    for (const [path, supervisor] of this.#byPath)
      if (!paths.has(path))
        supervisor.dismiss(inventory.roles.some((role) => path.startsWith(`${role}/`)) ? 'stop' : 'leave')
  }

  /** Makes every supervisor check its state again, because something on the host has changed. */
  wake(): void {
    for (const supervisor of this.#byPath.values()) supervisor.wake()
  }

  /**
   * Drains and stops all processes, and reports that if the keepers are reachable. Resolves with the paths of those
   * that ran. The next agent restarts them.
   */
  async shutDown(): Promise<string[]> {
    const host = this.#host
    const isStopped = ({ saved }: Supervisor): boolean => ['stopped', 'done'].includes(saved.report.state)
    const paths = this.paths.filter((path) => this.get(path)?.saved.started)
    host.tell(`the host shuts down: stopping ${paths.length} processes`)
    host.isShuttingDown = true
    this.wake()
    while (!this.all.every(isStopped)) await sleep(host.machine, limits.pollMs)
    await Promise.race([host.report(), sleep(host.machine, limits.outageMs)])
    return paths
  }

  reports(): Report[] {
    return this.all.map(({ saved }) => saved.report)
  }

  /** Measures the resources that each running process uses, by path. */
  async usage(): Promise<Record<string, Used>> {
    const usage: Record<string, Used> = {}
    for (const [path, { running }] of this.#byPath) {
      await running?.measure(limits.memoryMs)
      if (!running) continue
      const suspended = running.tree.isSuspended() && { isSuspended: true }
      usage[path] = { ...running.usage, ...suspended, descriptors: await running.tree.descriptors() }
    }
    return usage
  }

  /** The orders of the processes that run or are about to start, up to a size limit. Sent on each new stream. */
  followedOrders(): Order[] {
    let bytes = 0
    return this.all.flatMap(({ saved: { order, started }, isDismissed }) => {
      if (!started && (isDismissed || order.want !== 'run')) return []
      const {
        holder: _,
        secrets: _sealed,
        ...followed
      } = { ...order, ...started?.launch.order, storeEpoch: order.storeEpoch ?? 1 }
      bytes += Buffer.byteLength(JSON.stringify(followed))
      return bytes > limits.listedOrdersBytesMax ? [] : [followed]
    })
  }

  /** As `Following.runs`. */
  jobRuns(): Following['runs'] {
    return this.reports().flatMap(({ path, generation, job }) => (job ? { path, generation } : []))
  }

  /** Forgets an instance that has left this host. Its log stays for a while, so the last output is masked first. */
  async #release({ saved, log }: Supervisor): Promise<void> {
    const { secrets, machine } = this.#host
    const mask = secrets.maskOf(saved.order.path)
    secrets.forget(saved.order.path)
    this.#byPath.delete(saved.order.path)
    // The key of the last good values has gone with the state, so an instance that returns could not open them.
    void removeFolders(machine, folderOf(this.#host.dataDir, saved.order.path), () =>
      this.#byPath.has(saved.order.path),
    )
    while (mask && log.scrub(mask)) await sleep(machine, limits.pollMs)
  }
}
