import { isSameArtefact } from '@keeper/agent/wanted'
import type { HostsResponse, PlacementView } from '@keeper/proto'
import { currentRun, instanceOf, roleOf } from '../../model/process.js'
import { readRecord } from '../../model/read.js'
import { isSilent } from '../../model/records/deploy.js'
import type { AbilityRecord } from '../../model/records/placing.js'
import { DEFAULT_NAMESPACE as namespace } from '../../model/records.js'
import { deployedPaths } from '../../model/role.js'
import { agentVersion } from '../../model/versions.js'
import { causeOnWire } from '../../session/grpc/cause-on-wire.js'
import { ALL_NAMES, type Rights } from '../../session/rights.js'
import type { Platform } from '../feature.js'
import type { Deployments } from '../rollout/types.js'
import { type DeployedInstance, type Fleet, healthIn, isUp, readBrake, readHosts, readInstance } from './fleet.js'
import { pinOf } from './pins.js'
import { type DeployedRole, readDeployedRole } from './roles.js'

/**
 * Lists the hosts. It omits the hosts, users and folders that serve only roles which the client may not read, and
 * counts only the instances that the client may read.
 */
export function hostsView(fleet: Fleet, rights: Rights): HostsResponse {
  const { instances, brake, abilities } = fleet
  // `on` lists the roles that a host, user or folder is restricted to; undefined means no restriction.
  const isShown = (on: readonly string[] | undefined): boolean =>
    !on ||
    // In a permission check, the empty name stands for all names.
    rights.may('read', ALL_NAMES) ||
    on.some((one) => rights.may('read', one) || rights.mayBelow('read', one.replace(/\/?$/, '/')))
  const shown = (ability: AbilityRecord | undefined, kind: 'user' | 'folder'): string[] =>
    (ability?.[`${kind}s`] ?? []).filter((name) =>
      isShown(ability?.bindings?.find((one) => one.kind === kind && one.name === name)?.roles),
    )
  const hosts = new Map([...fleet.hosts].filter(([name]) => isShown(fleet.rightsOf?.(name).on)))
  const counts = new Map([...hosts.keys()].map((name) => [name, { processes: 0, up: 0, stopped: 0 }]))
  for (const instance of [...instances.values()].flat()) {
    const count = counts.get(instance.placement?.host ?? '')
    // A job between two runs (`isDue` is false) has no process, so it is not counted.
    if (!count || instance.placement?.job?.isDue === false || !rights.may('read', instance.path)) continue
    count.processes++
    count.stopped += Number(stateOf(instance, fleet.hosts) === 'stopped')
    count.up += Number(isUp(instance, healthIn(fleet, instance)))
  }
  return {
    hosts: [...hosts].map(([name, { state, sinceWallMs, labels, drained }]) => ({
      name,
      state,
      sinceMs: sinceWallMs,
      labels,
      version: versionOn(fleet, name),
      ...counts.get(name),
      users: shown(abilities?.get(name), 'user'),
      folders: shown(abilities?.get(name), 'folder'),
      memoryBytes: abilities?.get(name)?.memoryBytes ?? 0,
      ...(drained && { drainedBy: drained.author, drainedMs: drained.wallMs, drainedReason: drained.reason }),
    })),
    ...(brake && { brake: brake.reason, brakeMs: brake.wallMs }),
  }
}

/** The version of a host's agent; empty without a live one. */
function versionOn({ agents }: Fleet, host: string): string {
  const agent = agents.get(host)
  return agent ? agentVersion(agent) : ''
}

/** Builds the view of one instance. `wait` says why the scheduler cannot take its next step. */
export function placementView(instance: DeployedInstance, fleet: Fleet, wait: string | undefined): PlacementView {
  const { hosts, nowMs } = fleet
  const { path, placement, run } = instance
  const host = hosts.get(placement?.host ?? '')
  const state = stateOf(instance, hosts)
  const isReported = state === run?.state
  const mayStillRun = instance.stopped && state === 'unknown' && run?.state !== 'stopped'
  return {
    role: roleOf(path),
    name: instanceOf(path),
    host: placement?.host ?? '',
    state,
    sinceMs: (isReported ? run.sinceWallMs : state === 'unknown' ? host?.sinceWallMs : placement?.wallMs) ?? nowMs,
    reason: [isReported && run.reason, mayStillRun && 'its stop is not confirmed, and it may still run', wait]
      .filter(Boolean)
      .join(' · '),
    up: isUp(instance, healthIn(fleet, instance)),
    restartDue: placement?.restart !== undefined || placement?.leaving === true || !currentRun(instance),
    dataHost: pinOf(instance, fleet.roles.get(roleOf(path))?.releaseFor(instanceOf(path)).program) ?? '',
    labels: host && placement ? { ...host.labels, host: placement.host } : {},
    ...(run && {
      pid: run.pid,
      version: run.version,
      restarts: run.restarts,
      exits: run.exits.map((exit) => ({ ...exit, cause: causeOnWire(exit) })),
      addresses: run.addresses,
    }),
  }
}

function stateOf({ placement, run, holder, stopped }: DeployedInstance, hosts: Fleet['hosts']): string {
  const host = hosts.get(placement?.host ?? '')
  if (!host) return 'unplaced'
  if (isSilent(host) || (host.state === 'no agent' && !holder)) return 'unknown'
  if (placement?.job?.isDue === false && !stopped) return 'scheduled'
  // A finished job shows as `stopping` until the scheduler has recorded the end of its run.
  if (run?.state === 'done') return placement?.job?.isDue ? 'stopping' : 'scheduled'
  return run?.state ?? 'placed'
}

export function deployments({ member }: Platform, waitOf: Deployments['waitOf']): Deployments {
  const instancesOf = (role: DeployedRole | undefined): DeployedInstance[] =>
    role ? deployedPaths(role.name, role.count).map((path) => readInstance(member.store, path, role)) : []
  return {
    waitOf,
    fetching(roleName) {
      const role = readDeployedRole(member.store, roleName)
      const missing: string[] = []
      if (!role?.newArtefact) return { missing }
      const { newArtefact } = role
      const used = new Set(instancesOf(role).map(({ placement }) => placement?.host))
      for (const [name, host] of readHosts(member.store)) {
        if (host.state !== 'up' || !used.has(name)) continue
        const all = readRecord(member.store, namespace, 'fetched', name)?.record.artefacts
        const fetched = all?.find(({ artefact }) => isSameArtefact(newArtefact, artefact))
        if (fetched?.error !== undefined) return { missing: [name], fault: `${name}: ${fetched.error}` }
        if (!fetched) missing.push(name)
      }
      return { missing }
    },
    brake: () => readBrake(member.store)?.reason,
  }
}
