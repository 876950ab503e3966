import type { OpenCall } from './memory-calls.js'
import { checkLockName } from './names.js'
import type { Process, Processes } from './processes.js'

export class MemoryLocks {
  readonly #processes: Processes
  readonly #holders = new Map<string, { readonly process: Process; readonly epoch: number }>()

  constructor(processes: Processes) {
    this.#processes = processes
  }

  /** Resolves when the process has the lock. A holder gets its epoch again, because an answer may have been lost. */
  acquire({ process, body: { name }, signal }: OpenCall<'lock.acquire'>): Promise<{ epoch: number }> {
    checkLockName(name)
    return this.#processes.until(() => {
      signal.throwIfAborted()
      const holder = this.#holders.get(name)
      if (holder?.process === process) return { epoch: holder.epoch }
      if (process.ended || (holder && !this.#processes.isOver(holder.process))) return undefined
      const epoch = this.#processes.nextEpoch()
      this.#holders.set(name, { process, epoch })
      return { epoch }
    })
  }

  /** Releases the lock if the process holds it with this epoch. Epoch 0 matches any epoch. */
  release({ process, body: { name, epoch } }: OpenCall<'lock.release'>): void {
    const holder = this.#holders.get(name)
    if (holder?.process === process && [0, holder.epoch].includes(epoch)) this.#holders.delete(name)
  }
}
