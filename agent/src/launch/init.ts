/** Runs `deploy.init` before the first start on a data folder. Like a program, it outlives its agent and is adopted. */

import { basename, dirname, join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { reasonOf } from '../errors.js'
import { targetsOf } from '../files/rendered.js'
import { limits } from '../limits.js'
import type { DataMark } from '../machine.js'
import type { Order, Program } from '../protocol.js'
import { OTHER } from '../protocol.js'
import { workingOrder } from '../proxy/new-keys.js'
import { quoteOutput } from '../secrets/check-reasons.js'
import type { Launch, Started } from '../state/saved-state.js'
import type { Instance } from '../supervise/instance.js'
import { type ProcessExit, Running } from '../supervise/running.js'
import { reasonNotToStart } from '../supervise/stops.js'
import type { Child } from './parent.js'

/** `chown` keeps the owner for this number. The exit file must be out of the command's reach. */
const AGENTS_UID = -1

export class Init {
  readonly #instance: Instance
  readonly #mark: DataMark
  /** The KEEPER_PROCESS of the command, and the folder of its exit file. */
  readonly #marker: string
  /** The command that failed last. While it is tried again, the report keeps its failure. */
  #failed: Program['init']

  constructor(instance: Instance) {
    this.#instance = instance
    this.#mark = instance.host.data.markOf(instance.saved.order.path)
    this.#marker = join(instance.folder, 'init')
  }

  /** Waits for the command that an earlier agent has left. Rejects with a reason for people if it fails. */
  async adopt(): Promise<void> {
    const { host, saved, log } = this.#instance
    try {
      if (!saved.init) return
      log.begin()
      await this.#finish(saved.init)
    } finally {
      // An earlier agent may have died between starting the command and saving its pid.
      if (host.survivors.has(this.#marker)) await host.machine.treeOf(undefined, this.#marker).end()
    }
  }

  /** Resolves when the program may start on its data folder. Rejects with a reason for people. */
  async runIfDue(launch: Launch): Promise<void> {
    if (!launch.data) return
    const { host, saved, file, log } = this.#instance
    const { order } = launch
    const { init } = order.program
    // Also without `init`, because a role may have lost the key while its folder was half filled.
    this.#tellLeftover(await this.#mark.settle({}))
    if (!init) return
    const rendered = targetsOf(launch).flatMap(({ file }) => (dirname(file) === launch.data ? basename(file) : []))
    if (!(await this.#mark.isDue(rendered))) return
    await this.#mark.begin(rendered)

    if (saved.report.state !== 'failed' || !isDeepStrictEqual(init, this.#failed))
      this.#instance.setState('launching', 'runs init')
    this.#failed = init
    this.#instance.tell('runs init')
    const program = { ...order.program, command: init.map(String) }
    const own: Launch = { ...launch, marker: this.#marker, order: { ...order, program } }
    await host.machine.makePrivateFolder(this.#marker, AGENTS_UID)
    const child = await host.machine.spawn(host, own, log).catch(async (cause: unknown) => {
      await this.#mark.settle()
      throw new Error(`init failed: ${reasonOf(cause)}`, { cause })
    })
    const { id, parent, relay } = child
    const times = { wallMs: host.machine.wallMs(), monotonicMs: host.machine.monotonicMs() }
    saved.init = { id, parent, relay, launch: own, ...times }
    void file.save()
    await this.#finish(saved.init, child)
    if (!this.#instance.isCurrent(order)) throw new Error('stopped before it started')
  }

  /** Watches the command until it is gone, and then marks or clears the folder. Without `child` it is adopted. */
  async #finish(started: Started, child?: Child): Promise<void> {
    const instance = this.#instance
    const { host, saved, file, log } = instance
    const running = new Running({
      machine: host.machine,
      started,
      child,
      stopMs: () => saved.order.stopMs,
      changed: () => void file.save(),
      measured() {},
    })
    const wasWatched = !running.exit || (await running.tree.find()).length > 0
    const exit = await this.#untilGone(running)
    await log.end(started)
    try {
      if (exit.isSuccess && !started.stop && (await this.#mark.succeed())) {
        instance.tell('init succeeded')
        // The program gets the whole `start` time.
        instance.setState('launching', '', { sinceWallMs: host.machine.wallMs() })
        return
      }
      const reason = this.#reasonOf(started, exit)
      if (started.stop) instance.tell(reason)
      const endedWallMs = host.machine.readEnding(started)?.wallMs
      this.#tellLeftover(await this.#mark.settle(wasWatched ? undefined : { endedWallMs }))
      if (child || !started.stop) throw new Error(reason)
    } finally {
      saved.init = undefined
      await file.save()
    }
  }

  async #untilGone(running: Running): Promise<ProcessExit> {
    const instance = this.#instance
    const { saved, log, file, wakeups } = instance
    const { started } = running
    void running.ended.then(() => wakeups.wake())
    for (let isStopping = false; !running.exit; await wakeups.next(limits.pollMs)) {
      if (running.poll() && (await log.tend(running, saved.order.program.logs))) void file.save()
      const why = started.stop?.why ?? this.#reasonToStop(started.launch.order)
      const { startMs } = saved.order
      if (running.exit || isStopping) continue
      if (why !== undefined) {
        isStopping = true
        started.stop = { why, cause: OTHER }
        instance.setState('stopping', `ends init: ${why}`)
        await running.terminate()
      } else if (running.ageMs > startMs)
        running.kill(`needing more than the role's start time of ${startMs / 1_000} s`, OTHER)
    }
    return running.gone
  }

  #reasonToStop({ generation, program }: Order): string | undefined {
    const { host, saved } = this.#instance
    // An `init` command with the SDK joins under the instance's name. That session must not count as another process.
    const { holder: _, ...order } = saved.order
    const idle = reasonNotToStart({ ...saved, order }, host)
    if (idle) return idle.reason
    if (order.generation !== generation) return order.why
    return isDeepStrictEqual(workingOrder(saved).program.init, program.init) ? undefined : 'deploy.init has changed'
  }

  #reasonOf({ id, stop }: Started, { isSuccess, reason }: ProcessExit): string {
    if (stop) return `init was stopped: ${stop.why}`
    if (isSuccess) return 'init failed: the host restarted before its files were safe on disk'
    const { host, saved, log } = this.#instance
    const mask = host.secrets.maskOf(saved.order.path)
    const output = log.tail(id.pid, mask)
    const quoted = quoteOutput([output], mask, { headChars: 0, tailChars: limits.initQuotedChars })
    return [`init failed: ${reason}`, quoted].filter(Boolean).join(' · ')
  }

  #tellLeftover(folder: string | undefined): void {
    if (folder) this.#instance.tell(`the files of the unfinished init are in ${folder}`)
  }
}
