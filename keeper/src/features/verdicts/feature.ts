import { limits } from '../../base/limits.js'
import { type LeaderProgress, noProgress } from '../../model/verdict/read.js'
import { Leading } from '../../runtime/controller.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { Feature, Platform } from '../feature.js'
import { tracedKinds, VerdictWatches, type WatchesOptions } from './controller.js'

export interface VerdictsOptions extends Omit<WatchesOptions, keyof Platform> {
  /** The progress of the rollouts at this member. */
  readonly steps: () => LeaderProgress['steps']
}

export interface VerdictsFeature extends Feature {
  /** The leader's last results for these watches and for all rollouts. Never rejects. */
  progressAtLeader(revisions: readonly number[]): Promise<LeaderProgress>
}

/** Watches restarts, drains and each change without steps, stores their verdicts, and takes a bad change back. */
export function verdictsFeature(platform: Platform, options: VerdictsOptions): VerdictsFeature {
  const watches = new Leading(
    'verdicts',
    ['verdict', ...tracedKinds],
    (scope) => new VerdictWatches({ ...platform, ...options }, scope),
  )
  const call = new MemberCall(
    platform.member,
    'verdict.progress',
    (revisions: readonly number[]): LeaderProgress => ({
      watches: watches.current?.progress(revisions) ?? {},
      steps: options.steps(),
    }),
  )
  return {
    progressAtLeader: (revisions) => call.leader(revisions, limits.ledgerAskMs).catch(() => noProgress),
    controllers: [watches],
  }
}
