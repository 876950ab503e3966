/** The keepers ask whether this host can run a program, before they place a name here or stop its old process. */

import { isDeepStrictEqual } from 'node:util'
import { allowedFor, allowedUser } from './allow-list.js'
import { reasonOf } from './errors.js'
import type { Host } from './host.js'
import { limits } from './limits.js'
import { sleep } from './machine.js'
import { rangeOf } from './port-range.js'
import type { Trial, TrialResult, WantedArtefact } from './protocol.js'
import { wantedBy } from './wanted.js'

/** The id begins with `host/cluster/role/`. */
const roleOf = ({ id }: Trial): string => id.split('/').slice(1, 3).join('/')

export class Trials {
  /** The newest result of each trial that is still asked for. A change makes a new list. */
  results: readonly TrialResult[] = []
  readonly #host: Host
  #asked = new Map<string, Trial>()

  constructor(host: Host) {
    this.#host = host
  }

  get artefacts(): WantedArtefact[] {
    return [...this.#asked.values()].flatMap((trial) => wantedBy(trial.program, roleOf(trial)) ?? [])
  }

  follow(trials: readonly Trial[]): void {
    const before = this.#asked
    this.#asked = new Map(trials.map((trial) => [trial.id, before.get(trial.id) ?? trial]))
    if (this.results.some(({ id }) => !this.#asked.has(id)))
      this.results = this.results.filter(({ id }) => this.#asked.has(id))
    for (const trial of trials) if (!before.has(trial.id)) void this.#repeat(trial)
  }

  /** A result may change at any time: an operator copies the artefact, or another program takes a port. */
  async #repeat(trial: Trial): Promise<void> {
    const { machine, report } = this.#host
    const isAsked = (): boolean => this.#asked.get(trial.id) === trial
    const pauseMsMax = trial.program.artefact?.from.startsWith('https://') ? limits.backoffMsMax : limits.trialMsMax
    for (let pauseMs: number = limits.backoffFirstMs; isAsked(); pauseMs = Math.min(pauseMsMax, 2 * pauseMs)) {
      const beganMs = machine.monotonicMs()
      const result = { id: trial.id, ...(await tryProgram(this.#host, trial)) }
      if (isAsked() && !this.results.some((one) => isDeepStrictEqual(one, result))) {
        this.results = [...this.results.filter(({ id }) => id !== trial.id), result]
        void report()
      }
      // A large artefact with a wrong sum must not keep the disk busy.
      await sleep(machine, Math.max(pauseMs, Math.min(limits.backoffMsMax, 10 * (machine.monotonicMs() - beganMs))))
    }
  }
}

/** Starts nothing and binds no port. The artefact stays, so that the start does not wait for it. */
async function tryProgram(host: Host, trial: Trial): Promise<Omit<TrialResult, 'id'>> {
  const { artefacts, machine } = host
  const { program } = trial
  try {
    const allowed = allowedFor(host.allowed, roleOf(trial), program)
    const user = allowedUser(allowed, program.user)
    const wanted = wantedBy(program, roleOf(trial))
    const cwd = wanted ? await artefacts.fetch(wanted) : allowed.folders[0]
    const ranges = Object.values(program.ports ?? {}).map(rangeOf)
    const listening = ranges.length > 0 ? await machine.listeningPorts() : []
    const taken = listening
      .filter((port) => ranges.some(([first, last]) => port >= first && port <= last))
      .slice(0, limits.takenPortsMax)
    const path = program.env?.PATH === undefined ? process.env.PATH : String(program.env.PATH)
    for (const file of [program.command[0], program.check?.[0]].flatMap((word) => word?.toString() ?? [])) {
      // A placeholder has no value before the start.
      const reason = !`${file}${path}`.includes('{') && (await machine.whyNotRunnable(file, { cwd, path, user }))
      if (reason) return { taken, commandFault: `cannot start ${file}: ${reason}`.slice(0, limits.reasonChars) }
    }
    return { taken }
  } catch (error) {
    return { taken: [], fault: reasonOf(error).slice(0, limits.reasonChars) }
  }
}
