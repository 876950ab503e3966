import { reasonOf } from '../errors.js'
import type { Host } from '../host.js'
import { limits } from '../limits.js'
import { roleOfName } from '../permissions/bindings.js'
import type { Fetched, Order, WantedArtefact } from '../protocol.js'
import { isSameArtefact, wantedBy } from './wanted.js'

/** Fetches the artefacts that the keepers want on this host before a process needs them. */
export class Prefetches {
  /** The outcome for each artefact that is still wanted. A change replaces the list. */
  results: readonly Fetched[] = []
  readonly #host: Host
  #wanted: readonly WantedArtefact[] = []

  constructor(host: Host) {
    this.#host = host
  }

  /** Takes the keepers' newest list, and fetches each artefact on it. */
  follow(wanted: readonly WantedArtefact[]): void {
    this.#wanted = wanted
    this.results = this.results.filter(({ artefact }) => this.#isWanted(artefact))
    for (const artefact of wanted) void this.#fetch(artefact)
  }

  /** Copies the artefact of a new `version` at once. That restarts nothing, and the source may be gone at the next start. */
  copyVersion({ program, path, want }: Order): void {
    const artefact = wantedBy(program, roleOfName(path))
    // The start tries again, and reports a failure.
    if (artefact?.version !== undefined && want === 'run') this.#host.artefacts.fetch(artefact).catch(() => {})
  }

  #isWanted(artefact: WantedArtefact): boolean {
    return this.#wanted.some((one) => isSameArtefact(one, artefact))
  }

  async #fetch(artefact: WantedArtefact): Promise<void> {
    const outcome = await this.#host.artefacts.fetch(artefact).then(
      () => ({}),
      (error: unknown) => ({ error: reasonOf(error).slice(0, limits.reasonChars) }),
    )
    if (!this.#isWanted(artefact)) return
    this.results = [
      ...this.results.filter((one) => !isSameArtefact(one.artefact, artefact)),
      { artefact, isForUser: true, isForRole: true, ...outcome },
    ]
    await this.#host.report()
  }
}
