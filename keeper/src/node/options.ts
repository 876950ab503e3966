import type { Clock } from '../base/clock.js'
import { processCpuMs } from '../base/cpu-time.js'
import type { Timings } from '../base/durations.js'
import { limits } from '../base/limits.js'
import type { Logger } from '../base/logger.js'
import type { Random } from '../base/random.js'
import type { MemberId } from '../raft/types.js'
import type { MemberDisk } from '../storage/types.js'
import type { StateMachine, StateReader } from '../store/types.js'
import type { Transport } from '../transport/types.js'
import { type CompactionPolicy, defaultCompaction } from './flush/compactor.js'
import { defaultFlushPolicy, type FlushPolicy } from './flush/flusher.js'

export interface MemberOptions {
  /** An opened data folder; the member closes it. */
  readonly disk: MemberDisk
  readonly clock: Clock
  readonly random: Random
  readonly logger: Logger
  /** Default: nothing is timed. */
  readonly timings?: Timings
  /** Creates an empty store that reads its history from disk. Default: `createStore` in `store/`. */
  readonly createStore?: (reader: StateReader) => StateMachine
  /** Voters of a new cluster; ignored if the disk has a configuration. Default: only this member. */
  readonly voters?: readonly MemberId[]
  /** Required with more than one voter. */
  readonly transport?: Transport
  readonly tickMs?: number
  readonly electionTimeoutTicks?: number
  readonly heartbeatTicks?: number
  /** The largest payload of one message to a follower. A message still carries at least one entry. */
  readonly messageBytesMax?: number
  readonly flush?: Partial<FlushPolicy>
  readonly compaction?: CompactionPolicy
  /** The store's size limit. Above it and a small margin, writes fail with E_NO_SPACE. Deletes still succeed. */
  readonly quotaBytes?: number
  /** Runs `run` in a later event loop iteration, after pending input. Default: setImmediate. */
  readonly nextTurn?: (run: () => void) => void
  /** The CPU time that this process has used. Default: that of the operating system. */
  readonly cpuMs?: () => number
}

type Surroundings = 'disk' | 'clock' | 'random' | 'logger' | 'timings' | 'createStore' | 'voters' | 'transport'

export interface FilledOptions extends Required<Omit<MemberOptions, Surroundings | 'flush'>> {
  readonly flush: FlushPolicy
  /** How long a proposal or a read waits for a leader or an answer. */
  readonly timeoutTicks: number
}

export function settingsOf(options: MemberOptions): FilledOptions {
  const electionTimeoutTicks = options.electionTimeoutTicks ?? 10
  return {
    tickMs: options.tickMs ?? 100,
    electionTimeoutTicks,
    heartbeatTicks: options.heartbeatTicks ?? 1,
    messageBytesMax: options.messageBytesMax ?? limits.raftMessageBytesMax,
    flush: { ...defaultFlushPolicy, ...options.flush },
    compaction: options.compaction ?? defaultCompaction,
    quotaBytes: options.quotaBytes ?? limits.storeBytesMax,
    nextTurn: options.nextTurn ?? ((run) => void setImmediate(run)),
    cpuMs: options.cpuMs ?? processCpuMs,
    timeoutTicks: electionTimeoutTicks * 5,
  }
}
