/**
 * Finds the symptoms of keepers, hosts, rollouts, handlers and pauses on the leader. A symptom is one observed fault.
 * It opens a problem if it lasts.
 */

import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { instanceOf, pathOf, roleOf } from '../../model/process.js'
import { readMoves, readRecord, readRecords } from '../../model/read.js'
import { ACCESS_CONFIG } from '../../model/records/access.js'
import { type TaskRecord, taskTitle } from '../../model/records/control.js'
import { AGENT_ROLE, type HostRecord } from '../../model/records/deploy.js'
import type { ProblemKind } from '../../model/records/problem.js'
import type { ProcessIdentity } from '../../model/records/process.js'
import { closureText } from '../../model/records/tree-move.js'
import { DEFAULT_NAMESPACE, decodeRecord } from '../../model/records.js'
import { readRollouts, readRunningRollout } from '../../model/rollout/record.js'
import { refusedFault } from '../../model/status/row-faults.js'
import type { RecordChange } from '../../runtime/record-watch.js'
import type { Actor } from '../../runtime/transact.js'
import { changeSymptoms } from './change-symptoms.js'
import { keeperTroubles } from './keeper-troubles.js'
import { symptomOf } from './process-symptoms.js'
import type { ProblemSources, Symptom } from './types.js'

const namespace = DEFAULT_NAMESPACE

export const clusterWatches = ['host', 'task', 'rollout', 'hold', 'paused', 'verdict', 'session'] as const

/** By the path of a `paused` record. The brake stops the replacement of processes while many hosts are silent. */
const kindsByPause: Readonly<Record<string, ProblemKind>> = { control: 'paused', brake: 'brake', restore: 'restored' }

const ofAccessFile = { kind: 'warning', subject: ACCESS_CONFIG, role: '' } as const

type Sources = Pick<ProblemSources, 'rollouts' | 'waits' | 'crowdedRoles' | 'accessWarnings' | 'bridgeFaults'>

export class ClusterSymptoms {
  readonly #actor: Actor
  readonly #sources: Sources
  /** The hosts that are not up. */
  readonly #hosts = new Map<string, HostRecord>()
  /** The handler tasks that failed or that no process can handle. */
  readonly #tasks = new Map<string, TaskRecord>()
  /** The sessions by which fenced processes show that they still run. */
  readonly #fenced = new Map<string, ProcessIdentity>()
  /** Caches the symptoms of changes; undefined after one of their records has changed. */
  #changes: Symptom[] | undefined
  /** By role: since when the restarts for a revert have been blocked, by the monotonic clock. */
  #blockedAt = new Map<string, number>()

  constructor(actor: Actor, sources: Sources) {
    this.#actor = actor
    this.#sources = sources
    for (const kind of ['host', 'task', 'session'] as const)
      for (const { path, kv } of readRecords(actor.member.store, namespace, kind)) this.changed({ kind, path, kv })
  }

  changed({ kind, path, kv }: RecordChange): void {
    if (kind === 'host') {
      const host = kv && decodeRecord('host', kv.value)
      if (host && host.state !== 'up') this.#hosts.set(path, host)
      else this.#hosts.delete(path)
    } else if (kind === 'task') {
      const task = kv && decodeRecord('task', kv.value)
      if (task?.reason !== undefined) this.#tasks.set(path, task)
      else this.#tasks.delete(path)
    } else if (kind === 'session') {
      const identity = kv && decodeRecord('session', kv.value).identity
      if (identity?.sdk?.includes(' +fenced')) this.#fenced.set(path, identity)
      else this.#fenced.delete(path)
    } else if (kind === 'rollout' || kind === 'hold' || kind === 'verdict') this.#changes = undefined
  }

