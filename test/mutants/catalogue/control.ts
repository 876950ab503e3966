import type { Mutant } from '../mutant.js'

/** One holder at a time, failover on a low disk, events for the right process, and an end for every record. */
export const control: readonly Mutant[] = [
  {
    name: 'namesake-proves-the-end',
    bug: 'a holder whose name another process took counts as ended at once',
    patches: [
      {
        file: 'keeper/src/features/control/holders.ts',
        find: "kv ? member.leaseRemainingMs('system', prevKv.lease) : 0",
        replace: '0',
      },
    ],
    noticed: ['one holder'],
  },
  {
    name: 'epoch-by-the-wall-clock-alone',
    bug: 'the epoch of a lock is the wall clock of the keeper that gives it',
    patches: [
      {
        file: 'keeper/src/features/control/locks.ts',
        find: 'nextEpoch(tx.store, tx, tx.wallMs, [before?.epoch ?? 0])',
        replace: 'tx.wallMs',
      },
    ],
    noticed: ['epochs'],
  },
  {
    name: 'low-disk-stops-failover',
    bug: 'slot records are refused on a low disk',
    patches: [
      {
        file: 'keeper/src/model/kinds.ts',
        find: "slot: {\n    whenFull: 'allow'",
        replace: "slot: {\n    whenFull: 'refuse'",
      },
    ],
    noticed: ['low disk'],
  },
  {
    name: 'events-go-to-the-oldest-process',
    bug: 'the oldest process gets every event, also those that it has no handler for',
    patches: [
      {
        file: 'keeper/src/features/control/handlers/assignments.ts',
        find: '!one.isStopped && mayHandle(one)',
        replace: '!one.isStopped',
      },
    ],
    noticed: ['liveness'],
  },
  {
    name: 'stopped-process-gets-events',
    bug: 'a process under `keeper stop` still gets events',
    patches: [
      {
        file: 'keeper/src/features/control/handlers/assignments.ts',
        find: '!one.isStopped && mayHandle(one)',
        replace: 'mayHandle(one)',
      },
    ],
    noticed: ['events'],
  },
  {
    name: 'released-locks-stay',
    bug: 'the record of a released lock is never deleted',
    patches: [
      {
        file: 'keeper/src/model/kinds.ts',
        find: "lock.session === ''",
        replace: 'false',
      },
    ],
    noticed: ['steady size'],
    world: 'sweeps',
  },
]
