// Generated from the .proto files by `npm run generate`.
import type { KvWatchRequest__Output, KvWatchResponse } from './messages.js'

export interface Requests {
  'kv.watch': KvWatchRequest__Output
  'lock.acquire': LockAcquire
  'lock.release': LockRelease
  'life.hidden': LifeHidden
  'profile.part': ProfilePart
  'discover.ask': StrategyQuestion
  'command.run': CommandRun
  'handlers.serve': HandlersServe
  'handlers.done': HandlersDone
  'strategy.answer': StrategyAnswer
  'agent.follow': AgentFollow
  'agent.report': AgentReport
  'agent.drain': AgentDrain
  'agent.login': AgentLogin
  'agent.answer': AgentAnswer
  'agent.stack': AgentStack
}

export interface Responses {
  'kv.watch': KvWatchResponse
  'lock.acquire': LockGrant
  'lock.release': never
  'life.hidden': never
  'profile.part': never
  'discover.ask': StrategyChoice
  'command.run': CommandAnswers
  'handlers.serve': HandlersWork
  'handlers.done': never
  'strategy.answer': never
  'agent.follow': AgentMessage
  'agent.report': never
  'agent.drain': never
  'agent.login': AgentLoginAnswer
  'agent.answer': never
  'agent.stack': ProcessStack
}

/** The capabilities of a host, which the scheduler uses for placement. */
export interface AgentAbility {
  /** as in AgentFollow */
  readonly features: readonly string[]
  /** the agent's --allow-user */
  readonly users: readonly string[]
  /** the user for a role without `deploy.user` */
  readonly defaultUser?: string | undefined
  /** the agent's --allow-dir */
  readonly folders: readonly string[]
  readonly bindings?: AgentBindingList | undefined
  readonly memoryBytes: number
  /** the instances that have a data folder here */
  readonly data: readonly string[]
  /** the instances whose exits are stored here */
  readonly exits?: AgentPathList | undefined
}

/** The response to an `AgentAsk`. */
export interface AgentAnswer {
  readonly id: string
  readonly error?: string | undefined
  readonly logs?: AgentLogPage | undefined
  readonly usage?: AgentUsageMap | undefined
  readonly exits?: KeptExitList | undefined
  /** the host's clock */
  readonly wallMs?: number | undefined
}

/** The files of a program. */
export interface AgentArtefact {
  /** a file, a folder or an archive below an allowed folder, or an https URL */
  readonly from: string
  readonly sha256?: string | undefined
  /** credentials for a URL; they name secrets, which `AgentLogin` resolves */
  readonly login?: string | undefined
}

/** A keeper's request to an agent. The agent responds with an `AgentAnswer` of the same id. */
export interface AgentAsk {
  readonly id: string
  readonly question: AgentQuestion
}

/** A user or a folder that only some roles may use. */
export interface AgentBinding {
  readonly kind: AgentBindingKind
  readonly name: string
  /** each is `cluster/` or `cluster/role` */
  readonly roles: readonly string[]
}

export type AgentBindingKind = 'user' | 'folder'

/** A list of bindings that may be absent. */
export type AgentBindingList = readonly AgentBinding[]

/** Drains and stops the process of one session. It is answered when the process has done so, or is gone. */
export interface AgentDrain {
  readonly path: string
  readonly session: string
  readonly why: string
}

/** The session of a process that has exited. The keepers end it, which frees its slot and locks. */
export interface AgentEndedSession {
  readonly session: string
  /** the exit was planned: a requested stop, or a job that is done */
  readonly wasAsked: boolean
  readonly reason: string
  readonly cause?: ProcessCause | undefined
}

/** The secrets that `env` of a program names, for the instance's next start. */
export interface AgentEnvSecrets {
  /** changes with the values, and reveals nothing of them */
  readonly version: string
  /** placeholder, such as `${secret:db|url}` → its text */
  readonly values: Readonly<Record<string, string>>
  /** why the keeper has no values */
  readonly error?: string | undefined
}

/** An unplanned exit of a process, or a restart by `restartAfter`. */
export interface AgentExit {
  readonly wallMs: number
  readonly reason: string
  /** how long the process had run */
  readonly ageMs?: number | undefined
  readonly cause?: ProcessCause | undefined
}

/** An artefact that was fetched ahead of its rollout. */
export interface AgentFetched {
  readonly artefact: AgentWantedArtefact
  /** the outcome is for `artefact.user` only */
  readonly isForUser?: boolean | undefined
  /** the outcome is for `artefact.role` only */
  readonly isForRole?: boolean | undefined
  /** absent: it was fetched, and its checksum matches */
  readonly error?: string | undefined
}

/** Subscribes to the desired state of the host. The call stays open: the keeper sends the whole state, then each change. */
export interface AgentFollow {
  /** the agent's current orders; after a restore they show the keepers what runs */
  readonly follows: readonly AgentOrder[]
  /** What the agent supports. `trials`: it answers trials. `data`: it knows `deploy.data`. `process-values`: it fills in `${ref:process#/…}`. `secrets`: it masks secrets in its files. `exits`: it stores exits. `start`: it answers KIND_START. `clock`: it answers KIND_CLOCK. `verify` and `init`: it runs these commands. `templates`: it fills in templates with the instances of roles. `env-secrets`: it takes `AgentOrder.secrets`. */
  readonly features: readonly string[]
  /** keepers whose history went back then do not repeat these */
  readonly runs: readonly AgentJobRun[]
}

