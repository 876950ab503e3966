import { limits } from '../../base/limits.js'
import { instanceOf, restartReasonOf } from '../../model/process.js'
import { isFromBeforeRestore, isKept, type PlacementRecord } from '../../model/records/deploy.js'
import { programOf } from '../../model/role.js'
import type { RoleDraft } from './draft.js'
import type { PlacedInstance } from './fleet.js'
import { jobFor } from './jobs.js'
import type { Moves } from './moves.js'
import { Restarts } from './restarts.js'

/** Plans the instances of a role that may stay on their host: a new program, a new revision or a restart. Pure. */
export class Updates {
  readonly #draft: RoleDraft
  readonly #moves: Moves
  readonly #restarts: Restarts
  #wentBackMs: number | undefined

  constructor(draft: RoleDraft, moves: Moves) {
    this.#draft = draft
    this.#moves = moves
    this.#restarts = new Restarts(draft)
  }

  /** False also while the agent has not reported since a restore, because the program is unknown then. */
  hasWantedProgram({ path, placement }: PlacedInstance): boolean {
    const { fleet, role } = this.#draft
    const { program } = role.releaseFor(instanceOf(path))
    const isKnown = !isFromBeforeRestore(placement, fleet.storeEpoch ?? 1)
    const isJob = Boolean(role.schedule)
    const wasJob = Boolean(placement.job)
    return isKnown && programOf(program) === programOf(placement.program) && isJob === wasJob
  }

  /** Applies the first rule that fits the instance. */
  plan(instance: PlacedInstance): void {
    const draft = this.#draft
    const { fleet, role } = draft
    const { path, placement } = instance
    const release = role.releaseFor(instanceOf(path))
    const needsNewProgram = !this.hasWantedProgram(instance)
    const restartFor = restartReasonOf(instance)

    if (needsNewProgram && !role.isRolloutPaused) {
      const next = draft.nextGeneration(instance, `r${release.revision} has another program`)
      const job = jobFor(fleet, role)
      // The old process keeps its configs until it exits.
      const keptRevision = placement.keptRevision === release.revision ? undefined : placement.keptRevision
      const replaced = { ...next, ...release, job, keptRevision, stray: undefined, failedOn: undefined }
      this.#replace(instance, replaced, this.#revertTimeOf(instance))
    } else if (!needsNewProgram && (release.revision !== placement.revision || isKept(placement))) {
      draft.step(instance, { ...placement, ...release, keptRevision: undefined, stray: undefined })
    } else if (restartFor && this.#hasRestoredFiles(instance)) {
      draft.step(instance, { ...placement, claimedWallMs: undefined, isRestartHeld: true })
    } else if (restartFor && placement.isRestartHeld && fleet.restore && placement.restart === undefined) {
      const why = `${restartFor}: it keeps the files that the restore found: keeper control lift-brakes`
      draft.wait(instance, why, { isBlocked: true })
    } else {
      const asked = placement.restart ?? (role.isRolloutPaused ? undefined : restartFor)
      const why = asked === undefined ? this.#restarts.reasonFor(instance) : { reason: asked }
      const wentBackMs = restartFor === undefined ? undefined : this.#revertTimeOf(instance)
      if (placement.restart !== undefined && this.#movesApart(instance, placement.restart)) return
      if (why) this.#replace(instance, draft.nextGeneration(instance, why.reason, why.cause), wentBackMs)
      else if (needsNewProgram) draft.wait(instance, 'the rollout of its new program is paused')
      else if (restartFor) draft.wait(instance, `${restartFor}: the rollout is paused`)
      else this.#relocate(instance)
    }
  }

  /** Turns an operator's restart into a move, if that spreads the role. Returns false if it restarts where it is. */
  #movesApart(instance: PlacedInstance, restart: string): boolean {
    const choice = this.#moves.apart(instance)
    if (!choice) return false
    const why = `${restart}, for place.apart`
    if (!('why' in choice)) this.#draft.move(instance, { why, movesTo: choice.host })
    else if (choice.isPending) this.#draft.wait(instance, `${why}: ${choice.why}`)
    else return false
    return true
  }

  /** As `Disruption.wentBackMs`, for an instance that needs a restart for a change. */
  #revertTimeOf({ path, placement }: PlacedInstance): number | undefined {
    const { role } = this.#draft
    if (role.isReachedByRollout(instanceOf(path))) return undefined
    this.#wentBackMs ??= role.wentBackWallMs?.() ?? 0
    return placement.wallMs < this.#wentBackMs ? this.#wentBackMs : undefined
  }

  /** True if its changed files may come from a restored snapshot. The restart then waits for an operator. */
  #hasRestoredFiles({ path, live, placement: { claimedWallMs } }: PlacedInstance): boolean {
    const { fleet, role } = this.#draft
    if (claimedWallMs === undefined || fleet.nowMs - claimedWallMs >= limits.restoredFilesMs) return false
    // A session gets the snapshot's files within its TTL. If those needed no restart, a later change is the cause.
    const syncedMs = Math.max(claimedWallMs, live?.startedWallMs ?? fleet.nowMs) + limits.sessionTtlMs
    return !role.isChangedSince(instanceOf(path), syncedMs, fleet.nowMs)
  }

  /** Schedules a restart with `next` if the host can run it, or else a move. If no host can, nothing stops. */
  #replace(instance: PlacedInstance, next: PlacementRecord, wentBackMs: number | undefined): void {
    const draft = this.#draft
    const { host } = instance.placement
    const fitness = this.#moves.check(instance, next)
    if (fitness.state === 'able') draft.restart({ instance, next, wentBackMs })
    else if (fitness.state === 'pending') draft.wait(instance, `${next.why}: waits for ${host} to check it`)
    else {
      const fault = `${host} cannot run r${next.revision}: ${fitness.why}`
      const choice = this.#moves.elsewhere(instance)
      if (!('why' in choice)) draft.move(instance, { why: fault, movesTo: choice.host })
      else if (choice.isPending) draft.wait(instance, `${fault} · ${choice.why}`)
      else draft.wait(instance, `${fault} · ${choice.why}`, { isBlocked: true, fault })
    }
  }

  /** Moves an instance that needs no update, if `Moves.relocationOf` finds a reason. */
  #relocate(instance: PlacedInstance): void {
    const draft = this.#draft
    const relocation = this.#moves.relocationOf(instance, draft.healths)
    if (!relocation) return
    draft.watch()
    if ('why' in relocation) draft.move(instance, relocation)
    else if (relocation.wait) draft.wait(instance, relocation.wait)
  }
}
