import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { type FileHandle, open, rename, rm } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Config, Keeper, type Life, silentLogger, type Task } from '@keeper/sdk'
import { openBelow, pathOf, type User } from './allow-list.js'
import { codeOf, reasonOf } from './errors.js'
import type { Host } from './host.js'
import { expand, identityOf, type Launch, upTargetOf } from './launch.js'
import { limits } from './limits.js'
import { portNamed } from './ports.js'
import { Prober } from './probe.js'
import type { Program } from './protocol.js'
import type { Running } from './running.js'

/** These keys say that a program has no SDK. */
export const needsProxy = ({ up, render, pprof }: Program): boolean => (up ?? render ?? pprof) !== undefined

export interface ProxyOptions {
  readonly host: Host
  readonly launch: Launch
  /** Where the last good configs are kept, and the key that seals them. */
  readonly stateDir: string
  readonly lastGoodKey: string
  running(): Running | undefined
  /** `state` has changed. */
  changed(): void
}

/** The session that an agent holds for a program without the SDK: discovery, slots, config files, samples and profiles. */
export class ProxySession {
  /** `wanted`: the program shall run. `over`: it has drained or lost its slot, and shall end. */
  state: 'joining' | 'standby' | 'wanted' | 'over' | 'failed' = 'joining'
  /** Why it failed. */
  reason = ''
  readonly #options: ProxyOptions
  readonly #closed = new AbortController()
  readonly #texts = new Map<string, string>()
  readonly #opened: Promise<void>
  #keeper: Keeper | undefined
  #prober: Prober | undefined
  #isUp = false
  #starting: { resolve(): void; reject(error: Error): void } | undefined