/** The memory of a process and its descendants. The agent reports it from 85 % of the limit on, in steps of 5 % of the limit, until it falls below 75 %. */
export interface AgentHighMemory {
  readonly usedBytes: number
  readonly limitBytes: number
}

/** The live session of an instance. */
export interface AgentHolder {
  /** its id, in decimal */
  readonly session: string
  /** the host name of its machine, as the kernel has it */
  readonly machine: string
  readonly pid: number
  readonly state: AgentHolderState
  /** set if it holds a slot */
  readonly slot?: AgentHolderSlot | undefined
  /** It is unhealthy, still holds its slot, and its `stop` has begun. The agent kills it after the stop timeout. */
  readonly stopsUnhealthy?: boolean | undefined
}

/** The slot that a session holds. */
export interface AgentHolderSlot {
  readonly number: number
  /** the slot's fencing token */
  readonly epoch: number
  /** the number of slots of the role */
  readonly of: number
  /** the incarnation of the holding process */
  readonly incarnation: string
}

export type AgentHolderState = 'joined' | 'ready' | 'busy'

/** The complete list of what a host should have. */
export interface AgentInventory {
  /** all instances that have an order */
  readonly paths: readonly string[]
  /** the roles that the keepers deploy; processes of other roles keep running */
  readonly roles: readonly string[]
  /** artefacts to fetch ahead of their rollouts */
  readonly fetch: readonly AgentWantedArtefact[]
  readonly trials?: AgentTrialList | undefined
}

/** The run of a job, from its first attempt on this host. Times are those of the host. */
export interface AgentJobReport {
  readonly attempts: number
  readonly failures: number
  readonly startedWallMs: number
  /** of the newest attempt that has ended */
  readonly endedWallMs?: number | undefined
  /** why that attempt ended */
  readonly reason: string
  readonly hasTimedOut?: boolean | undefined
  /** set with the state DONE */
  readonly result?: AgentJobReportResult | undefined
  /** `reason` as data */
  readonly cause?: ProcessCause | undefined
  /** the failures in which no process began; they use up no retry */
  readonly unstarted?: number | undefined
}

export type AgentJobReportResult = 'succeeded' | 'failed' | 'timed-out' | 'unknown'

/** The timeout and retry limits of a job's run. */
export interface AgentJobRules {
  /** of each attempt */
  readonly timeoutMs?: number | undefined
  /** the limit on retries after a failed attempt; default: none */
  readonly retries?: number | undefined
  /** No retry begins later than this after the first attempt. It is a duration, because the host's clock may be wrong. */
  readonly retryForMs?: number | undefined
}

/** The newest run of a job on this host. */
export interface AgentJobRun {
  readonly path: string
  readonly generation: number
}

/** Requests the credentials for an artefact's URL, with their secrets filled in. */
export interface AgentLogin {
  readonly from: string
  readonly login?: string | undefined
}

/** The response to `AgentLogin`. */
export interface AgentLoginAnswer {
  readonly login?: string | undefined
  readonly error?: string | undefined
}

/** The rotation of a process's log. */
export interface AgentLogLimits {
  /** bytes */
  readonly size?: number | undefined
  /** how many rotated files to keep */
  readonly keep?: number | undefined
}

/** One page of a process's log. */
export interface AgentLogPage {
  readonly text: Buffer
  /** where the next page begins */
  readonly cursor: string
  readonly more: boolean
}

/** One result of `AgentFollow`. */
export interface AgentMessage {
  readonly order?: AgentOrder | undefined
  /** comes after the orders that it lists */
  readonly inventory?: AgentInventory | undefined
  /** comes before the order of its instance */
  readonly secrets?: AgentSecrets | undefined
  readonly ask?: AgentAsk | undefined
}

/** The desired state of one instance on this host. */
export interface AgentOrder {
  readonly path: string
  readonly want: AgentOrderWant
  /** a process of another generation is stopped and started again */
  readonly generation: number
  readonly program: AgentProgram
  /** The revision of the role file. The process gets it as the label `deployed`, which keeps the process from getting the configs of a newer program. */
  readonly revision: number
  /** exit code 0 ends the generation */
  readonly isJob: boolean
  readonly job?: AgentJobRules | undefined
  readonly hasSlots: boolean
  /** the timeout for the start */
  readonly startMs: number
  /** the timeout for the stop */
  readonly stopMs: number
  /** the cause of a stop or of the new generation, for people */
  readonly why: string
  /** the live session of this instance, if there is one */
  readonly holder?: AgentHolder | undefined
  /** set if the instance is pinned to this host */
  readonly pin?: AgentOrderPin | undefined
  /** set if the keepers were restored from a snapshot */
  readonly storeEpoch?: number | undefined
  /** the old process is unhealthy: call `AgentStack` before stopping it */
  readonly wantsStack?: boolean | undefined
  /** `why` as data */
  readonly cause?: ProcessCause | undefined
  /** every keeper knows `Hello.is_companion`; set if the program has `render` */
  readonly takesCompanion?: boolean | undefined
  /** The role has slots, and no process of this command asks for one by itself. So the agent holds the slot. */
  readonly startsInSlot?: boolean | undefined
  /** Absent if the role's file no longer has this `env`. The agent then keeps the values that it has for the program. */
  readonly secrets?: AgentEnvSecrets | undefined
}

/** Whether the data folder exists yet, for an instance that is pinned to this host by that folder. */
export type AgentOrderPin = 'new' | 'made'

export type AgentOrderWant = 'run' | 'leave' | 'stop' | 'kill'

