import type { FedConfigs, JoinOptions, Profile } from '@keeper/sdk'
import type { Answering, ProcessValues } from './protocol.js'

/** The options of `runAgent`. */
export interface AgentOptions {
  /** The host's name among the keepers. */
  readonly name: string
  /** The labels of the host. Each process on it gets them too. */
  readonly labels: Readonly<Record<string, string>>
  /** Where other hosts reach the processes of this one. */
  readonly address: string
  readonly dataDir: string
  readonly allowUsers: readonly string[]
  readonly allowDirs: readonly string[]
  /** How the agent reaches the keepers. Processes get the endpoints and the CA, never the agent's credentials. */
  readonly connection: Pick<JoinOptions, 'tls' | 'tokenFile'> & { readonly endpoints: readonly string[] }
  /** The text of a file for a config, or for the part of it at a JSON pointer. */
  render(
    target: { name: string; pointer: string; file: string },
    config: Pick<FedConfigs[string], 'value' | 'bytes'>,
    own: ProcessValues,
  ): Promise<string>
  /** Profiles a Go program: its CPU, its heap if `kind` is an object, or its goroutines. */
  profile(url: URL, seconds: number, signal: AbortSignal, kind?: object | 'goroutine'): Promise<Profile>
  /** Answers the keepers' requests without a session, as needed without a quorum, until `signal` aborts. */
  whileAway?(answer: Answering, signal: AbortSignal): Promise<void>
  /** A random token for a process. */
  newToken(): string
  /** Prints one line for people. */
  tell(line: string): void
}
