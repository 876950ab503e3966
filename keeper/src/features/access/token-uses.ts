/** Tracks the clients that keep using a token which has expired, or expires soon. A refused client has no session that could show this. */

import type { Clock } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import type { TokenRecord } from '../../model/records/access.js'
import type { TokenUse } from './types.js'

/** When the warning about a token begins. It depends on the token's lifetime, so that a short-lived token is not always reported. */
export function warnFromMs({ wallMs, endsMs }: TokenRecord): number {
  const shareMs = Math.max((endsMs - wallMs) / 3, limits.tokenWarnMsMin)
  return endsMs - Math.min(shareMs, limits.tokenWarnMs)
}

/** Why a token that is still on record is refused. */
export const whyInvalid = ({ name, endsMs, revokedMs }: TokenRecord): string =>
  revokedMs === undefined
    ? `token ${name} ended at ${new Date(endsMs).toISOString()}`
    : `token ${name} was revoked at ${new Date(revokedMs).toISOString()}`

interface Uses {
  readonly token: TokenRecord
  readonly isRefused: boolean
  /** By the monotonic clock. */
  readonly firstAt: number
  readonly lastAt: number
  readonly lastWallMs: number
  readonly count: number
  readonly address: string
}

export class TokenUses {
  readonly #clock: Pick<Clock, 'monotonic' | 'wall'>
  /** By the token's hash, so the records of tokens bound its size. */
  readonly #uses = new Map<string, Uses>()

  constructor(clock: Pick<Clock, 'monotonic' | 'wall'>) {
    this.#clock = clock
  }

  note(hash: string, use: Pick<Uses, 'token' | 'isRefused' | 'address'>): void {
    const now = this.#clock.monotonic()
    const before = this.#uses.get(hash)
    const goesOn = before?.isRefused === use.isRefused && now - before.lastAt <= limits.tokenUseGapMs
    this.#uses.set(hash, {
      ...use,
      firstAt: goesOn ? before.firstAt : now,
      lastAt: now,
      lastWallMs: this.#clock.wall(),
      count: goesOn ? before.count + 1 : 1,
    })
  }

  /** The uses that have gone on for a while. A person or a pipeline that runs a few commands is not among them. */
  lasting(): TokenUse[] {
    const now = this.#clock.monotonic()
    for (const [hash, { lastAt }] of this.#uses) if (now - lastAt > limits.tokenUseGapMs) this.#uses.delete(hash)
    return [...this.#uses.values()].flatMap(({ token, isRefused, firstAt, lastAt, lastWallMs, count, address }) => {
      const neededMs = isRefused ? limits.problemFlickerMs : limits.tokenInUseMs
      if (count < limits.tokenUsesMin || lastAt - firstAt < neededMs) return []
      const what = isRefused ? whyInvalid(token) : `token ${token.name} ends at ${new Date(token.endsMs).toISOString()}`
      return {
        principal: `token:${token.name}`,
        isRefused,
        lastWallMs,
        reason: `${what}; its last use came from ${address}`,
      }
    })
  }
}
