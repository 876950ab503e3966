/** What role files say about deployment, with the defaults. */

import type { Artefact, Program } from '@keeper/agent'
import { decodeText } from '../../base/codec.js'
import { limits } from '../../base/limits.js'
import { readRecords, type Stored } from '../../model/read.js'
import type { ConfigRecord } from '../../model/records/config.js'
import type { HostRecord } from '../../model/records/deploy.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { roleFileName } from '../../model/role.js'
import { readRoleFiles } from '../../model/rollout/record.js'
import type { StoreReader } from '../../store/types.js'

type Wanted = Readonly<Record<string, string | number | boolean>>

/** As the schema lets it through. */
interface RoleFile {
  readonly slots?: number
  readonly start?: number
  readonly stop?: number
  readonly away?: number | string
  readonly deploy?: Program & {
    readonly count?: number
    readonly place?: { readonly hosts?: Wanted; readonly apart?: readonly string[]; readonly hostLost?: number }
    readonly at?: string
    readonly timeZone?: string
  }
}

/** A program, and the revision of the role file that has it. */
export interface Release {
  readonly program: Program
  readonly revision: number
}

export interface Role {
  /** `cluster/role` */
  readonly name: string
  readonly count: number
  readonly away: number
  readonly hosts: Wanted
  readonly apart: readonly string[]
  readonly hostLostMs: number
  readonly schedule: { readonly cron: string; readonly timeZone: string } | undefined
  readonly hasSlots: boolean
  readonly startMs: number
  readonly stopMs: number
  readonly isRolloutPaused: boolean
  /** During a rollout: the artefact that comes, and the one that may come back. */
  readonly coming: Artefact | undefined
  readonly going: Artefact | undefined
  /** What the rollout wants an instance to run. */
  meantFor(instance: string): Release
}

export const defaults = { startMs: 60_000, stopMs: 15_000, hostLostMs: 600_000 } as const

function fileOf(store: StoreReader, config: Stored<ConfigRecord> | undefined): RoleFile {
  const bytes = config && !config.record.removed ? store.blob(config.record.variants[0]?.hash ?? '') : undefined
  return (bytes && JSON.parse(decodeText(bytes))) ?? {}
}

function releaseOf({ deploy }: RoleFile, config: Stored<ConfigRecord> | undefined): Release | undefined {
  // A file that was published before role files had a schema may hold anything.
  if (!config || !deploy || !Array.isArray(deploy.command)) return undefined
  const { count: _count, place: _place, at: _at, timeZone: _timeZone, ...rest } = deploy
  const version = rest.version !== undefined && { version: String(rest.version) }
  return { program: { ...rest, command: rest.command.map(String), ...version }, revision: config.modRevision }
}

/** Undefined for a role without `deploy`. */
export function readRole(store: StoreReader, name: string): Role | undefined {
  const files = readRoleFiles(store, name)
  const file = fileOf(store, files.newest)
  const newest = releaseOf(file, files.newest)
  if (!newest || !file.deploy) return undefined
  const before = releaseOf(fileOf(store, files.before), files.before)
  const { count = 1, place, at, timeZone = 'UTC' } = file.deploy
  const { away = '10%' } = file
  return {
    name,
    count: Math.min(count, limits.deployCountMax),
    away: Math.max(1, typeof away === 'number' ? away : Math.floor((count * Number.parseInt(away, 10)) / 100)),
    hosts: place?.hosts ?? {},
    apart: place?.apart ?? ['zone', 'host'],
    hostLostMs: place?.hostLost ?? defaults.hostLostMs,
    schedule: at === undefined ? undefined : { cron: at, timeZone },
    hasSlots: file.slots !== undefined,
    startMs: file.start ?? defaults.startMs,
    stopMs: file.stop ?? defaults.stopMs,
    isRolloutPaused: files.paused,
    coming: before && newest.program.artefact,
    going: before?.program.artefact,
    meantFor: (instance) => (before && files.meantFor(instance)?.modRevision === before.revision ? before : newest),
  }
}

/** The roles with `deploy`, by name. */
export function readRoles(store: StoreReader): Map<string, Role> {
  const roles = new Map<string, Role>()
  for (const { path } of readRecords(store, DEFAULT_NAMESPACE, 'config', '_keeper', 'roles')) {
    const name = path.slice(roleFileName('').length)
    const role = name.split('/').length === 2 ? readRole(store, name) : undefined
    if (role) roles.set(name, role)
  }
  return roles
}

export const roleOf = (path: string): string => path.slice(0, path.lastIndexOf('/'))
export const instanceOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/** `push/room/room-0` and so on. */
export const pathsOf = ({ name, count }: Role): string[] =>
  Array.from({ length: count }, (_, number) => `${name}/${instanceOf(name)}-${number}`)

export const labelOf = (name: string, host: HostRecord, label: string): string | undefined =>
  label === 'host' ? name : host.labels[label]

/** May processes of the role be on this host? */
export const fits = (role: Role, name: string, host: HostRecord): boolean =>
  !host.drained && Object.entries(role.hosts).every(([label, value]) => labelOf(name, host, label) === String(value))
