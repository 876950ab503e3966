/** A preflight is a dry run: the keepers ask whether this host can run a program before they place or restart it. */

import { isDeepStrictEqual } from 'node:util'
import { wantedBy } from '../artefacts/wanted.js'
import { reasonOf } from '../errors.js'
import type { Host } from '../host.js'
import { limits } from '../limits.js'
import { sleep } from '../machine.js'
import { allowedFor, allowedUser } from '../permissions/allow-list.js'
import type { Preflight, PreflightResult, WantedArtefact } from '../protocol.js'
import { commandsOf, rangeOf } from './deploy-keys.js'

/** Returns the `cluster/role` of a preflight. Its id begins with `host/cluster/role/`. */
const roleOf = ({ id }: Preflight): string => id.split('/').slice(1, 3).join('/')

export class Preflights {
  /** The newest result of each preflight that is still requested. A change replaces the list. */
  results: readonly PreflightResult[] = []
  readonly #host: Host
  #requested = new Map<string, Preflight>()

  constructor(host: Host) {
    this.#host = host
  }

  get artefacts(): WantedArtefact[] {
    return [...this.#requested.values()].flatMap((preflight) => wantedBy(preflight.program, roleOf(preflight)) ?? [])
  }

  follow(preflights: readonly Preflight[]): void {
    const before = this.#requested
    this.#requested = new Map(preflights.map((preflight) => [preflight.id, before.get(preflight.id) ?? preflight]))
    if (this.results.some(({ id }) => !this.#requested.has(id)))
      this.results = this.results.filter(({ id }) => this.#requested.has(id))
    for (const preflight of preflights) if (!before.has(preflight.id)) void this.#repeat(preflight)
  }

  /** Repeats a preflight, because its result can change: an operator copies the artefact, or a program takes a port. */
  async #repeat(preflight: Preflight): Promise<void> {
    const { machine, report } = this.#host
    // Compared by identity, so this loop ends even if the preflight was withdrawn and then requested again.
    const isRequested = (): boolean => this.#requested.get(preflight.id) === preflight
    const pauseMsMax = preflight.program.artefact?.from.startsWith('https://')
      ? limits.backoffMsMax
      : limits.preflightMsMax
    for (let pauseMs: number = limits.backoffFirstMs; isRequested(); pauseMs = Math.min(pauseMsMax, 2 * pauseMs)) {
      const beganMs = machine.monotonicMs()
      const result = { id: preflight.id, ...(await tryProgram(this.#host, preflight)) }
      if (isRequested() && !this.results.some((one) => isDeepStrictEqual(one, result))) {
        this.results = [...this.results.filter(({ id }) => id !== preflight.id), result]
        void report()
      }
      // The pause grows with the check's duration, so that a large artefact with a wrong checksum cannot hog the disk.
      await sleep(machine, Math.max(pauseMs, Math.min(limits.backoffMsMax, 10 * (machine.monotonicMs() - beganMs))))
    }
  }
}

/** Checks a program without starting it or binding a port. The fetched artefact is kept for the real start. */
async function tryProgram(host: Host, preflight: Preflight): Promise<Omit<PreflightResult, 'id'>> {
  const { artefacts, machine } = host
  const { program } = preflight
  try {
    const allowed = allowedFor(host.allowed, roleOf(preflight), program)
    const user = allowedUser(allowed, program.user)
    const wanted = wantedBy(program, roleOf(preflight))
    const cwd = wanted ? await artefacts.fetch(wanted) : allowed.folders[0]
    const ranges = Object.values(program.ports ?? {}).map(rangeOf)
    const listeners = ranges.length > 0 ? await machine.listeners(0) : []
    const listening = [...new Set(listeners.map(({ port }) => port))].sort((a, b) => a - b)
    const taken = listening
      .filter((port) => ranges.some(([first, last]) => port >= first && port <= last))
      .slice(0, limits.takenPortsMax)
    const path = program.env?.PATH === undefined ? process.env.PATH : String(program.env.PATH)
    for (const file of commandsOf(program).flatMap(([, words]) => words.slice(0, 1))) {
      // A placeholder has no value before the start.
      const reason = !`${file}${path}`.includes('{') && (await machine.whyNotRunnable(file, { cwd, path, user }))
      if (reason) return { taken, commandFault: `cannot start ${file}: ${reason}`.slice(0, limits.reasonChars) }
    }
    return { taken }
  } catch (error) {
    return { taken: [], fault: reasonOf(error).slice(0, limits.reasonChars) }
  }
}