/** A list of paths that may be absent. */
export type AgentPathList = readonly string[]

/** How a process runs: the part of a role's `deploy` that an agent needs. */
export interface AgentProgram {
  readonly command: readonly string[]
  readonly artefact?: AgentArtefact | undefined
  readonly user?: string | undefined
  /** it has a persistent data folder, which pins it to its host */
  readonly data?: boolean | undefined
  readonly env?: ScalarMap | undefined
  /** name → a port, or a range as `9000-9099` */
  readonly ports?: ScalarMap | undefined
  /** the health probe: `PORT` accepts connections, or `PORT/path` answers 2xx */
  readonly up?: string | undefined
  /** config, or `config#/pointer` → file */
  readonly render?: TextMap | undefined
  /** the signal to send after a file changed */
  readonly signal?: string | undefined
  /** default: TERM */
  readonly stopSignal?: string | undefined
  /** default: SIGNAL if `signal` is set */
  readonly onChange?: AgentProgramOnChange | undefined
  /** a command that validates a new file, which it gets as `{file}` */
  readonly check?: ScalarList | undefined
  /** the name of a port, or a URL on loopback */
  readonly pprof?: string | undefined
  readonly version?: string | undefined
  readonly limits?: AgentProgramLimits | undefined
  readonly logs?: AgentLogLimits | undefined
  /** a command that succeeds once the program runs its changed files */
  readonly verify?: ScalarList | undefined
  /** a command that runs once for a data folder, before the first start */
  readonly init?: ScalarList | undefined
  /** where it serves Prometheus metrics: `PORT` or `PORT/path` */
  readonly metrics?: string | undefined
}

/** Resource limits of a process. */
export interface AgentProgramLimits {
  /** bytes */
  readonly memory?: number | undefined
  readonly openFiles?: number | undefined
}

/** How a program without the SDK picks up a changed file. */
export type AgentProgramOnChange = 'restart' | 'signal' | 'reread'

/** The body of an `AgentAsk`. */
export interface AgentQuestion {
  readonly kind: AgentQuestionKind
  /** for LOGS, EXITS, DELETE_DATA and START */
  readonly path?: string | undefined
  /** for LOGS without a cursor: how many lines from the end */
  readonly lines?: number | undefined
  readonly cursor?: string | undefined
}

export type AgentQuestionKind = 'logs' | 'usage' | 'report' | 'delete-data' | 'exits' | 'start' | 'clock'

/** The actual state of a host. At most one report is in flight, so an older report never overwrites a newer one. */
export interface AgentReport {
  /** only the instances that changed */
  readonly runs: readonly AgentRun[]
  /** the complete list */
  readonly fetched: readonly AgentFetched[]
  /** the host's capabilities; sent on change, if the inventory has `trials` */
  readonly ability?: AgentAbility | undefined
  /** sent on the same conditions as `ability` */
  readonly trials: readonly AgentTrialResult[]
}

/** The actual state of one instance. It replaces the previous report of that instance. */
export interface AgentRun {
  readonly path: string
  readonly generation: number
  readonly state: AgentRunState
  readonly sinceWallMs: number
  /** why it is not up */
  readonly reason: string
  /** 0 while no process runs */
  readonly pid: number
  readonly version: string
  readonly addresses: Readonly<Record<string, string>>
  /** the process has had a session, so it counts as down without one */
  readonly hasJoined: boolean
  /** SHA-256 of the process' token, in hex; empty when it has none */
  readonly credential: string
  /** in this generation, since the last stop of a process that had stayed up */
  readonly restarts: number
  /** the last few, oldest first */
  readonly exits: readonly AgentExit[]
  /** of this generation */
  readonly job?: AgentJobReport | undefined
  /** Why the process needs a restart for a changed file. The keepers order it when the restart budget (`away`) allows. */
  readonly restartFor?: string | undefined
  /** For a program without the SDK: the newest revision of its role file whose settings the agent has tried to apply. */
  readonly revision?: number | undefined
  /** why those settings do not work; the process keeps its previous settings */
  readonly keysFault?: string | undefined
  readonly ended?: AgentEndedSession | undefined
  /** why a listed port is unreachable, or `up` fails beside the program's own session */
  readonly probeFault?: string | undefined
  /** `reason` as data */
  readonly cause?: ProcessCause | undefined
  /** set while the process is close to its `limits.memory` */
  readonly highMemory?: AgentHighMemory | undefined
  readonly slotHeir?: AgentSlotHeir | undefined
  /** `AgentEnvSecrets.version` of the running process */
  readonly secretsVersion?: string | undefined
}

export type AgentRunState = 'placed' | 'fetching' | 'failed' | 'launching' | 'running' | 'backoff' | 'stopping' | 'stopped' | 'done'

/** The secret values in the configs of an instance, which the agent masks in its files. */
export interface AgentSecrets {
  readonly path: string
  readonly values: readonly string[]
}

/** A program that the agent started in a slot has joined by itself. The keepers pass that slot to its own session. */
export interface AgentSlotHeir {
  /** of the slot that the agent's session held */
  readonly epoch: number
  /** the program's own */
  readonly session: string
}

/** Asks for the stack of a process that the agent is about to stop. It is answered with a `ProcessStack`. */
export interface AgentStack {
  readonly path: string
}

/** A dry run: the agent checks whether this program could start on its host, and reports an `AgentTrialResult`. */
export interface AgentTrial {
  readonly id: string
  readonly program: AgentProgram
}

