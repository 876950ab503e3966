/** The context of a lifecycle callback or a command handler. */
export interface Task {
  /** Aborts when the callback times out or is cancelled, or when the instance is no longer active. */
  readonly signal: AbortSignal
  /** Reports progress as a share from 0 to 1. Each increase restarts the timeout. */
  readonly progress: (share: number, text?: string) => void
}

/** What slots and locks have in common. */
export interface Holding {
  /** A fencing token, greater than every earlier holder's; fits a BIGINT. Check it where the work takes effect. */
  readonly epoch: number
  /** Aborts when another process may be the holder. Reading `aborted` checks the clock, so it works in a busy loop. */
  readonly signal: AbortSignal
  /**
   * Throws E_SLOT_LOST or E_LOCK_LOST if this process is not the holder, or if `epoch` is given and is not its epoch.
   * If the TTL has passed, a greater epoch also makes this process give up a slot that `whenCutOff: keep` kept.
   */
  check(epoch?: number): void
}

/** One of a role's numbered positions. At most one instance holds it at a time. */
export interface Slot extends Holding {
  /** From 0 to `of` - 1. */
  readonly number: number
  /** The role's number of slots. When it changes, each holder restarts. */
  readonly of: number
}

/** The lifecycle callbacks of a process. Each may be async; the state changes when it resolves. */
export interface Life<Start> {
  /** Starts the work. When it resolves, the instance is active and discoverable. `signal` aborts when it stops. */
  start?(task: Start): unknown
  /** Called when other processes no longer pick this instance. Resolve when the work in flight has finished. */
  drain?(task: Task): unknown
  /**
   * Called once for each `start` that resolved, also for one that resolved after its time limit. With `whenCutOff: stop`,
   * `signal` aborts with E_SLOT_LOST when a successor may start: end all work at once then.
   */
  stop?(task: Task): unknown
}

/**
 * Checks whether the process can do its work. It fails if it throws, rejects, returns `false` or an `Error`, or has not
 * returned when `signal` aborts.
 */
export type HealthFunction = (task: Pick<Task, 'signal'>) => unknown

export type StartTask = Task & { readonly slot?: Slot }
export type SlotTask = Task & { readonly slot: Slot }

/** One instance's answer to a command. */
export interface Answer<Result = unknown> {
  readonly instance: string
  /** `unknown`: the process was lost or did not answer in time, so the command may have run. */
  readonly state: 'done' | 'failed' | 'refused' | 'unknown'
  readonly result?: Result
  readonly reason?: string
}

export interface CommandCallOptions {
  /** An idempotency key: calls with the same id are the same command. Default: a random id. */
  readonly id?: string
  /** How many instances run it at a time. Default: all. */
  readonly atOnce?: number
  /** Milliseconds that each instance may take without progress. Also limits each wait for a keeper. Default: 30 s. */
  readonly timeoutMs?: number
  /** Rejects the call with the signal's reason. A command that a keeper has accepted continues. */
  readonly signal?: AbortSignal | undefined
}

/** A lock that this process holds. */
export interface Lock extends Holding, AsyncDisposable {
  /** Releases the lock. Resolves when a keeper has confirmed that, or when this process has left. */
  release(): Promise<void>
}

/** The lifecycle state of a process. `joined` means that it has not called `run`. */
export type LifeState = 'joined' | 'standby' | 'starting' | 'active' | 'draining' | 'stopping'

export type Labels = Readonly<Record<string, string>>

/** A process of a role, as others see it. */
export interface Instance {
  readonly name: string
  /** `cluster/role` */
  readonly role: string
  readonly state: LifeState
  readonly labels: Labels
  readonly addresses: Labels
  /** 0 to 1, in steps of 0.05. */
  readonly load: number
  /** What it has set by `setMetadata`. Absent if that is nothing. */
  readonly metadata?: Labels
  /** What it has set by `setWeight`. Without one it counts as 100. */
  readonly weight?: number
  readonly slot?: { readonly number: number; readonly epoch: number }
  /** Set if the keepers have lost it, with most of its role. It is still picked, and may be dead. */
  readonly unknown?: boolean
}

/** An instance with its connection state. */
export interface Known {
  readonly instance: Instance
  /** Its connection has closed while its keeper is up. */
  readonly away: boolean
}

/** The request to a strategy. */
export interface Ask {
  readonly key?: string
  readonly count: number
  /** Instances with these labels come first. */
  readonly near?: Labels
  /** Instances with these labels are left out. */
  readonly except?: Labels
}

/** Picks instances, best first. It must be pure: the same arguments give the same result. */
export type Strategy = (instances: readonly Instance[], ask: Ask) => readonly Instance[]

/** A live list of a role's instances. */
export interface Peers {
  /** All live and `unknown` instances, in any lifecycle state. */
  readonly all: readonly Instance[]
  /**
   * Picks an active instance; undefined if there is none. The same key gives the same instance; in a role with slots
   * that is the holder of the key's slot. Without a key it is the less loaded of two random instances. Both ways
   * follow the weights.
   */
  pick(key?: string): Instance | undefined
  /** Picks up to `count`, spread over zones, hosts and ports, stable for a key. The key's slot holder comes first. */
  pickMany(count: number, ask?: Omit<Ask, 'count'>): readonly Instance[]
  /** The slot that a key maps to, and its holder if any. Throws E_INVALID_ARGUMENT if the role has no slots. */
  slot(key: string): { readonly number: number; readonly holder: Instance | undefined }
  /** Calls `callback` after each change of the list. Returns a cancel function. */
  onChange(callback: () => void): () => void
}

/** `Peers` for a strategy that another process serves. Each pick is a remote call. */
export interface AskedPeers extends Omit<Peers, 'pick' | 'pickMany'> {
  /**
   * The strategy's first choice. Rejects with E_NOT_FOUND if no process serves the strategy, E_STRATEGY if its result
   * is invalid, and E_TIMEOUT.
   */
  pick(key?: string): Promise<Instance | undefined>
  /** Up to `count` instances, best first. Rejects as `pick`. */
  pickMany(count: number, ask?: Omit<Ask, 'count'>): Promise<readonly Instance[]>
}

/** An event from the keepers, as `onEvent` handlers get it. */
export interface Event {
  /** Stays the same when the event is delivered again after a crash. Use it as an idempotency key. */
  readonly id: string
  readonly kind: string
  readonly role?: string
  readonly instance?: string
  /** Set for the kinds `config.*` and `rollout.*`. */
  readonly configs?: readonly string[]
  readonly revision?: number
  /** Set for the kinds `host.*`. */
  readonly host?: string
  /** Set for the kinds `problem.*`. */
  readonly problem?: {
    /** As in `keeper status`, e.g. `crashing`. */
    readonly kind: string
    /** The config, role, keeper, host or source that it is about. */
    readonly subject: string
    /** One English sentence. */
    readonly title: string
    /** Unix milliseconds. */
    readonly sinceMs: number
    /** Unix milliseconds. Set for `problem.closed`. */
    readonly endedMs?: number
    /** The first few affected processes, as `cluster/role/instance`. */
    readonly processes: readonly string[]
    /** The number of all affected processes. */
    readonly count: number
  }
  readonly labels: Labels
  readonly slot?: { readonly number: number; readonly epoch: number }
}

/** One firing of a schedule. */
export interface Firing {
  /** Stays the same when the firing is delivered again after a crash. Use it as an idempotency key. */
  readonly id: string
  /** When it was due. */
  readonly at: Date
}

/** An active instance that a list in a rendered file leaves out. */
export interface Omission {
  readonly instance: string
  readonly reason: string
}
