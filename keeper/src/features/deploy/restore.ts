/**
 * Reconciles placements when the store is out of date: after a restore, or when the keepers' history went back. Each
 * agent claims the orders (the desired states of instances) that it last got, and those become the placements.
 */

import type { Following, Order } from '@keeper/agent'
import { limits } from '../../base/limits.js'
import { batchesOf } from '../../base/lists.js'
import { isFuture } from '../../model/clocks.js'
import { lastPublishRevision } from '../../model/history.js'
import { instanceOf, roleOf } from '../../model/process.js'
import { readRecord, readRecords } from '../../model/read.js'
import { isFromBeforeRestore, type PlacementRecord } from '../../model/records/deploy.js'
import { DEFAULT_NAMESPACE as namespace } from '../../model/records.js'
import { deployedPaths, envPlaceholdersOf, programOf, roleFileName } from '../../model/role.js'
import type { Actor, Tx } from '../../runtime/transact.js'
import { bySystem, transact } from '../../runtime/transact.js'
import type { StoreReader } from '../../store/types.js'
import { writePlacement } from './reports.js'
import { type DeployedRole, fits, readDeployedRoles } from './roles.js'
import type { Agent } from './types.js'

/** Validates an agent's claim. Its path must be `cluster/role/instance`, and must not begin with `_`. */
const isOrder = (order: Order): boolean =>
  /^[^/_][^/]*\/[^/]+\/[^/]+$/.test(order.path) &&
  order.program.command.length > 0 &&
  JSON.stringify(order).length <= 2 * limits.programCharsMax

/**
 * True if the keepers gave this order, and have lost it. An agent could claim that at any time, so the claim counts only
 * for an instance that is on no other host.
 */
function isLost(store: StoreReader, host: string, order: Order, nowMs: number): boolean {
  const { path, generation, revision } = order
  if (isFuture(generation, nowMs)) return false
  const placement = readRecord(store, namespace, 'placement', path)?.record
  if (!placement) {
    const file = readRecord(store, namespace, 'config', roleFileName(roleOf(path)))
    // A role without a file may have been removed by any publish.
    return revision > (file?.modRevision ?? lastPublishRevision(store))
  }
  return placement.host === host && generation > placement.generation
}

/**
 * Adopts the job runs that an agent has executed and the keepers have lost. A generation is also its start time, so it
 * shows which firings have run.
 */
export async function adoptRuns(actor: Actor, { host }: Agent, runs: Following['runs']): Promise<void> {
  const { storeEpoch } = actor.member.status().identity
  const withRun = ({ path, generation }: Following['runs'][number]): PlacementRecord | undefined => {
    const before = readRecord(actor.member.store, namespace, 'placement', path)?.record
    if (!before?.job || before.host !== host || isFromBeforeRestore(before, storeEpoch)) return undefined
    // The scheduler may have begun the same run again, before the agent was back.
    const { firingWallMs = 0, afterGeneration = before.generation, earlier } = before.job.run ?? {}
    const isRepeated = !earlier && generation > afterGeneration && generation >= firingWallMs
    const isLater = generation > before.generation
    if (generation === before.generation || !(isRepeated || isLater) || isFuture(generation, actor.clock.wall()))
      return undefined
    return { ...before, generation, job: { ...before.job, afterWallMs: Math.max(before.job.afterWallMs, generation) } }
  }
  const lost = [...new Map(runs.map((run) => [run.path, run])).values()].filter(withRun)
  for (const batch of batchesOf(lost, limits.claimsPerTxn))
    await transact(actor, bySystem, (tx) => {
      for (const run of batch) {
        const next = withRun(run)
        if (next) writePlacement(tx, run.path, next)
      }
    })
}

