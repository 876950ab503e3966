import { EventEmitter } from 'node:events'
import type { Pipe } from '../pipe.js'

/** The keeper's end of a pipe, with as much of `net.Socket` as the ZooKeeper port uses. */
export class SimSocket extends EventEmitter {
  readonly remoteAddress = '127.0.0.1'
  readonly writableLength = 0
  readonly #pipe: Pipe
  writable = true
  destroyed = false

  constructor(pipe: Pipe) {
    super()
    this.#pipe = pipe
  }

  write(bytes: Uint8Array): void {
    this.#pipe.send({ bytes })
  }

  isPaused(): boolean {
    return false
  }

  resume(): this {
    return this
  }

  end(): void {
    if (this.writable) this.#pipe.end()
    this.writable = false
  }

  destroy(): void {
    if (this.destroyed) return
    this.destroyed = true
    this.end()
    this.emit('close')
  }
}
