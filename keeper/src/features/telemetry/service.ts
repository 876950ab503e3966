import { type ProfileKind__Output, type TelemetryHandlers, toSafe } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { roleOf } from '../../model/process.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { selectLive } from '../../model/selector.js'
import { commit } from '../../runtime/transact.js'
import type { Calls } from '../../session/grpc/calls.js'
import type { Platform } from '../feature.js'
import { type Archive, infoOf, readerOf } from './archive.js'
import { ofKind } from './captures.js'
import type { LookingBack } from './looking-back.js'
import type { Profiles } from './profiles.js'
import type { Samples } from './samples.js'
import type { TimeRange } from './selection.js'
import { offFor, setProfiling, switchedOff } from './switch.js'
import { orderKinds, type ProfileKind, profileKinds } from './types.js'
import { worstFirst } from './worst.js'

export interface TelemetryContext extends Platform {
  readonly samples: Samples
  readonly profiles: Profiles
  readonly archive: Archive
  readonly past: LookingBack
}

export function telemetryService(context: TelemetryContext, all: Calls): TelemetryHandlers {
  const calls = all.inDefaultNamespace()
  const { member, quorum, samples, profiles, archive, past } = context
  return {
    Usage: calls.unary(async ({ target }, { rights }) => {
      const off = offFor(member.store, rights)
      return { ...(await samples.usage(target)), profilingOff: off ?? null }
    }),
    Series: calls.unary(({ instance }, { rights }) => samples.series(instance, rights)),
    // `keeper history` calls this for any namespace, but only the default one has samples.
    Revisions: all.unary(({ name, namespace }) =>
      ['', DEFAULT_NAMESPACE].includes(namespace) ? samples.revisions(name) : {},
    ),
    Profile: calls.serverStream(async (request, sink, { rights, signal }) => {
      const { target, seconds, beforeRevision, withPprof } = request
      await quorum.read({ orOld: true, signal })
      const kind = kindOf(request.kind) ?? (request.heap ? 'heap' : 'cpu')
      const live = selectLive(member.store, target).filter(({ path }) => rights.may('command', path))
      const paths = worstFirst(member.store, live, (await samples.usage(target)).processes, kind)
      // Fail only if profiling is off for every process. Without processes, check the global switch ('').
      const offs = (paths.length > 0 ? paths : ['']).map((path) => switchedOff(member.store, path))
      if (offs.every(Boolean)) throw offs[0]
      const length = Math.min(seconds || DEFAULT_SECONDS, limits.profileSecondsMax)
      const taken = paths
        .slice(0, limits.profileProcessesMax)
        .map((instance) =>
          profiles.take({ instance, seconds: length, withPprof, ...ofKind(kind, request.allowLongPause) }),
        )
      const [filter, revision] = [{ target, kind, ...readerOf(rights) }, toSafe(beforeRevision)]
      const own = await archive.before(filter, revision)
      // An instance may have no earlier profile of its own.
      const role = own.before.length === 0 && paths.length === 1 ? roleOf(paths[0] ?? '') : undefined
      const before = role ? await archive.before({ ...filter, target: role }, revision) : own
      sink.send({ profiles: await Promise.all(taken), processes: paths.length, ...before })
    }),
    KeptProfiles: calls.unary(async ({ target, allKinds, ...request }, { rights }) => {
      const [offBy, kind] = [offFor(member.store, rights)?.author ?? '', kindOf(request.kind)]
      const filter = { target, range: rangeOf(request), ...(kind ? { kind } : { allKinds }), ...readerOf(rights) }
      const found = await archive.list(filter)
      const more = found.profiles.length >= limits.listedProfilesMax
      return { ...found, profiles: found.profiles.map(infoOf), offBy, more }
    }),
    KeptProfile: calls.unary((request, { rights }) =>
      past.one({ ...request, beforeRevision: toSafe(request.beforeRevision) }, rights),
    ),
    MergeProfiles: calls.unary((request, { rights, signal }) => {
      const read = { kind: kindOf(request.kind) ?? 'cpu', beforeRevision: toSafe(request.beforeRevision) }
      return past.merged({ ...request, ...read, range: rangeOf(request), withProfile: true }, rights, signal)
    }),
    SetProfiling: calls.unary(async ({ off, reason, ...request }, caller) => {
      const author = request.author || caller.principal
      const { revision } = await commit(context, caller, (tx) => {
        setProfiling(tx, caller.rights, { off, author, reason })
        return true
      })
      return { revision }
    }),
  }
}

const DEFAULT_SECONDS = 10

const kindOf = (given: ProfileKind__Output): ProfileKind | undefined =>
  profileKinds.find((kind) => orderKinds[kind] === given)

const rangeOf = ({ sinceMs, untilMs }: { readonly sinceMs: string; readonly untilMs: string }): TimeRange => ({
  sinceMs: toSafe(sinceMs),
  untilMs: toSafe(untilMs) || Number.MAX_SAFE_INTEGER,
})
