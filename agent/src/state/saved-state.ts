/**
 * The types of an agent's state files. Later releases read these files, so their keys must not change.
 * migrate.ts fills in what an earlier release did not store.
 */

import type { Hashes } from '../files/file-set.js'
import type { ProgramFiles } from '../files/reader.js'
import type { PortNumbers } from '../launch/ports.js'
import type { User } from '../permissions/allow-list.js'
import type { Order, ProcessCause, Program, Report, Stack } from '../protocol.js'
import type { ProcessId } from '../system/proc.js'

export interface Launch {
  /** The instance's desired state, as the keepers sent it. */
  readonly order: Order
  readonly user: User
  readonly cwd: string
  /** Its persistent folder, if its role has `data`. */
  readonly data?: string | undefined
  readonly ports: PortNumbers
  /** The host's address, which the process gets with its ports. */
  readonly address: string
  /** The instance's folder. It is also the process's KEEPER_PROCESS, which its descendants inherit. */
  readonly marker: string
  /** Its credential. */
  readonly token: string
  /** A folder that its user may write to. */
  readonly stateDir: string
  /** The key that encrypts the secrets in that folder. */
  readonly lastGoodKey: string
  /** True if the process has no last good values, so that it cannot run before a keeper answers. */
  readonly needsKeepers: boolean
}

/** Why a process is being stopped. With `isFault` the stop counts as a crash, and a backoff follows. */
export interface Stop {
  readonly why: string
  readonly cause: ProcessCause
  readonly isFault?: boolean
  /** True if the process is restarted because it is unhealthy. Its stack is then captured first. */
  readonly wantsStack?: boolean | undefined
}

/** What an agent must remember of a process to adopt it. */
export interface Started {
  readonly id: ProcessId
  /** The shell that records its exit code. Without one, that code is lost. */
  readonly parent?: ProcessId | undefined
  /** Why the process needs a restart, whatever its files are. Only the migration sets it. */
  readonly restartFor?: string
  /** The script that copies its output to the log. */
  relay?: ProcessId | undefined
  launch: Launch
  readonly wallMs: number
  /** The same moment by `Machine.monotonicMs`. */
  readonly monotonicMs: number
  files?: ProgramFiles | undefined
  /** The newest `deploy.stopSignal` of its version. */
  stopSignal?: string | undefined
  /** True once the process has joined with its own SDK. */
  hasSdk?: boolean
  /** True once its own session has reported a lifecycle. From then on its SDK works only while it has a slot. */
  hasLifecycle?: boolean
  stop?: Stop
  /** The stack trace that was taken before its stop. */
  stack?: Stack
  /**
   * When it got the stop signal: `wallMs` plus its age. The next agent sends none, because many programs exit at once
   * on a second one.
   */
  signalledWallMs?: number
  /** True once the descendants that outlived the main process have got the stop signal too. */
  isRestSignalled?: boolean
  /** Names the descendants that the agent had to end after the command's own exit with code 0. */
  background?: string
}

/** How the processes of an instance have listened on a named port. */
export interface PortPast {
  /** The listed address at which it took connections. */
  readonly reachedAt?: string
  /** The last version (`keyOf`) that took no connections at that address, and was not reported for it. */
  readonly localVersion?: string
}

/** What an agent remembers of one instance: `processes/<cluster>,<role>,<instance>/state.json`. */
export interface Saved {
  readonly v: 1
  order: Order
  report: Report
  ports: PortNumbers
  /** By the name of the port. */
  listedPorts?: Readonly<Record<string, PortPast>>
  /** The credential for the instance's processes. '' makes the next start create a new one. */
  token: string
  readonly lastGoodKey: string
  /** The secrets to mask, sealed with `lastGoodKey`. A program may print them while no keeper answers. */
  secrets?: string
  started?: Started | undefined
  /** The command of `deploy.init`, until its data folder is marked or cleared. */
  init?: Started | undefined
  /** The newest session of a process that this agent started. A restore of the keepers resets it to ''. */
  session?: string | undefined
  /** Such sessions, newest first. */
  sessions?: readonly string[]
  /** The last command whose process joined by itself, as JSON. */
  sdkCommand?: string
  /** True if the last process that was up with the SDK had called `run`. */
  hadLifecycle?: boolean
  /** True after `keeper agent stop`. */
  isStoppedHere?: boolean
  /** The generation of a job whose run has ended. */
  done?: number
  /** True while a job's process may have started and its end is not counted yet. */
  isAttemptOpen?: true | undefined
  /** The versions (`keyOf`) that had a session here, newest first. */
  versions: readonly string[]
  /** The files that passed their check last. */
  checked?: { readonly version: string; readonly files: Hashes }
  /** The rendered files that hold secrets, oldest first, each with the stamp of its last write. */
  secretFiles?: Readonly<Record<string, string>> | undefined
  /** The files that no other instance may render, each with its path as `deploy.render` has it. */
  ownFiles?: Readonly<Record<string, string>> | undefined
  /** A program whose changed `deploy` settings failed their test, and the previous one (`kept`) that runs instead. */
  refused?: { readonly generation: number; readonly program: Program; readonly kept: Program } | undefined
}
