/** What keepers and agents say to each other: the JSON of the calls `agent.*` on an agent's session. */

type Texts = Readonly<Record<string, string>>

export interface Artefact {
  /** A file, a folder or an archive below an allowed folder, or an https URL. */
  readonly from: string
  readonly sha256?: string
  /** For a URL. It names its secrets, whose values an agent gets by `agent.login`. */
  readonly login?: string
}

/** An artefact, and what its program needs of it. Keepers up to 0.5.0 send neither field. */
export interface WantedArtefact extends Artefact {
  readonly user?: string
  /** The program opens the file itself, so it is not unpacked. */
  readonly staysFile: boolean | undefined
  /** `cluster/role`. Keepers before 0.7.0 do not send it. */
  readonly role?: string
}

/** The answer to `agent.login`. */
export interface LoginAnswer {
  readonly login?: string
  readonly error?: string
}

/** How a program without the SDK takes a changed file. */
export type OnChange = 'restart' | 'signal' | 'reread'

/** How a process runs: the part of a role's `deploy` that an agent needs. Sizes are bytes. */
export interface Program {
  readonly command: readonly string[]
  readonly artefact?: Artefact
  readonly user?: string
  /** It has a lasting folder, which pins it to its host. */
  readonly data?: boolean
  readonly env?: Readonly<Record<string, string | number | boolean>>
  /** Name → a port, or a range as `9000-9099`. */
  readonly ports?: Readonly<Record<string, string | number>>
  /** `PORT` takes connections, or `PORT/path` answers with 2xx. */
  readonly up?: string
  /** Config, or `config#/pointer` → file. */
  readonly render?: Texts
  readonly signal?: string
  /** Default: TERM. */
  readonly stopSignal?: string
  /** Default: `signal` if there is one. */
  readonly onChange?: OnChange
  /** A command that refuses a new file, which it gets as `{file}`. */
  readonly check?: readonly (string | number | boolean)[]
  /** The name of a port, or a URL on loopback. */
  readonly pprof?: string
  readonly version?: string
  readonly limits?: { readonly memory?: number; readonly openFiles?: number }
  readonly logs?: { readonly size?: number; readonly keep?: number }
}

/** What a rendered config may ask of its process, by `${ref:process#/…}`. */
export interface ProcessValues {
  readonly instance: string
  readonly data: string | undefined
  port(name: string): number | undefined
}

/** The live session that has a name. */
export interface Holder {
  readonly session: string
  /** The host name of its machine, as the kernel has it. */
  readonly machine: string
  readonly pid: number
  /** `ready`: active, or standing by for a slot. `busy`: starting, draining, stopping, or its `start` failed. */
  readonly state: 'joined' | 'ready' | 'busy'
  /** Of a program without the SDK that holds one. */
  readonly slot?: { readonly number: number; readonly epoch: number; readonly of: number; readonly incarnation: string }
}

/** The bounds of a job's run. */
export interface JobRules {
  /** Of each attempt. */
  readonly timeoutMs?: number | undefined
  /** So many attempts may follow a failed one. Default: no bound. */
  readonly retries?: number | undefined
  /** No retry begins later than this after the first attempt. It is no time of day, because the host's clock may be wrong. */
  readonly retryForMs?: number | undefined
}

/** `unknown`: nobody saw the exit code. */
export type JobResult = 'succeeded' | 'failed' | 'timed-out' | 'unknown'

/** The run of a job, from its first attempt on this host. Times are those of the host. */
export interface JobReport {
  readonly attempts: number
  readonly failures: number
  readonly startedWallMs: number
  /** When the newest attempt that has ended did so, and why. */
  readonly endedWallMs?: number
  readonly reason: string
  readonly hasTimedOut?: boolean
  /** Set with the state `done`. */
  readonly result?: JobResult
}

/** What the keepers want of one name on this host. */
export interface Order {
  /** `cluster/role/name` */
  readonly path: string
  /** `leave`: a process runs on, and is not started again. `kill`: it stops without draining. */
  readonly want: 'run' | 'leave' | 'stop' | 'kill'
  /** A process of another generation is stopped and started again. */
  readonly generation: number
  readonly program: Program
  /** Of the role file. As the label `deployed` it keeps the configs of a newer program from this one. */
  readonly revision: number
  /** Exit code 0 ends the generation. */
  readonly isJob: boolean
  /** Keepers before 0.6.0 give none. */
  readonly job?: JobRules
  readonly hasSlots: boolean
  readonly startMs: number
  readonly stopMs: number
  /** The cause of a stop or of the new generation, for people. */
  readonly why: string
  readonly holder?: Holder
  /** The keepers have pinned the name to this host. `made`: its data folder must be there already. */
  readonly pin?: 'new' | 'made'
  /** Of the keepers that gave it, if they were restored from a snapshot. */
  readonly storeEpoch?: number
}

/** The body of `agent.follow`. Restored keepers learn from it what runs. */
export interface Following {
  readonly follows: readonly Order[]
  /** An agent from before 0.6.0 names none. */
  readonly features?: readonly Feature[]
}

