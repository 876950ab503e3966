import type { Mutant } from '../mutant.js'

/** Faults of release 0.13.0, which the measure of the verdict must show. */
export const verdict: readonly Mutant[] = [
  {
    name: 'crashed-canary-is-skipped',
    bug: 'a canary that crashes under `keeper exec` is skipped, and the next one gets the change',
    patches: [
      { file: 'keeper/src/model/verdict/look.ts', find: "isCrash(final) ? 'crashed' : 'left'", replace: "'idle'" },
      { file: 'keeper/src/model/verdict/memory.ts', find: ': !isCrash(final)) return 0', replace: ': true) return 0' },
    ],
    noticed: ['bad for all', 'bad for some'],
  },
  {
    name: 'old-sickness-blames-the-change',
    bug: 'a process that was sick before takes a good change back',
    patches: [
      {
        file: 'keeper/src/model/verdict/memory.ts',
        find: 'wasSick: this.#wasSick,',
        replace: 'wasSick: false,',
      },
    ],
    noticed: ['good', 'cure'],
  },
  {
    name: 'cure-goes-back-untried',
    bug: 'a crash loop counts against its cure before a process has started with it',
    patches: [
      {
        file: 'keeper/src/model/verdict/outcome.ts',
        find: 'const failure = wasSick ? undefined :',
        replace: "const failure = wasSick ? (facts.health.cause === 'crashing' ? 'as before' : undefined) :",
      },
    ],
    noticed: ['cure', 'good'],
  },
]
