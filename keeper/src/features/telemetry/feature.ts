import { type ProcessProfile, type ProcessUsage, Serves, services, toSafe } from '@keeper/proto'
import type { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readMemberName } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { desiredRole } from '../../model/rollout/record.js'
import { type Controller, every } from '../../runtime/controller.js'
import { otherMembers } from '../../runtime/member-call.js'
import type { LocalSessions, Session } from '../../session/stream/session.js'
import { type Masking, maskedText } from '../../session/wire/free-text.js'
import type { Feature, Platform } from '../feature.js'
import { type AgentSampling, sampleByAgents, type TreeUsage } from './agent-samples.js'
import { Archive } from './archive.js'
import { BackgroundProfiles } from './background-profiles.js'
import { canaryComparison } from './canary.js'
import { Captures } from './captures.js'
import { TelemetryFiles } from './files.js'
import { KeptProfiles } from './kept-profiles.js'
import { LastHour } from './last-hour.js'
import { LookingBack } from './looking-back.js'
import { Merges } from './merges.js'
import { PprofRoute } from './pprof-route.js'
import { neededProfiles, ProblemCaptures } from './problem-captures.js'
import { Profiles } from './profiles.js'
import { faultsOf, notNumbersOf, readReadings } from './readings.js'
import { countRequests, errorReadingOf } from './request-counts.js'
import { RevisionSums } from './revisions.js'
import { Rises } from './rises.js'
import { Samples, usageOf } from './samples.js'
import { telemetryService } from './service.js'
import { ServiceDiscovery } from './service-discovery.js'
import { switchedOff } from './switch.js'
import type { CompareCanary, ProblemProfiler } from './types.js'
import { UnaskedProfiles } from './unasked.js'

export interface TelemetryOptions extends Pick<AgentSampling, 'usageAt'> {
  /** The file for this member's resource totals by revision. Samples are saved beside it. Undefined: save nothing. */
  readonly file: string | undefined
  readonly profilesFolder: string
  readonly sessions: LocalSessions
  readonly maskOf: (path: string) => Masking
}

export interface TelemetryFeature extends Feature {
  /** The newest sample of a process here, as clients get it. */
  usageOf(session: Session): ProcessUsage | undefined
  readonly forProblems: ProblemProfiler
  readonly compareCanary: CompareCanary
  /** Gives the stacks of a Go process, as a goroutine profile. */
  readonly forStacks: {
    goroutines(instance: string): Promise<ProcessProfile>
    switchedOff(path: string): KeeperError | undefined
  }
}

/** Collects resource usage and profiles of processes, by config revision. Neither enters the Raft log. */
export function telemetryFeature(
  platform: Platform,
  { file, profilesFolder, sessions, usageAt, maskOf }: TelemetryOptions,
): TelemetryFeature {
  const { member } = platform
  const sums = new RevisionSums()
  const hour = new LastHour(platform)
  const files = file === undefined ? undefined : new TelemetryFiles(platform, file, sums, hour)
  const samples = new Samples(platform, sessions, sums, hour, files?.loaded)
  const captures = new Captures(platform, sessions)
  const kept = new KeptProfiles(profilesFolder, (all) => neededProfiles(member.store, all))
  const profiles = new Profiles(platform, captures, kept, maskOf)
  const archive = new Archive(platform, kept)
  const past = new LookingBack(archive, new Merges(platform.clock))
  const unasked = new UnaskedProfiles({ ...platform, sessions, profiles })
  const rises = new Rises({ ...platform, unasked })
  const isHere = (path: string): boolean => sessions.at(path)?.connected === true
  let trees: TreeUsage = new Map()
  const background = new BackgroundProfiles({
    ...platform,
    isHere,
    capture: (instance) =>
      unasked.takeAllHere({ instance, kind: 'cpu', seconds: limits.backgroundProfileSeconds, background: {} }),
  })

  const firstProfiles = every('first profiles', limits.firstProfileCheckMs, async () => {
    // Not awaited, because a capture takes longer than the interval.
    const list = await kept.list()
    const here = [...sessions.all()].filter(({ path }) => isHere(path))
    void background.firstRound(here, list)
  })

  return {
    usageOf: (session) => usageOf(session, platform.clock.monotonic()),
    forProblems: new ProblemCaptures({ ...platform, unasked, archive, kept, samples }),
    compareCanary: canaryComparison(unasked),
    forStacks: {
      goroutines: (instance) => profiles.take({ instance, seconds: 1, kind: 'goroutine', withPprof: true }),
      switchedOff: (path) => switchedOff(platform.member.store, path),
    },
    services: [
      {
        definition: services.telemetry,
        handlers: (calls) => telemetryService({ ...platform, samples, profiles, archive, past }, calls),
      },
    ],
    routes: [new ServiceDiscovery(platform), new PprofRoute(platform, past)],
    sessions: {
      opened(session) {
        hour.opened(session)
        return { serves: Serves.telemetry }
      },
      calls: { 'profile.part': captures.receive },
      frames: {
        telemetry(session, { telemetry }) {
          const at = platform.clock.monotonic()
          const masked = (text: string): string => maskedText(text, maskOf(session.path))
          const readings = telemetry?.totals ?? []
          const selectors = readings[0] && desiredRole(member.store, session.labels).errors
          if (selectors) countRequests(session, { selectors, readings, at, faults: faultsOf(readings, masked) })
          for (const given of telemetry?.list ?? []) {
            const { cpu, lagUs, stallUs, stallAgoMs, gcPauseUs, goroutines, mutexWait } = given
            const bytes = { rssBytes: toSafe(given.rssBytes), heapBytes: toSafe(given.heapBytes) }
            const figures = { cpu, lagUs, stallUs, stallAgoMs, gcPauseUs, goroutines, mutexWait, ...bytes }
            const sample = { ...figures, metrics: { ...readReadings(given), ...errorReadingOf(session) } }
            samples.take(
              session,
              { ...sample, ...trees.get(session.path) },
              notNumbersOf(given),
              faultsOf(given.readings, masked),
            )
            if (session.namespace === DEFAULT_NAMESPACE) rises.note(session, sample)
          }
        },
      },
      detached: (session) => captures.closed(session),
      ended(session) {
        captures.closed(session)
        hour.ended(session)
      },
    },
    controllers: [
      background,
      samples.slow.controller,
      every('samples by agents', limits.agentSampleMs, async () => {
        trees = await sampleByAgents({ store: member.store, hour, isHere, usageAt })
      }),
      lastHourCleanup(platform, hour),
      ...(files ? [files, firstProfiles] : []),
    ],
    async stop() {
      captures.stop()
      await files?.save(true)
    },
  }
}

/** Expires old instances, and records the loss of a removed member's samples. */
function lastHourCleanup({ member }: Platform, hour: LastHour): Controller {
  let before = new Map<number, string>()
  return every('last hour', limits.agentSampleMs, () => {
    const members = new Map(otherMembers(member).map(({ id }) => [id, readMemberName(member.store, id)]))
    for (const [id, name] of before) if (!members.has(id)) hour.lost('removed', { member: name })
    before = members
    hour.expire()
  })
}
