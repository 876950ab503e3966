/** What the installer needs of a keeper or an agent, and how it waits for them. */

import { setTimeout as sleep } from 'node:timers/promises'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'

export interface ServiceState {
  /** `waits`: it runs, and lacks only what other hosts or the operator must still provide. */
  readonly state: 'ready' | 'waits' | 'unready'
  /** Follows the name of the unit in a sentence: "is ready". */
  readonly text: string
  /** The keepers refuse it, so its exits say nothing about this host. */
  readonly isRefused?: boolean
}

export interface InstalledService {
  readonly unit: string
  observe(): Promise<ServiceState>
  /** Rejects if the cluster, or what has joined it, is too old for this release. */
  requireUpgradable(isForced: boolean): Promise<void>
  /** Rejects if a restart would harm the cluster. */
  requireSafeRestart(): Promise<void>
  /** Notes what must outlive the restart, for `observe`. */
  beforeRestart(): Promise<void>
  /** Releases the lock and the token that the checks took. Never rejects. */
  close(): Promise<void>
}

export interface Operator {
  /** Prints a line, also into a pipe. */
  tell(line: string): void
  readonly signal: AbortSignal
}

export const interrupted = (): KeeperError => new KeeperError('E_INTERRUPTED', 'the install was stopped before its end')

/** The refusal for the error of a call, if that error says that the keepers are too old. */
export const refusalOfOldKeepers = ({ code, message }: KeeperError): KeeperError | undefined =>
  code === 'E_UNSUPPORTED' ? new KeeperError('E_INSTALL', `nothing is restarted: ${message}`) : undefined

/** The outcome of one poll: the result, or the reason why there is none yet. */
export type Poll<Result> = { readonly result: Result } | { readonly pending: string }

/** Polls until there is a result, and prints the progress. After `waitMs` it throws the `failure` for the last reason. */
export async function waitFor<Result>(
  { tell, signal }: Operator,
  waitMs: number,
  look: () => Promise<Poll<Result>>,
  failure: (pending: string) => KeeperError,
): Promise<Result> {
  const startMs = performance.now()
  let printed = { pending: '', atMs: startMs }
  for (;;) {
    if (signal.aborted) throw interrupted()
    const found = await look()
    if ('result' in found) return found.result
    const nowMs = performance.now()
    if (nowMs - startMs >= waitMs) throw failure(found.pending)
    if (found.pending !== printed.pending || nowMs - printed.atMs >= limits.installProgressMs) {
      tell(`waiting (${Math.round((nowMs - startMs) / 1000)} of ${waitMs / 1000} s): ${found.pending}`)
      printed = { pending: found.pending, atMs: nowMs }
    }
    await sleep(limits.installPollMs)
  }
}
