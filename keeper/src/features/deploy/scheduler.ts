import { Changes } from '../../base/change-flag.js'
import { delay } from '../../base/clock.js'
import { asKeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readRecord } from '../../model/read.js'
import { agentsSince, type HostRecord } from '../../model/records/deploy.js'
import { DEFAULT_NAMESPACE as namespace } from '../../model/records.js'
import { watchRecords } from '../../runtime/record-watch.js'
import type { Platform } from '../feature.js'
import { type Fleet, readFleet } from './fleet.js'
import { brakeOf, changedHosts } from './hosts.js'
import { type Plan, plan } from './plan.js'
import { Update } from './update.js'

const watched = ['config', 'rollout', 'host', 'placement', 'run', 'instance', 'life', 'stopped', 'paused'] as const

/** Runs the scheduler while this member leads. It remembers nothing: each round reads the store. Returns how to stop it. */
export function startScheduler(platform: Platform): () => void {
  let office = new AbortController()
  const lead = (isLeading: boolean, term: number): void => {
    office.abort()
    office = new AbortController()
    if (isLeading) void schedule(platform, term, office.signal)
  }
  const { role, term } = platform.member.status()
  const stop = platform.member.onLeadership(lead)
  lead(role === 'leader', term)
  return () => {
    stop()
    office.abort()
  }
}

async function schedule(platform: Platform, term: number, signal: AbortSignal): Promise<void> {
  const { member, clock, logger } = platform
  const electedMs = clock.monotonic()
  const changes = new Changes(signal)
  const unwatch = watchRecords(member, namespace, watched, () => changes.note())
  let isCurrent = false
  while (!signal.aborted) {
    const cancel = clock.setTimer(limits.scheduleEveryMs, () => changes.note())
    try {
      await changes.wait()
      // The steps of the leader before count against the budget.
      if (!isCurrent) await member.linearizableRead({ signal })
      isCurrent = true
      const beganMs = clock.monotonic()
      const update = nextUpdate(platform, beganMs - electedMs)
      // Planning takes at most a tenth of the leader's time.
      const pauseMs = Math.min(
        limits.scheduleEveryMs,
        Math.max(limits.schedulePauseMs, 9 * (clock.monotonic() - beganMs)),
      )
      update.compares.push({ target: 'term', term })
      await update.commit(member, 'system')
      await delay(clock, pauseMs, signal)
    } catch (thrown) {
      const err = asKeeperError(thrown)
      isCurrent = false
      if (!signal.aborted) logger[err.kind.retry ? 'debug' : 'warn']({ err }, 'processes are scheduled a little later')
    }
    cancel()
  }
  unwatch()
}

/** Hosts, then the brake, then placements: each is decided from what the one before has committed. */
function nextUpdate({ member: { store }, clock }: Platform, listeningMs: number): Update {
  const update = new Update(store)
  if (store.clusterVersion() < agentsSince) return update
  const fleet = readFleet(store, clock.wall())
  for (const [name, host] of changedHosts(fleet)) writeHost(update, fleet, name, host)
  if (update.isEmpty) writeBrake(update, fleet)
  if (update.isEmpty) writePlan(update, fleet, plan(fleet, listeningMs))
  return update
}

const hostNews: Readonly<Record<HostRecord['state'], string>> = {
  up: 'is up',
  'no agent': 'has no agent; its processes run on',
  silent: 'is silent',
  lost: 'is lost: its processes are replaced',
}

function writeHost(update: Update, { hosts, nowMs }: Fleet, name: string, host: HostRecord): void {
  update.set('host', name, host)
  if (host.state !== hosts.get(name)?.state)
    update.tell(namespace, nowMs, {
      kind: 'host',
      code: host.state,
      text: `host ${name} ${hostNews[host.state]}`,
      names: [name],
    })
}

function writeBrake(update: Update, fleet: Fleet): void {
  const { reason, hosts } = brakeOf(fleet)
  const { brake, nowMs } = fleet
  for (const [name, host] of fleet.hosts) if (hosts.includes(name)) update.set('host', name, { ...host, braked: true })
  if (reason === brake?.reason) return
  update.set('paused', 'brake', reason ? { v: 1, author: 'keeper', reason, wallMs: brake?.wallMs ?? nowMs } : undefined)
  const text = reason ? `the brake is on: ${reason}` : 'the brake is off'
  if (!reason || !brake) update.tell(namespace, nowMs, { kind: 'host', code: 'brake', text })
}

function writePlan(update: Update, fleet: Fleet, { steps, lost }: Plan): void {
  for (const [name, host] of fleet.hosts)
    if (lost.has(name) && host.state !== 'lost') writeHost(update, fleet, name, { ...host, state: 'lost' })
  for (const [path, next] of [...steps].slice(0, limits.placementsPerTxn)) {
    update.set('placement', path, next)
    if (next?.host === readRecord(update.store, namespace, 'placement', path)?.record.host) continue
    // The report and the credential belong to the host that the name leaves.
    update.set('run', path, undefined)
    const credential = readRecord(update.store, namespace, 'run', path)?.record.credential
    if (credential) update.set('credential', credential, undefined)
  }
}
