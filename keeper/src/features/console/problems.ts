/** Finds what is wrong. The page has the words for each kind. */

import { few } from '../../base/few.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { pathOf } from '../../model/process.js'
import { changeBefore, changeOf } from './changes.js'
import type { Facts } from './facts.js'
import type { Process } from './processes.js'
import { type Problem, type ProblemKind, problemKinds } from './types.js'

type Finder = (facts: Facts, processes: readonly Process[]) => Problem[]

/** Processes that a problem names. */
const namedMax = 3

/** All problems, the worst first. */
export const problemsOf: Finder = (facts, processes) =>
  worstFirst(
    [ofCluster, ofKeepers, ofHosts, ofSources, ofHandlers, ofRollouts, ofLost, ofConditions, ofConfigs].flatMap(
      (find) => find(facts, processes),
    ),
  )

export const problemsOfProcess = (facts: Facts, process: Process): Problem[] =>
  worstFirst([ofConditions, ofConfigs].flatMap((find) => find(facts, [process])))

const worstFirst = (problems: Problem[]): Problem[] =>
  problems.sort((a, b) => problemKinds.indexOf(a.kind) - problemKinds.indexOf(b.kind) || b.count - a.count)

function problem(kind: ProblemKind, subject: string, { processes = [], ...more }: Partial<Problem> = {}): Problem {
  return {
    kind,
    subject,
    sinceMs: 0,
    reason: '',
    processes: processes.slice(0, namedMax),
    count: processes.length,
    ...more,
  }
}

/** 0 where no time is known. */
const earliest = (times: readonly number[]): number =>
  times.reduce((first, ms) => (ms > 0 && (first === 0 || ms < first) ? ms : first), 0)

const pathsOf = (processes: readonly Process[]): string[] => processes.map(({ row }) => row.path)

function ofCluster({ status, unread }: Facts): Problem[] {
  const { memberName, alarms } = status
  const sinceMs = Number(status.noLeaderSinceMs)
  return [
    ...(sinceMs > 0 ? [problem('no-leader', status.waitsFor.join(', '), { sinceMs })] : []),
    ...(alarms.includes('quota') ? [problem('quota', '')] : []),
    ...(alarms.some((alarm) => alarm.endsWith('disk-low'))
      ? [problem('disk-low', alarms.includes('disk-low') ? memberName : '')]
      : []),
    ...(status.condition === 'clean'
      ? []
      : [problem('recovering', memberName, { reason: status.condition, sinceMs: Number(status.startedUnixMs) })]),
    ...status.disagreements.map(({ code, message }) => problem('disagreement', code, { reason: message })),
    ...status.warnings.map((reason) =>
      problem(/certificate .* end(?:s|ed) /.test(reason) ? 'certificate' : 'warning', memberName, { reason }),
    ),
    ...unread.slice(0, 1).map((reason) => problem('unread', memberName, { reason })),
  ]
}

function ofKeepers({ members, unreachable }: Facts, processes: readonly Process[]): Problem[] {
  const silent = members.filter(({ name, joined, active }) => joined && (!active || unreachable.has(name)))
  const voters = members.filter(({ role }) => role === 'leader' || role === 'follower')
  const spare = voters.filter(({ active }) => active).length - Math.floor(voters.length / 2) - 1
  return silent.map(({ name, peer, silentSinceMs }) =>
    problem('keeper-silent', name, {
      sinceMs: Number(silentSinceMs),
      processes: pathsOf(processes.filter(({ row }) => row.member === name && row.health === 'unknown')),
      keeper: { peer, spare },
    }),
  )
}

/** A drained host without processes may be silent: it is being repaired. */
function ofHosts({ fleet }: Facts): Problem[] {
  const silent =
    fleet?.hosts.filter(({ state, drainedBy, processes }) => state !== 'up' && (drainedBy === '' || processes > 0)) ??
    []
  const sinceMs = earliest(silent.map((host) => Number(host.sinceMs)))
  return [
    ...(fleet?.brake ? [problem('brake', '', { reason: fleet.brake, sinceMs: Number(fleet.brakeMs) })] : []),
    ...(silent.length > 0
      ? [problem('host-silent', few(silent.map(({ name }) => name)), { sinceMs, count: silent.length })]
      : []),
  ]
}

function ofSources({ status, events }: Facts): Problem[] {
  // A parked change set is no fault of its files.
  const refused = status.sources.filter(({ lastError, lastErrorCode }) => lastError && lastErrorCode !== 'E_PARKED')
  return refused.map(({ source, lastError }) => {
    const event = events.find((one) => one.kind === 'refused' && one.source === source)
    return problem('source-refused', source, { reason: lastError, sinceMs: event?.wallMs ?? 0 })
  })
}

function ofHandlers(facts: Facts): Problem[] {
  return [...groupBy(facts.automation?.troubles ?? [], ({ role }) => role)].map(([role, troubles]) =>
    problem('handler', role, {
      reason: `${troubles[0].event}: ${troubles[0].reason}`,
      count: troubles.length,
      before: changeBefore(facts, role, 0),
    }),
  )
}

