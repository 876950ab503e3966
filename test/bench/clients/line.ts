import { readFileSync } from 'node:fs'
import { connect, type Socket } from 'node:net'
import { connect as connectTls, createSecureContext, type SecureContext } from 'node:tls'

const reconnectMs = 20

const contexts = new WeakMap<Buffer, SecureContext>()

/** The certificate of a target's authority, if it has TLS. */
export const authorityOf = ({ ca }: { readonly ca?: string | undefined }): Buffer | undefined =>
  ca === undefined ? undefined : readFileSync(ca)

/** One context for all connections, because making one costs more than a handshake. */
export function trusting(ca: Buffer): SecureContext {
  const context = contexts.get(ca) ?? createSecureContext({ ca })
  contexts.set(ca, context)
  return context
}

export interface LineOptions {
  /** With TLS: the servers' authority. */
  readonly ca?: Buffer | undefined
  readonly connectTimeoutMs?: number
}

export interface LineEvents {
  /** Connected: greet the server. */
  connected(): void
  data(chunk: Buffer): void
  /** The connection is gone, with all that was under way on it. */
  lost(): void
}

/** A TCP connection to the first endpoint that takes it, made again elsewhere when it breaks. One write per turn. */
export class Line {
  readonly #endpoints: readonly string[]
  readonly #events: LineEvents
  readonly #options: LineOptions
  #socket: Socket | undefined
  #next = 0
  #outgoing: Buffer[] = []
  #closed = false

  constructor(endpoints: readonly string[], events: LineEvents, options: LineOptions = {}) {
    this.#options = options
    this.#endpoints = endpoints
    this.#events = events
    this.#connect()
  }

  write(bytes: Buffer): void {
    if (this.#outgoing.length === 0) process.nextTick(() => this.#flush())
    this.#outgoing.push(bytes)
  }

  /** Drops the connection, as when its bytes make no sense: another is made. */
  drop(): void {
    this.#socket?.destroy()
  }

  close(): void {
    this.#closed = true
    this.#flush()
    this.#socket?.end()
    this.#socket?.unref()
  }

  #flush(): void {
    const bytes = Buffer.concat(this.#outgoing)
    this.#outgoing = []
    if (bytes.length > 0 && this.#socket?.writable) this.#socket.write(bytes)
  }

  #connect(): void {
    const [host, port] = (this.#endpoints[this.#next++ % this.#endpoints.length] ?? '').split(':')
    const { ca, connectTimeoutMs = 500 } = this.#options
    const to = { host, port: Number(port) }
    const socket = (ca ? connectTls({ ...to, secureContext: trusting(ca) }) : connect(to)).setNoDelay()
    const late = setTimeout(() => socket.destroy(), connectTimeoutMs)
    socket.once(ca ? 'secureConnect' : 'connect', () => {
      clearTimeout(late)
      this.#socket = socket
      this.#events.connected()
    })
    socket.on('data', (chunk: Buffer) => this.#events.data(chunk))
    socket.on('error', () => {})
    socket.once('close', () => {
      clearTimeout(late)
      this.#socket = undefined
      this.#outgoing = []
      this.#events.lost()
      if (!this.#closed) setTimeout(() => this.#connect(), reconnectMs)
    })
  }
}

/** Promises of one connection by a number: settled one at a time, or all rejected when it breaks. */
export class Waiting<Id> {
  readonly #all = new Map<Id, { resolve: () => void; reject: (error: Error) => void }>()

  add(id: Id): Promise<void> {
    return new Promise((resolve, reject) => this.#all.set(id, { resolve, reject }))
  }

  settle(id: Id, error?: Error): void {
    const one = this.#all.get(id)
    if (!one) return
    this.#all.delete(id)
    if (error) one.reject(error)
    else one.resolve()
  }

  rejectAll(error: Error): void {
    const all = [...this.#all.values()]
    this.#all.clear()
    for (const one of all) one.reject(error)
  }
}