/** Adopts an agent's orders that the keepers have lost. An instance placed since a restore stays as it is. */
export async function adopt(actor: Actor, claimant: Agent, follows: readonly Order[]): Promise<void> {
  const { store } = actor.member
  const { storeEpoch } = actor.member.status().identity
  const isClaim = (order: Order): boolean => {
    if ((order.storeEpoch ?? 1) === storeEpoch) return isLost(store, claimant.host, order, actor.clock.wall())
    const before = readRecord(store, namespace, 'placement', order.path)?.record
    // Store epoch 1 means that the keepers were never restored.
    return storeEpoch > 1 && (!before || isFromBeforeRestore(before, storeEpoch))
  }
  const orders = follows.filter((order) => isOrder(order) && isClaim(order))
  if (orders.length === 0) return
  // `keptRevision` marks a program that the snapshot does not want. A host may claim only a limited number.
  const isUnknown = ({ record }: { record: PlacementRecord }): boolean =>
    record.host === claimant.host && record.keptRevision !== undefined
  const room = limits.reportsPerCallMax - readRecords(store, namespace, 'placement').filter(isUnknown).length
  const distinct = [...new Map(orders.map((order) => [order.path, order])).values()].slice(0, Math.max(0, room))
  for (const batch of batchesOf(distinct, limits.claimsPerTxn))
    await transact(actor, bySystem, (tx) => {
      const roles = readDeployedRoles(store)
      // The filter writes each accepted claim. It keeps the claims whose program the snapshot does not want.
      const kept = batch.filter((order) => {
        if (!claimant.mayRun(roleOf(order.path))) return false
        const before = tx.get('placement', order.path)
        if (!isClaim(order)) return false
        const isSame = before?.host === claimant.host && before.generation === order.generation
        const next = isSame ? before : placementOf(tx, claimant, order, roles.get(roleOf(order.path)))
        // The instance may have moved with its data since the snapshot.
        const pin = order.program.data && !next.stray && tx.get('pin', order.path)
        if (pin && pin.host !== claimant.host) tx.set('pin', order.path, { v: 1, host: claimant.host })
        const mayRestart = order.program.onChange === 'restart' || envPlaceholdersOf(order.program).length > 0
        const claimedWallMs = mayRestart ? tx.wallMs : undefined
        writePlacement(tx, order.path, { ...next, storeEpoch, claimedWallMs }, { isAdopted: true })
        return !isSame && next.keptRevision !== undefined
      })
      if (kept.length > 0) pauseForRestore(tx)
    })
}

function placementOf(tx: Tx, { host, labels }: Agent, order: Order, role: DeployedRole | undefined): PlacementRecord {
  const { path, generation, program, revision, isJob, want } = order
  const job = isJob ? { isDue: want === 'run', afterWallMs: tx.wallMs } : undefined
  const found = {
    v: 1,
    host,
    generation,
    wallMs: tx.wallMs,
    why: 'it ran before the restore',
    cause: { kind: 'other' },
    job,
  } as const
  // A `stray` placement has no deployed role in the snapshot, or is on a host that does not fit its role.
  if (!role || !fits(role, host, { labels }))
    return { ...found, program, revision, keptRevision: revision, stray: true }
  const wanted = role.releaseFor(instanceOf(path))
  const isWanted =
    deployedPaths(role.name, role.count).includes(path) && programOf(program) === programOf(wanted.program)
  return { ...found, ...(isWanted ? wanted : { program, revision, keptRevision: revision }) }
}

/** Sets the pause `restore`, which keeps running processes unchanged until an operator resumes. */
export function pauseForRestore(tx: Tx): void {
  if (tx.get('paused', 'restore')) return
  const reason = 'processes run other programs or files than the restored state wants: `keeper ps` names them'
  tx.set('paused', 'restore', { v: 1, author: 'keeper', reason, wallMs: tx.wallMs })
}

/** Activates the snapshot's placements that no agent has claimed. A job skips the firings since the snapshot. */
export async function confirm(actor: Actor, host: string, paths: readonly string[]): Promise<void> {
  const { storeEpoch } = actor.member.status().identity
  for (const batch of batchesOf(paths, limits.claimsPerTxn))
    await transact(actor, bySystem, (tx) => {
      for (const path of batch) {
        const before = tx.get('placement', path)
        if (before?.host !== host || !isFromBeforeRestore(before, storeEpoch)) continue
        const job = before.job && { isDue: false, afterWallMs: tx.wallMs }
        writePlacement(tx, path, { ...before, job, storeEpoch, ...(job && { restart: undefined }) })
      }
    })
}

/** The paths whose placement no agent has claimed since the restore. */
export function unclaimed({ member }: Actor, paths: Iterable<string>): string[] {
  const { storeEpoch } = member.status().identity
  if (storeEpoch === 1) return []
  return [...paths].filter((path) => {
    const placement = readRecord(member.store, namespace, 'placement', path)?.record
    return placement !== undefined && isFromBeforeRestore(placement, storeEpoch)
  })
}
