import type { KeeperError } from '../../base/errors.js'
import type { WavePlan } from '../sites/file.js'
import type { Check } from './check.js'
import type { WavesDecision } from './decision.js'
import type { Reverted } from './revert.js'
import type { Stop, WaveSite, WaveSiteEvent, WaveTerms } from './site.js'

export interface RunPlan extends WavePlan, WaveTerms {
  readonly dryRun: boolean
  readonly onlyRevert: boolean
}

/** A change in progress. Each site has the state of its last poll. */
export interface RunState {
  readonly id: string
  readonly check: Check
  /** In the order of the waves. */
  readonly sites: readonly WaveSite[]
  /** The sites that had the change when this run found it done. They keep it, whatever happens at the others. */
  readonly final: readonly WaveSite[]
}

export type WaveEvent =
  | ({ readonly kind: 'reverted' } & Reverted)
  | { readonly kind: 'checked'; readonly check: Check }
  | { readonly kind: 'began'; readonly run: RunState }
  | { readonly kind: 'at-site'; readonly site: WaveSite; readonly event: WaveSiteEvent }
  | { readonly kind: 'passed'; readonly site: WaveSite }
  /** `left-out`: the run begins again without the earlier changes in `stop.doubted`. */
  | { readonly kind: 'left-out' | 'stopped' | 'take-back-stopped'; readonly stop: Stop }

export type WaveOutcome =
  | { readonly state: 'only-reverted'; readonly check: Check; readonly errors: readonly KeeperError[] }
  /** `refused`: a site has failed the check. `checked`: a dry run. */
  | { readonly state: 'refused' | 'checked' | 'done' | 'interrupted'; readonly run: RunState }
  | {
      readonly state: 'gave-way'
      readonly run: RunState
      readonly decision: Extract<WavesDecision, { to: 'give-way' }>
    }
  | { readonly state: 'stopped'; readonly run: RunState; readonly stop: Stop }
  /** `open` has a reason for each site at which the take-back has not ended. */
  | { readonly state: 'taken-back'; readonly run: RunState; readonly open: readonly Stop['why'][] }
