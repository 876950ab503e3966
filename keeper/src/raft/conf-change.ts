import { invalidArgument, type KeeperError } from '../base/errors.js'
import { Inflights } from './inflights.js'
import { Progress } from './progress.js'
import type { ConfChange, ConfChangeSingle, ConfState, MemberId } from './types.js'

/** The configuration, and the leader's progress for each member (in ascending order of id). */
export interface TrackedConfig {
  readonly config: ConfState
  readonly progress: ReadonlyMap<MemberId, Progress>
}

/** Initial values for the progress of a new member. */
export interface JoiningOptions {
  /** The log's last index: where probing a joining member begins. */
  readonly lastIndex: number
  readonly inflightMessagesMax: number
  readonly inflightBytesMax: number
}

export const isJoint = (config: ConfState): boolean => config.votersOutgoing.length > 0

const refuse = (reason: string): KeeperError => invalidArgument(reason)

/**
 * Returns the membership after a change. An empty change leaves the joint configuration. A change with several parts,
 * or with a joint transition, enters one. Any other is simple. `current` is not modified. Throws E_INVALID_ARGUMENT.
 */
export function changeMembership(current: TrackedConfig, joining: JoiningOptions, change: ConfChange): TrackedConfig {
  if (leavesJoint(change)) return leaveJoint(current)
  const joint = change.transition !== 'auto' || change.changes.length > 1
  if (!joint) return changeSimply(current, joining, change.changes)
  return enterJoint(current, joining, change.transition !== 'jointExplicit', change.changes)
}

/** An empty change means: leave the joint configuration. */
export const leavesJoint = (change: ConfChange): boolean => change.transition === 'auto' && change.changes.length === 0

/** Raft thesis §4.3: from C_old into C_old,new, where both majorities decide. */
export function enterJoint(
  current: TrackedConfig,
  joining: JoiningOptions,
  autoLeave: boolean,
  changes: readonly ConfChangeSingle[],
): TrackedConfig {
  if (isJoint(current.config)) throw refuse('the configuration is joint already')
  if (current.config.voters.length === 0) throw refuse('a configuration without voters cannot become joint')
  const draft = new Draft(current, joining)
  draft.outgoing = new Set(current.config.voters)
  draft.apply(changes)
  draft.autoLeave = autoLeave
  return draft.finish()
}

/** Raft thesis §4.3: from C_old,new into C_new; staged learners become learners. */
export function leaveJoint(current: TrackedConfig): TrackedConfig {
  if (!isJoint(current.config)) throw refuse('the configuration is not joint')
  const draft = new Draft(current, noJoiningMember)
  draft.leave()
  return draft.finish()
}

/** Raft thesis §4.1: at most one voter changes, so that any two majorities overlap. */
export function changeSimply(
  current: TrackedConfig,
  joining: JoiningOptions,
  changes: readonly ConfChangeSingle[],
): TrackedConfig {
  if (isJoint(current.config)) throw refuse('a simple change has to wait until the joint configuration is left')
  const draft = new Draft(current, joining)
  draft.apply(changes)
  if (differences(new Set(current.config.voters), draft.incoming) > 1)
    throw refuse('more than one voter changes: that needs a joint configuration')
  return draft.finish()
}

/** Builds the membership from a stored configuration. Throws E_INVALID_ARGUMENT if it is inconsistent. */
export function restoreMembership(config: ConfState, joining: JoiningOptions): TrackedConfig {
  const progress = new Map<MemberId, Progress>()
  for (const id of [...config.voters, ...config.votersOutgoing]) progress.set(id, newProgress(joining, false))
  for (const id of config.learners) {
    if (progress.has(id)) throw refuse(`${id} is learner and voter`)
    progress.set(id, newProgress(joining, true))
  }
  return new Draft({ config, progress }, joining).finish()
}

const noJoiningMember: JoiningOptions = { lastIndex: 0, inflightMessagesMax: 0, inflightBytesMax: 0 }

