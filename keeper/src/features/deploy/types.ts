import type { Question } from '@keeper/agent'
import type { SealingKeys } from '../../base/sealing.js'
import type { Labels } from '../../model/audience.js'
import type { Session } from '../../session/stream/session.js'
import type { Masking } from '../../session/wire/free-text.js'
import type { HostRule } from '../access/types.js'
import type { Platform } from '../feature.js'

export interface ProcessSecrets {
  /** Returns a mask for the secrets of the processes with any of these label sets. */
  of(namespace: string, ...labels: readonly Labels[]): Masking
  /** Returns the secret values that the configs of a process with these labels contain, or did since a time. */
  present(namespace: string, labels: Labels, sinceWallMs?: number): readonly string[]
}

export interface DeployOptions {
  /**
   * Replaces the secret references in a text with their values, from before the rollout `awaited` if that changes one.
   * Throws E_SECRET_UNKNOWN, E_SECRET_KEY, E_CORRUPT.
   */
  fillSecrets(text: string, awaited?: string): string
  readonly masks: ProcessSecrets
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

export interface Agents {
  /** Returns the agent behind a session. Throws E_PERMISSION if the session is not an agent's. */
  agentOf(session: Session): Agent
  /** Sends a request to a host's agent. Rejects with E_HOST_SILENT, E_TOO_MANY or E_NOT_FOUND. */
  ask<Answer>(host: string, question: Question): Promise<Answer>
  maskOf(host: string, path: string): Masking
}
