/** The health of the processes that a change concerns, for `Changes.Follow`. */

import { limits } from '../../../base/limits.js'
import { inAudience, matches } from '../../../model/audience.js'
import { type Moment, readPossiblyUnhealthy, runsWantedProgram } from '../../../model/health.js'
import { readPlaced } from '../../../model/placements.js'
import { keysCheckOf, readProcess, restartReasonOf, roleOf } from '../../../model/process.js'
import { readPaths, readRecord } from '../../../model/read.js'
import { configsRead, labelsOf } from '../../../model/records/process.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { deployedPaths, type RoleSpec, readRole, readRoleNames, roleFileName, roleOfFile } from '../../../model/role.js'
import { readRollouts } from '../../../model/rollout/record.js'
import { labelsOfPath } from '../../../model/selector.js'
import { readPendingForSlots } from '../../../model/slot-count.js'
import { type Outcome, outcomeOf } from '../../../model/status/outcome.js'
import { StatusReader, type Troubled, troubledOf } from '../../../model/status/read.js'
import type { LiveRow } from '../../../model/status/row.js'
import { revisionSuffix } from '../../../store/keys/key-range.js'
import type { StoreReader } from '../../../store/types.js'
import type { ConfigContext } from '../context.js'

type Labels = Readonly<Record<string, string>>

export interface Followed {
  readonly names: readonly string[]
  /** The revision of the followed change set; 0 if nothing has changed. */
  readonly revision: number
  readonly selector: Labels
}

export interface AssessedProcess extends Outcome {
  /** True if an agent runs the process. */
  readonly isDeployed: boolean
  readonly isUnchecked?: boolean | undefined
}

type Platform = Pick<ConfigContext, 'member' | 'clock' | 'quorum' | 'rows'>

/** Maps each process with a session and a ledger row to the time when it applied the change, or to Infinity. */
export type Readers = ReadonlyMap<string, number>

/** Tracks the health of affected processes. It remembers them, because a process that exits loses its ledger rows. */
export class SettlingProcesses {
  readonly #platform: Platform
  readonly #followed: Followed
  /** The paths of all processes that the change has concerned so far. */
  readonly #counted = new Set<string>()
  /** The rows of the roles that have `expect`, and when they were asked for. */
  #metrics: { readonly rows: readonly LiveRow[]; readonly at: number } | undefined
  #last:
    | { readonly assessed: ReadonlyMap<string, AssessedProcess>; readonly at: number; readonly revision: number }
    | undefined

  constructor(platform: Platform, followed: Followed) {
    this.#platform = platform
    this.#followed = followed
  }

