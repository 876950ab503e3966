/** Roles with `deploy`, as the scheduler sees them during and between rollouts. */

import type { Artefact, Program } from '@keeper/agent'
import type { Stored } from '../../model/read.js'
import type { ConfigRecord } from '../../model/records/config.js'
import type { HostRecord } from '../../model/records/deploy.js'
import type { DeploySpec, RoleSpec } from '../../model/role.js'
import { decodeRole, readRoleNames } from '../../model/role.js'
import { readRoleFiles } from '../../model/rollout/record.js'
import type { StoreReader } from '../../store/types.js'

/** A program, and the revision of the role file that has it. */
export interface Release {
  readonly program: Program
  readonly revision: number
}

export interface Role extends DeploySpec, Pick<RoleSpec, 'away' | 'startMs' | 'stopMs'> {
  /** `cluster/role` */
  readonly name: string
  readonly hasSlots: boolean
  readonly isRolloutPaused: boolean
  /** During a rollout: the artefact that comes, and the one that may come back. */
  readonly coming: Artefact | undefined
  readonly going: Artefact | undefined
  /** What the rollout wants an instance to run. */
  meantFor(instance: string): Release
}

/** Undefined for a role without `deploy`. */
export function readDeployedRole(store: StoreReader, name: string): Role | undefined {
  const files = readRoleFiles(store, name)
  const specOf = (file: Stored<ConfigRecord> | undefined): RoleSpec =>
    decodeRole(file?.record, (hash) => store.blob(hash))
  const { deploy, away, slots, startMs, stopMs } = specOf(files.newest)
  if (!deploy || !files.newest) return undefined
  const newest = { program: deploy.program, revision: files.newest.modRevision }
  const earlier = specOf(files.before).deploy
  const before = earlier && files.before && { program: earlier.program, revision: files.before.modRevision }
  return {
    ...deploy,
    name,
    away,
    hasSlots: slots !== undefined,
    startMs,
    stopMs,
    isRolloutPaused: files.paused,
    coming: before && newest.program.artefact,
    going: before?.program.artefact,
    meantFor: (instance) => (before && files.meantFor(instance)?.modRevision === before.revision ? before : newest),
  }
}

/** The roles with `deploy`, by name. */
export function readDeployedRoles(store: StoreReader): Map<string, Role> {
  const names = readRoleNames(store).filter((name) => name.split('/').length === 2)
  return new Map(names.flatMap((name) => readDeployedRole(store, name) ?? []).map((role) => [role.name, role]))
}

export const labelOf = (name: string, host: HostRecord, label: string): string | undefined =>
  label === 'host' ? name : host.labels[label]

/** May processes of the role be on this host? */
export const fits = (role: Role, name: string, host: HostRecord): boolean =>
  !host.drained && Object.entries(role.hosts).every(([label, value]) => labelOf(name, host, label) === String(value))
