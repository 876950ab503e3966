/**
 * Detects silent hosts and computes the brake. The brake is a circuit breaker: it stops the replacement of processes
 * when many hosts fail at once. This file does no I/O.
 */

import { isDeepStrictEqual } from 'node:util'
import { limits } from '../../base/limits.js'
import { isUnmanaged } from '../../model/process.js'
import type { HostRecord } from '../../model/records/deploy.js'
import { isSilent } from '../../model/records/deploy.js'
import { ANONYMOUS } from '../../session/rights.js'
import type { Fleet } from './fleet.js'

/** Returns the host records that must change. A host is silent if its agent and all its processes lack a session. */
export function changedHosts({ hosts, agents, instances, nowMs }: Fleet): Map<string, HostRecord> {
  const withLiveProcess = new Set(
    [...instances.values()]
      .flat()
      .flatMap((instance) => (instance.holder && !isUnmanaged(instance) ? [instance.placement?.host] : [])),
  )
  const changed = new Map<string, HostRecord>()
  for (const name of [...new Set([...hosts.keys(), ...agents.keys()])].slice(0, limits.hostsMax)) {
    const [before, agent] = [hosts.get(name), agents.get(name)]
    const state = agent ? 'up' : withLiveProcess.has(name) ? 'no agent' : 'silent'
    // `isSilent` also covers the state `lost`, which must not go back to `silent`.
    if (state === 'silent' && isSilent(before)) continue
    const principals = (agent ?? before)?.principals?.filter((one) => one !== ANONYMOUS) ?? []
    const host: HostRecord = {
      v: 1,
      labels: agent?.labels ?? before?.labels ?? {},
      machine: agent?.host ?? before?.machine ?? '',
      state,
      sinceWallMs: state === before?.state ? before.sinceWallMs : nowMs,
      ...(principals.length > 0 && { principals }),
      ...(before?.drained && { drained: before.drained }),
    }
    if (!isDeepStrictEqual(host, before)) changed.set(name, host)
  }
  return changed
}

export interface Brake {
  /** Why the brake is on; undefined if it is off. */
  readonly reason: string | undefined
  /** The silent hosts whose records lack `braked`, the flag that says they have already triggered the brake. */
  readonly hosts: readonly string[]
}

/** The brake goes on when more than a fifth of the hosts, and at least three, fall silent within a minute. */
export function brakeOf({ hosts, instances, brake }: Pick<Fleet, 'hosts' | 'instances' | 'brake'>): Brake {
  const occupied = new Set([...instances.values()].flat().map(({ placement }) => placement?.host))
  // Ignore silent hosts without processes: they have nothing to replace, and may have been decommissioned.
  const inUse = [...hosts].filter(
    ([name, host]) => !host.drained && host.state !== 'lost' && (!isSilent(host) || occupied.has(name)),
  )
  const needed = Math.max(3, Math.floor(inUse.length / 5) + 1)
  const silent = inUse.filter(([, host]) => isSilent(host))
  const fresh = silent.filter(([, host]) => !host.braked)
  const times = fresh.map(([, host]) => host.sinceWallMs).sort((a, b) => a - b)
  const isMassFailure = times.some(
    (time, at) => (times[at + needed - 1] ?? Number.POSITIVE_INFINITY) - time <= limits.brakeWindowMs,
  )
  // A brake that is on stays on while enough hosts are silent. A brake that is off goes on only at a sudden loss.
  if (brake ? silent.length < needed : !isMassFailure) return { reason: undefined, hosts: [] }
  return { reason: `${silent.length} of ${inUse.length} hosts are silent`, hosts: fresh.map(([name]) => name) }
}