/** A list of trials that may be absent. */
export type AgentTrialList = readonly AgentTrial[]

/** The outcome of an `AgentTrial`. */
export interface AgentTrialResult {
  readonly id: string
  /** why the user or the artefact is not available */
  readonly fault?: string | undefined
  /** why the command or the check cannot start */
  readonly commandFault?: string | undefined
  /** the ports in the program's ranges that are already in use */
  readonly taken: readonly number[]
}

/** The resource usage of a process and its descendants. */
export interface AgentUsage {
  readonly cores: number
  readonly rssBytes: number
  readonly descriptors: number
  /** one of the processes is stopped by a signal or a debugger */
  readonly isSuspended?: boolean | undefined
}

/** The resource usage of all processes on a host. */
export type AgentUsageMap = Readonly<Record<string, AgentUsage>>

/** An artefact to fetch ahead of a rollout, with the user and role that will run it. */
export interface AgentWantedArtefact {
  readonly from: string
  readonly sha256?: string | undefined
  readonly login?: string | undefined
  readonly user?: string | undefined
  /** The program opens the file itself, so it is not unpacked. */
  readonly staysFile?: boolean | undefined
  /** cluster/role */
  readonly role?: string | undefined
  /** of the program; set only without `sha256`, and then each has its own copy */
  readonly version?: string | undefined
}

/** The outcome of a command at one process. */
export type AnswerState = 'done' | 'failed' | 'refused' | 'unknown'

/** An instance that a strategy picked. */
export interface ChosenInstance {
  readonly name: string
  /** cluster/role */
  readonly role: string
  readonly state: LifeState
  readonly labels: Readonly<Record<string, string>>
  readonly addresses: Readonly<Record<string, string>>
  /** 0 to 1, in steps of 0.05 */
  readonly load: number
  readonly slot?: HeldSlot | undefined
  readonly metadata: Readonly<Record<string, string>>
  /** if absent, 100 */
  readonly weight?: number | undefined
  /** as Peer.unknown */
  readonly unknown?: boolean | undefined
}

/** The results of `CommandRun`. The first message is a receipt: part 0 without answers. When all processes have answered, the answers follow, again from part 0. A repeated call sends the parts again. So on receiving part N, discard the earlier copies of part N and of all later parts. */
export interface CommandAnswers {
  readonly part: number
  readonly answers: readonly InstanceAnswer[]
}

/** Sends a command to other processes. */
export interface CommandRun {
  /** the idempotency key: 1 to 128 letters, digits and `_.:-` */
  readonly id: string
  /** random; the same when this call is repeated on another stream */
  readonly call: string
  /** a role or an instance; if absent, `labels` selects the processes */
  readonly target?: string | undefined
  readonly labels: Readonly<Record<string, string>>
  readonly name: string
  /** empty: no arguments */
  readonly argsJson: string
  /** how many processes run it at a time; 0: all */
  readonly atOnce: number
  /** the limit on each process's time without progress; 0: 30 s */
  readonly timeoutMs: number
  /** set if an event handler sends the command */
  readonly handler?: HandlerFence | undefined
}

/** Selects the events that a handler gets. */
export interface EventFilter {
  /** e.g. instance.lost */
  readonly kind: string
  /** cluster/role; if absent, every role */
  readonly role?: string | undefined
}

/** The problem that a `problem.*` event reports. */
export interface EventProblem {
  /** as in `keeper status`, e.g. crashing */
  readonly kind: string
  readonly subject: string
  readonly title: string
  /** Unix milliseconds */
  readonly sinceMs: number
  readonly endedMs?: number | undefined
  /** the first affected processes, as cluster/role/instance */
  readonly processes: readonly string[]
  readonly count: number
}

/** A cluster event, or a firing of a schedule. */
export interface HandlerEvent {
  /** stays the same when the event is delivered again after a crash */
  readonly id: string
  readonly kind: string
  readonly role?: string | undefined
  readonly instance?: string | undefined
  /** for the kinds `config.*` and `rollout.*` */
  readonly configs: readonly string[]
  readonly revision?: number | undefined
  /** for the kinds `host.*` */
  readonly host?: string | undefined
  /** for the kinds `problem.*` */
  readonly problem?: EventProblem | undefined
  readonly labels: Readonly<Record<string, string>>
  /** for the kinds `slot.*` */
  readonly slot?: HeldSlot | undefined
  /** for a firing: the time zone, a space, and the cron expression */
  readonly schedule?: string | undefined
  /** when the firing was due, in Unix milliseconds */
  readonly atWallMs?: number | undefined
}

/** Identifies a handler's attempt. A keeper refuses the command with E_FENCED if that attempt has lost its task. */
export interface HandlerFence {
  readonly task: string
  readonly attempt: number
}

/** Reports that the handlers of a `HandlerTask` have finished. */
export interface HandlersDone {
  readonly task: string
  readonly attempt: number
  /** the event's id */
  readonly event: string
  /** set when a handler failed */
  readonly reason?: string | undefined
}

/** Registers all strategies and handlers of this process. The call stays open. To change the lists, send a new call and cancel this one. */
export interface HandlersServe {
  readonly strategies: readonly string[]
  readonly events: readonly EventFilter[]
  readonly schedules: readonly Schedule[]
}

/** One result of `HandlersServe`. */
export interface HandlersWork {
  /** why an entry of `HandlersServe` is not served; for the log */
  readonly fault?: string | undefined
  readonly ask?: StrategyAsk | undefined
  readonly task?: HandlerTask | undefined
}

