/** The messages between keepers and agents. proto/keeper/v1/agent.proto defines and explains each one. */

import type { Plain } from '@keeper/proto/wire'
import type { Instance } from '@keeper/sdk'

export type Artefact = Plain.AgentArtefact
export type WantedArtefact = Plain.AgentWantedArtefact
export type OnChange = Plain.AgentProgramOnChange
export type Program = Plain.AgentProgram
export type Holder = Plain.AgentHolder
export type JobRules = Plain.AgentJobRules
export type JobResult = Plain.AgentJobReportResult
export type JobReport = Plain.AgentJobReport
export type Order = Plain.AgentOrder
export type Following = Plain.AgentFollow
export type Binding = Plain.AgentBinding
export type Ability = Plain.AgentAbility
/** A dry run that shows whether a host can run a program. The protocol calls it a trial. */
export type Preflight = Plain.AgentTrial
export type PreflightResult = Plain.AgentTrialResult
export type RunState = Plain.AgentRunState
export type ProcessCause = Plain.ProcessCause
export type HighMemory = Plain.AgentHighMemory
export type KeptExit = Plain.KeptExit
export type Stack = Plain.ProcessStack
export type Report = Plain.AgentRun
export type Fetched = Plain.AgentFetched
export type Used = Plain.AgentUsage
export type Question = Plain.AgentQuestion
export type Inventory = Plain.AgentInventory
export type Message = Plain.AgentMessage

/** A sentence for people, and its cause for programs. */
export interface Explained {
  readonly reason: string
  readonly cause?: ProcessCause | undefined
}

/** The optional parts of the protocol that this agent supports: the values of `Following.features`. */
export const features = [
  'trials',
  'data',
  'process-values',
  'secrets',
  'exits',
  'start',
  'clock',
  'verify',
  'init',
  'templates',
  'env-secrets',
] as const

/** The values that a rendered config can reference as `${ref:process#/…}`. */
export interface ProcessValues {
  readonly instance: string
  readonly data: string | undefined
  readonly address?: string | undefined
  port(name: string): number | undefined
}

/** Where the lists of a rendered config get their instances. */
export interface Lists {
  /** The instances of a role that may be picked. */
  of(role: string): Promise<readonly Instance[]>
  /** Gets what each list leaves out, also if that is nothing. */
  leftOut(list: FilledList): void
}

/** Which instances one list has taken. The maps give the reason for each instance name. */
export interface FilledList {
  readonly role: string
  /** The labels that the list selects, as `zone=bj`; empty if it selects all instances. */
  readonly selector: string
  readonly listed: readonly string[]
  /** For people: what the list lacks. */
  readonly warnings: readonly string[]
  /** The selected instances whose values do not fit the list. */
  readonly unfit: ReadonlyMap<string, string>
  /** The instances that the selector may miss by mistake: they lack one of its labels, or it selects none at all. */
  readonly missed: ReadonlyMap<string, string>
}

/** A request for a page of a log. Without a cursor it asks for the last `lines`. */
export interface LogQuestion {
  readonly kind: 'logs'
  readonly path: string
  readonly lines: number
  readonly cursor: string
}

/** A page of a log as JSON, on the agent's local socket and between keepers. */
export interface LogPage {
  readonly base64: string
  /** Where the next page begins. */
  readonly cursor: string
  readonly more: boolean
}

/** Answers a question of the keepers. Never rejects. */
export type Answering = (ask: Plain.AgentAsk) => Promise<Plain.AgentAnswer>

export interface RenderedText {
  readonly text: string
  /** A hash that ignores comments. A program is notified of a new text only if this hash differs. */
  readonly essence?: string
}

/** The cause of every event that no program needs to tell apart from others. */
export const OTHER: ProcessCause = { kind: 'other' }
