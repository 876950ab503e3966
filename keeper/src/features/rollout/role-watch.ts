/** Examines one role of a rollout, and says what its record becomes. No I/O. */

import { briefList } from '../../base/brief-list.js'
import { type RequestCounts, rateOf } from '../../model/error-periods.js'
import { roleOf } from '../../model/process.js'
import { isControlPaused } from '../../model/read.js'
import type { CanaryProfiles, RoleRollout } from '../../model/records/rollout.js'
import { deployedPaths, restartMsOf, roleFileName } from '../../model/role.js'
import { isAtLastStep, type Rollout, watchOf } from '../../model/rollout/record.js'
import { type Troubled, troubledOf } from '../../model/status/read.js'
import type { Examination, Judged } from '../../model/verdict/examination.js'
import type { Harm } from '../../model/verdict/harm.js'
import type { Scene, Terms } from '../../model/verdict/look.js'
import { runsNothing, type Sighting, type VerdictFinding, type Witness } from '../../model/verdict/types.js'
import { saying } from '../../model/verdict/verdict.js'
import type { CanaryPair } from '../telemetry/types.js'
import { pairOf } from './canary-profiles.js'
import type { Deployments } from './types.js'

/** The fields of `RolloutView` that only the leader knows. */
export interface RolloutProgress {
  /** The step that these figures describe. */
  readonly step: number
  readonly have: number
  readonly processes: number
  readonly silent: number
  readonly goodMs: number
  readonly waitsFor: string
  readonly blockedMs: number
  readonly braked: boolean
  readonly exits: number
  readonly errors: number
  readonly errorsOfOthers: number
  readonly troubled: Troubled[]
  readonly judged: Judged
}

/** What the leader adds to the record of a role. */
export type LeaderView = RolloutProgress & { readonly profiles?: CanaryProfiles }

export interface Evaluation {
  readonly role: string
  readonly progress: RolloutProgress
  /** The role's record at the end of its step, and after sick processes have moved into the step. */
  readonly over: RoleRollout | undefined
  readonly swapped: RoleRollout | undefined
  /** Set while the change is being watched, and some processes lack it. */
  readonly pair: CanaryPair | undefined
}

export interface RolloutRound extends Scene {
  readonly rollout: Rollout
  readonly deployments: Deployments
  /** False while a keeper has not yet sent its rows. */
  readonly isComplete: boolean
}

/** The brake goes on if more than this share of the processes is silent, and at least `BRAKE_SILENT_MIN`. */
const BRAKE_SHARE = 1 / 5
const BRAKE_SILENT_MIN = 3