/** An event for this process to handle. The process responds with `HandlersDone`. If the same attempt arrives twice, the process repeats its response, but does not run the handlers again. */
export interface HandlerTask {
  readonly task: string
  readonly attempt: number
  readonly event: HandlerEvent
}

/** A slot that an instance holds. */
export interface HeldSlot {
  readonly number: number
  /** the slot's fencing token */
  readonly epoch: number
}

/** One process's answer to a command. */
export interface InstanceAnswer {
  readonly instance: string
  readonly state: AnswerState
  readonly reason?: string | undefined
  /** empty: no result */
  readonly resultJson: string
}

/** The record that an agent stores about the exit of a process. */
export interface KeptExit {
  readonly wallMs: number
  readonly reason: string
  /** how long the process had run */
  readonly ageMs: number
  readonly host: string
  readonly pid: number
  readonly version: string
  /** a stop or restart that was not caused by bad health, or a job that is done */
  readonly planned: boolean
  /** its last lines, with secrets masked; long lines are truncated */
  readonly log: string
  /** set if the process was restarted because it was unhealthy */
  readonly stack?: ProcessStack | undefined
  /** how many exits before this one were dropped to save space */
  readonly omittedBefore: number
  readonly cause?: ProcessCause | undefined
}

/** The stored exits of one instance. */
export type KeptExitList = readonly KeptExit[]

/** Sent after a `Life` with the state DRAINING. It is answered when other processes no longer pick this one. It fails with E_TIMEOUT if the keepers cannot confirm that within 20 s. */
export type LifeHidden = Record<string, never>

/** The lifecycle state of a process. */
export type LifeState = 'joined' | 'standby' | 'starting' | 'active' | 'draining' | 'stopping'

/** Waits until the session holds the lock. If it holds the lock already, the response comes at once with the same epoch. */
export interface LockAcquire {
  readonly name: string
}

/** The response to `LockAcquire`. */
export interface LockGrant {
  /** a fencing token, greater than that of every earlier holder */
  readonly epoch: number
}

/** Releases a lock. */
export interface LockRelease {
  readonly name: string
  /** 0: withdraws a `LockAcquire` whose outcome is unknown */
  readonly epoch: number
}

/** Why a process ended, stops or does not start. Programs use the cause, and people read the text that comes with it. */
export interface ProcessCause {
  readonly kind: ProcessCauseKind
  readonly exitCode?: number | undefined
  /** such as SIGTERM */
  readonly signal?: string | undefined
  readonly limitMs?: number | undefined
  readonly limitBytes?: number | undefined
  /** of a process that has ended: how long it ran */
  readonly ageMs?: number | undefined
  /** of a process that has ended: the most memory that it was seen to use */
  readonly peakBytes?: number | undefined
  readonly port?: number | undefined
  readonly pid?: number | undefined
}

/** Treat an unknown kind as OTHER. */
export type ProcessCauseKind = 'other' | 'exited' | 'signalled' | 'exit-lost' | 'memory-limit' | 'stop-timeout' | 'slot-lost' | 'late' | 'job-timeout' | 'port-taken' | 'name-taken' | 'stopped-on-host' | 'stopped-by-operator' | 'host-shutdown' | 'unhealthy' | 'not-admitted' | 'background'

/** A stack trace of a process. It contains no values of variables. */
export interface ProcessStack {
  /** cluster/role/instance */
  readonly instance: string
  readonly wallMs: number
  /** blocked (Node) | goroutines (Go) | responsive (Node: not blocked, so no threads); empty with `error` */
  readonly kind: string
  /** Node: the main thread. Go: one for each distinct stack. */
  readonly threads: readonly StackThread[]
  /** why there is no stack, and what to do */
  readonly error: string
  /** for the kind `blocked`: how long the event loop has been blocked */
  readonly blockedMs: number
  readonly omittedThreads: number
}

/** The next part of a profile, or an `error` in place of the profile. Send each part after the previous one is answered. */
export interface ProfilePart {
  /** the id of the `Command` that requested the profile */
  readonly id: string
  /** together the parts are one pprof file, gzipped */
  readonly data: Buffer
  readonly last: boolean
  readonly error?: string | undefined
  /** with `error`: the profile needs `allow_long_pause` */
  readonly longPause: boolean
  /** with `last`: the longest pause that profiling caused in the process */
  readonly pauseMs: number
}

/** A value as the role file has it. */
export type Scalar = string | number | boolean

/** A list of scalars that may be absent. */
export type ScalarList = readonly Scalar[]

/** A map of scalars that may be absent. */
export type ScalarMap = Readonly<Record<string, Scalar>>

/** A cron schedule that a handler runs on. */
export interface Schedule {
  /** fields separated by one space */
  readonly cron: string
  /** e.g. UTC, Europe/Berlin */
  readonly timeZone: string
}

/** One function call in a stack. */
export interface StackFrame {
  readonly name: string
  readonly file: string
  readonly line: number
}

/** One stack, and how many threads or goroutines have it. */
export interface StackThread {
  /** goroutines with this stack */
  readonly count: number
  /** innermost first */
  readonly frames: readonly StackFrame[]
  /** the outermost ones */
  readonly omittedFrames: number
}

/** The response to a `StrategyAsk`. */
export interface StrategyAnswer {
  /** the id of the `StrategyAsk` */
  readonly id: number
  /** instance names, best first */
  readonly names: readonly string[]
  /** set when the strategy failed */
  readonly reason?: string | undefined
}

