import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'
import type { Problem } from '../../keeper/src/model/records/problem.js'
import { keeperCommand } from '../harness/command-line.js'
import { type KeeperProcess, until } from '../harness/keeper-process.js'
import { type Prometheus, startPrometheus } from '../harness/prometheus.js'

type Shown = Pick<Problem, 'kind' | 'role' | 'sinceMs'> & Partial<Problem>

interface Vector {
  readonly result: readonly { readonly metric: { kind: string; role?: string }; readonly value: [number, string] }[]
}

/** Keeps asking the page, `keeper status` and Prometheus about one keeper. */
export class ProblemDisplays {
  /** The newest answer of each. */
  readonly #now = new Map<string, readonly Shown[]>()
  /** All problems of all answers. */
  readonly seen: Shown[] = []
  readonly #prometheus: Prometheus
  readonly #loops: Promise<void>[]
  #isOver = false

  private constructor(keeper: KeeperProcess, prometheus: Prometheus) {
    this.#prometheus = prometheus
    const query = encodeURIComponent('keeper_problem_since_seconds and keeper_problems > 0')
    const displays: Record<string, () => Promise<readonly Shown[] | undefined>> = {
      page: async () =>
        ((await (await fetch(`http://${keeper.ready.http}/v1/console/now`)).json()) as { problems: Shown[] }).problems,
      status: async () =>
        JSON.parse((await keeperCommand(['status', '--endpoints', keeper.endpoint, '--output', 'json'])).stdout)
          .problems,
      prometheus: async () =>
        (await prometheus.ask<Vector>(`query?query=${query}`))?.result.map(({ metric, value }) => ({
          kind: metric.kind as Problem['kind'],
          role: metric.role ?? '',
          sinceMs: Math.round(Number(value[1]) * 1_000),
        })),
    }
    this.#loops = Object.entries(displays).map(async ([name, ask]) => {
      for (; !this.#isOver; await sleep(name === 'status' ? 1_500 : 700)) {
        const problems = await ask().catch(() => undefined)
        if (problems) this.#now.set(name, problems)
        this.seen.push(...(problems ?? []))
      }
    })
  }

  static async of(keeper: KeeperProcess, folder: string): Promise<ProblemDisplays> {
    const job = { job_name: 'keeper', scrape_interval: '1s', static_configs: [{ targets: [keeper.ready.http] }] }
    await writeFile(join(folder, 'prometheus.yml'), JSON.stringify({ scrape_configs: [job] }))
    const prometheus = await startPrometheus(folder)
    const displays = new ProblemDisplays(keeper, prometheus)
    const isScraped = async () => (await prometheus.ask<Vector>('query?query=up==1'))?.result.length === 1
    await until('a scrape', () => sleep(300).then(isScraped))
    return displays
  }

  /** The beginning that each display gives for a problem; 0 where it has none. */
  beginnings(kind: string, role: string): Record<string, number> {
    const of = (all: readonly Shown[]) => all.filter((one) => one.kind === kind && one.role === role)
    return Object.fromEntries(
      Array.from(this.#now, ([name, all]) => [name, of(all).length && Math.min(...of(all).map((one) => one.sinceMs))]),
    )
  }

  async end(): Promise<void> {
    this.#isOver = true
    await Promise.all([...this.#loops, this.#prometheus.end()])
  }
}

/** All three displays name each kind with one beginning after the cause, and none after the cure. */
export async function stage(
  displays: ProblemDisplays,
  problems: readonly (readonly [kind: string, role?: string])[],
  cause: () => unknown,
  cure: () => unknown,
  begun = Date.now(),
): Promise<void> {
  const shown = () => problems.map(([kind, role = '']) => Object.values(displays.beginnings(kind, role)))
  const allShow = (isRight: (times: number[]) => boolean) =>
    until('', () => shown().every((one) => one.length === 3 && isRight(one))).catch(() =>
      expect.fail(`${problems} is not ${isRight}: ${JSON.stringify(shown())}`),
    )
  await cause()
  await allShow((times) => (times[0] ?? 0) >= begun - 1_000 && new Set(times).size === 1)
  await cure()
  await allShow((times) => times.every((time) => time === 0))
}
