import { services } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { readRollouts } from '../../model/rollout/record.js'
import { Leading } from '../../runtime/controller.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { Feature, Platform } from '../feature.js'
import { type RolloutControllerOptions, RolloutSteps, waitingChanges } from './controller.js'
import { liftBrakes, rolloutsService, type ServiceContext } from './service.js'

export interface RolloutOptions extends Omit<RolloutControllerOptions, keyof Platform> {
  readonly watchProgress: ServiceContext['watchProgress']
}

export interface RolloutFeature extends Feature {
  /** Continues the rollouts that halted because too many processes are silent (`keeper control lift-brakes`). */
  liftBrakes(author: string, reason: string): Promise<void>
  /** Returns the progress of running rollouts, keyed by `ROLLOUT_ID ROLE`. It is empty on a follower. */
  progress(): ReturnType<RolloutSteps['progress']>
}

/** Rolls change sets out to a role step by step, and reverts them automatically when processes fail. */
export function rolloutFeature(platform: Platform, options: RolloutOptions): RolloutFeature {
  const { member } = platform
  const parts = { ...platform, ...options }
  const steps = new Leading('rollouts', ['rollout', 'paused'], (scope) => new RolloutSteps(parts, scope))
  const progressCall = new MemberCall(member, 'rollout.progress', () => steps.current?.progress() ?? {})
  const progress: ServiceContext['progress'] = () =>
    progressCall.leader(undefined, limits.ledgerAskMs).catch(() => ({}))
  return {
    liftBrakes: (author, reason) => liftBrakes({ ...parts, progress }, author, reason),
    progress: () => steps.current?.progress() ?? {},
    services: [{ definition: services.rollouts, handlers: (calls) => rolloutsService({ ...parts, progress }, calls) }],
    metrics: [
      {
        name: 'keeper_rollouts_under_way',
        help: 'Rollouts that have not ended; the same at every keeper.',
        type: 'gauge',
        read: () => readRollouts(member.store, DEFAULT_NAMESPACE).filter(({ record }) => !record.ended).length,
      },
    ],
    controllers: [steps, waitingChanges(parts)],
  }
}
