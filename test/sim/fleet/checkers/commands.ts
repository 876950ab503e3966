import type { Fleet } from '../fleet.js'
import type { Service } from '../service.js'

/** A living process runs a command again only after it has failed. An answer `done` tells of a run that ended well. */
export class CommandChecker {
  readonly #fleet: Fleet
  /** `process command` of the runs that have not failed. */
  readonly #begun = new Set<string>()
  /** `instance command` */
  readonly #done = new Set<string>()

  constructor(fleet: Fleet) {
    this.#fleet = fleet
  }

  get count(): number {
    return this.#done.size
  }

  /** Wraps the handler of a process. `about` is the same for all attempts of one command id. */
  async run(service: Service, about: string, handler: () => Promise<void>): Promise<void> {
    const run = `${service} ${about}`
    service.note(`runs the command ${about}`)
    if (this.#begun.has(run)) this.#fleet.fail('command once', `${service} runs the command ${about} again`)
    this.#begun.add(run)
    await handler().catch((error: unknown) => {
      this.#begun.delete(run)
      throw error
    })
    this.#done.add(`${service.name} ${about}`)
  }

  answered(about: string, answers: readonly { readonly instance: string; readonly state: string }[]): void {
    for (const { instance, state } of answers)
      if (state === 'done' && !this.#done.has(`${instance.split('/').at(-1)} ${about}`))
        this.#fleet.fail('command answer', `${instance} is said to have done ${about}, but has not`)
  }
}
