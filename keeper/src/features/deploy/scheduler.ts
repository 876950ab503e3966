import { delay } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import { processKinds, roleOf } from '../../model/process.js'
import { readRecord } from '../../model/read.js'
import { agentsSince, type HostRecord } from '../../model/records/deploy.js'
import { DEFAULT_NAMESPACE as namespace } from '../../model/records.js'
import type { Controller } from '../../runtime/controller.js'
import type { Actor, Tx } from '../../runtime/transact.js'
import type { Fleet } from './fleet.js'
import { FleetCache } from './fleet.js'
import { brakeOf, changedHosts } from './hosts.js'
import { type Plan, plan } from './plan.js'

/** Plans the roles that changed, and those that wait for a time. Its cache holds only what the store says. */
export const scheduler = ({ member: { store }, clock }: Actor): Controller => ({
  name: 'scheduler',
  runsOn: 'leader',
  watches: [...processKinds, 'config', 'rollout', 'host', 'paused'],
  open({ transact, signal }) {
    const electedMs = clock.monotonic()
    const cache = new FleetCache(store)
    /** Undefined: all roles. */
    let due: Set<string> | undefined
    /** Hosts, then the brake, then placements: each is decided from what the one before has committed. */
    const decide = (tx: Tx): void => {
      const fleet = cache.read(tx.wallMs)
      for (const [name, host] of changedHosts(fleet)) writeHost(tx, fleet, name, host)
      if (tx.isEmpty) writeBrake(tx, fleet)
      if (!tx.isEmpty) return
      const next = plan(fleet, clock.monotonic() - electedMs, due)
      writePlan(tx, fleet, next)
      // A write may fail, and may hold only a part of the steps.
      if (tx.isEmpty) due = new Set(Array.from(next.waits.keys(), roleOf))
    }
    return {
      changed(change) {
        const concerned = cache.changed(change)
        if (concerned === 'all') due = undefined
        else if (concerned) due?.add(concerned.role)
        return concerned !== undefined
      },
      async reconcile() {
        if (store.clusterVersion() < agentsSince) return limits.scheduleEveryMs
        const beganMs = clock.monotonic()
        const written = transact(decide)
        // Planning takes at most a tenth of the leader's time.
        const pauseMs = Math.max(limits.schedulePauseMs, 9 * (clock.monotonic() - beganMs))
        await written
        await delay(clock, Math.min(limits.scheduleEveryMs, pauseMs), signal)
        return due?.size === 0 ? undefined : limits.scheduleEveryMs
      },
    }
  },
})

const hostNews: Readonly<Record<HostRecord['state'], string>> = {
  up: 'is up',
  'no agent': 'has no agent; its processes run on',
  silent: 'is silent',
  lost: 'is lost: its processes are replaced',
}

function writeHost(tx: Tx, { hosts }: Fleet, name: string, host: HostRecord): void {
  tx.set('host', name, host)
  if (host.state !== hosts.get(name)?.state)
    tx.note({
      kind: 'host',
      code: host.state,
      text: `host ${name} ${hostNews[host.state]}`,
      names: [name],
    })
}

function writeBrake(tx: Tx, fleet: Fleet): void {
  const { reason, hosts } = brakeOf(fleet)
  const { brake, nowMs } = fleet
  for (const [name, host] of fleet.hosts) if (hosts.includes(name)) tx.set('host', name, { ...host, braked: true })
  if (reason === brake?.reason) return
  tx.set('paused', 'brake', reason ? { v: 1, author: 'keeper', reason, wallMs: brake?.wallMs ?? nowMs } : undefined)
  const text = reason ? `the brake is on: ${reason}` : 'the brake is off'
  if (!reason || !brake) tx.note({ kind: 'host', code: 'brake', text })
}

function writePlan(tx: Tx, fleet: Fleet, { steps, lost }: Plan): void {
  for (const [name, host] of fleet.hosts)
    if (lost.has(name) && host.state !== 'lost') writeHost(tx, fleet, name, { ...host, state: 'lost' })
  for (const [path, next] of [...steps].slice(0, limits.placementsPerTxn)) {
    tx.set('placement', path, next)
    if (next?.host === readRecord(tx.store, namespace, 'placement', path)?.record.host) continue
    // The report and the credential belong to the host that the name leaves.
    tx.set('run', path, undefined)
    const credential = readRecord(tx.store, namespace, 'run', path)?.record.credential
    if (credential) tx.set('credential', credential, undefined)
  }
}
