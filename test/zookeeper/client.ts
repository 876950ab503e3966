/** One connection that speaks ZooKeeper's protocol. It never reconnects or pings by itself, so that tests decide. */

import { connect, type Socket } from 'node:net'
import { text } from 'node:stream/consumers'
import { type ConnectionOptions, connect as connectTls } from 'node:tls'
import { parseHostPort } from '../../keeper/src/base/address.js'
import { FrameCutter, type JuteReader, JuteWriter, Op } from '../../keeper/src/features/zookeeper/wire.js'
import { openAcl } from '../../keeper/src/store/tree/acl.js'
import type { Acl } from '../../keeper/src/store/tree/types.js'

export type Request = readonly [type: number, body?: (to: JuteWriter) => void]
type Data = string | Buffer | null

const bytesOf = (data: Data): Buffer | null => (typeof data === 'string' ? Buffer.from(data) : data)

export const Flag = { ephemeral: 1, sequential: 2, container: 4, ttl: 5 } as const

export const ping: Request = [Op.ping]
export const create = (path: string, data: Data = '', flags = 0, acl: Acl = openAcl): Request => [
  flags === Flag.container ? Op.createContainer : Op.create,
  (to) => to.text(path).buffer(bytesOf(data)).acl(acl).int(flags),
]
export const createTtl = (path: string, ttlMs: number): Request => [
  Op.createTtl,
  (to) => to.text(path).buffer(null).acl(openAcl).int(Flag.ttl).long(ttlMs),
]
export const set = (path: string, data: Data, version = -1): Request => [
  Op.setData,
  (to) => to.text(path).buffer(bytesOf(data)).int(version),
]
/** Any request of a path and a number. */
export const numbered = (type: number, path: string, number: number): Request => [
  type,
  (to) => to.text(path).int(number),
]
export const remove = (path: string, version = -1): Request => numbered(Op.delete, path, version)
const reading =
  (type: number) =>
  (path: string, watch = false): Request => [type, (to) => to.text(path).boolean(watch)]
export const get = reading(Op.getData)
export const exists = reading(Op.exists)
export const children = reading(Op.getChildren2)
export const childNames = reading(Op.getChildren)
export const sync: Request = [Op.sync, (to) => to.text('/')]
export const auth = (scheme: string, secret: string): Request => [Op.auth, (to) => to.int(0).text(scheme).text(secret)]
export const multi = (...requests: Request[]): Request => [
  Op.multi,
  (to) => {
    for (const [type, body] of requests) body?.(to.int(type).boolean(false).int(-1))
    to.int(-1).boolean(true).int(-1)
  },
]
export const multiRead = (...requests: Request[]): Request => [Op.multiRead, (to) => multi(...requests)[1]?.(to)]
export const sasl = (token: Data): Request => [Op.sasl, (to) => to.buffer(bytesOf(token))]

/** The answer to a four-letter word. */
export const askWord = (endpoint: string, word: string): Promise<string> =>
  text(connect(parseHostPort(endpoint)).end(word))

export interface Reply {
  readonly zxid: number
  readonly code: number
  readonly body: JuteReader
}

export interface Resume {
  readonly session?: bigint
  readonly password?: Buffer
  readonly zxid?: number
  readonly timeoutMs?: number
  readonly tls?: ConnectionOptions
}

export class ZkClient {
  readonly socket: Socket
  readonly closed: Promise<void>
  /** `3 /a`: type and path. */
  readonly events: string[] = []
  onEvent: (event: string) => void = (event) => this.events.push(event)
  /** 0n when the server said that the session has expired. */
  session = 0n
  password: Buffer = Buffer.alloc(16)
  timeoutMs = 0
  /** The highest that it has seen. */
  zxid = 0
  readonly #output = new JuteWriter()
  readonly #waiting = new Map<number, { resolve(reply: Reply): void; reject(error: Error): void }>()
  #xid = 0

  private constructor(socket: Socket) {
    this.socket = socket.setNoDelay(true).on('error', () => {})
    this.closed = new Promise((resolve) => socket.once('close', () => resolve()))
    socket.once('close', () => {
      for (const { reject } of this.#waiting.values()) reject(new Error('connection lost'))
    })
  }

  /** Give an earlier client as `resume` to take up its session. Rejects when the server closes without an answer. */
  static connect(endpoint: string, resume: Resume = {}): Promise<ZkClient> {
    const { session = 0n, password = Buffer.alloc(16), zxid = 0, timeoutMs = 40_000, tls } = resume
    const address = parseHostPort(endpoint)
    const client = new ZkClient(tls ? connectTls({ ...address, ...tls }) : connect(address))
    client.zxid = zxid
    const hello = new JuteWriter().begin().int(0).long(zxid).int(timeoutMs).id(session).buffer(password)
    client.socket.write(hello.end().take())
    return new Promise((resolve, reject) => {
      const frames = new FrameCutter()
      let take = (from: JuteReader): void => {
        from.int()
        Object.assign(client, { timeoutMs: from.int(), session: from.id(), password: from.buffer() })
        take = (next) => client.#take(next)
        resolve(client)
      }
      client.socket.on('data', (chunk: Buffer) => {
        frames.push(chunk)
        while (frames.hasFrame(0, 2 ** 30)) take(frames.take())
      })
      void client.closed.then(() => reject(new Error('connection lost')))
    })
  }

  /** The requests of one turn go in one packet. */
  ask([type, body]: Request): Promise<Reply> {
    if (this.socket.destroyed) return Promise.reject(new Error('connection lost'))
    if (this.#output.length === 0) process.nextTick(() => this.socket.write(this.#output.take()))
    const xid = type === Op.ping ? -2 : ++this.#xid
    this.#output.begin().int(xid).int(type)
    body?.(this.#output)
    this.#output.end()
    return new Promise((resolve, reject) => this.#waiting.set(xid, { resolve, reject }))
  }

  async codes(...requests: Request[]): Promise<number[]> {
    return (await Promise.all(requests.map((request) => this.ask(request)))).map(({ code }) => code)
  }

  /** The body of the answer. Rejects for an error code. */
  async must(request: Request): Promise<JuteReader> {
    const { code, body } = await this.ask(request)
    if (code !== 0) throw new Error(`ZooKeeper error ${code}`)
    return body
  }

  async names(path: string): Promise<string[]> {
    const body = await this.must(children(path))
    return body.list(() => body.text()).sort()
  }

  #take(body: JuteReader): void {
    const [xid, zxid, code] = [body.int(), body.long(), body.int()]
    if (xid === -1) {
      const [type, , path] = [body.int(), body.int(), body.text()]
      this.onEvent(`${type} ${path}`)
      return
    }
    this.zxid = Math.max(this.zxid, zxid)
    this.#waiting.get(xid)?.resolve({ zxid, code, body })
    this.#waiting.delete(xid)
  }
}