  /** Returns the current symptoms. `isUsed` tells whether instances are placed on a host. */
  symptoms(isUsed: (host: string) => boolean): Symptom[] {
    this.#changes ??= changeSymptoms(this.#actor.member.store)
    return [
      ...this.#ofPauses(),
      ...this.#ofKeepers(),
      ...keeperTroubles(this.#actor).map((one) => ({ ...one, role: '', count: 0 })),
      ...this.#ofHosts(isUsed),
      ...this.#ofRefusedAgents(),
      ...this.#ofTasks(),
      ...this.#ofFenced(),
      ...this.#ofStuck(),
      ...this.#ofBlockedReverts(),
      ...this.#ofDrains(),
      ...this.#ofCrowded(),
      ...this.#changes,
      ...this.#ofBridge(),
      ...this.#ofImports(),
      ...this.#sources.accessWarnings().map((reason) => ({ ...ofAccessFile, item: reason, reason })),
    ]
  }

  /** Returns the faults of the ZooKeeper bridge. Each subject is `zk:PATH`, as in the access file. */
  #ofBridge(): Symptom[] {
    const byPath = groupBy(this.#sources.bridgeFaults(), ({ path }) => `zk:${path}`)
    return Array.from(byPath, ([subject, all]) => ({
      kind: 'bridge',
      subject,
      role: '',
      reason: all[0].reason,
      count: all.length,
    }))
  }

  /** Returns the ZooKeeper subtrees that are closed for an import. A subtree closed for an export is no problem. */
  #ofImports(): Symptom[] {
    return readMoves(this.#actor.member.store).flatMap(({ root, closure }): Symptom[] => {
      if (!closure || closure.purpose === 'export') return []
      const about = { subject: `zk:${root}`, role: '', reason: closureText(root, closure), count: 0 }
      return [{ kind: 'tree-closed', ...about, sinceMs: closure.wallMs }]
    })
  }

  #ofPauses(): Symptom[] {
    return readRecords(this.#actor.member.store, namespace, 'paused').map(({ path, record }) => {
      const kind = kindsByPause[path] ?? 'paused'
      const reason = kind === 'paused' ? [record.author, record.reason].filter(Boolean).join(': ') : record.reason
      return { kind, subject: '', role: '', reason, sinceMs: record.wallMs, count: 0 }
    })
  }

  #ofKeepers(): Symptom[] {
    const { member, clock } = this.#actor
    const all = member.memberList()
    const voters = all.filter(({ voter }) => voter)
    // `spare` is how many more voters may fail before the quorum is lost.
    const spare = voters.filter(({ active }) => active).length - Math.floor(voters.length / 2) - 1
    return all.flatMap(({ id, active, silentMs = 0 }): Symptom[] => {
      const record = active ? undefined : readRecord(member.store, namespace, 'member', String(id))?.record
      // A member without a data folder has never started.
      if (!record?.folder) return []
      const processes = readRecords(member.store, namespace, 'session')
        .filter(({ record: session }) => session.member === id && !session.isCompanion)
        .map(({ record: session }) => pathOf(session.identity))
        .filter((path) => roleOf(path) !== AGENT_ROLE)
      const sinceMs = Math.round(clock.wall() - silentMs)
      const about = { subject: record.name, role: '', reason: '', processes, count: processes.length }
      return [{ kind: 'keeper-silent', ...about, sinceMs, facts: { keeper: { peer: record.peer, spare } } }]
    })
  }

  /** Returns the hosts that are not up, except for drained hosts without processes, which are under maintenance. */
  #ofHosts(isUsed: (host: string) => boolean): Symptom[] {
    return [...this.#hosts]
      .filter(([name, { drained }]) => !drained || isUsed(name))
      .map(([subject, host]) => ({
        kind: 'host-silent',
        subject,
        role: '',
        reason: host.state,
        sinceMs: host.sinceWallMs,
      }))
  }

  /** Returns the agents that are gone because a keeper has shut them out. */
  #ofRefusedAgents(): Symptom[] {
    const { store } = this.#actor.member
    return [...this.#hosts.keys()].flatMap((host) => {
      const path = `${AGENT_ROLE}/${host}`
      const { refusal, endedWallMs: sinceMs = 0 } = readRecord(store, namespace, 'lastword', path)?.record ?? {}
      return refusal ? symptomOf(path, { ...refusedFault(refusal), sinceMs }) : []
    })
  }

  #ofTasks(): Symptom[] {
    return Array.from(this.#tasks, ([item, task]) => {
      const role = roleOf(item)
      const failed = task.failures ? `failed ${task.failures === 1 ? 'once' : `${task.failures} times`}` : 'waits'
      return { kind: 'handler', subject: role, role, item, reason: `${taskTitle(task)} ${failed}: ${task.reason}` }
    })
  }

  #ofFenced(): Symptom[] {
    return Array.from(this.#fenced, ([item, { cluster, role: name, instance, pid, host }]) => {
      const role = `${cluster}/${name}`
      return { kind: 'fenced', subject: role, role, item, reason: `pid ${pid} on ${host} has joined as ${instance}` }
    })
  }

  #ofStuck(): Symptom[] {
    const { member, clock } = this.#actor
    return Object.entries(this.#sources.rollouts()).flatMap(([key, { waitsFor = '', blockedMs = 0 } = {}]) => {
      if (blockedMs <= limits.problemStuckMs) return []
      const [id, role = ''] = key.split(' ')
      const rollout = readRollouts(member.store, namespace).find(({ record }) => record.id === id && !record.ended)
      if (!rollout || rollout.part(role)?.paused) return []
      const [sinceMs, facts] = [Math.round(clock.wall() - blockedMs), { rollout: rollout.revision }]
      return { kind: 'rollout-stuck', subject: role, role, reason: waitsFor, sinceMs, facts, count: 0 }
    })
  }

  /** Returns the reverts that the restart budget blocks. A running rollout reports such a block itself. */
  #ofBlockedReverts(): Symptom[] {
    const { member, clock } = this.#actor
    const blocked = new Map(
      [...this.#sources.waits()].flatMap(([path, { runsRevertedChange, isBlocked, why, cause = why }]) =>
        runsRevertedChange && isBlocked ? [[roleOf(path), `${instanceOf(path)} ${cause}`]] : [],
      ),
    )
    const now = clock.monotonic()
    this.#blockedAt = new Map(Array.from(blocked.keys(), (role) => [role, this.#blockedAt.get(role) ?? now]))
    return [...blocked].flatMap(([role, reason]) => {
      const blockedMs = now - (this.#blockedAt.get(role) ?? now)
      if (blockedMs <= limits.problemStuckMs || readRunningRollout(member.store, role)) return []
      const sinceMs = Math.round(clock.wall() - blockedMs)
      return { kind: 'rollout-stuck', subject: role, role, reason, sinceMs, count: 0 }
    })
  }

  /** Every client sees the problems of hosts, so these name no process. */
  #ofDrains(): Symptom[] {
    return [...this.#sources.waits()].flatMap(([item, { stuckOn: subject }]) =>
      subject ? { kind: 'drain-stuck', subject, role: '', item, reason: '' } : [],
    )
  }

  #ofCrowded(): Symptom[] {
    return Array.from(this.#sources.crowdedRoles(), ([role, { path, reason, isPinned }]) => ({
      kind: 'crowded',
      subject: role,
      role,
      reason,
      count: 0,
      ...(isPinned && { facts: { pinned: instanceOf(path) } }),
    }))
  }
}
