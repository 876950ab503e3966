import { type ProfileRequest__Output, type TelemetryHandlers, toSafe } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { selectLive } from '../../model/selector.js'
import { commit } from '../../runtime/transact.js'
import type { Calls } from '../../session/grpc/calls.js'
import type { Platform } from '../feature.js'
import type { CaptureRequest } from './captures.js'
import { infoOf, type Profiles, readerOf } from './profiles.js'
import type { Samples } from './samples.js'
import { offFor, setProfiling, switchedOff } from './switch.js'

export interface TelemetryContext extends Platform {
  readonly samples: Samples
  readonly profiles: Profiles
}

/** keeper.v1.Telemetry: resource usage and profiles. */
export function telemetryService(context: TelemetryContext, all: Calls): TelemetryHandlers {
  const calls = all.inDefaultNamespace()
  const { member, quorum, samples, profiles } = context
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
      const paths = selectLive(member.store, target).flatMap(({ path }) => (rights.may('command', path) ? path : []))
      // Fail only if profiling is off for every process. Without processes, check the global switch ('').
      const offs = (paths.length > 0 ? paths : ['']).map((path) => switchedOff(member.store, path))
      if (offs.every(Boolean)) throw offs[0]
      const cpu = new Map(
        (await samples.usage(target)).processes.map((one) => [`${one.role}/${one.name}`, one.cpu ?? 0]),
      )
      const busiest = [...paths].sort((a, b) => (cpu.get(b) ?? -1) - (cpu.get(a) ?? -1))
      const length = Math.min(seconds || DEFAULT_SECONDS, limits.profileSecondsMax)
      const taken = busiest
        .slice(0, limits.profileProcessesMax)
        .map((instance) => profiles.take({ instance, seconds: length, withPprof, ...kindOf(request) }))
      const before = await profiles.before({ target, ...readerOf(rights) }, toSafe(beforeRevision))
      sink.send({ profiles: await Promise.all(taken), processes: paths.length, ...before })
    }),
    KeptProfiles: calls.unary(async ({ target, allKinds }, { rights }) => {
      const offBy = offFor(member.store, rights)?.author ?? ''
      const found = await profiles.list({ target, allKinds, ...readerOf(rights) })
      return { ...found, profiles: found.profiles.map(infoOf), offBy }
    }),
    KeptProfile: calls.unary(({ id, beforeRevision, withPprof }, { rights }) =>
      profiles.get(id, toSafe(beforeRevision), withPprof, rights),
    ),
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

function kindOf({ kind, heap, allowLongPause }: ProfileRequest__Output): Pick<CaptureRequest, 'heap' | 'kind'> {
  if (kind === 'PROFILE_KIND_GOROUTINE') return { kind: 'goroutine' }
  if (kind === 'PROFILE_KIND_MUTEX') return { kind: 'mutex' }
  return heap || kind === 'PROFILE_KIND_HEAP' ? { heap: { allowLongPause } } : {}
}
