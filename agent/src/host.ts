import type { FedConfigs, JoinOptions, Profile } from '@keeper/sdk'
import type { AllowList } from './allow-list.js'
import type { ArtefactFolder, DataFolder, ExitFiles, Machine } from './machine.js'
import type { Answering, ProcessValues, Stack } from './protocol.js'
import type { Secrets } from './secrets.js'

export interface AgentOptions {
  /** The host's name among the keepers. */
  readonly name: string
  /** Of the host, and of each process on it. */
  readonly labels: Readonly<Record<string, string>>
  /** Where other hosts reach the processes of this one. */
  readonly address: string
  readonly dataDir: string
  readonly allowUsers: readonly string[]
  readonly allowDirs: readonly string[]
  /** How the agent reaches the keepers. Processes get the endpoints and the authority, never the agent's credentials. */
  readonly connection: Pick<JoinOptions, 'tls' | 'tokenFile'> & { readonly endpoints: readonly string[] }
  /** The text of a file for a config, or for the part of it at a JSON pointer. */
  render(
    target: { name: string; pointer: string; file: string },
    config: Pick<FedConfigs[string], 'value' | 'bytes'>,
    own: ProcessValues,
  ): Promise<string>
  /** A profile of a Go program: of its CPU, with an object as `kind` of its heap, or of its goroutines. */
  profile(url: URL, seconds: number, signal: AbortSignal, kind?: object | 'goroutine'): Promise<Profile>
  /** Takes the keepers' questions without a session, until `signal` aborts. */
  whileAway?(answer: Answering, signal: AbortSignal): Promise<void>
  /** A random token for a process. */
  newToken(): string
  /** Prints one line for people. */
  tell(line: string): void
}

/** What the processes of one agent share. */
export interface Host extends AgentOptions {
  readonly machine: Machine
  readonly allowed: AllowList
  readonly artefacts: ArtefactFolder
  readonly data: DataFolder
  readonly exits: ExitFiles
  readonly secrets: Secrets
  /** The markers of the processes that lived when the agent started. */
  readonly survivors: ReadonlySet<string>
  /** Resolves when the keepers have sent their orders, or cannot be reached. Nothing starts before. */
  readonly informed: Promise<void>
  /** All processes stop, and none starts. */
  isShuttingDown: boolean
  /** Why logs are not written; empty if they are. */
  diskFault: string
  /** Resolves when the process of a session has drained and stopped, or the keepers cannot tell it to. */
  drain(request: { path: string; session: string; why: string }, signal: AbortSignal): Promise<void>
  /** Has the keepers take the stack of a process. Never rejects: `error` says why there is none. */
  stack(path: string): Promise<Stack>
  /** Sends the reports that have changed. Resolves when the keepers have them, or cannot be reached. */
  report(): Promise<void>
}