/** A request to a strategy that this process serves. The process responds with a `StrategyAnswer`. */
export interface StrategyAsk {
  readonly id: number
  readonly question: StrategyQuestion
}

/** The response to a `StrategyQuestion`. */
export interface StrategyChoice {
  /** best first */
  readonly instances: readonly ChosenInstance[]
}

/** Asks a custom discovery strategy to pick instances. The process that serves the strategy gets the same message in a `HandlersWork`. */
export interface StrategyQuestion {
  /** cluster/role */
  readonly role: string
  readonly strategy: string
  readonly key?: string | undefined
  /** how many instances to pick; 0: all */
  readonly count: number
  /** instances with these labels come first */
  readonly near: Readonly<Record<string, string>>
  /** instances with these labels are left out */
  readonly except: Readonly<Record<string, string>>
}

/** A map of strings that may be absent. */
export type TextMap = Readonly<Record<string, string>>

/** Method → its field in Call and Result, the type of its request, and the type of its response. */
export const methods = {
  'kv.watch': ["kvWatch","KvWatchRequest","KvWatchResponse"],
  'lock.acquire': ["lockAcquire","LockAcquire","LockGrant"],
  'lock.release': ["lockRelease","LockRelease",""],
  'life.hidden': ["lifeHidden","LifeHidden",""],
  'profile.part': ["profilePart","ProfilePart",""],
  'discover.ask': ["discoverAsk","StrategyQuestion","StrategyChoice"],
  'command.run': ["commandRun","CommandRun","CommandAnswers"],
  'handlers.serve': ["handlersServe","HandlersServe","HandlersWork"],
  'handlers.done': ["handlersDone","HandlersDone",""],
  'strategy.answer': ["strategyAnswer","StrategyAnswer",""],
  'agent.follow': ["agentFollow","AgentFollow","AgentMessage"],
  'agent.report': ["agentReport","AgentReport",""],
  'agent.drain': ["agentDrain","AgentDrain",""],
  'agent.login': ["agentLogin","AgentLogin","AgentLoginAnswer"],
  'agent.answer': ["agentAnswer","AgentAnswer",""],
  'agent.stack': ["agentStack","AgentStack","ProcessStack"],
} as const

/** Name on the wire → plain name. */
export const enums: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  AgentBindingKind: {"KIND_USER":"user","KIND_FOLDER":"folder"},
  AgentHolderState: {"STATE_JOINED":"joined","STATE_READY":"ready","STATE_BUSY":"busy"},
  AgentJobReportResult: {"RESULT_SUCCEEDED":"succeeded","RESULT_FAILED":"failed","RESULT_TIMED_OUT":"timed-out","RESULT_UNKNOWN":"unknown"},
  AgentOrderPin: {"PIN_NEW":"new","PIN_MADE":"made"},
  AgentOrderWant: {"WANT_RUN":"run","WANT_LEAVE":"leave","WANT_STOP":"stop","WANT_KILL":"kill"},
  AgentProgramOnChange: {"ON_CHANGE_RESTART":"restart","ON_CHANGE_SIGNAL":"signal","ON_CHANGE_REREAD":"reread"},
  AgentQuestionKind: {"KIND_LOGS":"logs","KIND_USAGE":"usage","KIND_REPORT":"report","KIND_DELETE_DATA":"delete-data","KIND_EXITS":"exits","KIND_START":"start","KIND_CLOCK":"clock"},
  AgentRunState: {"STATE_PLACED":"placed","STATE_FETCHING":"fetching","STATE_FAILED":"failed","STATE_LAUNCHING":"launching","STATE_RUNNING":"running","STATE_BACKOFF":"backoff","STATE_STOPPING":"stopping","STATE_STOPPED":"stopped","STATE_DONE":"done"},
  AnswerState: {"ANSWER_STATE_DONE":"done","ANSWER_STATE_FAILED":"failed","ANSWER_STATE_REFUSED":"refused","ANSWER_STATE_UNKNOWN":"unknown"},
  LifeState: {"LIFE_STATE_JOINED":"joined","LIFE_STATE_STANDBY":"standby","LIFE_STATE_STARTING":"starting","LIFE_STATE_ACTIVE":"active","LIFE_STATE_DRAINING":"draining","LIFE_STATE_STOPPING":"stopping"},
  ProcessCauseKind: {"KIND_OTHER":"other","KIND_EXITED":"exited","KIND_SIGNALLED":"signalled","KIND_EXIT_LOST":"exit-lost","KIND_MEMORY_LIMIT":"memory-limit","KIND_STOP_TIMEOUT":"stop-timeout","KIND_SLOT_LOST":"slot-lost","KIND_LATE":"late","KIND_JOB_TIMEOUT":"job-timeout","KIND_PORT_TAKEN":"port-taken","KIND_NAME_TAKEN":"name-taken","KIND_STOPPED_ON_HOST":"stopped-on-host","KIND_STOPPED_BY_OPERATOR":"stopped-by-operator","KIND_HOST_SHUTDOWN":"host-shutdown","KIND_UNHEALTHY":"unhealthy","KIND_NOT_ADMITTED":"not-admitted","KIND_BACKGROUND":"background"},
}

export type Field = readonly [name: string, type: string, rule: 'one' | 'optional' | 'list' | 'map']

