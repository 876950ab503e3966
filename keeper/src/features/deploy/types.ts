/** The interfaces between this feature and others. */

import type { Question } from '@keeper/agent'
import type { SealingKeys } from '../../base/sealing.js'
import type { ProcessIdentity } from '../../model/records/process.js'
import type { RefusedRecord, ValueReader } from '../../model/records/refused.js'
import type { Session } from '../../session/stream/session.js'
import type { Masking } from '../../session/wire/free-text.js'
import type { HostRule } from '../access/types.js'
import type { Platform } from '../feature.js'

type Labels = Readonly<Record<string, string>>

/** The secrets of processes, by their labels. */
export interface ProcessSecrets {
  /** Returns a mask for the secrets of the processes with any of these label sets. */
  of(namespace: string, ...labels: readonly Labels[]): Masking
  /** Returns the secret values that the configs of a process with these labels contain, or did since a time. */
  present(namespace: string, labels: Labels, sinceWallMs?: number): readonly string[]
}

/** A published value that the next start of a process gets. */
export interface ValueOfStart {
  readonly config: string
  /** Each start since this time has had it, with today's secrets. Infinite during a rollout without restarts. */
  readonly sinceWallMs: number
  /** True if a process with these labels gets the same value. */
  isFor(labels: Labels): boolean
}

/** A published value that a role has refused. */
export interface RefusedValue extends ValueOfStart, Pick<RefusedRecord, 'takesLastRun' | 'appliedBy'> {
  readonly reader: ValueReader
  /** True if the keepers have a `ConfigChange.last_run` for a process of the same version with these labels. */
  hasLastRunFor(labels: Labels): boolean
  /** That value has a secret that has been replaced. */
  readonly hasFormerSecrets: boolean
}

export interface UntriedValue extends ValueOfStart {
  /** False if the keepers could send the value of the last start, but not the rest of its set. */
  readonly isLost: boolean
  /** The last start has failed with the value that was published then, and has worked with the lost one. */
  readonly isLostFallback: boolean
}

/** The published values that may keep a process from starting on another host. */
export interface StartValues {
  /** Those that its role has refused. */
  refusedValuesOf(identity: ProcessIdentity): readonly RefusedValue[]
  /** Those that it has got since it last came up. Empty if another host would get the values of that start. */
  untriedValuesOf(identity: ProcessIdentity, lastUpAtMs: number): readonly UntriedValue[]
  /** The replaced secrets that an instance may get for its first start on a host. Its agent must mask them. */
  formerSecretsOf(path: string, labels: Labels): readonly string[]
}

export interface DeployOptions {
  /** Replaces the secret references in a text with their values. Throws E_SECRET_UNKNOWN, E_SECRET_KEY, E_CORRUPT. */
  fillSecrets(text: string): string
  readonly masks: ProcessSecrets
  readonly startValues: StartValues
  readonly hostRule: HostRule
  readonly sealingKeys?: SealingKeys | undefined
}

export type Deploying = Platform & DeployOptions

/** An authenticated agent. */
export interface Agent {
  readonly host: string
  /** The labels that the agent declared. They are not verified. */
  readonly labels: Labels
  /** Whether the current access file lets the host run the role. */
  mayRun(role: string): boolean
}

/** How other features reach agents. */
export interface Agents {
  /** Returns the agent behind a session. Throws E_PERMISSION if the session is not an agent's. */
  agentOf(session: Session): Agent
  /** Sends a request to a host's agent. Rejects with E_HOST_SILENT, E_TOO_MANY or E_NOT_FOUND. */
  ask<Answer>(host: string, question: Question): Promise<Answer>
  /** The mask for the secrets of an instance on a host. */
  maskOf(host: string, path: string): Masking
}
