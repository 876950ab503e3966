import { type ProcessProfile, Serves, services, toSafe } from '@keeper/proto'
import type { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { every } from '../../runtime/controller.js'
import type { Session } from '../../session/stream/session.js'
import type { LedgerEntry } from '../../session/types.js'
import type { Feature, Platform } from '../feature.js'
import { BackgroundProfiles } from './background-profiles.js'
import { Captures } from './captures.js'
import { KeptProfiles } from './kept-profiles.js'
import { Profiles } from './profiles.js'
import { readReadings } from './readings.js'
import { RevisionSums } from './revisions.js'
import { Samples } from './samples.js'
import { telemetryService } from './service.js'
import { ServiceDiscovery } from './service-discovery.js'
import { switchedOff } from './switch.js'

export interface TelemetryOptions {
  /** Where this member keeps its part of the sums by revision; undefined: in memory only. */
  readonly file: string | undefined
  /** Where it keeps profiles. */
  readonly profilesFolder: string
  /** Which configs a process runs with. */
  readonly configsOf: (session: Session) => readonly LedgerEntry[]
}

export interface TelemetryFeature extends Feature, Pick<Samples, 'usage' | 'slowHere'> {
  readonly forStacks: {
    goroutines(instance: string): Promise<ProcessProfile>
    switchedOff(path: string): KeeperError | undefined
  }
}

/** What processes use, and what each config revision did to them. Samples and profiles never enter the log. */
export function telemetryFeature(
  platform: Platform,
  { file, profilesFolder, configsOf }: TelemetryOptions,
): TelemetryFeature {
  const { logger } = platform
  const sums = new RevisionSums()
  const samples = new Samples(platform, sums)
  const captures = new Captures(platform)
  const profiles = new Profiles(platform, captures, new KeptProfiles(profilesFolder))
  const background = new BackgroundProfiles({
    ...platform,
    isHere: (path) => captures.isHere(path),
    capture: (instance) => profiles.takeHere({ instance, seconds: limits.backgroundProfileSeconds }),
  })
  // A new member has no file, and a damaged file loses only statistics.
  let fileWork = file === undefined ? Promise.resolve() : sums.load(file).catch(() => {})

  function save(): Promise<void> {
    if (file === undefined) return fileWork
    fileWork = fileWork
      .then(() => sums.save(file))
      .catch((err) => logger.warn({ err }, 'sums by revision are not saved'))
    return fileWork
  }

  return {
    usage: (target) => samples.usage(target),
    slowHere: () => samples.slowHere(),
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
        captures.opened(session)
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
            samples.take(session, sample, configsOf(session))
          }
        },
      },
      detached: (session) => captures.closed(session),
      ended(session) {
        captures.closed(session)
        samples.ended(session)
      },
    },
    controllers: [background, samples.slow.controller, every('revision sums', limits.revisionSumsSaveMs, save)],
    async stop() {
      captures.stop()
      await save()
    },
  }
}
