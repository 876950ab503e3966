import type { Mutant } from '../mutant.js'

const dialer = 'sdk/src/core/dialer.ts'
const queue = 'keeper/src/session/hub/admission-queue.ts'
const admission = 'keeper/src/session/hub/admission.ts'

/** The seeds before the first one of a scenario. The seeds take the scenarios of test/sim/crowd/scenarios.ts in turn. */
const before = { hung: 1, 'released-sdk': 2, 'all-restart': 3 } as const

/** Overload slows the keepers, and never collapses them. */
export const crowd: readonly Mutant[] = [
  {
    name: 'connection-given-up-in-the-backlog',
    bug: 'a process gives up a connection that waits in the kernel, and queues again',
    patches: [{ file: dialer, find: "dial.stage = 'connected'", replace: '' }],
    noticed: ['hellos each', 'failed joins', 'missing'],
    quick: true,
  },
  {
    name: 'queue-says-nothing',
    bug: 'a keeper sends no `queued` frame, so a process gives its hello up and queues again',
    patches: [{ file: admission, find: 'stream.queued(ahead)', replace: 'void ahead' }],
    noticed: ['hellos each', 'failed joins', 'missing'],
    quick: true,
  },
  {
    name: 'hellos-admitted-at-once',
    bug: 'a keeper admits each hello when it comes, so an operator waits in the kernel until the crowd has joined',
    patches: [{ file: queue, find: 'if (this.#takeBypassToken(since))', replace: 'if (true)' }],
    noticed: ['operator ms', 'elections'],
  },
  {
    name: 'nobody-dialled-beside-a-hung-keeper',
    bug: 'a process waits in the kernel of a keeper that hangs, and dials no other',
    patches: [{ file: dialer, find: 'this.#parallel.push(this.#dial(this.#freeEndpoint()))', replace: '' }],
    noticed: ['missing'],
    skippedSeeds: before.hung,
    quick: true,
  },
  {
    name: 'abandoned-hellos-get-sessions',
    bug: 'a keeper opens sessions for hellos that were given up, and has no time left for the others',
    patches: [
      { file: admission, find: 'hasGivenUp: () => stream.ended', replace: 'hasGivenUp: () => false' },
      { file: admission, find: 'isWaiting: () => !stream.ended', replace: 'isWaiting: () => true' },
      { file: admission, find: '{ maxWaitMs: limits.helloQueueMs }', replace: '{}' },
    ],
    noticed: ['missing'],
    skippedSeeds: before['released-sdk'],
    quick: true,
  },
  {
    name: 'sessions-expire-in-the-queue',
    bug: 'the leader expires sessions whose processes wait to be admitted again',
    patches: [
      {
        file: 'keeper/src/session/liveness/reconnect-storm.ts',
        find: 'member.postponeSessionExpiry(pauseMs)',
        replace: 'void member',
      },
    ],
    noticed: ['lost sessions', 'missing'],
    skippedSeeds: before['all-restart'],
  },
]
