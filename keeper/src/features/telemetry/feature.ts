import { type ProcessProfile, type ProcessUsage, Serves, services, toSafe } from '@keeper/proto'
import type { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readMemberName } from '../../model/read.js'
import { type Controller, every } from '../../runtime/controller.js'
import { otherMembers } from '../../runtime/member-call.js'
import type { LocalSessions, Session } from '../../session/stream/session.js'
import type { Masking } from '../../session/wire/free-text.js'
import type { Feature, Platform } from '../feature.js'
import { type AgentSampling, sampleByAgents } from './agent-samples.js'
import { BackgroundProfiles } from './background-profiles.js'
import { Captures } from './captures.js'
import { TelemetryFiles } from './files.js'
import { KeptProfiles } from './kept-profiles.js'
import { LastHour } from './last-hour.js'
import { neededProfiles, ProblemCaptures } from './problem-captures.js'
import { Profiles } from './profiles.js'
import { notNumbersOf, readReadings } from './readings.js'
import { RevisionSums } from './revisions.js'
import { Samples } from './samples.js'
import { telemetryService } from './service.js'
import { ServiceDiscovery } from './service-discovery.js'
import { switchedOff } from './switch.js'
import type { ProblemProfiler } from './types.js'
import { usageOf } from './usage.js'

export interface TelemetryOptions extends Pick<AgentSampling, 'usageAt'> {
  /** The file for this member's resource totals by revision. Samples are saved beside it. Undefined: save nothing. */
  readonly file: string | undefined
  /** The folder for stored profiles. */
  readonly profilesFolder: string
  readonly sessions: LocalSessions
  /** Returns the mask that hides the secrets of a process. */
  readonly maskOf: (path: string) => Masking
}

export interface TelemetryFeature extends Feature, Pick<Samples, 'usage'> {
  /** The newest sample of a process here, as clients get it. */
  usageOf(session: Session): ProcessUsage | undefined
  /** Takes the profiles that problems link to. */
  readonly forProblems: ProblemProfiler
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
  const isHere = (path: string): boolean => sessions.at(path)?.connected === true
  const background = new BackgroundProfiles({
    ...platform,
    isHere,
    capture: (instance) => profiles.takeHere({ instance, seconds: limits.backgroundProfileSeconds, background: {} }),
  })

  const firstProfiles = every('first profiles', limits.firstProfileCheckMs, async () => {
    // Not awaited, because a capture takes longer than the interval.
    const list = await kept.list()
    void background.firstRound(
      [...sessions.all()].filter(({ path }) => isHere(path)),
      list,
    )
  })

  return {
    usage: (target) => samples.usage(target),
    usageOf: (session) => usageOf(session, platform.clock.monotonic()),
    forProblems: new ProblemCaptures({ ...platform, profiles, kept, background, samples }),
    forStacks: {
      goroutines: (instance) => profiles.take({ instance, seconds: 1, kind: 'goroutine', withPprof: true }),
      switchedOff: (path) => switchedOff(platform.member.store, path),
    },
    services: [
      {
        definition: services.telemetry,
        handlers: (calls) => telemetryService({ ...platform, samples, profiles }, calls),
      },
    ],
    routes: [new ServiceDiscovery(platform)],
    sessions: {
      opened(session) {
        hour.opened(session)
        return { serves: Serves.telemetry }
      },
      calls: { 'profile.part': captures.receive },
      frames: {
        telemetry(session, { telemetry }) {
          for (const { cpu, rssBytes, lagUs, stallUs, stallAgoMs, ...given } of telemetry?.list ?? []) {
            const sample = {
              cpu,
              rssBytes: toSafe(rssBytes),
              lagUs,
              stallUs,
              stallAgoMs,
              metrics: readReadings(given),
            }
            samples.take(session, sample, notNumbersOf(given))
          }
        },
      },
      detached: (session) => captures.closed(session),
      ended(session) {
        captures.closed(session)
        hour.ended(session)
        background.pauses.delete(session.path)
      },
    },
    controllers: [
      background,
      samples.slow.controller,
      every('samples by agents', limits.agentSampleMs, () =>
        sampleByAgents({ store: member.store, hour, isHere, usageAt }),
      ),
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
