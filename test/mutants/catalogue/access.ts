import type { Mutant } from '../mutant.js'

/** A principal without the permission changes nothing, and a secret reaches only its audience. */
export const access: readonly Mutant[] = [
  {
    name: 'names-of-a-request-not-checked',
    bug: 'a permission on any name counts for all names',
    patches: [
      {
        file: 'keeper/src/features/access/client.ts',
        find: 'if (request !== undefined) check?.(request as never, this)',
        replace: '',
      },
    ],
    noticed: ['access', 'secrets'],
    skippedSeeds: 15,
    quick: true,
  },
  {
    name: 'revoked-token-keeps-its-streams',
    bug: 'the revocation of a token ends no open stream',
    patches: [
      {
        file: 'keeper/src/features/access/gate.ts',
        find: "kind === 'token' || (kind === 'credential' && !kv)",
        replace: "kind === 'credential' && !kv",
      },
    ],
    noticed: ['liveness'],
  },
  {
    name: 'audience-ignores-the-role',
    bug: 'every process of a cluster is in the audience of all its configs',
    patches: [
      {
        file: 'keeper/src/model/audience.ts',
        find: 'matches(audience.labels, labels)',
        replace: 'audience.labels.cluster === labels.cluster',
      },
    ],
    noticed: ['secrets'],
  },
]
