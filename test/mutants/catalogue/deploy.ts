import type { Mutant } from '../mutant.js'

/** The scheduler keeps `away`, and brings every name to run. */
export const deploy: readonly Mutant[] = [
  {
    name: 'away-counts-one-round-only',
    bug: 'the scheduler forgets the names that earlier rounds took away',
    patches: [
      {
        file: 'keeper/src/features/deploy/plan.ts',
        find: 'new Set(names.filter((name) => !isUp(name, this.#fleet.hosts)))',
        replace: 'new Set<Name>()',
      },
    ],
    noticed: ['away'],
  },
  {
    name: 'moved-name-is-never-placed',
    bug: 'a name that has stopped for a move never leaves its host',
    patches: [
      {
        file: 'keeper/src/features/deploy/plan.ts',
        find: 'isIdleJobAstray || (placement.leaving && hasEnded(name)) ||',
        replace: 'isIdleJobAstray ||',
      },
    ],
    noticed: ['liveness'],
  },
]