/** A rollout that went back by itself is a problem until its names are released. */
function ofRollouts({ rollouts, status, changeSets }: Facts): Problem[] {
  const newest = [...groupBy(rollouts, ({ role }) => role).values()].map(([first]) => first)
  return newest
    .filter(
      ({ state, stateBy, names }) =>
        state === 'reverted' && stateBy === 'keeper' && names.some((name) => status.holds.includes(name)),
    )
    .map(({ role, revision, stateMs, stateReason }) => {
      const set = changeSets.find((one) => Number(one.revision) === revision)
      return problem('reverted', role, { sinceMs: stateMs, reason: stateReason, before: set && changeOf(set) })
    })
}

/** Processes that ended without a goodbye and have not joined since. Only the timeline remembers them. */
function ofLost(facts: Facts, processes: readonly Process[]): Problem[] {
  const seen = new Set(pathsOf(processes))
  const lost: { role: string; path: string; wallMs: number }[] = []
  for (const { kind, text, names, wallMs } of facts.events) {
    if ((kind !== 'left' && kind !== 'lost') || facts.nowMs - wallMs > limits.consoleLostMs) continue
    const [, role = '', verb] = / of (\S+\/\S+) (fell silent|was lost|left|gave way)/.exec(text) ?? []
    for (const path of names.map((name) => `${role}/${name}`)) {
      if (!seen.has(path) && (verb === 'fell silent' || verb === 'was lost')) lost.push({ role, path, wallMs })
      seen.add(path)
    }
  }
  return [...groupBy(lost, ({ role }) => role)].map(([role, some]) => {
    const sinceMs = earliest(some.map(({ wallMs }) => wallMs))
    return problem('lost', role, {
      sinceMs,
      processes: some.map(({ path }) => path),
      before: changeBefore(facts, role, sinceMs),
    })
  })
}

type Since = (process: Process, facts: Facts) => number

const lastHeard: Since = ({ session }, { nowMs }) =>
  Number(session?.silentMs) > 0 ? nowMs - Number(session?.silentMs) : 0

/** The timeline repeats that a process is slow: the first line of the last unbroken run counts. */
const slowSince: Since = ({ row }, { events, nowMs }) => {
  let since = 0
  for (const { kind, names, wallMs } of events)
    if (kind === 'slow' && names.includes(row.instance) && (since || nowMs) - wallMs < limits.slowRepeatMs * 1.1)
      since = wallMs
  return since
}

/** Conditions of a process that are problems, and when each began. */
const beginnings: readonly (readonly [ProblemKind, Since])[] = [
  ['away', lastHeard],
  ['blocked', lastHeard],
  ['slow', slowSince],
  ['crashing', ({ placement }) => Number(placement?.exits.slice(-placement.restarts)[0]?.wallMs ?? 0)],
  ['not-running', ({ placement }) => (placement?.host ? Number(placement.sinceMs) : 0)],
  ['start-failed', () => 0],
]

/** One problem for each condition and role. */
function ofConditions(facts: Facts, processes: readonly Process[]): Problem[] {
  return beginnings.flatMap(([kind, since]) => {
    const found = processes.filter(({ row }) => row.condition === kind)
    if (kind === 'slow') found.sort((a, b) => (b.row.lagMs ?? 0) - (a.row.lagMs ?? 0))
    return [...groupBy(found, ({ row }) => row.role)].map(([role, some]) => {
      const sinceMs = earliest(some.map((process) => since(process, facts)))
      const { reason, lagMs = 0 } = some[0].row
      return problem(kind, role, {
        sinceMs,
        reason,
        processes: pathsOf(some),
        before: changeBefore(facts, role, sinceMs),
        ...(kind === 'slow' && { lagMs }),
      })
    })
  })
}

const kindsByStanding: Readonly<Record<string, ProblemKind>> = {
  rejected: 'rejected',
  failed: 'failed',
  'not yet': 'behind',
}

/** One problem for each revision that processes refuse, fail on or do not take. */
function ofConfigs(facts: Facts, processes: readonly Process[]): Problem[] {
  const rows = processes.flatMap(({ ledger, row: { startedUnixMs } }) =>
    ledger.flatMap((row) => {
      const kind = kindsByStanding[row.standing]
      if (!kind) return []
      const set = facts.changeSets.find(({ revision }) => revision === row.wantedRevision)
      const sinceMs = Math.max(Number(row.atUnixMs), Number(set?.wallMs ?? 0), startedUnixMs)
      return kind === 'behind' && facts.nowMs - sinceMs < limits.consoleBehindMs ? [] : [{ kind, row, set, sinceMs }]
    }),
  )
  const byConfig = groupBy(facts.ledger, ({ name }) => name)
  return [...groupBy(rows, ({ kind, row }) => `${kind} ${row.wantedRevision} ${row.name}`).values()].map((some) => {
    const { kind, row, set } = some[0]
    const all = byConfig.get(row.name) ?? []
    return problem(kind, row.name, {
      sinceMs: earliest(some.map(({ sinceMs }) => sinceMs)),
      reason: row.reason,
      processes: some.map((one) => pathOf(one.row)),
      count: all.filter((one) => one.standing === row.standing && one.wantedRevision === row.wantedRevision).length,
      before: set && changeOf(set, row.name),
      config: { wanted: Number(row.wantedRevision), runs: Number(row.revision), of: all.length },
    })
  })
}
