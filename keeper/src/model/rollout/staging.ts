/** Plans which roles get a change set step by step, and what it must wait for. Without side effects. */

import type { Program } from '@keeper/agent'
import { briefList } from '../../base/brief-list.js'
import { KeeperError } from '../../base/errors.js'
import type { Labels } from '../audience.js'
import { isSupervisor } from '../process.js'
import type { ConfigRecord, Decision, Guard } from '../records/config.js'
import { DEPLOYED_LABEL } from '../records/deploy.js'
import { labelsOf } from '../records/process.js'
import type { RoleRollout } from '../records/rollout.js'
import type { RoleSpec } from '../role.js'
import { decodeRole, deployedPaths, isProxied, programOf, roleFileName, roleOfFile } from '../role.js'
import { labelsOfPath } from '../selector.js'
import { type ConfigChange, concerns, type RoleSpecs, roleSpecsOf, type TouchView } from '../touches/subjects.js'
import type { Touches } from '../touches.js'
import type { Rollout } from './record.js'
import { holdersByStep, instancesByStep } from './steps.js'

export interface ConfigDraft extends ConfigChange {
  /** Set if only keys of a role file change that need no rollout, such as `count`. They take effect at once. */
  readonly operating?: Pick<ConfigRecord, 'stagedFrom' | 'stagedBy'>
  /** Set if the files revert a held config: the config that they give. The draft is then an undo, which keeps the edit. */
  readonly inPlaceOf?: ConfigRecord
}

export interface StagingView extends TouchView {
  readonly revision: number
  /** It changes with each restore. Absent in a view that plans no publish. */
  readonly storeEpoch?: number
  slotHolders(role: string): ReadonlySet<string>
}

interface RoleChange extends RoleSpecs {
  readonly drafts: readonly ConfigDraft[]
}

export interface Staging {
  /** The roles that get the change step by step. */
  readonly roles: readonly RoleRollout[]
  /**
   * True if the change skips its steps, and takes effect at once. Its rollout record then only keeps the new
   * configs from processes that run an old program.
   */
  readonly isAtOnce: boolean
  readonly guards: readonly Guard[]
  readonly problems: readonly KeeperError[]
}

export interface StagedChange {
  readonly drafts: readonly ConfigDraft[]
  /** The drafts that the change set omits because their configs are held. */
  readonly heldDrafts: readonly ConfigDraft[]
  readonly touches: Touches
  /** The new values by hash, which the store may not have yet. */
  readonly blobs: ReadonlyMap<string, Uint8Array>
}

export interface StagingOptions {
  /** Set if it was parked, and has been approved. */
  readonly approved?: Decision
  /** Lets it take effect at once while a rollout that would block it is running. */
  readonly beside?: boolean
  /** `--now`: all processes get it at once. */
  readonly skipsSteps?: boolean | undefined
  /** The watch of its wave. The last step of each role is watched at least as long. */
  readonly watchMs?: number | undefined
}

export function planStaging(
  view: StagingView,
  change: StagedChange,
  { approved, beside, skipsSteps, watchMs }: StagingOptions,
): Staging {
  const drafts = change.drafts.filter(({ operating }) => !operating)
  const changes = roleChanges(view, { ...change, drafts })
  const running = view.rollouts().filter(({ record }) => !record.ended)
  const blocking = running.filter((rollout) => isBlocking(rollout, drafts))
  const planned = changes
    .flatMap((one) => rolloutOf(view, one, change.touches) ?? [])
    .map((part) => (watchMs !== undefined && watchMs > part.watchMs ? { ...part, lastWatchMs: watchMs } : part))
  const isAtOnce = skipsSteps === true || (beside === true && blocking.length > 0)
  // At once: keep only the roles whose program changes, each as one step that has already begun.
  const roles = isAtOnce ? planned.flatMap((part) => (part.restarts ? { ...part, turns: [[]], step: 1 } : [])) : planned
  const guards = [
    ...blocking.map((rollout) => rolloutGuard(view, rollout, drafts)),
    ...holdGuards(changes, change.heldDrafts),
    // `changes` omits the operating drafts. If there are any, recompute with them, because they may lower `count`.
    ...(drafts.length < change.drafts.length ? deployGuards(view, change) : changes.flatMap(shrinkGuards)),
  ]
  const problems = [
    ...(approved ? rolloutConflicts(running, change.drafts) : []),
    ...(approved && !beside ? blocking.map(beganMeanwhile) : []),
  ]
  return { roles, isAtOnce, guards, problems }
}

function roleChanges(view: StagingView, { drafts, blobs }: Pick<StagedChange, 'drafts' | 'blobs'>): RoleChange[] {
  if (drafts.length === 0) return []
  return roleSpecsOf(view, drafts, (hash) => blobs.get(hash) ?? view.blob(hash)).flatMap((specs) => {
    const own = drafts.filter(concerns(specs.role))
    return own.length === 0 ? [] : { ...specs, drafts: own }
  })
}

