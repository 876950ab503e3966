import { systemClock } from '../../keeper/src/base/clock.js'
import { encodeText } from '../../keeper/src/base/codec.js'
import { compileTree } from '../../keeper/src/compiler/config/compiler.js'
import type { CompileOutput } from '../../keeper/src/compiler/types.js'
import { Publisher } from '../../keeper/src/features/config/publish/publisher.js'
import type { PublishResult } from '../../keeper/src/features/config/types.js'
import type { ClientRequest } from '../../keeper/src/model/records/request.js'
import type { Member } from '../../keeper/src/node/types.js'
import { anyOf, askOnce, type ClientParts } from './asking.js'
import type { CommandCall } from './checkers/commands.js'
import type { SimProcess } from './process.js'

export interface CommandParts extends ClientParts {
  /** Of the answers, this share is lost: the keeper dies when it has them. */
  readonly deathShare: number
}

/**
 * An operator who gives `keeper apply`, `undo`, `rollback` and `release` for a config that nobody else changes. A request
 * whose keeper dies goes to another one under the same id, until it is answered.
 */
export class CommandClient {
  readonly config: string
  readonly calls: CommandCall[] = []
  doing = 'nothing yet'
  readonly #parts: CommandParts
  readonly #publishers = new WeakMap<Member, Publisher>()
  #requests = 0
  /** Values by the change sets that made them live, oldest first. */
  #live: { readonly n: number; readonly revision: number; readonly changeSet: string }[] = []

  constructor(parts: CommandParts) {
    this.#parts = parts
    this.config = `cli${parts.number}/room`
  }

  async run(): Promise<void> {
    const { time, random, over } = this.#parts
    while (!over()) {
      await this.#apply()
      await this.#apply()
      if (random.unit() < 0.5) await this.#undo()
      else await this.#rollback()
      await this.#release()
      await time.sleep(random.below(300))
    }
    this.doing = 'nothing any more'
  }

  async #apply(): Promise<void> {
    const n = this.#requests + 1
    const output = compiled(this.config, n)
    const by = { author: this.config, reason: '', action: 'apply' }
    await this.#publishes(n, (publisher, request) => publisher.publish({ source: this.config, output, ...by, request }))
  }

  async #undo(): Promise<void> {
    const [before, last] = this.#live.slice(-2)
    if (!before || !last) return
    const { changeSet } = last
    const by = { author: this.config, reason: '' }
    await this.#publishes(before.n, (publisher, request) => publisher.undo({ changeSet, ...by, request }))
  }

  async #rollback(): Promise<void> {
    const before = this.#live.at(-2)
    if (!before) return
    const to = { name: this.config, toRevision: before.revision }
    const by = { author: this.config, reason: '' }
    await this.#publishes(before.n, (publisher, request) => publisher.rollback({ ...to, ...by, request }))
  }

  async #release(): Promise<void> {
    const isReleased = await this.#ask('release', (publisher, request) =>
      publisher.release({ name: this.config, author: this.config, request }),
    )
    this.calls.push({ kind: 'release', isReleased })
  }

  async #publishes(
    n: number,
    ask: (publisher: Publisher, request: ClientRequest) => Promise<PublishResult>,
  ): Promise<void> {
    const { changed, revision, changeSet, deltas } = await this.#ask(`publish n${n}`, ask)
    this.calls.push({ kind: 'publish', n, changed, revision, names: deltas.map(({ name }) => name) })
    this.#live.push({ n, revision, changeSet })
  }

  async #ask<Answer>(
    what: string,
    ask: (publisher: Publisher, request: ClientRequest) => Promise<Answer>,
  ): Promise<Answer> {
    const { time, random, trace, deathShare, over } = this.#parts
    const request = { id: `${this.config}-${++this.#requests}`, method: what.split(' ')[0] as string }
    this.doing = `${what} ${request.id}`
    for (;;) {
      const process = anyOf(this.#parts)
      const answer = await askOnce(this.#parts, process, async (member) => {
        const answered = await ask(this.#publisherOf(process, member), request)
        if (over() || random.unit() >= deathShare) return answered
        trace.note(`${this.config} loses the answer to ${this.doing}`)
        process.crash('kill')
        return answered
      })
      if (answer !== 'none') return answer.value
      await time.sleep(20 + random.below(200))
    }
  }

  /** As the keeper of this member has it. */
  #publisherOf({ clock, owner }: SimProcess, member: Member): Publisher {
    const known = this.#publishers.get(member)
    if (known) return known
    const { random } = this.#parts
    const publisher = new Publisher({ member, random, clock: owner ? clock.for(owner) : systemClock })
    this.#publishers.set(member, publisher)
    return publisher
  }
}

const compiled = (name: string, n: number): CompileOutput =>
  compileTree({ files: [{ path: `${name}.json`, bytes: encodeText(JSON.stringify({ n })) }], problems: [] })
