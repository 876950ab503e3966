/** The fleet as the command line and rollouts see it. */

import type { HostsResponse, PlacementView } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { currentRun, instanceOf, isUnmanaged, roleOf } from '../../model/process.js'
import { readRecord } from '../../model/read.js'
import { isSilent } from '../../model/records/deploy.js'
import { DEFAULT_NAMESPACE as namespace } from '../../model/records.js'
import { deployedPaths } from '../../model/role.js'
import type { Platform } from '../feature.js'
import type { DeployedProcess, Deployments } from '../rollout/types.js'
import { type Fleet, isUp, type Name, readBrake, readHosts, readName } from './fleet.js'
import { type Role, readDeployedRole } from './roles.js'

export function hostsView({ hosts, names, brake }: Fleet): HostsResponse {
  const counts = new Map([...hosts.keys()].map((name) => [name, { processes: 0, up: 0 }]))
  for (const name of [...names.values()].flat()) {
    const count = counts.get(name.placement?.host ?? '')
    if (!count || name.placement?.job?.isDue === false) continue
    count.processes++
    count.up += Number(isUp(name, hosts))
  }
  return {
    hosts: [...hosts].map(([name, { state, sinceWallMs, labels, drained }]) => ({
      name,
      state,
      sinceMs: sinceWallMs,
      labels,
      ...counts.get(name),
      ...(drained && { drainedBy: drained.author, drainedMs: drained.wallMs, drainedReason: drained.reason }),
    })),
    ...(brake && { brake: brake.reason, brakeMs: brake.wallMs }),
  }
}

/** `wait` says why the scheduler does not take the next step. */
export function placementView(name: Name, { hosts, nowMs }: Fleet, wait: string | undefined): PlacementView {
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
    up: isUp(name, hosts),
    restartDue: placement?.restart !== undefined || placement?.leaving === true || !currentRun(name),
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
  if (run?.state === 'done' || (placement?.job?.isDue === false && !stopped)) return 'scheduled'
  return run?.state ?? 'placed'
}

export function deployments({ member, clock }: Platform): Deployments {
  const namesOf = (role: Role | undefined): Name[] =>
    role ? deployedPaths(role.name, role.count).map((path) => readName(member.store, path, role)) : []
  return {
    processes(roleName) {
      const [role, hosts] = [readDeployedRole(member.store, roleName), readHosts(member.store)]
      return role && !role.schedule ? namesOf(role).map((name) => deployed(name, role, hosts, clock.wall())) : []
    },
    fetching(roleName) {
      const role = readDeployedRole(member.store, roleName)
      const missing: string[] = []
      if (!role?.coming) return { missing }
      const { from, sha256 } = role.coming
      const used = new Set(namesOf(role).map(({ placement }) => placement?.host))
      for (const [name, host] of readHosts(member.store)) {
        if (host.state !== 'up' || !used.has(name)) continue
        const all = readRecord(member.store, namespace, 'fetched', name)?.record.artefacts
        const fetched = all?.find(({ artefact }) => artefact.from === from && artefact.sha256 === sha256)
        if (fetched?.error !== undefined) return { missing: [name], fault: `${name}: ${fetched.error}` }
        if (!fetched) missing.push(name)
      }
      return { missing }
    },
    brake: () => readBrake(member.store)?.reason,
  }
}

function deployed(name: Name, role: Role, hosts: Fleet['hosts'], nowMs: number): DeployedProcess {
  const { path, placement, life, stopped } = name
  const run = currentRun(name)
  const lastExit = run?.restarts ? run.exits.at(-1)?.reason : undefined
  // The SDK tries a failed `start` again, and one that makes progress may take any time.
  const isLate =
    run?.state === 'launching' &&
    (!name.holder || life?.reason !== undefined) &&
    run.pid > 0 &&
    nowMs - run.sinceWallMs > Math.max(role.startMs, limits.launchMsMin)
  const fault = isLate
    ? `not up within ${role.startMs / 1_000} s: ${life?.reason ?? run.reason}`
    : run?.state === 'failed' && run.reason
  return {
    instance: instanceOf(path),
    reachable:
      hosts.get(placement?.host ?? '')?.state === 'up' && !stopped && !isUnmanaged(name) && run?.state !== 'stopped',
    revision: (run && placement?.revision) ?? 0,
    up: isUp(name, hosts),
    exits: run?.restarts ?? 0,
    ...(lastExit && { lastExit }),
    ...(fault && { fault }),
  }
}
