import type { Mutant } from '../mutant.js'

/** A rollout keeps its steps, pairs program and config, and takes a bad version back. */
export const rollout: readonly Mutant[] = [
  {
    name: 'step-not-watched',
    bug: 'a step ends as soon as its processes have the change',
    patches: [
      { file: 'keeper/src/model/verdict/verdict.ts', find: 'goodMsOf(evidence) - watchMs', replace: 'Infinity' },
    ],
    noticed: ['rollout'],
  },
  {
    name: 'config-before-its-step',
    bug: 'every process gets a change when the first step begins',
    patches: [
      {
        file: 'keeper/src/model/rollout/record.ts',
        find: '|| found.reached.has(instance)',
        replace: '|| found.reached.size > 0',
      },
    ],
    noticed: ['rollout'],
  },
  {
    name: 'old-program-gets-the-new-config',
    bug: 'a process gets the new config with its step, before it has restarted',
    patches: [
      {
        file: 'keeper/src/model/rollout/record.ts',
        find: 'this.isNewProgram(role, deployed) && this.hasReached(',
        replace: 'this.hasReached(',
      },
    ],
    noticed: ['rollout'],
  },
  {
    name: 'refusal-does-not-stop-a-rollout',
    bug: 'a rollout waits for a process that has refused the change, and never goes back',
    patches: [
      {
        file: 'keeper/src/model/verdict/verdict.ts',
        find: "if (bad) return { is: 'bad', ...bad }",
        replace: '',
      },
    ],
    noticed: ['liveness'],
  },
  {
    name: 'step-ends-without-a-heartbeat',
    bug: 'a step ends on evidence from before its watch, so a version that hangs goes on',
    patches: [
      {
        file: 'keeper/src/model/verdict/verdict.ts',
        find: 'if (late.length > 0)',
        replace: 'if (late.length < 0)',
      },
    ],
    noticed: ['rollout', 'done'],
  },
]
