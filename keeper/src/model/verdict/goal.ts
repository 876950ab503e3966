/** What the goal of `--wait` means for a rollout. Pure; the command line and the keepers share it. */

interface Goal {
  readonly share: number
  readonly count: number
  readonly selector: Readonly<Record<string, string>>
}

const MAJORITY = 1 / 2

/**
 * True for a share such as 90 %. It allows for sick processes, and still waits for the verdict on the rollout. Any other
 * goal below all processes asks only for the first ones, and ends when they have the change.
 */
export const isMajority = ({ share, count, selector }: Goal): boolean =>
  count === 0 && share > MAJORITY && Object.keys(selector).length === 0
