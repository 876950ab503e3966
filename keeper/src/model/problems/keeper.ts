/** The problems that a keeper detects in its own status. They need no leader. */

import { errorKinds, isErrorCode } from '../../base/errors.js'
import { groupBy } from '../../base/lists.js'
import type { Problem } from '../records/problem.js'
import { problemOf } from './list.js'

/** A subset of `StatusResponse`. */
export interface KeeperState {
  readonly memberName: string
  readonly noLeaderSinceMs: number | string
  readonly waitsFor: readonly string[]
  readonly alarms: readonly string[]
  readonly condition: string
  readonly startedUnixMs: number | string
  readonly disagreements: readonly { readonly code: string; readonly message: string }[]
  /** The warnings about its own certificates that end, and all others. */
  readonly certificates: readonly string[]
  readonly warnings: readonly string[]
  /** The evidence that the keepers have lost changes. */
  readonly wentBack?: string | undefined
  readonly sources: readonly { readonly source: string; readonly lastError: string; readonly lastErrorCode: string }[]
}

export function problemsOfKeeper(state: KeeperState): Problem[] {
  const { memberName, alarms, condition, certificates, warnings } = state
  const sinceMs = Number(state.noLeaderSinceMs)
  const warned = (kind: Problem['kind'], lines: readonly string[]): Problem | false =>
    lines.length > 0 && problemOf(kind, memberName, { reason: lines.join('; ') })
  return [
    sinceMs > 0 && problemOf('no-leader', state.waitsFor.join(', '), { sinceMs, reason: memberName }),
    alarms.includes('quota') && problemOf('quota', ''),
    // `disk-low` is about this keeper. `cluster-disk-low` is about other keepers, and gets an empty subject.
    alarms.some((alarm) => alarm.endsWith('disk-low')) &&
      problemOf('disk-low', alarms.includes('disk-low') ? memberName : ''),
    condition !== 'clean' &&
      problemOf('recovering', memberName, { reason: condition, sinceMs: Number(state.startedUnixMs) }),
    ...Array.from(
      groupBy(state.disagreements, ({ code }) => code),
      ([code, some]) => {
        const fix = isErrorCode(code) ? errorKinds[code].fix : ''
        return problemOf('disagreement', code, {
          reason: `${some.map(({ message }) => message).join('; ')} (${code}). ${fix}`,
        })
      },
    ),
    state.wentBack !== undefined && problemOf('went-back', '', { reason: state.wentBack }),
    warned('certificate', certificates),
    warned('warning', warnings),
    // A parked change set only waits for approval, so it is not reported as a refused source.
    ...state.sources
      .filter(({ lastError, lastErrorCode }) => lastError && lastErrorCode !== 'E_PARKED')
      .map(({ source, lastError }) => problemOf('source-refused', source, { reason: lastError })),
  ].filter((problem) => problem !== false)
}