/** `outside` is the harm that the change does in other roles. */
export function evaluate(examination: Examination, part: RoleRollout, round: RolloutRound, outside: Harm): Evaluation {
  const { rollout, deployments, statuses } = round
  const { role, step } = part
  const watchMs = watchOf(part)
  const hasProgram: Terms['hasProgram'] = ({ placement }) =>
    !placement || rollout.isNewProgram(role, placement.revision)
  const hasRoleFile = part.names.includes(roleFileName(role))
  const terms = { ...part, revision: rollout.revision, watchMs, hasProgram, hasRoleFile }
  const all = examination.examine(round, role, {
    terms,
    sightings: sightingsOf(part, round),
    statuses: statuses.ofRole(role),
  })
  const { fault, missing } = part.restarts ? deployments.fetching(role) : { missing: [] }
  const brake = deployments.brake() ?? brakeOf(part, all)
  const obstacle = brake === undefined ? delayOf(round.isComplete, step === 0 ? missing : []) : braking(brake, all)
  // A download has its own time limit.
  const isWaiting = missing.length > 0 || part.paused || isControlPaused(round.store)
  const seen = examination.judge(round, {
    // A process that exits once is watched a second time.
    deadlineMs: isWaiting ? undefined : 2 * watchMs + restartMsOf(statuses.roleAt(role)),
    witnesses: all,
    step,
    watchMs,
    obstacle: obstacle ?? outside.obstacle,
    isPromoted: part.isPromoted,
    fault: fault === undefined ? outside.fault : { cause: 'cannot-run', reason: fault },
  })
  const judged = { ...seen, role: seen.role || role, ...(seen.is === 'bad' && haltOf(rollout, all)) }
  // The instances that the steps name come first.
  const named = all.slice(0, part.processes)
  const progress = {
    step,
    judged,
    have: saying(named, 'well').length,
    processes: named.filter((one) => one.presence === 'here' || isSilent(one)).length,
    silent: all.filter(isSilent).length,
    exits: all.reduce((sum, { exits }) => sum + exits, 0),
    braked: brake !== undefined,
    goodMs: Math.min(judged.goodMs, watchMs),
    waitsFor: judged.role === role ? judged.reason : 'it fails in another role',
    blockedMs: judged.doubtMs,
    errors: shownRate(judged.errorRates?.changed),
    errorsOfOthers: shownRate(judged.errorRates?.without),
    troubled: troubledOf(statuses.ofRole(role)),
  }
  const pair = step > 0 && judged.is !== 'good' && judged.is !== 'bad' ? pairOf(all) : undefined
  if (part.paused) return { role, progress, pair, over: undefined, swapped: undefined }
  const sick = all.filter((one) => (one.isReached || runsNothing(one) ? one.wasSick : one.troubledMs !== undefined))
  const next = {
    ...part,
    unhealthy: Object.fromEntries(sick.map((one) => [one.instance, one.health.cause ?? 'crashing'])),
  }
  // Step 0 comes before any process gets the change, so it has no watch.
  const isOver = step === 0 ? !obstacle : judged.is === 'good' || judged.cause === 'next-canary'
  const swapped = judged.cause === 'blocked' ? afterSwaps(next, all, judged) : undefined
  return { role, progress, pair, swapped, over: isOver ? afterStep(next, all, progress) : undefined }
}

/** The value of `errors` and `errorsOfOthers` in a view when no error rate is known. */
export const UNKNOWN_RATE = -1

const shownRate = (counts: RequestCounts | undefined): number => (counts?.all ? rateOf(counts) : UNKNOWN_RATE)

function sightingsOf({ role, turns, step, stepWallMs, restarts }: RoleRollout, round: RolloutRound): Sighting[] {
  const { rollout, rows, deployments, statuses } = round
  const pathsOf = (names: readonly string[] = []): Set<string> => new Set(names.map((name) => `${role}/${name}`))
  const [named, earlier] = [pathsOf(turns.flat()), pathsOf(turns.slice(0, Math.max(0, step - 1)).flat())]
  const deployed = new Set(deployedPaths(role, statuses.roleAt(role).deploy?.count ?? 0))
  const joined = [...(rows?.keys() ?? [])].filter((path) => roleOf(path) === role)
  return Array.from(new Set([...named, ...joined, ...deployed]), (path) => {
    const row = rows?.get(path)
    const isReached = rollout.hasReached(role, path.slice(role.length + 1))
    return {
      path,
      isReached,
      delivery: row?.connected || row?.change?.refusal ? row.change : undefined,
      reachedMs: (isReached && !earlier.has(path) && stepWallMs) || rollout.record.wallMs,
      isConcerned: named.has(path) || (restarts !== undefined && deployed.has(path)),
      wait: deployments.waitOf(path),
    }
  })
}

/** A rollout that never goes back halts at once. `keeper rollout resume` goes on without the failing processes. */
const haltOf = ({ record }: Rollout, all: readonly Witness[]): Partial<Judged> =>
  record.neverGoesBack ? { doubted: saying(all, 'against').map(({ instance }) => instance) } : {}

const braking = (why: string, all: readonly Witness[]): VerdictFinding => ({
  cause: 'brake',
  reason: `${why}; \`keeper control lift-brakes\` goes on without them`,
  isDoubt: true,
  doubted: all.filter(isSilent).map(({ instance }) => instance),
})

