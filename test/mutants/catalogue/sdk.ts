import type { Mutant } from '../mutant.js'

const lifecycle = 'sdk/src/control/lifecycle.ts'

/** A process stops before its successor starts, and runs a command once. */
export const sdk: readonly Mutant[] = [
  {
    name: 'hold-outlives-its-lease',
    bug: 'a holder that reaches no keeper keeps its slot and its lock',
    patches: [
      {
        file: 'sdk/src/core/session.ts',
        find: 'return this.#confirmedAtMs + aliveMs(this.#ttlMs)',
        replace: 'return this.#confirmedAtMs + 3 * aliveMs(this.#ttlMs)',
      },
    ],
    noticed: ['one holder'],
  },
  {
    name: 'late-start-never-stopped',
    bug: 'a start that resolves after its time limit gets no stop',
    patches: [
      {
        file: lifecycle,
        find: "if (outcome.kind === 'late') await this.#stopLateStart(working, outcome)",
        replace: '',
      },
    ],
    noticed: ['lifecycle', 'liveness'],
  },
  {
    name: 'slot-given-back-before-stop',
    bug: 'a holder gives its slot back while its stop still runs',
    patches: [
      {
        file: lifecycle,
        find: 'const unbind = activationOf(this.#state)?.exclusive?.bind(controller)',
        replace:
          "const unbind = () => {}\n    this.slot?.lose('it was given back')\n    this.#becomeStandby(callbacks)",
      },
    ],
    noticed: ['one holder'],
  },
  {
    name: 'done-command-runs-again',
    bug: 'a new attempt of a command runs it again, though the first one was done',
    patches: [{ file: 'sdk/src/control/commands.ts', find: 'known.ack && !known.isDone', replace: 'known.ack' }],
    noticed: ['command once'],
  },
]