  constructor(options: ProxyOptions) {
    this.#options = options
    this.#opened = this.#open().catch((error: unknown) => {
      this.reason = reasonOf(error)
      this.#become('failed')
    })
  }

  /** Why the program is unhealthy; empty if it is not. */
  get probeFault(): string {
    return this.#prober?.fault ?? ''
  }

  /** The program has come up: others may find it. With `up` they do so after a probe, unless one `hasAnswered` just now. */
  up(hasAnswered = false): void {
    const keeper = this.#keeper
    if (!keeper || this.#prober) return
    const target = upTargetOf(this.#options.launch)
    if (!target) {
      this.#becomeUp()
      return
    }
    const report = (fault: string): void => {
      keeper.probed(fault)
      if (fault === '') this.#becomeUp()
      this.#options.changed()
    }
    this.#prober = new Prober(target, report)
    if (hasAnswered) report('')
    else void this.#prober.ask()
  }

  #becomeUp(): void {
    this.#isUp = true
    this.#starting?.resolve()
  }

  async close(reason: string): Promise<void> {
    this.#closed.abort()
    this.#prober?.stop()
    this.#starting?.reject(new Error(reason))
    await this.#opened
    await this.#keeper?.leave(reason)
  }

  #become(state: ProxySession['state']): void {
    this.state = state
    this.#options.changed()
  }

  async #open(): Promise<void> {
    const { host, launch, stateDir, lastGoodKey, running } = this.#options
    const { endpoints, tls } = host.connection
    const pprof = pprofUrl(launch)
    const keeper = await Keeper.join({
      ...identityOf(host, launch),
      endpoints,
      ...(tls && { tls: tls.ca ? { ca: tls.ca } : {} }),
      token: launch.token,
      stateDir,
      lastGoodKey,
      logger: silentLogger,
      signal: this.#closed.signal,
      program: {
        usage() {
          const usage = running()?.usage
          return usage && { ...usage, lagMs: 0 }
        },
        ...(pprof && { profile: (...asked) => host.profile(pprof, ...asked) }),
      },
    })
    this.#keeper = keeper
    await this.#keepFiles(keeper)
    this.#become('standby')
    const life: Life<Task> = {
      start: ({ signal, progress }) => {
        // Progress lifts the SDK's time limit. The supervisor has its own, and none for a program that it adopted.
        let ticks = 1
        const timer = setInterval(() => progress(1 - 1 / ticks++), limits.lookMs)
        return new Promise<void>((resolve, reject) => {
          this.#closed.signal.throwIfAborted()
          this.#starting = { resolve, reject }
          if (this.#isUp) resolve()
          signal.addEventListener('abort', () => {
            // A program that has the SDK after all takes the name itself, and runs on.
            if (codeOf(signal.reason) !== 'E_FENCED') this.#become('over')
            // The program may run, so it needs `stop`.
            resolve()
          })
          this.#become('wanted')
        }).finally(() => clearInterval(timer))
      },
      drain: () => running() && sleep(limits.lastRequestsMs),
      stop: ({ signal }) => this.#awaitEnd(signal),
    }
    // Without `needsSlot` the program would start alone while the keepers are down.
    if (launch.order.hasSlots) keeper.run({ ...life, needsSlot: true })
    else keeper.run(life)
  }

  /** Keeps the slot until the supervisor has ended the program and closes this session. Kills it before a successor starts. */
  async #awaitEnd(overdue: AbortSignal): Promise<void> {
    const kill = (): void => {
      if (codeOf(overdue.reason) === 'E_SLOT_LOST') this.#options.running()?.kill('the loss of its slot')
    }
    kill()
    overdue.addEventListener('abort', kill)
    if (!this.#closed.signal.aborted) await once(this.#closed.signal, 'abort')
  }

  /** Writes the files, and again after each change. The ledger shows a change as failed when a file cannot be written. */
  async #keepFiles(keeper: Keeper): Promise<void> {
    const { host, launch, running } = this.#options
    const { render = {}, signal } = launch.order.program
    const targets: { name: string; pointer: string; file: string; config: Config<unknown> }[] = []
    for (const [what, file] of Object.entries(render)) {
      const [name = '', pointer = ''] = what.split(/#(.*)/s)
      const config = await keeper.config<unknown>(name, { signal: this.#closed.signal })
      targets.push({ name, pointer, file: resolve(launch.cwd, expand(file, launch)), config })
    }
    if (targets.length === 0) return
    const write = async (): Promise<void> => {
      const all = await Promise.all(
        targets.map(async (one) => ({ file: one.file, text: await host.render(one, one.config.value) })),
      )
      const changed = all.filter(({ file, text }) => this.#texts.get(file) !== text)
      await replaceFiles(changed, [launch.cwd, ...host.allowed.folders], launch.user)
      for (const { file, text } of changed) this.#texts.set(file, text)
      if (changed.length > 0 && signal) running()?.signal(`SIG${signal.replace(/^SIG/, '')}`)
    }
    await write()
    keeper.onChange([...new Set(targets.map(({ name }) => name))], write, { initial: true })
  }
}

function pprofUrl({
  order: {
    program: { pprof },
  },
  ports,
}: Launch): URL | undefined {
  if (pprof === undefined) return undefined
  const url = new URL(pprof.includes(':') ? pprof : `http://127.0.0.1:${portNamed('pprof', pprof, ports)}`)
  if (!['127.0.0.1', 'localhost', '[::1]'].includes(url.hostname)) throw new Error('deploy.pprof must be on loopback')
  return url
}

/** Writes all files before it renames the first, so that a full disk changes none. Only `user` can read them. */
async function replaceFiles(
  files: readonly { file: string; text: string }[],
  folders: readonly string[],
  user: User,
): Promise<void> {
  const written: { folder: FileHandle; from: string; to: string }[] = []
  try {
    for (const { file, text } of files) {
      const folder = await openBelow(folders, dirname(file))
      const from = join(pathOf(folder), `.keeper-${randomUUID()}`)
      written.push({ folder, from, to: join(pathOf(folder), basename(file)) })
      const handle = await open(from, 'wx', 0o600)
      await Promise.all([handle.writeFile(text), handle.chown(user.uid, -1)]).finally(() => handle.close())
    }
    for (const { from, to } of written) await rename(from, to)
  } catch (cause) {
    throw new Error(`cannot write ${files.map(({ file }) => file).join(', ')}: ${reasonOf(cause)}`, { cause })
  } finally {
    for (const { folder, from } of written) await rm(from, { force: true }).finally(() => folder.close())
  }
}
