import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { constants, setPriority } from 'node:os'
import { resolve } from 'node:path'
import { attempt } from '../../base/attempt.js'
import { limits } from '../../base/limits.js'
import type { Logger } from '../../base/logger.js'
import { threadFile } from '../../base/thread-file.js'
import type { Masking } from '../../session/wire/free-text.js'
import { passMasked } from './masked-output.js'

export interface BesideOptions {
  readonly file: string
  /** The keeper's address, unless KEEPER_ENDPOINTS overrides it. */
  readonly endpoint: string
  readonly name: string
  readonly logger: Logger
  readonly env: NodeJS.ProcessEnv
  /** Returns the secrets to mask in the output. Absent if the keeper has no secret key. */
  readonly maskingOf?: (() => Masking) | undefined
}

/** Runs the module of `keeper serve --run` as a child process, and restarts it with backoff when it exits. */
export class BesideKeeper {
  readonly #options: BesideOptions
  #child: ChildProcess | undefined
  #timers: NodeJS.Timeout[] = []
  #backoffMs: number = limits.runPauseFirstMs
  #isStopped = false

  constructor(options: BesideOptions) {
    this.#options = options
  }

  start(): void {
    const { file, logger, maskingOf } = this.#options
    // Pipe the output if secrets must be masked in it. Otherwise the child writes directly to stderr (descriptor 2).
    const output = maskingOf ? 'pipe' : 2
    const startedAt = performance.now()
    // The module's output goes to stderr with the log, because programs parse the keeper's stdout.
    const child = spawn(
      process.execPath,
      [`--max-old-space-size=${limits.runHeapMegabytes}`, threadFile(import.meta.url, 'module'), resolve(file)],
      { stdio: ['ignore', output, output, 'ipc'], env: this.#env() },
    )
    this.#child = child
    for (const stream of [child.stdout, child.stderr]) {
      if (!stream || !maskingOf) continue
      passMasked(stream, maskingOf, (bytes) => process.stderr.write(bytes))
      // A child of the module may keep the pipe open.
      child.once('exit', () => setTimeout(() => stream.destroy(), limits.runPauseFirstMs).unref())
    }
    // A busy module must not starve the keeper of CPU. This fails if the module has ended, or the system has no priorities.
    const { pid } = child
    if (pid !== undefined) attempt(() => setPriority(pid, constants.priority.PRIORITY_BELOW_NORMAL))
    this.#watch(child)
    child.once('error', (err) => logger.warn({ err, file }, `${file} cannot be started`))
    child.once('close', (code, signal) => {
      for (const timer of this.#timers) clearTimeout(timer)
      if (this.#isStopped) return
      // A run that lasted longer than `runCalmMs` resets the backoff.
      if (performance.now() - startedAt > limits.runCalmMs) this.#backoffMs = limits.runPauseFirstMs
      const how = signal === null ? `exit code ${code}` : signal
      logger.warn({ file, code, signal }, `${file} ended (${how}): it starts again in ${this.#backoffMs / 1_000} s`)
      this.#timers = [setTimeout(() => this.start(), this.#backoffMs)]
      this.#backoffMs = Math.min(this.#backoffMs * 2, limits.runPauseMsMax)
    })
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    for (const timer of this.#timers) clearTimeout(timer)
    const child = this.#child
    if (!child || child.exitCode !== null || child.signalCode !== null || child.pid === undefined) return
    const closed = once(child, 'close')
    child.kill('SIGTERM')
    const timer = setTimeout(() => child.kill('SIGKILL'), limits.runStopMs)
    await closed
    clearTimeout(timer)
  }

  /** Pings the child, and kills it if its event loop stays blocked. */
  #watch(child: ChildProcess): void {
    let unanswered = 0
    child.on('message', () => {
      unanswered = 0
    })
    const pingTimer = setInterval(() => {
      if (++unanswered > limits.runMissedChecksMax) {
        const { file, logger } = this.#options
        logger.warn({ file }, `${file} is blocked: its event loop does not respond`)
        child.kill('SIGKILL')
      } else if (child.connected) child.send('alive?', () => {})
    }, limits.runCheckMs)
    this.#timers = [pingTimer]
  }

  #env(): NodeJS.ProcessEnv {
    const { name, endpoint, env } = this.#options
    // User code must not get the key that decrypts all secrets.
    const { KEEPER_SECRET_KEY, ...rest } = env
    return {
      ...rest,
      KEEPER_CLUSTER: env.KEEPER_CLUSTER || '_keeper',
      KEEPER_ROLE: env.KEEPER_ROLE || 'strategies',
      KEEPER_INSTANCE: name,
      KEEPER_ENDPOINTS: env.KEEPER_ENDPOINTS || endpoint,
    }
  }
}
