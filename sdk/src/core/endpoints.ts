import { limits } from '../limits.js'

/**
 * Chooses the next endpoint to dial: the last good one first, then the rest in random order, so that clients spread
 * over the members. It adds the endpoints that keepers announce, and always keeps the configured ones.
 */
export class EndpointRing {
  readonly #configured: readonly string[]
  /** Returns a random number in [0, 1). */
  readonly #unit: () => number
  #learned: string[] = []
  #lastGood: string | undefined
  #round: string[] = []

  constructor(configured: readonly string[], lastGood: string | undefined, unit: () => number) {
    this.#configured = [...new Set(configured)]
    this.#unit = unit
    this.#lastGood = lastGood !== undefined && this.#configured.includes(lastGood) ? lastGood : undefined
  }

  get size(): number {
    return this.#all().length
  }

  next(): string {
    if (this.#round.length === 0) this.#round = this.#newRound()
    return this.#round.shift() ?? this.#configured[0] ?? ''
  }

  /** Makes an endpoint that sent a welcome the first choice of the next round. */
  succeeded(endpoint: string): void {
    this.#lastGood = endpoint
    this.#round = []
  }

  /** Whether this round still has untried endpoints. */
  get hasUntried(): boolean {
    return this.#round.length > 0
  }

  /** Moves an endpoint to the end of a new round, because its stream has ended. */
  leaving(endpoint: string): void {
    if (this.#lastGood === endpoint) this.#lastGood = undefined
    this.#round = [...this.#newRound().filter((other) => other !== endpoint), endpoint]
  }

  /** Replaces the learned endpoints with a keeper's complete list. */
  learn(endpoints: readonly string[]): void {
    const fit = endpoints.filter((endpoint) => endpoint.length > 0 && endpoint.length <= 256)
    if (fit.length > 0) this.#learned = fit.slice(0, limits.endpointsMax)
  }

  learnMore(endpoints: readonly string[]): void {
    this.learn([...new Set([...endpoints, ...this.#learned])])
  }

  #all(): string[] {
    return [...new Set([...this.#configured, ...this.#learned])]
  }

  #newRound(): string[] {
    const rest = shuffled(
      this.#all().filter((endpoint) => endpoint !== this.#lastGood),
      this.#unit,
    )
    return this.#lastGood === undefined ? rest : [this.#lastGood, ...rest]
  }
}

function shuffled(items: readonly string[], unit: () => number): string[] {
  const left = [...items]
  const out: string[] = []
  while (left.length > 0) out.push(...left.splice(Math.floor(unit() * left.length), 1))
  return out
}
