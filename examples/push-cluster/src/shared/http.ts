import { createServer, type IncomingMessage, type Server } from 'node:http'
import { isName } from './protocol.js'

export class HttpError extends Error {
  readonly status: number

  constructor(status: number, message: string) {
    super(message)
    this.status = status
  }
}

type Handler = (query: URLSearchParams, request: IncomingMessage) => unknown

/** Answers with JSON. Routes are named as `GET /status`. Any error but an `HttpError` is 503: the caller tries again. */
export function httpServer(routes: Readonly<Record<string, Handler>>): Server {
  return createServer(async (request, response) => {
    let body: unknown
    try {
      const { pathname, searchParams } = new URL(request.url ?? '', 'http://localhost')
      const route = routes[`${request.method} ${pathname}`]
      if (!route) throw new HttpError(404, `expected one of: ${Object.keys(routes).join(', ')}`)
      body = await route(searchParams, request)
    } catch (error) {
      response.statusCode = error instanceof HttpError ? error.status : 503
      body = { error: (error as Error).message }
    }
    response.setHeader('content-type', 'application/json').end(`${JSON.stringify(body)}\n`)
  })
}

export function nameIn(query: URLSearchParams, key: string): string {
  const name = query.get(key)
  if (!isName(name)) throw new HttpError(400, `${key}: expected 1 to 64 letters, digits or _ . @ -`)
  return name
}

export async function textOf(request: IncomingMessage, bytesMax: number): Promise<string> {
  const chunks: Buffer[] = []
  let bytes = 0
  for await (const chunk of request) {
    bytes += chunk.length
    if (bytes <= bytesMax) chunks.push(chunk)
  }
  if (bytes > bytesMax) throw new HttpError(413, `the text has ${bytes} bytes: at most ${bytesMax}`)
  return Buffer.concat(chunks).toString()
}
