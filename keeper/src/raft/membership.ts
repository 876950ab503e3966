import { changeMembership, restoreMembership, type TrackedConfig } from './conf-change.js'
import type { Raft } from './raft.js'
import { broadcastAppend, maybeCommit, maybeSendAppend } from './replication.js'
import { type ConfChange, type ConfState, NONE, type Snapshot } from './types.js'

/** Applies a committed change. Throws E_INVALID_ARGUMENT, and changes nothing, if the configuration forbids it. */
export function applyConfChange(raft: Raft, change: ConfChange): ConfState {
  switchTo(raft, changeMembership(raft.tracker, raft.joiningOptions(), change))
  return raft.tracker.config
}

/**
 * Replaces the log and configuration with the snapshot's, and resets all progress. If it throws, nothing has changed.
 */
export function restoreSnapshot(raft: Raft, snapshot: Snapshot): void {
  const membership = restoreMembership(snapshot.confState, { ...raft.joiningOptions(), lastIndex: snapshot.index })
  raft.log.restore(snapshot)
  switchTo(raft, membership)
}

function switchTo(raft: Raft, membership: TrackedConfig): void {
  raft.tracker.install(membership)
  const own = raft.tracker.progress.get(raft.id)
  raft.isLearner = own?.isLearner ?? false
  if (raft.role !== 'leader') return
  if (!own || own.isLearner) maybeStepDown(raft)
  else if (raft.tracker.config.voters.length > 0) continueAsLeader(raft)
}

/** A removed leader steps down at once if so configured. Otherwise it leads until a quorum knows (thesis §4.2.2). */
function maybeStepDown(raft: Raft): void {
  if (raft.config.stepDownOnRemoval) raft.becomeFollower(raft.term, NONE)
}

function continueAsLeader(raft: Raft): void {
  // The new quorum may be smaller, so more entries may be committed.
  if (maybeCommit(raft)) broadcastAppend(raft)
  else for (const id of raft.tracker.progress.keys()) if (id !== raft.id) maybeSendAppend(raft, id, false)
  if (!raft.tracker.voters.includes(raft.leadTransferee)) raft.leadTransferee = NONE
}
