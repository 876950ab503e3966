/** The interfaces between this feature and others. */

import type { Question } from '@keeper/agent'
import type { SealingKeys } from '../../base/sealing.js'
import type { Session } from '../../session/stream/session.js'
import type { Masking } from '../../session/wire/free-text.js'
import type { HostRule } from '../access/types.js'
import type { Platform } from '../feature.js'

type Labels = Readonly<Record<string, string>>

/** The secrets of processes, by their labels. */
export interface ProcessSecrets {
  of(namespace: string, ...labels: readonly Labels[]): Masking
  /** The values that their configs have at present. */
  present(namespace: string, labels: Labels): readonly string[]
}

export interface DeployOptions {
  /** Puts the secrets into a text. Throws E_SECRET_UNKNOWN, E_SECRET_KEY, E_CORRUPT. */
  fillSecrets(text: string): string
  readonly masks: ProcessSecrets
  readonly hostRule: HostRule
  readonly sealingKeys?: SealingKeys | undefined
}

export type Deploying = Platform & DeployOptions

/** An authenticated agent. */
export interface Agent {
  readonly host: string
  /** Self-declared, not verified. */
  readonly labels: Labels
  /** Whether the current access file lets the host run the role. */
  mayRun(role: string): boolean
}

/** How other features reach agents. */
export interface Agents {
  /** Throws E_PERMISSION for the session of another process. */
  agentOf(session: Session): Agent
  /** Rejects E_HOST_SILENT, E_TOO_MANY, E_NOT_FOUND. */
  ask<Answer>(host: string, question: Question): Promise<Answer>
  /** The mask for the secrets of an instance on a host. */
  maskOf(host: string, path: string): Masking
}
