import { FrameCutter, type JuteReader, JuteWriter } from '../../../keeper/src/features/zookeeper/wire.js'
import { pick } from '../swarm.js'
import type { Line } from './computer.js'
import type { Service } from './service.js'

export const SESSION_MS = 4_000
const NOTIFICATION = -1

export interface Reply {
  readonly zxid: number
  readonly code: number
  readonly body: JuteReader
}

/** The connection broke, or the keeper did not answer in time. The request may have had its effect. */
export class ConnectionLoss extends Error {}

/** A client of ZooKeeper's protocol, with one request in flight at most. */
export class ZooKeeperClient {
  /** 0n: the next connection opens a session. */
  session = 0n
  /** The greatest that it has seen. */
  zxid = 0
  onNotification: () => void = () => {}
  readonly #service: Service
  #password: Uint8Array = new Uint8Array(16)
  #line: Line | undefined
  #waiting: { resolve(frame: JuteReader): void; reject(error: Error): void } | undefined
  #xid = 0

  constructor(service: Service) {
    this.#service = service
  }

  /** Connects to any keeper. Resolves with false when the session has expired. */
  async connect(): Promise<boolean> {
    const { computer, owner } = this.#service
    const { endpoints, keepers } = computer.fleet
    const frames = new FrameCutter()
    let isGreeted = false
    this.#drop()
    this.#line = computer.connect({
      endpoint: pick(keepers.random, endpoints),
      owner,
      accept: (keeper, pipe) => keeper.accept(pipe),
      onClosed: () => this.#drop(),
      onBytes: (bytes) => {
        frames.push(Buffer.from(bytes))
        for (; frames.hasFrame(0, 2 ** 20); isGreeted = true) {
          const isNotification = isGreeted && frames.peekInt(4) === NOTIFICATION
          const frame = frames.take()
          if (isNotification) this.onNotification()
          else this.#waiting?.resolve(frame)
        }
      },
    })
    const hello = new JuteWriter()
      .begin()
      .int(0)
      .long(this.zxid)
      .int(SESSION_MS)
      .id(this.session)
      .buffer(this.#password)
    const answer = await this.#exchange(hello)
    answer.int()
    const isGranted = answer.int() > 0
    this.session = answer.id()
    this.#password = answer.buffer() ?? this.#password
    return isGranted
  }

  /** Rejects with ConnectionLoss. */
  async ask(type: number, write: (to: JuteWriter) => unknown = () => {}): Promise<Reply> {
    const request = new JuteWriter()
      .begin()
      .int(++this.#xid)
      .int(type)
    write(request)
    const body = await this.#exchange(request)
    body.int()
    const reply = { zxid: body.long(), code: body.int(), body }
    this.zxid = Math.max(this.zxid, reply.zxid)
    return reply
  }

  #exchange(request: JuteWriter): Promise<JuteReader> {
    const cancel = this.#service.clock.setTimer(SESSION_MS / 3, () => this.#drop())
    return new Promise<JuteReader>((resolve, reject) => {
      this.#waiting = { resolve, reject }
      if (this.#line) this.#line.send(request.end().take())
      else this.#drop()
    }).finally(cancel)
  }

  #drop(): void {
    this.#line?.cancel()
    this.#line = undefined
    this.#waiting?.reject(new ConnectionLoss())
  }
}
