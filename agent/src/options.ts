import type { FedConfigs, JoinOptions, Profile } from '@keeper/sdk'
import type { Answering, Explained, Lists, ProcessCause, ProcessValues, RenderedText } from './protocol.js'

/** Reads the pages of net/http/pprof at a Go program's `url`. */
export interface PprofReader {
  /**
   * Fetches a profile. `kind` selects it: absent for CPU, an object (the heap options) for the heap, or 'goroutine'.
   * With `isUnasked`, it refuses one that could pause the program for long.
   */
  profile(
    url: URL,
    seconds: number,
    signal: AbortSignal,
    kind?: object | 'goroutine',
    isUnasked?: boolean,
  ): Promise<Profile>
  countGoroutines(url: URL): Promise<number>
}

export interface AgentOptions extends PprofReader {
  /** The name under which the keepers know this host. */
  readonly name: string
  /** The labels of the host. Each process on it gets them too. */
  readonly labels: Readonly<Record<string, string>>
  /** The address at which other hosts reach the processes of this one. */
  readonly address: string
  readonly dataDir: string
  /** The agent's own version, as `keeper host list` shows it. Default: that of its SDK. */
  readonly version?: string
  readonly allowUsers: readonly string[]
  readonly allowDirs: readonly string[]
  /** How the agent reaches the keepers. Processes get the endpoints and the CA, never the agent's credentials. */
  readonly connection: Pick<JoinOptions, 'tls' | 'tokenFile'> & { readonly endpoints: readonly string[] }
  /** Renders a config, or the part of it at a JSON pointer, as the text of a file. */
  render(
    target: { name: string; pointer: string; file: string },
    config: Pick<FedConfigs[string], 'value' | 'bytes'>,
    own: ProcessValues,
    lists: Lists,
  ): Promise<RenderedText>
  /**
   * Called when the agent loses its session, as when the keepers have no quorum. It must pass the keepers' requests,
   * such as for logs, to `answer` over a connection without a session, until `signal` aborts.
   */
  whileAway?(answer: Answering, signal: AbortSignal): Promise<void>
  /** Gives the cause of an order or a state file, also of an old record that has only its sentence. */
  causeOf(explained: Explained): ProcessCause
  /** Creates a random token, which a process uses as its credential. */
  newToken(): string
  tell(line: string): void
}
