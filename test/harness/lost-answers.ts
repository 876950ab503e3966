import { once } from 'node:events'
import { type ClientHttp2Session, connect, createServer, type Http2Server, type ServerHttp2Session } from 'node:http2'

/** All connections end, or nothing comes any more, or the one stream is reset with this code of HTTP/2. */
export type Loss = 'disconnect' | 'silence' | number

/** A proxy before a keeper's gRPC port that can lose the answer to one method. */
export class LostAnswers {
  /** How many answers were lost. */
  lost = 0
  readonly #server: Http2Server
  readonly #sessions = new Set<ServerHttp2Session | ClientHttp2Session>()
  #target: string
  #method = ''
  #how: Loss = 'disconnect'
  #onLost: () => void = () => {}

  private constructor(target: string) {
    this.#target = target
    this.#server = createServer()
    this.#server.on('session', (near) => this.#carry(near))
  }

  static async before(target: string): Promise<LostAnswers> {
    const proxy = new LostAnswers(target)
    proxy.#server.listen(0, '127.0.0.1')
    await once(proxy.#server, 'listening')
    return proxy
  }

  get endpoint(): string {
    return `127.0.0.1:${(this.#server.address() as { port: number }).port}`
  }

  /** The next answer to `method` (`Configs/Apply`) is lost: the keeper has carried the request out by then. */
  lose(method: string, { target = this.#target, onLost = () => {}, how = 'disconnect' as Loss } = {}): void {
    this.#how = how
    this.#method = `/keeper.v1.${method}`
    this.#target = target
    this.#onLost = onLost
  }

  close(): void {
    this.#drop()
    this.#server.close()
  }

  #drop(): void {
    for (const session of this.#sessions) session.destroy()
  }

  #carry(near: ServerHttp2Session): void {
    const far = connect(`http://${this.#target}`)
    for (const session of [near, far]) {
      this.#sessions.add(session)
      session.on('error', () => {})
      session.once('close', () => {
        this.#sessions.delete(session)
        for (const other of [near, far]) other.destroy()
      })
    }
    near.on('stream', (asked, headers) => {
      const call = far.request(headers)
      for (const stream of [asked, call]) stream.on('error', () => {})
      asked.pipe(call)
      call.on('response', (answer, flags) => {
        if (headers[':path'] === this.#method) {
          this.#method = ''
          this.lost++
          this.#onLost()
          if (this.#how === 'disconnect') this.#drop()
          else if (this.#how !== 'silence') asked.close(this.#how)
        } else if (flags & END_STREAM) asked.respond(answer, { endStream: true })
        else {
          asked.respond(answer, { waitForTrailers: true })
          call.on('trailers', (trailers) => asked.once('wantTrailers', () => asked.sendTrailers(trailers)))
          call.pipe(asked)
        }
      })
    })
  }
}

const END_STREAM = 0x1