function delayOf(isComplete: boolean, fetching: readonly string[]): VerdictFinding | undefined {
  if (!isComplete) return { cause: 'arriving', reason: 'waits for the reports of keepers and agents' }
  return fetching[0] ? { cause: 'arriving', reason: `waits for the artefact on ${briefList(fetching)}` } : undefined
}

/** True for a process that is stopped or unreachable. An instance without a host is neither. */
function isSilent({ isConcerned, presence, process: { placement }, delivery }: Witness): boolean {
  if (!isConcerned) return false
  if (placement) return presence !== 'here' && placement.host !== '' && !placement.job
  return presence === 'silent' || (presence === 'here' && !delivery)
}

/** A role that agents run is braked only if all its processes are silent, because the hosts have a brake of their own. */
function brakeOf({ passedOver = 0 }: RoleRollout, witnesses: readonly Witness[]): string | undefined {
  const isDeployed = witnesses.some(({ process }) => process.placement)
  const all = isDeployed ? witnesses.filter((one) => one.presence === 'here' || isSilent(one)) : witnesses
  // A crash loop without an agent looks like silence, and must not delay the change that fixes it.
  const silent = all
    .filter((one) => isSilent(one) && !(one.presence === 'here' && (one.wasSick || one.troubledMs !== undefined)))
    .map(({ instance }) => instance)
  const counted = silent.length - passedOver
  const areMany = !isDeployed && counted >= BRAKE_SILENT_MIN && counted > all.length * BRAKE_SHARE
  if (!areMany && (counted < all.length || counted === 0)) return undefined
  return `${silent.length} of ${all.length} processes are silent${isDeployed ? ' or stopped' : ''} (${briefList(silent)})`
}

function afterStep(part: RoleRollout, all: readonly Witness[], progress: Required<RolloutProgress>): RoleRollout {
  const { silent, judged } = progress
  const canary = part.step > 0 ? judged.canary : undefined
  const waiting = all.filter(({ isReached, presence }) => !isReached && presence === 'here')
  const turns = canary === undefined ? part.turns : withCanary(part, canary, waiting.length)
  const added = all.slice(part.processes).filter((one) => one.says === 'well' || isSilent(one)).length
  // `passedOver` counts the silent processes that an operator chose to skip. It shrinks when they come back.
  const passedOver = Math.min(part.passedOver ?? 0, silent)
  const processes = isAtLastStep(part) ? progress.processes + added : turns.flat().length
  return { ...part, turns, silent, passedOver, processes, tally: judged.tally }
}

/** Gives one of the `waiting` processes the next step alone. The last step stays for those that no step names. */
function withCanary({ turns, step }: RoleRollout, canary: string, waiting: number): RoleRollout['turns'] {
  const later = turns.slice(step).map((names) => names.filter((name) => name !== canary))
  const kept = later.filter((names, at) => names.length > 0 || (at === later.length - 1 && waiting > 1))
  return [...turns.slice(0, step), [canary], ...kept]
}

/** Each unhealthy process that uses up the restart budget changes places with a process of the step that it blocks. */
function afterSwaps(part: RoleRollout, all: readonly Witness[], { is }: Judged): RoleRollout | undefined {
  const blocked = all.filter(
    ({ finding, health }) => finding?.isDoubt && finding.cause === 'blocked' && health.state === 'healthy',
  )
  const other = new Map<string, string>()
  for (const { instance, isReached, health, process, wasSick } of all) {
    // A process that has just become unhealthy may recover, and then give evidence.
    const isSick = health.state === 'unhealthy' && (wasSick || is === 'inconclusive')
    const out = !isReached && isSick && process.placement && blocked.pop()
    if (out) other.set(instance, out.instance).set(out.instance, instance)
  }
  if (other.size === 0) return undefined
  return { ...part, turns: part.turns.map((names) => names.map((name) => other.get(name) ?? name)) }
}
