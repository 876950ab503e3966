import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import type { JoinOptions, Keeper } from '@keeper/sdk'
import { PATIENCE_MS, until } from './keeper-process.js'

/** What a service told, and when, by `performance.now()` of the test. */
export interface Said {
  readonly what: string
  readonly at: number
  readonly [more: string]: unknown
}

/** What the function of a service has in its process. */
export interface ServiceScope<Given> {
  readonly keeper: Keeper
  readonly Keeper: typeof Keeper
  readonly say: (what: string, more?: Readonly<Record<string, unknown>>) => void
  readonly given: Given
}

/** A process of the SDK that can be paused and killed. It runs a function of the test, which sees nothing of the test. */
export class ServiceProcess {
  readonly said: Said[] = []
  readonly #child: ChildProcess

  constructor(child: ChildProcess) {
    this.#child = child
    child.on('message', (message) => this.said.push({ ...(message as Said), at: performance.now() }))
  }

  static start<Given>(
    options: JoinOptions,
    body: (scope: ServiceScope<Given>) => unknown,
    given?: Given,
    nodeFlags: readonly string[] = [],
  ): ServiceProcess {
    const args = [JSON.stringify(options), String(body), JSON.stringify(given ?? null)]
    return new ServiceProcess(fork(join(import.meta.dirname, 'service.mjs'), args, { execArgv: [...nodeFlags] }))
  }

  count(what: string): number {
    return this.said.filter((one) => one.what === what).length
  }

  /** Waits until it has said this so many times; gives the last of them. */
  async says(what: string, times = 1, timeoutMs = PATIENCE_MS): Promise<Said> {
    return await until(
      `"${what}" among ${this.said.map((one) => one.what).join(', ')}`,
      () => this.said.filter((one) => one.what === what)[times - 1],
      timeoutMs,
    )
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal)
  }

  /** Ends it, and waits for its end. */
  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return
    const exited = once(this.#child, 'exit')
    this.#child.kill(signal)
    await exited
  }
}
