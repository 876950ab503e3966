/** What a process can take, and the reasons that the ledger gives when it cannot use a value. */

import type { PushTarget } from './target.js'

export interface PushSupport {
  /** It can apply a delta to the value that it runs. */
  readonly takesDeltas: boolean
  /** It accepts the brief form, which has a short checksum instead of the hashes. */
  readonly takesBrief: boolean
  /** It would round an integer beyond 2^53, so it gets no value that has one. */
  readonly roundsIntegers?: boolean
  readonly takesSelectors?: boolean
  /** It writes values to files, and so takes their spelling. */
  readonly takesSpellings?: boolean
  /** It decodes durations, and so takes the units of the schema. */
  readonly takesUnits?: boolean
  /** For an SDK that does not know start-only keys: finds those that differ between a value and a target. */
  readonly findStartOnly?: ((hash: string, target: PushTarget) => readonly string[]) | undefined
}

export const wouldRoundReason =
  'it has an integer beyond 2^53, which this process would round: upgrade its @keeper/sdk, agent or keeper exec'

/** Why a program needs a restart for a rendered file, by what runs it. */
export const unreadReasons = {
  agent: 'nothing tells it of its new file; deploy.signal or deploy.onChange would',
  exec: 'nothing tells it of its new file; --signal or --on-change of keeper exec would',
} as const