/** The earlier revisions of the role file that have the new program, including those that a restore has lost. */
function revisionsOfProgram(view: StagingView, { role, after }: RoleChange): number[] {
  const name = roleFileName(role)
  const isNew = (program: Program | undefined): boolean => programOf(program) === programOf(after.deploy?.program)
  const kept = view.placed(role).flatMap(({ kept }) => (kept && isNew(kept.program) ? [kept.revision] : []))
  const known = view.historyRevisions(name).filter((revision) => {
    const { deploy } = decodeRole(view.historyAt(name, revision)?.config, view.blob)
    return isNew(deploy?.program)
  })
  return [...new Set([...known, ...kept])]
}

const countOf = ({ deploy }: RoleSpec): number => deploy?.count ?? 0

/** How many processes restart. A job does not: its next run has the new program. */
function restartsOf({ before, after }: RoleChange): number {
  if (!before.deploy || !after.deploy || before.deploy.schedule || after.deploy.schedule) return 0
  return programOf(before.deploy.program) === programOf(after.deploy.program)
    ? 0
    : Math.min(countOf(before), countOf(after))
}

/** True for a role's first publish. It needs no rollout, because its processes have no earlier configs to keep. */
const isFirstOfRole = ({ role, drafts }: RoleChange): boolean =>
  drafts.every(({ before }) => !before) && drafts.some(({ record }) => record.name === roleFileName(role))

/** The labels of the processes that a rollout brings the change to. Any other process would prove nothing in a step. */
function pacedProcesses(view: StagingView, change: RoleChange, { touched }: Touches): Labels[] {
  const { role, after } = change
  const own = touched.filter(({ subject }) => subject.role === role)
  const labels = new Map(own.map(({ subject }) => [subject.path, subject.labels]))
  // A step must name each instance, even one that does not run, or it would keep the old program until the last step.
  const paths = new Set(deployedPaths(role, restartsOf(change)))
  for (const { subject, byValues } of own) {
    // No step can watch a job between its runs, or a reader by HTTP whose config is gone.
    const isUnwatched = after.deploy?.schedule ? byValues === 'next-run' : subject.reads && byValues === 'removal'
    if (byValues && (subject.hasSession || !isUnwatched)) paths.add(subject.path)
  }
  return Array.from(paths, (path) => labels.get(path) ?? lastLabelsOf(view, path))
}

/** The labels of an instance that the change does not touch, because it has the new program already. */
function lastLabelsOf(view: StagingView, path: string): Labels {
  const identity = view.process(path).live?.identity
  return identity ? labelsOf(identity) : labelsOfPath(path)
}

/** Plans one role's rollout. Undefined if the role gets the change at once, or none of its processes would notice. */
function rolloutOf(view: StagingView, change: RoleChange, touches: Touches): RoleRollout | undefined {
  const { role, drafts, before, after } = change
  const count = restartsOf(change)
  const hasStartOnly = touches.touched.some(
    ({ subject, byValues, startOnly }) => startOnly && byValues === 'restart' && subject.role === role,
  )
  const restarts = count > 0 || hasStartOnly
  if ((!after.hasRollout && !restarts) || isFirstOfRole(change)) return undefined
  const unhealthy = view.unhealthy(role)
  const processes = pacedProcesses(view, change, touches)
  if (processes.length === 0) return undefined
  const isSupervised = ({ instance }: Labels): boolean =>
    isSupervisor(view.process(`${role}/${instance}`).live?.identity)
  const hasJoined = processes.some((labels) => labels[DEPLOYED_LABEL] !== undefined && !isSupervised(labels))
  // A `deployed` label above the current revision can only date from before a restore.
  const restored = [...new Set(processes.map((labels) => Number(labels[DEPLOYED_LABEL])))].filter(
    (one) => one > view.revision,
  )
  const lacksSdk = (labels: Labels): boolean => (after.deploy ? isProxied(after.deploy.program) : isSupervised(labels))
  const byStep = after.slots !== undefined && (restarts || processes.some(lacksSdk)) ? holdersByStep : instancesByStep
  const idle = touches.touched.filter(({ subject, byRoleFile }) => byRoleFile === 'next-run' && subject.role === role)
  return {
    role,
    names: drafts.map(({ record }) => record.name),
    turns: byStep(after.steps, processes, view.slotHolders(role), unhealthy),
    processes: processes.length,
    step: 0,
    ...(hasStartOnly && { hasStartOnly }),
    ...(restarts &&
      hasJoined &&
      !isProxied(before.deploy?.program) &&
      !isProxied(after.deploy?.program) && { mustJoin: true }),
    ...((after.expect.length > 0 || after.errors) && { hasExpect: true }),
    watchMs: after.watchMs,
    startMs: after.startMs,
    ...(count > 0 && {
      restarts: {
        count: count - idle.length,
        atOnce: after.away,
        drainMs: after.drainMs,
        sameAs: revisionsOfProgram(view, change),
        ...(restored.length > 0 && { restored }),
      },
    }),
  }
}

