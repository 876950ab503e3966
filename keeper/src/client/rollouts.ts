import type { ChangeVerdict__Output, RolloutView__Output } from '@keeper/proto'

export const isInProgress = ({ state }: RolloutView__Output): boolean => state === 'running' || state === 'paused'

/** An unknown state, which a newer keeper may send, counts as halted. */
export const isHalted = (verdict: Pick<ChangeVerdict__Output, 'state'> | null): boolean =>
  !!verdict && !['pending', 'good', 'bad'].includes(verdict.state)
