import type { Plain } from '@keeper/proto/wire'
import { reasonOf } from '../errors.js'
import type { Host } from '../host.js'
import { maskLog } from '../housekeeping.js'
import { cautiousClock } from '../machine.js'
import type { LogPage, LogQuestion, Question } from '../protocol.js'
import type { Supervisors } from '../supervise/supervisors.js'
import { type LocalExits, type LocalOrder, type LocalProcess, type LocalRequest, pathNamed } from './local.js'

export class Answers {
  readonly #host: Host
  readonly #supervisors: Supervisors
  readonly #nowMs: () => number

  constructor(host: Host, supervisors: Supervisors) {
    this.#host = host
    this.#supervisors = supervisors
    this.#nowMs = cautiousClock(host.machine)
  }

  /** Serves `keeper agent ps`, `logs`, `stop`, `start` and `shutdown`. Rejects as `Supervisors.named` throws. */
  async toCommandLine(request: LocalRequest): Promise<unknown> {
    if (request.kind === 'shutdown') return this.#supervisors.shutDown()
    if (request.kind === 'ps') {
      const usage = await this.#supervisors.usage()
      const reports = this.#supervisors.reports()
      return reports.map(
        ({ ended: _ended, credential: _credential, ...report }): LocalProcess => ({ ...report, ...usage[report.path] }),
      )
    }
    if (request.kind === 'logs') {
      if (request.exits) return this.#readExits(request.path)
      const { text, ...page } = await this.#readLog(request)
      return { ...page, base64: text.toString('base64') } satisfies LogPage
    }
    const supervisor = this.#supervisors.named(request.path)
    maskLog(this.#host, supervisor)
    await supervisor.setStoppedHere(request.kind === 'stop')
    if (request.kind === 'stop') await supervisor.untilGone()
    return { ...supervisor.saved.order, isDismissed: supervisor.isDismissed } satisfies LocalOrder
  }

  /** Never rejects: the answer has the reason of a failure as `error`. */
  async toKeepers({ id, question }: Plain.AgentAsk): Promise<Plain.AgentAnswer> {
    const answer = await this.#answer(question).catch((error: unknown) => ({ error: reasonOf(error) }))
    return { id, ...answer }
  }

  async #answer({ kind, path = '', lines = 0, cursor = '' }: Question): Promise<Omit<Plain.AgentAnswer, 'id'>> {
    if (kind === 'clock') return { wallMs: this.#host.machine.wallMs() }
    if (kind === 'usage') return { usage: await this.#supervisors.usage() }
    if (kind === 'exits') return { exits: this.#host.exits.read(path) }
    if (kind === 'logs') return { logs: await this.#readLog({ kind, path, lines, cursor }) }
    if (kind === 'delete-data') await this.#deleteData(path)
    if (kind === 'start') await this.#supervisors.named(path).setStoppedHere(false)
    await this.#host.report()
    return {}
  }

  #readLog(question: LogQuestion): Promise<Plain.AgentLogPage> {
    const supervisor = this.#supervisors.named(question.path)
    maskLog(this.#host, supervisor)
    return supervisor.log.read(question)
  }

  /** Reads an instance's stored exits, even if it is no longer placed here. */
  #readExits(name: string): LocalExits {
    const { exits } = this.#host
    const path = pathNamed(this.#host.name, name, [...this.#supervisors.paths, ...exits.paths(this.#nowMs())])
    return { path, exits: exits.read(path) }
  }

  async #deleteData(path: string): Promise<void> {
    const { saved, isDismissed } = this.#supervisors.get(path) ?? {}
    if (saved?.started?.launch.data || saved?.init || (saved?.order.program.data && !isDismissed))
      throw new Error(`${path} still uses its data folder on ${this.#host.name}`)
    await this.#host.data.remove(path)
    this.#host.tell(`${path}: its data folder is deleted`)
  }
}
