import { within } from '../control/task.js'
import { messageOf } from '../errors.js'
import { limits } from '../limits.js'
import type { Logger } from '../logger.js'
import type { CancelTimer, Runtime } from '../runtime.js'
import type { Memory } from './client-deps.js'

export interface SaverDeps {
  readonly runtime: Runtime
  readonly log: Logger
  /** The content of the file at the start. */
  readonly loaded: Memory
  /** The content that the file should have. */
  memory(): Memory
  write(memory: Memory): Promise<void>
}

/** Debounces the writes of the last-good file, and runs one at a time. */
export class Saver {
  readonly #deps: SaverDeps
  #cancel: CancelTimer | undefined
  #writing: Promise<void> = Promise.resolve()
  #dirty = false
  /** The values of the last write that succeeded, and of the last that began. The file has either. */
  readonly #stored: Record<'written' | 'begun', Memory['good']>

  constructor(deps: SaverDeps) {
    this.#deps = deps
    this.#stored = { written: deps.loaded.good, begun: deps.loaded.good }
  }

  changed(): void {
    this.#dirty = true
    this.#cancel ??= this.#deps.runtime.setTimer(limits.saveAfterMs, () => void this.flush())
  }

  /** Writes pending changes now. It resolves even if the write fails, because a full disk must not stop a service. */
  flush(): Promise<void> {
    this.#cancel?.()
    this.#cancel = undefined
    this.#writing = this.#writing.then(() => this.#write())
    return this.#writing
  }

  /** Calls `then` when the file has no outdated value of these configs, at once if it has none, or after a timeout. */
  catchUp(names: readonly string[], then: () => void): void {
    const good = names.length > 0 ? this.#deps.memory().good : undefined
    const stored = Object.values(this.#stored)
    const isOutdated = (name: string): boolean =>
      stored.some((values) => values.has(name) && values.get(name)?.hash !== good?.get(name)?.hash)
    if (names.some(isOutdated)) void within(this.#deps.runtime, limits.catchUpMsMax, this.flush()).then(then)
    else then()
  }

  async #write(): Promise<void> {
    if (!this.#dirty) return
    this.#dirty = false
    try {
      const memory = this.#deps.memory()
      this.#stored.begun = memory.good
      await this.#deps.write(memory)
      this.#stored.written = memory.good
    } catch (error) {
      this.#dirty = true
      this.#deps.log.warn({ error }, `keeper: last good values not saved: ${messageOf(error)}`)
    }
  }
}
