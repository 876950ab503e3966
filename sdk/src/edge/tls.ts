import type { ConnectionOptions } from 'node:tls'
import { expecting, placeOf, type SecureContext, type TlsFiles, tlsTrouble } from '@keeper/proto/wire'
import { KeeperClientError } from '../errors.js'
import { limits } from '../limits.js'

/** The TLS options of a connection; undefined without TLS. `given` are the configured endpoints. */
export function tlsOptions(
  context: SecureContext | undefined,
  name: string | undefined,
  endpoint: string,
  given: readonly string[],
): ConnectionOptions | undefined {
  // A keeper that was learned from other keepers may have a certificate for its own address only.
  const own = given.includes(endpoint) ? [] : [placeOf(endpoint).host]
  return context && { secureContext: context, ...(name !== undefined && expecting(name, ...own)) }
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
