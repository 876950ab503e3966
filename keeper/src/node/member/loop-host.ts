import { type Durations, timed } from '../../base/durations.js'
import { limits } from '../../base/limits.js'
import type { MemoryStorage } from '../../raft/memory-storage.js'
import type { MemberDisk } from '../../storage/types.js'
import type { Flusher } from '../flush/flusher.js'
import type { DiskWatch } from '../health/disk-watch.js'
import type { Peers } from './peers.js'
import type { ReadRounds } from './reads.js'
import type { ReadyHost } from './ready-loop.js'
import type { StatePort } from './state-port.js'

interface LoopParts extends Pick<ReadyHost, 'feed' | 'checkLeadership' | 'fault' | 'nextTurn'> {
  readonly disk: MemberDisk
  readonly fsync: Durations | undefined
  readonly watch: DiskWatch
  readonly log: MemoryStorage
  readonly flusher: Flusher
  readonly state: StatePort
  readonly peers: Peers
  readonly reads: ReadRounds
}

export function loopHost(parts: LoopParts): ReadyHost {
  const { disk, log, flusher, state, peers, reads } = parts
  const watched = (write: Promise<void>): Promise<void> => {
    parts.watch.began()
    return timed(parts.fsync, write).then(() => parts.watch.ended())
  }
  let probes = 0
  return {
    probe: () => {
      // Each probe adds a record to the log, and an idle member has no flush that would drop it.
      if (++probes % limits.probesPerTruncation === 0) disk.truncateLog(flusher.flushedIndex).catch(parts.fault)
      return watched(disk.append({ entries: [], force: true }))
    },
    feed: parts.feed,
    persist: (entries, hardState, sync) => {
      if (!sync && !hardState) return undefined
      const durable = disk.append({ entries, ...(hardState && { hardState }) })
      if (sync) return watched(durable)
      // Do not wait for a write of the commit index alone. It goes to disk with the next entries.
      durable.catch(parts.fault)
      return undefined
    },
    persisted: (entries, hardState) => {
      flusher.appending(entries)
      log.append(entries)
      if (hardState) log.setHardState(hardState)
    },
    install: (snapshot) => state.install(snapshot),
    send: (messages) => peers.sendRaft(messages),
    readable: () => disk.opening(),
    apply: (entries) => state.apply(entries),
    answer: (states) => {
      for (const one of states) reads.answered(one)
    },
    checkLeadership: parts.checkLeadership,
    fault: parts.fault,
    nextTurn: parts.nextTurn,
  }
}
