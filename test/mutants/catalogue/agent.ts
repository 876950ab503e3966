import type { Mutant } from '../mutant.js'

const supervisor = 'agent/src/supervise/supervisor.ts'

/** An agent runs one process of each name, with the program that the keepers want. */
export const agent: readonly Mutant[] = [
  {
    name: 'agent-adopts-nothing',
    bug: 'a new agent takes the processes of the last one for ended, and starts others beside them',
    patches: [
      { file: supervisor, find: '      await this.#watch.untilGone(started)\n', replace: '' },
      { file: supervisor, find: 'if (survivors.has(folder))', replace: 'if (false)' },
    ],
    noticed: ['one process'],
  },
  {
    name: 'agent-ignores-a-new-generation',
    bug: 'an agent lets a process run on when its order has a new generation',
    patches: [
      {
        file: 'agent/src/supervise/stops.ts',
        find: '(order.generation !== generation) return { ...ordered',
        replace: '(false) return { ...ordered',
      },
    ],
    noticed: ['liveness'],
    quick: true,
  },
  {
    name: 'agent-keeps-a-name-that-moved',
    bug: 'an agent that comes back keeps the processes that were replaced while it was away',
    patches: [{ file: 'agent/src/supervise/supervisors.ts', find: 'if (!paths.has(path))', replace: 'if (false)' }],
    noticed: ['liveness'],
  },
]
