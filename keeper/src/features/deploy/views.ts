/** The fleet as the command line and rollouts see it. */

import { isOutcomeFor } from '@keeper/agent/wanted'
import type { HostsResponse, PlacementView } from '@keeper/proto'
import { currentRun, instanceOf, isUnmanaged, keysTrialOf, roleOf } from '../../model/process.js'
import { readRecord } from '../../model/read.js'
import { isKept, isSilent } from '../../model/records/deploy.js'
import type { AbilityRecord } from '../../model/records/placing.js'
import { DEFAULT_NAMESPACE as namespace } from '../../model/records.js'
import { deployedPaths } from '../../model/role.js'
import type { Rights } from '../../session/rights.js'
import type { Platform } from '../feature.js'
import type { DeployedProcess, Deployments } from '../rollout/types.js'
import type { Wait } from './budget.js'
import { type Fleet, healthIn, isUp, type Name, readBrake, readHosts, readName, type Surroundings } from './fleet.js'
import { pinOf } from './pins.js'
import { type Role, readDeployedRole } from './roles.js'

/** Without the hosts, users and folders that are only for roles which the client may not read. It counts the names that it may read. */
export function hostsView(fleet: Fleet, rights: Rights): HostsResponse {
  const { names, brake, abilities } = fleet
  const isShown = (on: readonly string[] | undefined): boolean =>
    !on ||
    rights.may('read', '') ||
    on.some((one) => rights.may('read', one) || rights.mayBelow('read', one.replace(/\/?$/, '/')))
  const shown = (ability: AbilityRecord | undefined, kind: 'user' | 'folder'): string[] =>
    (ability?.[`${kind}s`] ?? []).filter((name) =>
      isShown(ability?.bindings?.find((one) => one.kind === kind && one.name === name)?.roles),
    )
  const hosts = new Map([...fleet.hosts].filter(([name]) => isShown(fleet.rightsOf?.(name).on)))
  const counts = new Map([...hosts.keys()].map((name) => [name, { processes: 0, up: 0 }]))
  for (const name of [...names.values()].flat()) {
    const count = counts.get(name.placement?.host ?? '')
    if (!count || name.placement?.job?.isDue === false || !rights.may('read', name.path)) continue
    count.processes++
    count.up += Number(isUp(name, healthIn(fleet, name)))
  }
  return {
    hosts: [...hosts].map(([name, { state, sinceWallMs, labels, drained }]) => ({
      name,
      state,
      sinceMs: sinceWallMs,
      labels,
      ...counts.get(name),
      users: shown(abilities?.get(name), 'user'),
      folders: shown(abilities?.get(name), 'folder'),
      memoryBytes: abilities?.get(name)?.memoryBytes ?? 0,
      ...(drained && { drainedBy: drained.author, drainedMs: drained.wallMs, drainedReason: drained.reason }),
    })),
    ...(brake && { brake: brake.reason, brakeMs: brake.wallMs }),
  }
}

/** `wait` says why the scheduler does not take the next step. */
export function placementView(name: Name, fleet: Fleet, wait: string | undefined): PlacementView {
  const { hosts, nowMs } = fleet
  const { path, placement, run } = name
  const host = hosts.get(placement?.host ?? '')
  const state = stateOf(name, hosts)
  const isReported = state === run?.state
  return {
    role: roleOf(path),
    name: instanceOf(path),
    host: placement?.host ?? '',
    state,
    sinceMs: (isReported ? run.sinceWallMs : state === 'unknown' ? host?.sinceWallMs : placement?.wallMs) ?? nowMs,
    reason: [isReported && run.reason, wait].filter(Boolean).join(' · '),
    up: isUp(name, healthIn(fleet, name)),
    restartDue: placement?.restart !== undefined || placement?.leaving === true || !currentRun(name),
    dataHost: pinOf(name, fleet.roles.get(roleOf(path))?.meantFor(instanceOf(path)).program) ?? '',
    labels: host && placement ? { ...host.labels, host: placement.host } : {},
    ...(run && {
      pid: run.pid,
      version: run.version,
      restarts: run.restarts,
      exits: [...run.exits],
      addresses: run.addresses,
    }),
  }
}

function stateOf({ placement, run, holder, stopped }: Name, hosts: Fleet['hosts']): string {
  const host = hosts.get(placement?.host ?? '')
  if (!host) return 'unplaced'
  if (isSilent(host) || (host.state === 'no agent' && !holder)) return 'unknown'
  if (placement?.job?.isDue === false && !stopped) return 'scheduled'
  // A job is scheduled again when the end of its run is on record.
  if (run?.state === 'done') return placement?.job?.isDue ? 'stopping' : 'scheduled'
  return run?.state ?? 'placed'
}

export function deployments({ member, quorum }: Platform, waitOf: (path: string) => Wait | undefined): Deployments {
  const namesOf = (role: Role | undefined): Name[] =>
    role ? deployedPaths(role.name, role.count).map((path) => readName(member.store, path, role)) : []
  return {
    processes(roleName) {
      const role = readDeployedRole(member.store, roleName)
      if (!role || role.schedule) return []
      const around = { ...quorum.moment(), hosts: readHosts(member.store), roles: new Map([[roleName, role]]) }
      return namesOf(role).map((name) => deployed(name, around, waitOf(name.path)))
    },
    fetching(roleName) {
      const role = readDeployedRole(member.store, roleName)
      const missing: string[] = []
      if (!role?.coming) return { missing }
      const { coming } = role
      const used = new Set(namesOf(role).map(({ placement }) => placement?.host))
      for (const [name, host] of readHosts(member.store)) {
        if (host.state !== 'up' || !used.has(name)) continue
        const all = readRecord(member.store, namespace, 'fetched', name)?.record.artefacts
        const fetched = all?.find((one) => isOutcomeFor(coming, one))
        if (fetched?.error !== undefined) return { missing: [name], fault: `${name}: ${fetched.error}` }
        if (!fetched) missing.push(name)
      }
      return { missing }
    },
    brake: () => readBrake(member.store)?.reason,
  }
}

function deployed(name: Name, around: Surroundings, wait: Wait | undefined): DeployedProcess {
  const { path, placement } = name
  const [run, health] = [currentRun(name), healthIn(around, name)]
  const lastExit = run?.restarts ? run.exits.at(-1)?.reason : undefined
  const host = placement?.host ?? ''
  return {
    instance: instanceOf(path),
    host,
    reachable: around.hosts.get(host)?.state === 'up' && health.state !== 'stopped' && !isUnmanaged(name),
    revision: placement && !isKept(placement) ? placement.revision : 0,
    health,
    up: isUp(name, health),
    exits: run?.restarts ?? 0,
    awaitsRestart: run?.restartFor !== undefined,
    keys: keysTrialOf(name),
    ...(lastExit && { lastExit }),
    ...(wait && { wait }),
  }
}
