import { connect, type Socket } from 'node:net'
import { parseHostPort } from '../../base/address.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { FrameCutter, type JuteReader, JuteWriter, Op, type Stat } from '../../features/zookeeper/wire.js'

const sessionTimeoutMs = 30_000
const Xid = { ping: -2, auth: -4 } as const
/** The read requests that have no watch flag after their path. */
const withoutWatch: readonly number[] = [Op.sync, Op.getAcl]

export const request = (xid: number, type: number): JuteWriter => new JuteWriter().begin().int(xid).int(type)

export const connectRequest = (lastZxid: number, timeoutMs: number): JuteWriter =>
  // Fields: protocol version, last seen zxid, timeout, session id (0 for a new session), password, read-only flag.
  new JuteWriter().begin().int(0).long(lastZxid).int(timeoutMs).id(0n).buffer(Buffer.alloc(16)).boolean(false)

export class NodeError extends Error {
  readonly code: number

  constructor(code: number) {
    super(`ZooKeeper error ${code}`)
    this.code = code
  }
}

interface Waiter {
  readonly frame: Buffer
  resolve(body: JuteReader): void
  reject(error: unknown): void
}

/**
 * A read-only ZooKeeper client with pipelined requests. If its connection breaks, it connects to the next server and
 * resends the pending requests.
 */
export class ZooKeeperReader {
  /** The highest zxid in any response. A server that is behind it refuses the next connection. */
  zxid = 0
  /** The session id of the last connection. */
  session = 0n
  /** The server of the last connection. */
  server = ''
  readonly #servers: readonly string[]
  readonly #credentials: string | undefined
  readonly #pending = new Map<number, Waiter>()
  readonly #ping: NodeJS.Timeout
  #socket: Socket | undefined
  /** `greeted` means that the connect request was sent, and its response is pending. */
  #state: 'connecting' | 'greeted' | 'open' = 'connecting'
  #xid = 0
  #attempts = 0
  #closed = false
  #failure: KeeperError | undefined

  /** `credentials`: `user:password` of the scheme `digest`. */
  constructor(servers: readonly string[], credentials?: string) {
    this.#servers = servers
    this.#credentials = credentials
    this.#ping = setInterval(
      () => this.#state === 'open' && this.#write(request(Xid.ping, Op.ping)),
      sessionTimeoutMs / 3,
    )
    this.#connect()
  }

  /** Reads a node's data and stat. Rejects with NodeError, or with E_CONNECTION once all reconnects have failed. */
  async getData(path: string): Promise<{ data: Buffer; stat: Stat }> {
    const reader = await this.ask(Op.getData, path)
    const data = reader.buffer() ?? Buffer.alloc(0)
    return { data, stat: reader.stat() }
  }

  /** Lists a node's children. The names are bytes, because they need not be UTF-8. */
  async getChildren(path: string): Promise<Buffer[]> {
    const body = await this.ask(Op.getChildren, path)
    return body.list(() => body.buffer() ?? Buffer.alloc(0))
  }

  close(): void {
    this.#closed = true
    clearInterval(this.#ping)
    if (this.#state === 'open') this.#write(request(++this.#xid, Op.closeSession))
    this.#socket?.end()
  }

  /** Sends a read request. Rejects with the same errors as `getData`. */
  ask(type: number, path: string): Promise<JuteReader> {
    return new Promise((resolve, reject) => {
      if (this.#failure) return reject(this.#failure)
      const to = request(++this.#xid, type).text(path)
      const frame = (withoutWatch.includes(type) ? to : to.boolean(false)).end().take()
      this.#pending.set(this.#xid, { frame, resolve, reject })
      const socket = this.#socket
      if (this.#state !== 'open' || !socket) return
      // The requests of one batch share a packet.
      socket.cork()
      socket.write(frame)
      process.nextTick(() => socket.uncork())
    })
  }

  #write(frame: JuteWriter): void {
    this.#socket?.write(frame.end().take())
  }

  #connect(): void {
    if (this.#closed) return
    const server = this.#servers[this.#attempts % this.#servers.length] ?? ''
    const socket = connect({ ...parseHostPort(server), noDelay: true })
    this.server = server
    this.#socket = socket
    this.#state = 'connecting'
    const frames = new FrameCutter()
    socket.setTimeout(limits.importTimeoutMs, () => socket.destroy(new Error('no answer in time')))
    socket.once('connect', () => {
      this.#state = 'greeted'
      this.#write(connectRequest(this.zxid, sessionTimeoutMs))
    })
    socket.on('data', (chunk: Buffer) => {
      frames.push(chunk)
      try {
        while (frames.hasFrame(0, limits.importAnswerBytesMax)) this.#onMessage(frames.take())
      } catch (error) {
        socket.destroy(error as Error)
      }
    })
    let cause: Error | undefined
    socket.on('error', (error) => {
      cause = error
    })
    socket.once('close', () => this.#onClose(server, cause))
  }

  #onClose(server: string, cause: Error | undefined): void {
    if (this.#closed) return
    this.#state = 'connecting'
    if (++this.#attempts >= Math.max(2 * this.#servers.length, limits.importReconnectsMax)) {
      const why = cause?.message ?? 'the connection was closed'
      const error = new KeeperError('E_CONNECTION', `no ZooKeeper answers at ${server}: ${why}`, { server }, { cause })
      this.#failure = error
      this.#closed = true
      clearInterval(this.#ping)
      for (const waiter of this.#pending.values()) waiter.reject(error)
      this.#pending.clear()
    } else setTimeout(() => this.#connect(), 50 * this.#attempts)
  }

  #onMessage(from: JuteReader): void {
    if (this.#state === 'greeted') {
      this.#onConnectResponse(from)
      return
    }
    const [xid, zxid, code] = [from.int(), from.long(), from.int()]
    const waiter = this.#pending.get(xid)
    // The responses to pings and to the login have no waiter.
    if (!waiter) return
    this.#pending.delete(xid)
    this.#attempts = 0
    this.zxid = Math.max(this.zxid, zxid)
    if (code === 0) waiter.resolve(from)
    else waiter.reject(new NodeError(code))
  }

  /** Handles the connect response. A timeout of 0 means that the session was refused. */
  #onConnectResponse(from: JuteReader): void {
    const [, timeoutMs] = [from.int(), from.int()]
    if (timeoutMs <= 0) throw new Error('the session was refused')
    this.session = from.id()
    this.#state = 'open'
    if (this.#credentials !== undefined)
      this.#write(request(Xid.auth, Op.auth).int(0).text('digest').text(this.#credentials))
    for (const { frame } of this.#pending.values()) this.#socket?.write(frame)
  }
}
