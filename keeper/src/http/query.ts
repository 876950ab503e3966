import type { IncomingMessage } from 'node:http'
import { KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'

export const invalid = (message: string): KeeperError => new KeeperError('E_INVALID_ARGUMENT', message)

/** Throws E_INVALID_ARGUMENT for a parameter that the route does not have. */
export function checkParameters(query: URLSearchParams, known: readonly string[]): void {
  const unknown = [...query.keys()].find((key) => !known.includes(key))
  if (unknown !== undefined) throw invalid(`unknown parameter "${unknown}"; there are ${known.join(', ')}`)
}

/** The rest of a path, decoded; `what` names it in errors. Throws E_INVALID_ARGUMENT. */
export function decodePath(path: string, what: string): string {
  try {
    const name = decodeURIComponent(path)
    if (name === '') throw invalid(`expected ${what}`)
    if (Buffer.byteLength(name) > limits.nameBytesMax) throw invalid(`a name has at most ${limits.nameBytesMax} bytes`)
    return name
  } catch (error) {
    if (error instanceof URIError) throw invalid(`the path is not UTF-8: ${path}`)
    throw error
  }
}

const units: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000 }

/** Parses the `wait` parameter of a long poll into milliseconds; 0 means no wait. Throws E_INVALID_ARGUMENT. */
export function readWait(text: string | null): number {
  if (text === null || text === '') return 0
  const match = /^(\d{1,9})(ms|s|m)$/.exec(text)
  const waitMs = Number(match?.[1]) * (units[match?.[2] ?? ''] ?? Number.NaN)
  // The negation also rejects NaN, which is the result for malformed text.
  if (!(waitMs <= limits.httpWaitMaxMs))
    throw invalid(`wait: expected a duration such as 30s, at most ${limits.httpWaitMaxMs / 1_000}s, got "${text}"`)
  return waitMs
}

/** The JSON body of a request. Throws E_INVALID_ARGUMENT, E_TOO_LARGE. */
export async function readJson(request: IncomingMessage, bytesMax: number = limits.httpBodyBytesMax): Promise<unknown> {
  // A browser cannot send this content type to another origin without a CORS preflight.
  if (!/^application\/json\b/i.test(request.headers['content-type'] ?? ''))
    throw invalid('expected content-type: application/json')
  const chunks: Buffer[] = []
  let bytes = 0
  for await (const chunk of request as AsyncIterable<Buffer>) {
    bytes += chunk.length
    if (bytes > bytesMax) throw new KeeperError('E_TOO_LARGE', `a body has at most ${bytesMax} bytes`)
    chunks.push(chunk)
  }
  try {
    return JSON.parse(Buffer.concat(chunks).toString('utf8'))
  } catch (cause) {
    throw new KeeperError('E_INVALID_ARGUMENT', 'the body is not JSON', {}, { cause })
  }
}
