import type { JoinOptions, Keeper } from '@keeper/sdk'

/** Values by the name of their config. Role files are `_keeper/roles/CLUSTER/ROLE`. */
export type Configs = Readonly<Record<string, unknown>>

/** A keeper that the contract runs against: a real one, or that of `@keeper/sdk/testing`. */
export interface Subject {
  /** The TTL of a process whose end a case waits for. */
  readonly shortTtlMs: number
  /** One more process. `role` is of the cluster `push`, unless it names another. */
  join(role: string, instance: string, options?: JoinOptions): Promise<Keeper>
  /** Resolves when the keeper has the value. */
  publish(name: string, value: unknown): Promise<void>
  /** As `keeper stop` and `keeper start`. They may resolve before the process has followed. */
  stop(keeper: Keeper): Promise<void>
  start(keeper: Keeper): Promise<void>
  /** The process reaches no keeper until `reconnect`. */
  disconnect(keeper: Keeper): Promise<void>
  reconnect(keeper: Keeper): Promise<void>
  close(): Promise<void>
}

export type OpenSubject = (configs: Configs) => Promise<Subject>

/** The options of `Subject.join`. */
export function placeOf(name: string, instance: string): JoinOptions {
  const [role = '', cluster = 'push'] = name.split('/').reverse()
  return { cluster, role, instance }
}