export const messages: Readonly<Record<string, readonly Field[]>> = {
  AgentAbility: [["bindings","AgentBindingList","optional"],["data","string","list"],["defaultUser","string","optional"],["exits","AgentPathList","optional"],["features","string","list"],["folders","string","list"],["memoryBytes","uint64","one"],["users","string","list"]],
  AgentAnswer: [["error","string","optional"],["exits","KeptExitList","optional"],["id","string","one"],["logs","AgentLogPage","optional"],["usage","AgentUsageMap","optional"],["wallMs","uint64","optional"]],
  AgentArtefact: [["from","string","one"],["login","string","optional"],["sha256","string","optional"]],
  AgentAsk: [["id","string","one"],["question","AgentQuestion","one"]],
  AgentBinding: [["kind","AgentBindingKind","one"],["name","string","one"],["roles","string","list"]],
  AgentBindingList: [["items","AgentBinding","list"]],
  AgentDrain: [["path","string","one"],["session","string","one"],["why","string","one"]],
  AgentEndedSession: [["cause","ProcessCause","optional"],["reason","string","one"],["session","string","one"],["wasAsked","bool","one"]],
  AgentEnvSecrets: [["error","string","optional"],["values","string","map"],["version","string","one"]],
  AgentExit: [["ageMs","uint64","optional"],["cause","ProcessCause","optional"],["reason","string","one"],["wallMs","uint64","one"]],
  AgentFetched: [["artefact","AgentWantedArtefact","one"],["error","string","optional"],["isForRole","bool","optional"],["isForUser","bool","optional"]],
  AgentFollow: [["features","string","list"],["follows","AgentOrder","list"],["runs","AgentJobRun","list"]],
  AgentHighMemory: [["limitBytes","uint64","one"],["usedBytes","uint64","one"]],
  AgentHolder: [["machine","string","one"],["pid","uint32","one"],["session","string","one"],["slot","AgentHolderSlot","optional"],["state","AgentHolderState","one"],["stopsUnhealthy","bool","optional"]],
  AgentHolderSlot: [["epoch","uint64","one"],["incarnation","string","one"],["number","uint32","one"],["of","uint32","one"]],
  AgentInventory: [["fetch","AgentWantedArtefact","list"],["paths","string","list"],["roles","string","list"],["trials","AgentTrialList","optional"]],
  AgentJobReport: [["attempts","uint64","one"],["cause","ProcessCause","optional"],["endedWallMs","uint64","optional"],["failures","uint64","one"],["hasTimedOut","bool","optional"],["reason","string","one"],["result","AgentJobReportResult","optional"],["startedWallMs","uint64","one"],["unstarted","uint64","optional"]],
  AgentJobRules: [["retries","uint64","optional"],["retryForMs","double","optional"],["timeoutMs","uint64","optional"]],
  AgentJobRun: [["generation","uint64","one"],["path","string","one"]],
  AgentLogin: [["from","string","one"],["login","string","optional"]],
  AgentLoginAnswer: [["error","string","optional"],["login","string","optional"]],
  AgentLogLimits: [["keep","uint64","optional"],["size","uint64","optional"]],
  AgentLogPage: [["cursor","string","one"],["more","bool","one"],["text","bytes","one"]],
  AgentMessage: [["ask","AgentAsk","optional"],["inventory","AgentInventory","optional"],["order","AgentOrder","optional"],["secrets","AgentSecrets","optional"]],
  AgentOrder: [["cause","ProcessCause","optional"],["generation","uint64","one"],["hasSlots","bool","one"],["holder","AgentHolder","optional"],["isJob","bool","one"],["job","AgentJobRules","optional"],["path","string","one"],["pin","AgentOrderPin","optional"],["program","AgentProgram","one"],["revision","uint64","one"],["secrets","AgentEnvSecrets","optional"],["startMs","uint64","one"],["startsInSlot","bool","optional"],["stopMs","uint64","one"],["storeEpoch","uint64","optional"],["takesCompanion","bool","optional"],["want","AgentOrderWant","one"],["wantsStack","bool","optional"],["why","string","one"]],
  AgentPathList: [["items","string","list"]],
  AgentProgram: [["artefact","AgentArtefact","optional"],["check","ScalarList","optional"],["command","string","list"],["data","bool","optional"],["env","ScalarMap","optional"],["init","ScalarList","optional"],["limits","AgentProgramLimits","optional"],["logs","AgentLogLimits","optional"],["metrics","string","optional"],["onChange","AgentProgramOnChange","optional"],["ports","ScalarMap","optional"],["pprof","string","optional"],["render","TextMap","optional"],["signal","string","optional"],["stopSignal","string","optional"],["up","string","optional"],["user","string","optional"],["verify","ScalarList","optional"],["version","string","optional"]],
  AgentProgramLimits: [["memory","uint64","optional"],["openFiles","uint64","optional"]],
  AgentQuestion: [["cursor","string","optional"],["kind","AgentQuestionKind","one"],["lines","uint64","optional"],["path","string","optional"]],
  AgentReport: [["ability","AgentAbility","optional"],["fetched","AgentFetched","list"],["runs","AgentRun","list"],["trials","AgentTrialResult","list"]],
  AgentRun: [["addresses","string","map"],["cause","ProcessCause","optional"],["credential","string","one"],["ended","AgentEndedSession","optional"],["exits","AgentExit","list"],["generation","uint64","one"],["hasJoined","bool","one"],["highMemory","AgentHighMemory","optional"],["job","AgentJobReport","optional"],["keysFault","string","optional"],["path","string","one"],["pid","uint32","one"],["probeFault","string","optional"],["reason","string","one"],["restartFor","string","optional"],["restarts","uint64","one"],["revision","uint64","optional"],["secretsVersion","string","optional"],["sinceWallMs","uint64","one"],["slotHeir","AgentSlotHeir","optional"],["state","AgentRunState","one"],["version","string","one"]],
  AgentSecrets: [["path","string","one"],["values","string","list"]],
  AgentSlotHeir: [["epoch","uint64","one"],["session","string","one"]],
  AgentStack: [["path","string","one"]],
  AgentTrial: [["id","string","one"],["program","AgentProgram","one"]],
  AgentTrialList: [["items","AgentTrial","list"]],
  AgentTrialResult: [["commandFault","string","optional"],["fault","string","optional"],["id","string","one"],["taken","uint32","list"]],
  AgentUsage: [["cores","double","one"],["descriptors","uint32","one"],["isSuspended","bool","optional"],["rssBytes","uint64","one"]],
  AgentUsageMap: [["items","AgentUsage","map"]],
  AgentWantedArtefact: [["from","string","one"],["login","string","optional"],["role","string","optional"],["sha256","string","optional"],["staysFile","bool","optional"],["user","string","optional"],["version","string","optional"]],
  ChosenInstance: [["addresses","string","map"],["labels","string","map"],["load","double","one"],["metadata","string","map"],["name","string","one"],["role","string","one"],["slot","HeldSlot","optional"],["state","LifeState","one"],["unknown","bool","optional"],["weight","uint32","optional"]],
  CommandAnswers: [["answers","InstanceAnswer","list"],["part","uint32","one"]],
  CommandRun: [["argsJson","string","one"],["atOnce","uint64","one"],["call","string","one"],["handler","HandlerFence","optional"],["id","string","one"],["labels","string","map"],["name","string","one"],["target","string","optional"],["timeoutMs","uint64","one"]],
  EventFilter: [["kind","string","one"],["role","string","optional"]],
  EventProblem: [["count","uint32","one"],["endedMs","uint64","optional"],["kind","string","one"],["processes","string","list"],["sinceMs","uint64","one"],["subject","string","one"],["title","string","one"]],
  HandlerEvent: [["atWallMs","uint64","optional"],["configs","string","list"],["host","string","optional"],["id","string","one"],["instance","string","optional"],["kind","string","one"],["labels","string","map"],["problem","EventProblem","optional"],["revision","uint64","optional"],["role","string","optional"],["schedule","string","optional"],["slot","HeldSlot","optional"]],
  HandlerFence: [["attempt","uint64","one"],["task","string","one"]],
  HandlersDone: [["attempt","uint64","one"],["event","string","one"],["reason","string","optional"],["task","string","one"]],
  HandlersServe: [["events","EventFilter","list"],["schedules","Schedule","list"],["strategies","string","list"]],
  HandlersWork: [["ask","StrategyAsk","optional"],["fault","string","optional"],["task","HandlerTask","optional"]],
  HandlerTask: [["attempt","uint64","one"],["event","HandlerEvent","one"],["task","string","one"]],
  HeldSlot: [["epoch","uint64","one"],["number","uint32","one"]],
  InstanceAnswer: [["instance","string","one"],["reason","string","optional"],["resultJson","string","one"],["state","AnswerState","one"]],
  KeptExit: [["ageMs","uint64","one"],["cause","ProcessCause","optional"],["host","string","one"],["log","string","one"],["omittedBefore","uint32","one"],["pid","uint32","one"],["planned","bool","one"],["reason","string","one"],["stack","ProcessStack","optional"],["version","string","one"],["wallMs","uint64","one"]],
  KeptExitList: [["items","KeptExit","list"]],
  LifeHidden: [],
  LockAcquire: [["name","string","one"]],
  LockGrant: [["epoch","uint64","one"]],
  LockRelease: [["epoch","uint64","one"],["name","string","one"]],
  ProcessCause: [["ageMs","uint64","optional"],["exitCode","uint32","optional"],["kind","ProcessCauseKind","one"],["limitBytes","uint64","optional"],["limitMs","uint64","optional"],["peakBytes","uint64","optional"],["pid","uint32","optional"],["port","uint32","optional"],["signal","string","optional"]],
  ProcessStack: [["blockedMs","uint64","one"],["error","string","one"],["instance","string","one"],["kind","string","one"],["omittedThreads","uint32","one"],["threads","StackThread","list"],["wallMs","uint64","one"]],
  ProfilePart: [["data","bytes","one"],["error","string","optional"],["id","string","one"],["last","bool","one"],["longPause","bool","one"],["pauseMs","double","one"]],
  Scalar: [["flag","bool","optional"],["number","double","optional"],["text","string","optional"]],
  ScalarList: [["items","Scalar","list"]],
  ScalarMap: [["items","Scalar","map"]],
  Schedule: [["cron","string","one"],["timeZone","string","one"]],
  StackFrame: [["file","string","one"],["line","uint32","one"],["name","string","one"]],
  StackThread: [["count","uint32","one"],["frames","StackFrame","list"],["omittedFrames","uint32","one"]],
  StrategyAnswer: [["id","uint64","one"],["names","string","list"],["reason","string","optional"]],
  StrategyAsk: [["id","uint64","one"],["question","StrategyQuestion","one"]],
  StrategyChoice: [["instances","ChosenInstance","list"]],
  StrategyQuestion: [["count","uint32","one"],["except","string","map"],["key","string","optional"],["near","string","map"],["role","string","one"],["strategy","string","one"]],
  TextMap: [["items","string","map"]],
}