  /** The pause between two reads of the store. A read of 10,000 processes takes about 40 ms. */
  get pauseMs(): number {
    return Math.max(limits.waitHealthMs, this.#counted.size / 10)
  }

  /** Has the store changed since the last reading? */
  get isStale(): boolean {
    return this.#last?.revision !== this.#platform.member.store.revision('system')
  }

  /** Asks the members for the metrics of the concerned roles that have `expect`, unless it did a moment ago. */
  async readMetrics(readers: Readers): Promise<void> {
    const { member, clock, rows } = this.#platform
    const at = clock.monotonic()
    if (this.#metrics && at - this.#metrics.at < limits.rolloutCheckMaxMs) return
    const { names, revision } = this.#followed
    const concerned = [...this.#counted, ...readers.keys(), ...names.flatMap((name) => roleOfFile(name) ?? [])]
    const roles = [...new Set(concerned.map(roleOf))].filter((role) => readRole(member.store, role).expect.length > 0)
    this.#metrics = {
      at,
      rows: roles.length > 0 ? (await rows.gather({ roles, change: { names, revision } })).rows : [],
    }
  }

  /** The concerned processes that are not fine. `others` are the paths of those that only the ledger knows. */
  async troubled(others: Iterable<string>): Promise<Troubled[]> {
    const { member, quorum, rows } = this.#platform
    const concerned = new Set([...this.#counted, ...others])
    const roles = [...new Set(Array.from(concerned, roleOf))]
    if (roles.length === 0) return []
    const faulty = await rows.gather({ roles, onlyFaulty: true })
    const statuses = new StatusReader(member.store, quorum.moment(), faulty.rows)
    return troubledOf(roles.flatMap((role) => [...statuses.ofRole(role)]).filter(([path]) => concerned.has(path)))
  }

  /** Returns the outcome by path. Reuses a recent result, unless `isFinal` and the store has changed. */
  read(readers: Readers, isFinal: boolean): ReadonlyMap<string, AssessedProcess> {
    const { member, clock } = this.#platform
    const at = clock.monotonic()
    if (this.#last && at - this.#last.at < this.pauseMs && !(isFinal && this.isStale)) return this.#last.assessed
    this.#last = { assessed: this.#assessAll(readers), at, revision: member.store.revision('system') }
    return this.#last.assessed
  }

  #assessAll(readers: Readers): Map<string, AssessedProcess> {
    const { store } = this.#platform.member
    const moment = this.#platform.quorum.moment()
    const statuses = new StatusReader(store, moment, this.#metrics?.rows)
    const assess = assessorOf(store, this.#followed, moment, statuses)
    const assessed = new Map<string, AssessedProcess>()
    for (const path of readers.keys()) this.#counted.add(path)
    const roles = new Set(Array.from(this.#counted, roleOf))
    for (const { path, isWanted } of instancesConcerned(store, this.#followed, roles)) {
      // Also wait for an instance that a changed role file asks for (`isWanted`), or that is not healthy yet.
      if (isWanted || (!this.#counted.has(path) && assess(path, 0)?.is !== 'settled')) this.#counted.add(path)
    }
    // The ledger cannot show the health of these processes, such as those that an agent runs.
    const possiblyUnhealthy = new Set([...roles].flatMap((role) => [...readPossiblyUnhealthy(store, role, moment)]))
    const changedRoles = this.#followed.names.flatMap((name) => roleOfFile(name) ?? [])
    const pendingForSlots = new Map(changedRoles.flatMap((role) => readPendingForSlots(store, role)))
    for (const path of this.#counted) {
      const reason = pendingForSlots.get(path)
      // The ledger alone decides about a healthy reader that no agent runs, and of which no metric is expected.
      if (readers.has(path) && !possiblyUnhealthy.has(path) && !reason && statuses.roleAt(path).expect.length === 0)
        continue
      const one = assess(path, readers.get(path) ?? 0)
      if (!one) continue
      // A new slot count restarts the holders. Their health is `healthy` before that, and `stopped` while they drain.
      const isRestarting = reason && (isHealthyWith(one) || one.state === 'stopped')
      assessed.set(path, isRestarting ? { ...one, is: 'coming', state: 'not yet', reason } : one)
    }
    return assessed
  }
}

/** True if nothing but the ledger stands between the process and the goal. */
export const isHealthyWith = ({ is }: Outcome): boolean => is === 'settled' || is === 'unacknowledged'

/**
 * Lists the instances of roles whose role file changed; these have `isWanted` set. Also lists the deployed instances of
 * roles that read a changed config.
 */
function instancesConcerned(
  store: StoreReader,
  { names, selector }: Followed,
  readingRoles: ReadonlySet<string>,
): { path: string; isWanted: boolean }[] {
  const configs = names.flatMap((name) => readRecord(store, DEFAULT_NAMESPACE, 'config', name)?.record ?? [])
  return readRoleNames(store).flatMap((role) => {
    const { deploy } = readRole(store, role)
    const isWanted = names.includes(roleFileName(role))
    const deployed = deployedPaths(role, deploy?.count ?? 0)
    // A key of `render` is a config name, optionally followed by `#` and a pointer.
    const rendered = Object.keys(deploy?.program.render ?? {}).map((key) => key.split('#')[0])
    const reads = (): boolean =>
      readingRoles.has(role) ||
      names.some((name) => name === role || rendered.includes(name)) ||
      deployed.some((path) => hasRead(store, path, names))
    if (!isWanted && (!deploy || !reads())) return []
    const placed = new Map(readPlaced(store, role).map(({ path, labels }) => [path, labels]))
    const paths = deploy ? deployed : readPaths(store, DEFAULT_NAMESPACE, 'instance', role)
    return paths.flatMap((path) => {
      const live = readRecord(store, DEFAULT_NAMESPACE, 'instance', path)?.record
      const labels = { ...labelsOfPath(path), ...placed.get(path), ...(live && labelsOf(live.identity)) }
      const getsIt = isWanted || configs.some(({ audience, removed }) => removed || inAudience(audience, labels))
      return getsIt && matches(selector, labels) ? [{ path, isWanted }] : []
    })
  })
}

/** Did this instance's previous process read one of the configs? The `lastword` record describes that process. */
function hasRead(store: StoreReader, path: string, names: readonly string[]): boolean {
  return configsRead(readRecord(store, DEFAULT_NAMESPACE, 'lastword', path)?.record).some((name) =>
    names.includes(name),
  )
}

/** Returns a function that assesses a process. It gives undefined for one that left or is no longer wanted. */
function assessorOf(
  store: StoreReader,
  { names, revision }: Followed,
  moment: Moment,
  statuses: StatusReader,
): (path: string, appliedAtMs: number) => AssessedProcess | undefined {
  const changedMs = availableAtMs(store, revision)
  // Do not wait for a program that a later change set deploys.
  const deployedNow = new Set(
    names.flatMap((name) => {
      const newest = readRecord(store, DEFAULT_NAMESPACE, 'config', name)?.modRevision ?? 0
      return revision === 0 || newest <= revision ? (roleOfFile(name) ?? []) : []
    }),
  )
  return (path, appliedAtMs) => {
    const name = roleOf(path)
    const role = statuses.roleAt(path)
    const process = readProcess(store, path)
    const { placement, live } = process
    const isDeployed = placement !== undefined || (!live && isDeployedInstance(path, role))
    if (!live && !isDeployed) return assessEnded(store, path)
    const status = statuses.of(process)
    const program = deployedNow.has(name) ? role.deploy?.program : undefined
    const hasProgram = !deployedNow.has(name) || runsWantedProgram(process, role)
    const delivered = Number.isFinite(appliedAtMs) ? 'applied' : 'due'
    const outcome = outcomeOf(status, {
      arrival: restartReasonOf(process) ? 'awaits-restart' : hasProgram ? delivered : 'old-program',
      isJob: placement?.job !== undefined && !process.stopped,
      keys: program && keysCheckOf(process, program),
      evidence: {
        kind: 'recorded',
        ...moment,
        process,
        // A process that an agent has started got the change at its start.
        reachedMs: placement && placement.wallMs >= changedMs ? changedMs : reachedAt(live, changedMs, appliedAtMs),
        appliedMs: Number.isFinite(appliedAtMs) ? appliedAtMs : 0,
        isHostDisconnected:
          placement !== undefined &&
          readRecord(store, DEFAULT_NAMESPACE, 'host', placement.host)?.record.state !== 'up',
      },
    })
    return { ...outcome, isDeployed, isUnchecked: status.health.isUnchecked }
  }
}

/** Returns when the change reached a process. One that joined after the change counts from the change itself. */
const reachedAt = (live: { startedWallMs: number } | undefined, changedMs: number, appliedAtMs: number): number =>
  live && live.startedWallMs >= changedMs ? changedMs : Math.max(changedMs, appliedAtMs)

/** Deployed instances are numbered from 0, so one is wanted if the number that ends its name is below `count`. */
const isDeployedInstance = (path: string, { deploy }: RoleSpec): boolean =>
  Number(/-(\d+)$/.exec(path)?.[1]) < (deploy?.count ?? 0)

/** Assesses a process that no agent runs and whose session ended during the wait. */
function assessEnded(store: StoreReader, path: string): AssessedProcess | undefined {
  // A process that left on purpose is not counted. Its `lastword` record says why the session ended.
  if (readRecord(store, DEFAULT_NAMESPACE, 'lastword', path)?.record.why === 'left') return undefined
  return { is: 'skipped', state: 'unknown', reason: 'its session ran out', isDeployed: false }
}

/** When a change set became available to every process. For a rollout, that is the time at which the rollout ended. */
function availableAtMs(store: StoreReader, revision: number): number {
  const rollout = readRollouts(store, DEFAULT_NAMESPACE).find((one) => one.revision === revision)
  if (rollout) return rollout.record.ended?.wallMs ?? Number.POSITIVE_INFINITY
  return readRecord(store, DEFAULT_NAMESPACE, 'changeset', revisionSuffix(revision))?.record.wallMs ?? 0
}
