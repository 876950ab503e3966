import type { Mutant } from '../mutant.js'

/** The list of problems is empty exactly when all is well. */
export const problems: readonly Mutant[] = [
  {
    name: 'hung-process-is-healthy',
    bug: 'a process whose session ran out counts as healthy while its pid lives',
    patches: [
      {
        file: 'keeper/src/model/health.ts',
        find: "return unhealthy('hung', ",
        replace: "return unchecked ?? unhealthy('hung', ",
      },
    ],
    noticed: ['problems', 'rollout', 'liveness'],
  },
  {
    name: 'silent-host-is-no-problem',
    bug: 'the list leaves out hosts that are silent',
    patches: [
      { file: 'keeper/src/features/problems/cluster-symptoms.ts', find: '...this.#ofHosts(isUsed),', replace: '' },
    ],
    noticed: ['problems'],
  },
  {
    name: 'cured-problem-stays',
    bug: 'a problem stays open after its cure',
    patches: [
      {
        file: 'keeper/src/features/problems/controller.ts',
        find: 'now.at - gone.at >= debounceMs ?',
        replace: 'false ?',
      },
    ],
    noticed: ['problems'],
  },
]
