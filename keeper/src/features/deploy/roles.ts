/** Roles with `deploy`, as the scheduler sees them during and between rollouts. */

import type { Program, WantedArtefact } from '@keeper/agent'
import { wantedBy } from '@keeper/agent/wanted'
import type { Stored } from '../../model/read.js'
import type { ConfigRecord } from '../../model/records/config.js'
import type { HostRecord } from '../../model/records/deploy.js'
import type { DeploySpec, RoleSpec } from '../../model/role.js'
import { decodeRole, readRoleNames } from '../../model/role.js'
import { readRoleFiles, readRunningRollout } from '../../model/rollout/record.js'
import type { StoreReader } from '../../store/types.js'
import { changesReaching, wentBackWallMs } from './cures.js'

/** A program, and the revision of the role file that has it. */
export interface Release {
  readonly program: Program
  readonly revision: number
}

export interface DeployedRole
  extends DeploySpec,
    Pick<RoleSpec, 'away' | 'isAwayStated' | 'slots' | 'startMs' | 'stopMs'> {
  /** `cluster/role` */
  readonly name: string
  readonly hasSlots: boolean
  /** True if an operator paused the role's rollout. No further process is then stopped for it. */
  readonly isRolloutPaused: boolean
  readonly isRollingOut?: boolean
  /** The new artefact. Set only during a rollout. */
  readonly newArtefact: WantedArtefact | undefined
  /** The previous artefact, which a revert needs. Set only during a rollout. */
  readonly oldArtefact: WantedArtefact | undefined
  /** Returns the program that an instance should run: during a rollout the old one, until a step reaches it. */
  releaseFor(instance: string): Release
  isReachedByRollout(instance: string): boolean
  /** True if the rollout's old program uses the SDK. A new process then counts as up only after it opens a session. */
  readonly mustJoin: boolean
  /** Has a change of the role's configs, its secrets or the access file reached an instance after this time? */
  isChangedSince(instance: string, wallMs: number, nowMs: number): boolean
  /** When a change of the role was last taken back; 0 if none was lately. It reads many records. */
  wentBackWallMs?(): number
}

/** Reads a role from the store. Returns undefined if it has no `deploy`. */
export function readDeployedRole(store: StoreReader, name: string): DeployedRole | undefined {
  const files = readRoleFiles(store, name)
  const specOf = (file: Stored<ConfigRecord> | undefined): RoleSpec =>
    decodeRole(file?.record, (hash) => store.blob(hash))
  const { deploy, away, isAwayStated, slots, startMs, stopMs } = specOf(files.newest)
  if (!deploy || !files.newest) return undefined
  const newest = { program: deploy.program, revision: files.newest.modRevision }
  // `files.before` is the previous role file. It is set only during a rollout that restarts the role.
  const previousDeploy = specOf(files.before).deploy
  const previousRelease = previousDeploy &&
    files.before && { program: previousDeploy.program, revision: files.before.modRevision }
  const running = readRunningRollout(store, name)
  return {
    ...deploy,
    name,
    away,
    isAwayStated,
    slots,
    hasSlots: slots !== undefined,
    startMs,
    stopMs,
    isRolloutPaused: running?.part.paused !== undefined,
    isRollingOut: running !== undefined,
    newArtefact: previousRelease && wantedBy(newest.program, name),
    oldArtefact: previousRelease && wantedBy(previousRelease.program, name),
    releaseFor: (instance) =>
      previousRelease && files.desiredFor(instance)?.modRevision === previousRelease.revision
        ? previousRelease
        : newest,
    isReachedByRollout: (instance) => running?.rollout.hasReached(name, instance) === true,
    mustJoin: running?.part.mustJoin === true,
    isChangedSince: changesReaching(store, name, running),
    wentBackWallMs: () => wentBackWallMs(store, name),
  }
}

export function readDeployedRoles(store: StoreReader): Map<string, DeployedRole> {
  const names = readRoleNames(store).filter((name) => name.split('/').length === 2)
  return new Map(names.flatMap((name) => readDeployedRole(store, name) ?? []).map((role) => [role.name, role]))
}

export const labelOf = (name: string, host: Pick<HostRecord, 'labels'>, label: string): string | undefined =>
  label === 'host' ? name : host.labels[label]

/** Whether the host has the role's host labels and is not drained. The access file may still keep the role off it. */
export const fits = (
  role: Pick<DeployedRole, 'hosts'>,
  name: string,
  host: Pick<HostRecord, 'labels' | 'drained'>,
): boolean =>
  !host.drained && Object.entries(role.hosts).every(([label, value]) => labelOf(name, host, label) === String(value))
