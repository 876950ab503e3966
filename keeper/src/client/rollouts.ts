import type { ChangeVerdict__Output, RolloutView__Output } from '@keeper/proto'

export const isInProgress = ({ state }: RolloutView__Output): boolean => state === 'running' || state === 'paused'

/** A verdict of a newer keeper is neither good nor bad for this client. */
export const isHalted = (verdict: Pick<ChangeVerdict__Output, 'state'> | null): boolean =>
  !!verdict && !['pending', 'good', 'bad'].includes(verdict.state)
