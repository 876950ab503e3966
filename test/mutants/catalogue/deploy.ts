import type { Mutant } from '../mutant.js'

/** The scheduler keeps `away`, brings every name to run, and leaves alone what a restore finds. */
export const deploy: readonly Mutant[] = [
  {
    name: 'away-counts-one-round-only',
    bug: 'the scheduler forgets the names that earlier rounds took away',
    patches: [
      {
        file: 'keeper/src/features/deploy/budget.ts',
        find: 'new Set([...healths].flatMap(([instance, health]) => (isUp(instance, health) ? [] : [instance])))',
        replace: 'new Set<DeployedInstance>()',
      },
    ],
    noticed: ['away'],
  },
  {
    name: 'moved-name-is-never-placed',
    bug: 'a name that has stopped for a move never leaves its host',
    patches: [
      {
        file: 'keeper/src/features/deploy/role-planner.ts',
        find: 'mustIdleJobMove || (placement.leaving && hasEnded(instance)) ||',
        replace: 'mustIdleJobMove ||',
      },
    ],
    noticed: ['liveness'],
  },
  {
    name: 'restart-after-never-comes',
    bug: '`restartAfter` restarts no process that hangs',
    patches: [
      {
        file: 'keeper/src/features/deploy/restarts.ts',
        find: 'if (restartAfterMs === undefined) return undefined',
        replace: 'if (restartAfterMs !== 0) return undefined',
      },
    ],
    noticed: ['liveness'],
  },
  {
    name: 'restore-believes-the-snapshot',
    bug: 'restored keepers ignore what the agents run, and order what the snapshot had',
    patches: [
      { file: 'keeper/src/features/deploy/orders.ts', find: 'await adopt(actor, claimant, follows)', replace: '' },
    ],
    noticed: ['restore'],
  },
  {
    name: 'restore-waits-for-nobody',
    bug: 'a program that the snapshot does not know is replaced before `keeper control resume`',
    patches: [
      { file: 'keeper/src/features/deploy/restore.ts', find: 'if (kept.length > 0) pauseForRestore(tx)', replace: '' },
    ],
    noticed: ['restore', 'away'],
  },
]
