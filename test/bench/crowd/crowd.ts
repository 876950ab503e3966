import { added, type Launch, LoadProcesses, shares } from '../load/processes.js'
import { pause } from '../report.js'
import { sum } from '../subjects/cluster.js'
import type { Answer, CrowdSpec, Order, Report } from './messages.js'

/** Generators note the times themselves, so this does not limit the precision. */
const pollMs = 250

/** The generators of one round. */
export class Crowd {
  readonly #processes: LoadProcesses<Order, Answer>

  private constructor(processes: LoadProcesses<Order, Answer>) {
    this.#processes = processes
  }

  /** Resolves when all generators are loaded and wait for `go`. */
  static async start(
    { argv, env = {} }: Launch,
    spec: Omit<CrowdSpec, 'first' | 'count'>,
    size: { readonly sessions: number; readonly processes: number; readonly deadlineMs: number },
  ): Promise<Crowd> {
    const launches = shares(size.sessions, size.processes).map((share) => ({
      argv: [...argv, JSON.stringify({ ...spec, ...share } satisfies CrowdSpec)],
      env,
    }))
    const processes = new LoadProcesses<Order, Answer>(launches, 90_000 + size.deadlineMs)
    await processes.started('ready')
    return new Crowd(processes)
  }

  /** Gives all generators the order, and adds up their reports. */
  async order(what: Order['do']): Promise<Report> {
    const parts = (await this.#processes.ask({ do: what }, 'report')).map(({ report }) => report)
    const total = (name: 'hellos' | 'connections' | 'lost' | 'updated' | 'sentTwice') =>
      sum(parts.map((part) => part[name] ?? Number.NaN))
    return {
      joinedAt: parts.flatMap(({ joinedAt }) => joinedAt),
      backAt: parts.flatMap(({ backAt }) => backAt),
      failures: added(parts.map(({ failures }) => failures)),
      at: added(parts.map(({ at }) => at)),
      hellos: total('hellos'),
      connections: total('connections'),
      lost: total('lost'),
      updated: total('updated'),
      sentTwice: total('sentTwice'),
      lastWelcomeAt: Math.max(...parts.map(({ lastWelcomeAt }) => lastWelcomeAt)),
      lastValueAt: Math.max(...parts.map(({ lastValueAt }) => lastValueAt)),
    }
  }

  /** The first report that `isDone` accepts, or the first one after `deadline` in Unix milliseconds. */
  async reportWhen(isDone: (report: Report) => boolean, deadline: number): Promise<Report> {
    for (;;) {
      const report = await this.order('report')
      if (isDone(report) || Date.now() > deadline) return report
      await pause(pollMs)
    }
  }

  cpuSeconds(): Promise<number> {
    return this.#processes.cpuSeconds()
  }

  end(): Promise<void> {
    return this.#processes.end()
  }
}
