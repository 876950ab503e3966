/** What a service developer sees of lifecycle, commands, discovery, locks and strategies. */

export interface Task {
  /** Aborts when the work has become pointless: its time is over, or the instance is no longer active. */
  readonly signal: AbortSignal
  /** A share from 0 to 1. Each greater one begins the time limit anew. */
  readonly progress: (share: number, text?: string) => void
}

/** What slots and locks have in common. */
export interface Holding {
  /** Greater than that of every earlier holder; fits a BIGINT. Check it where the work takes effect. */
  readonly epoch: number
  /** Aborts when another process may be the holder. Reading `aborted` reads the clock, so it works in a busy loop. */
  readonly signal: AbortSignal
  /**
   * Throws E_SLOT_LOST or E_LOCK_LOST unless this process is the holder, with the caller's `epoch` if that is given.
   * A greater epoch also ends a hold that has outlived its TTL, as one with `whenCutOff: keep` may.
   */
  check(epoch?: number): void
}

/** A place in a role that one instance holds at a time. */
export interface Slot extends Holding {
  readonly number: number
  /** How many slots the role has. When that changes, each holder starts anew. Keepers before 0.4.0 do not tell it: 0. */
  readonly of: number
}

/** Callbacks of a process' life. Each may be async; the instance moves on when it has resolved. */
export interface Life<Start> {
  /** Resolved: the instance is active, and others find it. `signal` aborts when it stops. */
  start?(task: Start): unknown
  /** Nobody new is sent here any more. Resolve when nothing is left. */
  drain?(task: Task): unknown
  /**
   * Called once for each `start` that resolved, also for one that resolved after its time limit. With `whenCutOff: stop`,
   * `signal` aborts with E_SLOT_LOST when a successor may start: end all work at once then.
   */
  stop?(task: Task): unknown
}

export type StartTask = Task & { readonly slot?: Slot }
export type SlotTask = Task & { readonly slot: Slot }

/** What one instance said of a command. */
export interface Answer<Result = unknown> {
  readonly instance: string
  /** `unknown`: the process was lost while it ran, or had not answered in time; it may have happened. */
  readonly state: 'done' | 'failed' | 'refused' | 'unknown'
  readonly result?: Result
  readonly reason?: string
}

export interface CommandCallOptions {
  /** Makes a repeated call the same one. Default: a new one. */
  readonly id?: string
  /** How many instances run it at a time. Default: all. */
  readonly atOnce?: number
  /** For each instance, without progress. It also bounds each wait for a keeper: E_TIMEOUT. Default: 30 s. */
  readonly timeoutMs?: number
  /** Ends the whole call with the signal's reason. A command that a keeper has accepted goes on. */
  readonly signal?: AbortSignal | undefined
}

/** A lock that this process holds. */
export interface Lock extends Holding, AsyncDisposable {
  release(): Promise<void>
}

/** `joined`: it has not called `run`. */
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
  readonly slot?: { readonly number: number; readonly epoch: number }
}

/** An instance, with what discovery knows beside it. */
export interface Known {
  readonly instance: Instance
  /** Its connection closed while its keeper lives. */
  readonly away: boolean
}

/** What a strategy is asked for. */
export interface Ask {
  readonly key?: string
  readonly count: number
  /** Instances with these labels come first. */
  readonly near?: Labels
  /** Instances with these labels are left out. */
  readonly except?: Labels
}

/** Pure: the same instances and the same question give the same answer. */
export type Strategy = (instances: readonly Instance[], ask: Ask) => readonly Instance[]

/** A live list of a role's instances. */
export interface Peers {
  /** Everybody alive, whatever the state. */
  readonly all: readonly Instance[]
  /**
   * An active one: with a key always the same, in a role with slots its holder or undefined; without a key the less
   * loaded of two.
   */
  pick(key?: string): Instance | undefined
  /** Several, scattered over zones, hosts and ports, stable for a key. The holder of the key's slot comes first. */
  pickMany(count: number, ask?: Omit<Ask, 'count'>): readonly Instance[]
  /** The slot that a key belongs to, held or not. */
  slot(key: string): { readonly number: number; readonly holder: Instance | undefined }
  /** Returns how to stop it. */
  onChange(callback: () => void): () => void
}

/** `Peers` by a strategy that another process serves: it is asked for each choice. */
export interface AskedPeers extends Omit<Peers, 'pick' | 'pickMany'> {
  /** The first of its choice. Rejects E_NOT_FOUND when nobody serves the strategy, E_STRATEGY when its answer is wrong, E_TIMEOUT. */
  pick(key?: string): Promise<Instance | undefined>
  pickMany(count: number, ask?: Omit<Ask, 'count'>): Promise<readonly Instance[]>
}

export interface Event {
  /** The same after a crash: give it to what the handler does, and its effect stays single. */
  readonly id: string
  readonly kind: string
  readonly role?: string
  readonly instance?: string
  /** Of `config.*` and `rollout.*`. */
  readonly configs?: readonly string[]
  readonly revision?: number
  /** Of `host.*`. */
  readonly host?: string
  /** Of `problem.*`. */
  readonly problem?: {
    /** As in `keeper status`, e.g. `crashing`. */
    readonly kind: string
    /** The config, role, keeper, host or source that it is about. */
    readonly subject: string
    /** One English sentence. */
    readonly title: string
    /** Unix milliseconds. */
    readonly sinceMs: number
    /** Of `problem.closed`. */
    readonly endedMs?: number
    /** The first processes concerned, as `cluster/role/instance`. */
    readonly processes: readonly string[]
    readonly count: number
  }
  readonly labels: Labels
  readonly slot?: { readonly number: number; readonly epoch: number }
}

/** One firing of a schedule. */
export interface Firing {
  /** The same after a crash. */
  readonly id: string
  /** When it was due. */
  readonly at: Date
}
