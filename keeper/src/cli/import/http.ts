import { download } from '../../base/download.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { SourceAddress } from './source-address.js'

/** The credentials for the source. */
export interface Login {
  readonly user?: string | undefined
  readonly password?: string | undefined
  readonly token?: string | undefined
}

export interface HttpAnswer {
  readonly bytes: Buffer
  readonly headers: Headers
}

/** An HTTP client for the source's servers. It first tries the server that answered last, and then the others. */
export class HttpServers {
  /** Sent with each request. */
  readonly headers: Record<string, string> = {}
  #origins: readonly string[]
  readonly #howToLogIn: string

  constructor({ scheme, hosts }: SourceAddress, howToLogIn: string) {
    this.#origins = hosts.map((host) => `${scheme}://${host}`)
    this.#howToLogIn = howToLogIn
  }

  /**
   * Sends a GET, or a POST with `body`. Rejects with E_CONNECTION, E_NOT_FOUND, E_PERMISSION, E_INVALID_ARGUMENT or
   * E_TOO_LARGE.
   */
  async request(path: string, body?: object): Promise<HttpAnswer> {
    const failures: string[] = []
    for (const origin of this.#origins) {
      try {
        const answer = await this.#requestOne(origin + path, body)
        this.#origins = [origin, ...this.#origins.filter((other) => other !== origin)]
        return answer
      } catch (error) {
        if (error instanceof KeeperError) throw error
        const { message, cause } = error as Error & { cause?: Error }
        failures.push(`${origin}: ${cause?.message || message}`)
      }
    }
    throw new KeeperError('E_CONNECTION', `no server answers: ${failures.join('; ')}`)
  }

  /** Rejects with a KeeperError if another server would fail in the same way, and with a plain Error otherwise. */
  async #requestOne(url: string, body: object | undefined): Promise<HttpAnswer> {
    const bytesMax = limits.importAnswerBytesMax
    const { response, bytes } = await download(url, {
      timeoutMs: limits.importTimeoutMs,
      bytesMax,
      headers: { 'content-type': 'application/json', ...this.headers },
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    })
    const { ok, status, headers } = response
    if (!bytes) throw new KeeperError('E_TOO_LARGE', `${url} answers more than ${bytesMax} bytes: import a part`)
    if (ok) return { bytes, headers }
    const statusText = `${status} ${bytes.toString('utf8', 0, 200).replace(/\s+/g, ' ')}`.trim()
    const message = `${url} answers ${statusText}`
    // etcd refuses a login with 400, older Consuls with 500.
    if (
      status === 401 ||
      status === 403 ||
      /user name is empty|authentication failed|ACL not found|permission denied/i.test(statusText)
    )
      throw new KeeperError('E_PERMISSION', `${this.#howToLogIn}: ${message}`, { url })
    if (status >= 500 || status === 408 || status === 429) throw new Error(statusText)
    throw new KeeperError(status === 404 ? 'E_NOT_FOUND' : 'E_INVALID_ARGUMENT', message, { url })
  }
}

/** Parses a response as JSON. Throws E_INVALID_ARGUMENT. */
export function jsonOf({ bytes }: HttpAnswer): unknown {
  try {
    return JSON.parse(bytes.toString('utf8'))
  } catch (cause) {
    throw new KeeperError(
      'E_INVALID_ARGUMENT',
      'the server does not answer with JSON: is this its client port?',
      {},
      { cause },
    )
  }
}