function sharedNames(rollout: Rollout, drafts: readonly ConfigDraft[]): string[] {
  const names = new Set(rollout.record.names)
  return drafts.map(({ record }) => record.name).filter((name) => names.has(name))
}

/** True if the rollout began before the restore that this cluster comes from. */
export const isRestored = ({ storeEpoch }: StagingView, { record }: Rollout): boolean =>
  storeEpoch !== undefined && (record.storeEpoch ?? 1) !== storeEpoch

/**
 * Marks the drafts that take back the change at `revision`, so that a role stops if they remove its `deploy`. A role
 * with an instance from before that change runs on.
 */
export const stoppingRoles = (
  view: StagingView,
  drafts: readonly ConfigDraft[],
  revision: number,
): readonly ConfigDraft[] =>
  drafts.map((draft) => {
    const role = roleOfFile(draft.record.name)
    if (role === undefined) return draft
    const ranBefore = view.placed(role).some(({ sinceRevision }) => sinceRevision < revision)
    return ranBefore ? draft : { ...draft, record: { ...draft.record, stopsRole: true } }
  })

export const isBlocking = (rollout: Rollout, drafts: readonly ConfigDraft[]): boolean =>
  sharedNames(rollout, drafts).length > 0 || rollout.record.roles.some(({ role }) => drafts.some(concerns(role)))

const titleOf = ({ revision, record }: Rollout): string =>
  `the rollout r${revision} of ${briefList(record.roles.map(({ role }) => role))}`

const RESTORED_ADVICE = ' (it came out of a snapshot: run `keeper control resume` if `keeper status` advises that)'

const SHARED_ADVICE = '; both change the same names, so an approval needs that undo first'

const rolloutGuard = (view: StagingView, rollout: Rollout, drafts: readonly ConfigDraft[]): Guard => ({
  kind: 'rollout',
  behind: rollout.record.id,
  message: `waits for the end of ${titleOf(rollout)}, which \`keeper undo r${rollout.revision}\` takes back${isRestored(view, rollout) ? RESTORED_ADVICE : ''}${sharedNames(rollout, drafts).length > 0 ? SHARED_ADVICE : ''}`,
})

/** Parks a new program while a config that it needs is held. */
function holdGuards(changes: readonly RoleChange[], heldDrafts: readonly ConfigDraft[]): Guard[] {
  return changes
    .filter((change) => restartsOf(change) > 0)
    .flatMap(({ role }) =>
      heldDrafts.filter(concerns(role)).map(
        ({ record: { name } }): Guard => ({
          kind: 'hold',
          behind: name,
          message: `waits for \`keeper release ${name}\`, because the new program of ${role} would start without that config`,
        }),
      ),
    )
}

function shrinkGuards({ role, before, after, stopsRole }: RoleChange): Guard[] {
  const [from, to] = [countOf(before), countOf(after)]
  if (to >= from) return []
  const message = after.deploy
    ? `lowers the count of ${role} from ${from} to ${to}`
    : `removes the deploy of ${role}: its processes ${stopsRole ? 'stop' : 'run on, and no agent starts them again; `approve --stop` retires it'}`
  return [{ kind: 'removes', message }]
}

/** The guards for a change that lowers a role's `count` or removes its `deploy`. */
export const deployGuards = (view: StagingView, change: Pick<StagedChange, 'drafts' | 'blobs'>): Guard[] =>
  roleChanges(view, change).flatMap(shrinkGuards)

/** E_ROLLING_OUT for each of the rollouts that covers a config of the drafts. */
export function rolloutConflicts(rollouts: readonly Rollout[], drafts: readonly ConfigDraft[]): KeeperError[] {
  return rollouts.flatMap((rollout) => {
    const staged = drafts.filter(({ operating }) => !operating)
    const names = sharedNames(rollout, staged)
    if (names.length === 0) return []
    const message = `${titleOf(rollout)} changes ${briefList(names)}, too: \`keeper undo r${rollout.revision}\` first`
    return [new KeeperError('E_ROLLING_OUT', message, { names: names.slice(0, 100), revision: rollout.revision })]
  })
}

const beganMeanwhile = (rollout: Rollout): KeeperError =>
  new KeeperError('E_ROLLING_OUT', `${titleOf(rollout)} began after this change set was parked`)
