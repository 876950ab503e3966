import type { ConnectionOptions } from 'node:tls'
import { expecting, placeOf, type SecureContext, secureContext, type TlsFiles, tlsTrouble } from '@keeper/proto/wire'
import { KeeperClientError, messageOf } from '../errors.js'
import { limits } from '../limits.js'

/** Builds the TLS options for each new connection. It reads the files each time, because they may be renewed. */
export class Security {
  readonly #files: TlsFiles | undefined
  readonly #given: readonly string[]
  #last: SecureContext | undefined

  /** `given` are the configured endpoints. Throws E_INVALID_ARGUMENT for unusable files. */
  constructor(files: TlsFiles | undefined, given: readonly string[]) {
    this.#given = given
    this.#files = files
    try {
      this.#last = files && secureContext(files)
    } catch (cause) {
      throw new KeeperClientError('E_INVALID_ARGUMENT', `tls: ${messageOf(cause)}`, {}, { cause })
    }
  }

  /** The options from the current files, or from the last valid ones. Undefined without TLS. */
  now(endpoint: string): ConnectionOptions | undefined {
    try {
      this.#last = this.#files && secureContext(this.#files)
    } catch {
      // The files may be in the middle of a renewal, so the last context is kept.
    }
    const name = this.#files?.serverName
    // A keeper that was learned from other keepers may have a certificate for its own address only.
    const own = this.#given.includes(endpoint) ? [] : [placeOf(endpoint).host]
    return this.#last && { secureContext: this.#last, ...(name !== undefined && expecting(name, ...own)) }
  }
}

/**
 * Diagnoses TLS failures, because a connection error does not distinguish an untrusted certificate from a keeper that
 * is down. After a failure it probes the endpoint in the background, rate-limited, and the next failure reports the
 * result. It never probes an endpoint that has responded before, so that it adds no load to a busy keeper.
 */
export class TlsDiagnosis {
  readonly #files: TlsFiles | undefined
  readonly #found = new Map<string, string>()
  readonly #good = new Set<string>()
  readonly #probedAt = new Map<string, number>()

  constructor(files: TlsFiles | undefined) {
    this.#files = files
  }

  /** Notes that an endpoint has responded. */
  markReachable(endpoint: string): void {
    this.#good.add(endpoint)
  }

  /** Returns E_TLS if a probe has found a TLS problem, and otherwise the given error. */
  explain(endpoint: string, error: KeeperClientError | undefined): KeeperClientError | undefined {
    if (error?.code !== 'E_CONNECTION' || this.#good.has(endpoint)) return error
    this.#probe(endpoint)
    const fault = this.#found.get(endpoint)
    return fault === undefined ? error : new KeeperClientError('E_TLS', fault, { endpoint }, { cause: error })
  }

  #probe(endpoint: string): void {
    const now = performance.now()
    if (now - (this.#probedAt.get(endpoint) ?? Number.NEGATIVE_INFINITY) < limits.tlsProbeEveryMs) return
    this.#probedAt.set(endpoint, now)
    tlsTrouble(endpoint, this.#files, limits.connectTimeoutMs).then(
      (fault) => {
        if (fault === undefined) this.#found.delete(endpoint)
        else this.#found.set(endpoint, fault)
      },
      // The files may be in the middle of a renewal.
      () => {},
    )
  }
}
