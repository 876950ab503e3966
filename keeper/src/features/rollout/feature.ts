import { services } from '@keeper/proto'
import { decodeText, encodeText } from '../../base/codec.js'
import { limits } from '../../base/limits.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { readRollouts } from '../../model/rollout/record.js'
import type { RolloutConfigs } from '../config/types.js'
import type { Feature, Platform } from '../feature.js'
import { Controller } from './controller.js'
import { Reports, type ReportsOptions } from './reports.js'
import { liftBrakes, rolloutsService, type ServiceContext } from './service.js'
import type { Deployments } from './types.js'

export interface RolloutOptions extends Pick<ReportsOptions, 'configsOf' | 'errorsOf'> {
  readonly configs: RolloutConfigs
  readonly deployments: Deployments
}

export interface RolloutFeature extends Feature {
  /** For `keeper control resume`. */
  liftBrakes(author: string, reason: string): Promise<void>
}

const PROGRESS = 'rollout.progress'

/** Change sets that reach a role step by step, and go back by themselves when they hurt. */
export function rolloutFeature(
  platform: Pick<Platform, 'member' | 'clock' | 'logger'>,
  options: RolloutOptions,
): RolloutFeature {
  const { member } = platform
  const reports = new Reports({ ...platform, ...options })
  let controller: Controller | undefined
  let stopped: Promise<unknown> = Promise.resolve()
  let stops: (() => void)[] = []
  const lead = (leading: boolean, term: number) => {
    stopped = Promise.all([stopped, controller?.stop()]).then(() => {})
    controller = leading ? new Controller({ ...platform, ...options, reports }, term) : undefined
  }
  const progress: ServiceContext['progress'] = async () =>
    controller?.progress() ??
    member.ask(member.status().leader, PROGRESS, new Uint8Array(), { timeoutMs: limits.ledgerAskMs }).then(
      (answer) => JSON.parse(decodeText(answer)),
      () => ({}),
    )
  return {
    liftBrakes: (author, reason) => liftBrakes({ ...platform, progress }, author, reason),
    sessions: reports,
    services: [
      { definition: services.rollouts, handlers: (calls) => rolloutsService({ ...platform, progress }, calls) },
    ],
    metrics: [
      {
        name: 'keeper_rollouts_under_way',
        help: 'Rollouts that have not ended; the same at every keeper.',
        type: 'gauge',
        read: () => readRollouts(member.store, DEFAULT_NAMESPACE).filter(({ record }) => !record.ended).length,
      },
    ],
    start() {
      stops = [
        member.onLeadership(lead),
        member.onAsk(PROGRESS, () => encodeText(JSON.stringify(controller?.progress() ?? {}))),
      ]
      const { role, term } = member.status()
      lead(role === 'leader', term)
    },
    async stop() {
      for (const stop of stops) stop()
      lead(false, 0)
      await stopped
    },
    close: () => reports.close(),
  }
}