/**
 * `trials`: it answers them. `data`: it knows `deploy.data`. `process-values`: it fills in `${ref:process#/…}`.
 * `secrets`: it masks its files with them.
 */
export type Feature = 'trials' | 'data' | 'process-values' | 'secrets'

/** A user or a folder that only some roles may use. */
export interface Binding {
  readonly kind: 'user' | 'folder'
  readonly name: string
  /** Each is `cluster/` or `cluster/role`. */
  readonly roles: readonly string[]
}

/** What a host can run. */
export interface Ability {
  readonly features: readonly Feature[]
  readonly users: readonly string[]
  /** Of a role without `deploy.user`. */
  readonly defaultUser?: string | undefined
  readonly folders: readonly string[]
  readonly bindings?: readonly Binding[] | undefined
  readonly memoryBytes: number
  /** The names that have a data folder here. */
  readonly data: readonly string[]
}

/** Could this program start here? */
export interface Trial {
  readonly id: string
  readonly program: Program
}

export interface TrialResult {
  readonly id: string
  /** Why the user or the artefact is not to be had. */
  readonly fault?: string
  /** Why the command or the check cannot start. */
  readonly commandFault?: string
  /** The ports of its ranges on which some program listens. */
  readonly taken: readonly number[]
}

export type RunState =
  | 'placed'
  | 'fetching'
  | 'failed'
  | 'launching'
  | 'running'
  | 'backoff'
  | 'stopping'
  | 'stopped'
  | 'done'

/** How a process ended that nobody stopped. */
export interface Exit {
  readonly wallMs: number
  readonly reason: string
  /** How long it had lived. */
  readonly ageMs?: number
}

/** What an agent says of one name. The newest report counts. */
export interface Report {
  readonly path: string
  readonly generation: number
  readonly state: RunState
  readonly sinceWallMs: number
  /** Why it is not up. */
  readonly reason: string
  /** 0 while no process runs. */
  readonly pid: number
  readonly version: string
  readonly addresses: Texts
  /** The process has had a session, so it is down without one. */
  readonly hasJoined: boolean
  /** SHA-256 of the process' token, in hex; empty when it has none. */
  readonly credential: string
  /** Of this generation. */
  readonly restarts: number
  /** The last few, oldest first. */
  readonly exits: readonly Exit[]
  /** Of this generation. Agents before 0.6.0 give none. */
  readonly job?: JobReport | undefined
  /** Why the process needs a restart to take a changed file. The keepers order it within `away`. */
  readonly restartFor?: string | undefined
  /** Of a program without the SDK: the newest revision of its role file whose keys the agent has tried. */
  readonly revision?: number | undefined
  /** Why they do not work. The process keeps the keys that it had. */
  readonly keysFault?: string | undefined
  /** The session of a process that is gone. The keepers end it, which frees its slot and locks. */
  readonly ended?: { readonly session: string; readonly wasAsked: boolean; readonly reason: string }
}

/** An artefact that was fetched ahead of its rollout. */
export interface Fetched {
  readonly artefact: WantedArtefact
  /** The outcome is that of `artefact.user`. An agent up to 0.5.0 has one outcome for all users. */
  readonly isForUser?: boolean
  /** And that of `artefact.role`. An agent before 0.7.0 has one outcome for all roles. */
  readonly isForRole?: boolean
  /** Absent: it is there, and its sum is right. */
  readonly error?: string
}

/** The body of `agent.report`. */
export interface Reports {
  readonly runs: readonly Report[]
  readonly fetched?: readonly Fetched[]
  /** Each only when it has changed, and when the inventory has `trials`. */
  readonly ability?: Ability
  readonly trials?: readonly TrialResult[]
}

/** What a process and its children use. */
export interface Used {
  readonly cores: number
  readonly rssBytes: number
  readonly descriptors: number
}

/** Without a cursor: the last `lines`. */
export interface LogQuestion {
  readonly kind: 'logs'
  readonly path: string
  readonly lines: number
  readonly cursor: string
}

export interface LogPage {
  readonly base64: string
  /** Where the next page begins. */
  readonly cursor: string
  readonly more: boolean
}

/** `usage` is answered with path → `Used`. `report` and `delete-data` are answered when the keepers know the data folders. */
export type Question =
  | LogQuestion
  | { readonly kind: 'usage' }
  | { readonly kind: 'report' }
  | { readonly kind: 'delete-data'; readonly path: string }

/** All that a host shall have. */
export interface Inventory {
  readonly paths: readonly string[]
  /** The roles that the keepers deploy. A process of another role is left running. */
  readonly roles: readonly string[]
  readonly fetch: readonly WantedArtefact[]
  /** Absent while a keeper is from before 0.6.0. */
  readonly trials?: readonly Trial[]
}

/** One part of the answer to `agent.follow`. The inventory follows the orders that it names. */
export interface Message {
  readonly order?: Order
  readonly inventory?: Inventory
  /** The values of the secrets in the configs of a name, ahead of its order. */
  readonly secrets?: { readonly path: string; readonly values: readonly string[] }
  /** Answered by `agent.answer`. */
  readonly ask?: { readonly id: string; readonly question: Question }
}
