/** The types of an agent's state files. Later releases read these files, so their keys must not change. */

import type { User } from './allow-list.js'
import type { Hashes, ProgramFiles } from './config-files.js'
import type { PortNumbers } from './ports.js'
import type { ProcessId } from './proc.js'
import type { Order, Program, Report, Stack } from './protocol.js'

/** All that was chosen for one start of a process. */
export interface Launch {
  readonly order: Order
  readonly user: User
  readonly cwd: string
  /** Its persistent folder, if its role has `data`. */
  readonly data?: string | undefined
  readonly ports: PortNumbers
  /** Its KEEPER_PROCESS, which its descendants inherit. */
  readonly marker: string
  /** Its credential. */
  readonly token: string
  /** A folder that its user may write to. */
  readonly stateDir: string
  /** The key that encrypts the secrets in that folder. */
  readonly lastGoodKey?: string
  /** It has no last good values, so it cannot run before a keeper answers. */
  readonly needsKeepers?: boolean
}

/** Why a process is stopped. A fault counts as an exit, and a backoff follows. */
export interface Stop {
  readonly why: string
  readonly isFault?: boolean
  /** It is restarted because it is unhealthy. */
  readonly wantsStack?: boolean | undefined
}

/** What an agent must remember of a process to adopt it. */
export interface Started {
  readonly id: ProcessId
  /** Absent if an agent before 0.6.0 started it. */
  readonly parent?: ProcessId | undefined
  relay?: ProcessId | undefined
  launch: Launch
  readonly wallMs: number
  files?: ProgramFiles | undefined
  /** The newest `deploy.stopSignal` of its version. */
  stopSignal?: string | undefined
  /** It has had a session of its own. */
  hasSdk?: boolean
  stop?: Stop
  /** The stack trace that was taken before its stop. */
  stack?: Stack
  /** When it got the stop signal. The next agent sends none, because many programs exit at once on a second one. */
  signalledWallMs?: number
  /** The descendants that outlived the main process have got the stop signal too. */
  isRestSignalled?: boolean
}

/** What an agent remembers of one name: `processes/<cluster>,<role>,<name>/state.json`. */
export interface Saved {
  readonly v: 1
  order: Order
  report: Report
  ports: PortNumbers
  token: string
  readonly lastGoodKey: string
  started?: Started | undefined
  /** The newest session of a process that this agent started. Empty if it had one before a restore. */
  session?: string | undefined
  /** The last command whose process joined by itself, as JSON. */
  sdkCommand?: string
  /** It was stopped by `keeper agent stop`. */
  isStoppedHere?: boolean
  /** The generation of a job whose run has ended. */
  done?: number
  /** A job's process may have started, and its end is not counted yet. */
  isAttemptOpen?: true | undefined
  /** The versions (`keyOf`) that had a session here, newest first. Absent in the state of an older agent. */
  versions?: readonly string[]
  /** The version that owns an older agent's last-good folders, which have no version suffix. */
  firstVersion?: string
  /** The files that passed their check last. */
  checked?: { readonly version: string; readonly files: Hashes }
  /** A program whose keys did not work, and the one that runs in its place. */
  refused?: { readonly generation: number; readonly program: Program; readonly kept: Program } | undefined
}
