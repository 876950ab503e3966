import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { createServer, type Server } from 'node:https'
import type { AddressInfo } from 'node:net'
import type { TestAuthority } from './certificates.js'

type Route = (answer: ServerResponse, request: IncomingMessage, count: number) => unknown

export const sumOf = (bytes: Uint8Array | string): string => createHash('sha256').update(bytes).digest('hex')

/** An https server on loopback. A route gets the count of its requests, from 1. */
export class ArtefactServer {
  readonly requests: IncomingMessage[] = []
  readonly #routes = new Map<string, Route>()
  readonly #server: Server

  private constructor(authority: TestAuthority) {
    const { cert, key } = authority.sign('artefacts')
    this.#server = createServer({ cert: readFileSync(cert), key: readFileSync(key) }, (request, answer) => {
      this.requests.push(request)
      const route = this.#routes.get(request.url ?? '') ?? (() => answer.writeHead(404).end())
      route(answer, request, this.count(request.url ?? ''))
    })
  }

  static async listen(authority: TestAuthority): Promise<ArtefactServer> {
    const server = new ArtefactServer(authority)
    await once(server.#server.listen(0, '127.0.0.1'), 'listening')
    return server
  }

  /** Returns the URL. */
  serve(path: string, route: Route): string {
    this.#routes.set(path, route)
    return `https://127.0.0.1:${(this.#server.address() as AddressInfo).port}${path}`
  }

  count(path: string): number {
    return this.requests.filter(({ url }) => url === path).length
  }

  close(): void {
    this.#server.close()
    this.#server.closeAllConnections()
  }
}
