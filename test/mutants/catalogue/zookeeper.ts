import type { Mutant } from '../mutant.js'

/** Ephemeral nodes end with their session, sequence numbers grow, and watches fire. */
export const zookeeper: readonly Mutant[] = [
  {
    name: 'ephemerals-outlive-their-session',
    bug: 'the end of a session deletes only the first of its ephemeral nodes',
    patches: [
      {
        file: 'keeper/src/store/tree/actions.ts',
        find: 'of tree.ephemerals(session)) deleteLeaf',
        replace: 'of tree.ephemerals(session).slice(0, 1)) deleteLeaf',
      },
    ],
    noticed: ['zookeeper'],
  },
  {
    name: 'sequence-counts-living-children',
    bug: 'a sequential node is numbered by the children that exist, so a number comes again after a delete',
    patches: [
      {
        file: 'keeper/src/store/tree/operations.ts',
        find: 'sequenceOf(parent.creates)',
        replace: 'sequenceOf(parent.children)',
      },
    ],
    noticed: ['zookeeper'],
    quick: true,
  },
  {
    name: 'zookeeper-lease-shorter-than-its-session',
    bug: 'the lease of a session has no slack for the requests that are answered without a renewal',
    patches: [
      {
        file: 'keeper/src/features/zookeeper/liveness.ts',
        find: 'Math.ceil((timeoutMs + SLACK_MS) / 1000)',
        replace: 'Math.ceil((timeoutMs - SLACK_MS) / 1000)',
      },
    ],
    noticed: ['leases'],
  },
  {
    name: 'child-watch-does-not-fire',
    bug: 'a change of the children fires only persistent watches',
    patches: [
      {
        file: 'keeper/src/features/zookeeper/watches.ts',
        find: '[EventType.childrenChanged]: Watch.children | Watch.persistent',
        replace: '[EventType.childrenChanged]: Watch.persistent',
      },
    ],
    noticed: ['liveness'],
  },
]
