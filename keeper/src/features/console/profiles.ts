/** Serves the console's routes for profiles: one by its `id`, or those of a `target` and `kind` in a time. */

import { type MergeProfilesResponse__Output, type ProcessProfile__Output, pprofOf } from '@keeper/proto'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { addProfiles, unpackProfile } from '../../base/profile/profile.js'
import { isOfNode } from '../../base/profile/ranking.js'
import { orderKinds, profileKinds } from '../telemetry/types.js'
import { withNumbers } from './client.js'
import { changesOfProcess } from './evidence.js'
import { oneOf, required, wholeNumber } from './query.js'
import type { RequestContext } from './question.js'
import type { Details, Stacks } from './types.js'

export async function profiles({ client, query }: RequestContext<'profiles'>): Promise<Details['profiles']> {
  const kept = await client.call('telemetry', 'KeptProfiles', {
    target: query.target,
    allKinds: oneOf(query, 'kinds', ['all']) !== undefined,
  })
  return { profiles: kept.profiles.map(withNumbers), offBy: kept.offBy, unreachable: kept.unreachableMembers }
}

function merge(
  { client, query }: Pick<RequestContext<'profile'>, 'client' | 'query'>,
  withPprof: boolean,
): Promise<MergeProfilesResponse__Output> {
  const kind = profileKinds.find((one) => one === oneOf(query, 'kind', profileKinds)) ?? 'cpu'
  return client.call('telemetry', 'MergeProfiles', {
    target: query.target ?? '',
    kind: orderKinds[kind],
    sinceMs: wholeNumber(query, 'from'),
    untilMs: wholeNumber(query, 'to'),
    beforeRevision: wholeNumber(query, 'before'),
    withPprof,
  })
}

/** A rise is profiled when it begins, which may be before the range that somebody drags over its peak. */
export async function profile(context: RequestContext<'profile'>): Promise<Details['profile']> {
  try {
    return await exactProfile(context)
  } catch (thrown) {
    const { nearestId: id, nearestDistanceMs } = asKeeperError(thrown).details ?? {}
    if (typeof id !== 'string' || Number(nearestDistanceMs) > limits.nearestProfileMs) throw thrown
    const { before } = context.query
    return { ...(await exactProfile({ ...context, query: { id, ...(before && { before }) } })), isNearest: true }
  }
}

async function exactProfile(context: RequestContext<'profile'>): Promise<Details['profile']> {
  const { client, query } = context
  const beforeRevision = wholeNumber(query, 'before')
  const kept = query.target
    ? await merge(context, false)
    : await client.call('telemetry', 'KeptProfile', { id: required(query, 'id'), beforeRevision, compare: true })
  const newest = 'merged' in kept ? kept.merged.at(-1) : kept.info
  if (!newest) throw new KeeperError('E_NOT_FOUND', 'no keeper has this profile')
  const [info, stacks] = [withNumbers(newest), unpackProfile(kept.profile)]
  return {
    info,
    unreachable: kept.unreachableMembers,
    profile: stacks,
    before: sumOf(kept.before, isOfNode(stacks)),
    changes: (await changesOfProcess(context, info.instance)).filter(({ revision }) => revision <= info.revision),
    ...(info.purpose === 'canary' && !beforeRevision && kept.before[0] && { control: kept.before[0].instance }),
    ...('merged' in kept && {
      merge: {
        profiles: kept.merged.length,
        kept: kept.kept,
        instances: [...new Set(kept.merged.map(({ instance }) => instance))],
        processes: kept.processes,
        ofOtherLanguage: kept.ofOtherLanguage,
        unreadable: kept.unreadable,
      },
    }),
  }
}

function sumOf(baselines: readonly ProcessProfile__Output[], isNode: boolean): Stacks | undefined {
  const all = baselines.map((one) => unpackProfile(one.profile)).filter((one) => isOfNode(one) === isNode)
  return all.length > 0 ? addProfiles(all) : undefined
}

/** A client that may only read gets a single profile without the program's labels, and so without its lines. */
export async function pprof(context: RequestContext<'pprof'>): Promise<Buffer> {
  const { client, query } = context
  if (query.target) return (await merge(context, true)).pprof
  const kept = await client.call('telemetry', 'KeptProfile', { id: required(query, 'id'), withPprof: true })
  return kept.pprof.length > 0 ? kept.pprof : pprofOf(unpackProfile(kept.profile))
}