function newProgress(joining: JoiningOptions, isLearner: boolean): Progress {
  const inflights = new Inflights(joining.inflightMessagesMax, joining.inflightBytesMax)
  // Start as active, or a quorum check could depose the leader before the new member had a chance to answer.
  return new Progress({ next: Math.max(joining.lastIndex, 1), inflights, isLearner, active: true })
}

function differences(left: ReadonlySet<MemberId>, right: ReadonlySet<MemberId>): number {
  let count = 0
  for (const id of left) if (!right.has(id)) count++
  for (const id of right) if (!left.has(id)) count++
  return count
}

const sorted = (ids: Iterable<MemberId>): MemberId[] => [...ids].sort((a, b) => a - b)

/** A membership being changed. learnersNext ⊆ outgoing; learners are in neither half. */
class Draft {
  readonly incoming: Set<MemberId>
  outgoing: Set<MemberId>
  readonly learners: Set<MemberId>
  readonly learnersNext: Set<MemberId>
  autoLeave: boolean
  readonly progress = new Map<MemberId, Progress>()
  readonly #joining: JoiningOptions

  constructor({ config, progress }: TrackedConfig, joining: JoiningOptions) {
    this.incoming = new Set(config.voters)
    this.outgoing = new Set(config.votersOutgoing)
    this.learners = new Set(config.learners)
    this.learnersNext = new Set(config.learnersNext)
    this.autoLeave = config.autoLeave
    for (const [id, known] of progress) this.progress.set(id, known.clone())
    this.#joining = joining
  }

  apply(changes: readonly ConfChangeSingle[]): void {
    for (const { type, id } of changes) {
      // Id 0 marks a change that was cancelled after it was proposed.
      if (id === 0 || type === 'updateNode') continue
      if (type === 'addNode') this.#makeVoter(id)
      else if (type === 'addLearnerNode') this.#makeLearner(id)
      else this.#remove(id)
    }
    if (this.incoming.size === 0) throw refuse('no voter would be left')
  }

  leave(): void {
    for (const id of this.learnersNext) this.#setLearner(id)
    this.learnersNext.clear()
    for (const id of this.outgoing) if (!this.incoming.has(id) && !this.learners.has(id)) this.progress.delete(id)
    this.outgoing.clear()
    this.autoLeave = false
  }

  finish(): TrackedConfig {
    this.#check()
    const config: ConfState = {
      voters: sorted(this.incoming),
      votersOutgoing: sorted(this.outgoing),
      learners: sorted(this.learners),
      learnersNext: sorted(this.learnersNext),
      autoLeave: this.autoLeave,
    }
    const progress = new Map([...this.progress].sort(([a], [b]) => a - b))
    return { config, progress }
  }

  #makeVoter(id: MemberId): void {
    const known = this.progress.get(id)
    if (known) known.isLearner = false
    else this.progress.set(id, newProgress(this.#joining, false))
    this.learners.delete(id)
    this.learnersNext.delete(id)
    this.incoming.add(id)
  }

  #makeLearner(id: MemberId): void {
    const known = this.progress.get(id)
    if (known?.isLearner) return
    this.#remove(id)
    this.progress.set(id, known ?? newProgress(this.#joining, true))
    // An outgoing voter becomes a learner only when the joint configuration ends, so that it is never both.
    if (this.outgoing.has(id)) this.learnersNext.add(id)
    else this.#setLearner(id)
  }

  #setLearner(id: MemberId): void {
    this.learners.add(id)
    const known = this.progress.get(id)
    if (known) known.isLearner = true
  }

  #remove(id: MemberId): void {
    this.incoming.delete(id)
    this.learners.delete(id)
    this.learnersNext.delete(id)
    if (!this.outgoing.has(id)) this.progress.delete(id)
  }

  #check(): void {
    for (const id of this.learnersNext)
      if (!this.outgoing.has(id)) throw refuse(`${id} is to become learner, but is no outgoing voter`)
    for (const id of this.learners)
      if (this.outgoing.has(id) || this.incoming.has(id)) throw refuse(`${id} is learner and voter`)
    if (this.outgoing.size === 0 && this.autoLeave) throw refuse('only a joint configuration can be left')
  }
}
