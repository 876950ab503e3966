/** Builds the list that one member serves: the stored problems, overridden by its live knowledge of itself. */

import { isGuarded, problemOf, problemPath, readProblems, worstFirst } from '../../model/problems/list.js'
import { readRecord } from '../../model/read.js'
import { KEEPER_AUTHOR } from '../../model/records/config.js'
import type { Problem } from '../../model/records/problem.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { reasonFor } from '../../model/revert-reasons.js'
import type { Rights } from '../../session/rights.js'
import type { StoreReader } from '../../store/types.js'
import type { Platform } from '../feature.js'
import { keeperTroubles } from './keeper-troubles.js'

/** Returns the problems, worst first. `own` has this keeper's own problems, which show at once, even leaderless. */
export function shownProblems(platform: Platform, own: readonly Problem[], namespace: string): Problem[] {
  const { member, memberName } = platform
  const { store } = member
  const { identity } = member.status()
  const ofCluster = readProblems(store).filter(({ role }) => role === '' || namespace === DEFAULT_NAMESPACE)
  const records = [...ofCluster, ...(namespace === DEFAULT_NAMESPACE ? [] : readProblems(store, namespace))]
  const current = records.filter((one) => one.storeEpoch === identity.storeEpoch)
  const recorded = new Map(current.map((one) => [problemPath(one), one]))
  const all = new Map<string, Problem>([...recorded].filter(([, one]) => one.member !== memberName))
  const troubles = keeperTroubles(platform).map((one) => problemOf(one.kind, one.subject, one))
  for (const one of [...own, ...troubles])
    all.set(problemPath(one), { ...one, sinceMs: recorded.get(problemPath(one))?.sinceMs ?? one.sinceMs })
  // A key is `KIND/SUBJECT`. The low-disk alarm of a named member replaces the general one, which has no subject.
  if ([...all.values()].some(({ kind, subject }) => kind === 'disk-low' && subject !== '')) all.delete('disk-low/')
  // `spare` is how many more keepers may fail. Without a quorum it is negative.
  for (const [path, one] of all.has('no-leader/') ? all : [])
    if (one.keeper) all.set(path, { ...one, keeper: { ...one.keeper, spare: -1 } })
  return worstFirst([...all.values()])
}

/** Filters a problem to the parts that the client may read. */
export function shownTo(rights: Rights, store: StoreReader, problem: Problem): Problem[] {
  const mayRead = (name: string): boolean => rights.may('read', name)
  const { kind, role, subject, config } = problem
  // The client must be allowed to read the role, and also the subject if that is a config or otherwise guarded.
  if ((role !== '' && !mayRead(role)) || ((config || isGuarded(subject)) && !mayRead(subject))) return []
  // The empty name stands for all names. Other clients must be allowed to read every cluster of the source.
  if (kind === 'source-refused' && !mayRead('')) {
    // The errors of a source may quote any of its files.
    const prefixes = Object.keys(readRecord(store, DEFAULT_NAMESPACE, 'source', subject)?.record.since ?? {})
    const clusters = prefixes.filter((prefix) => !prefix.startsWith('_'))
    if (clusters.length === 0 || !clusters.every((prefix) => mayRead(`${prefix}/`))) return []
  }
  const suspects = problem.suspects.filter(({ action, name }) => mayRead(action === 'secret' ? `secret:${name}` : name))
  // `undo` reverts the first suspect (the likeliest cause), so hide it if that change is hidden.
  const undo = suspects[0] === problem.suspects[0] ? problem.undo : undefined
  const profile = !problem.profile?.instance || mayRead(problem.profile.instance) ? problem.profile : undefined
  // The config whose list omits the process may belong to another team.
  const shownSubject = kind === 'unlisted' && !mayRead(subject) ? role : subject
  const reason =
    kind === 'reverted' ? reasonFor(rights, store, { author: KEEPER_AUTHOR, reason: problem.reason }) : problem.reason
  return [
    {
      ...problem,
      reason,
      subject: shownSubject,
      processes: problem.processes.filter(mayRead),
      suspects: suspects.map((one) => ({ ...one, reason: reasonFor(rights, store, one) })),
      undo,
      profile,
    },
  ]
}
