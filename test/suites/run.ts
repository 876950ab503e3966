/** Runs every step, whatever has failed before, and sums the results up. */

import { runStep, type Step, type StepContext, type StepResult } from './step.js'

/** A suite, or the set-up. Its stages run in order, and the steps of one stage at once. */
export interface Part {
  readonly name: string
  readonly stages: readonly (readonly Step[])[]
}

export interface PartResult {
  readonly name: string
  readonly seconds: number
  readonly passed: number
  readonly failed: number
  /** A line for each step or file that has failed. */
  readonly failures: readonly string[]
}

export interface RunContext extends StepContext {
  /** The command that runs one test file. */
  readonly commandFor: (file: string) => string
}

const sumOf = <K extends string>(all: readonly Record<K, number>[], key: K): number =>
  all.reduce((sum, one) => sum + one[key], 0)

export async function runPart({ name, stages }: Part, context: RunContext): Promise<PartResult> {
  const beganMs = performance.now()
  const run = async (step: Step): Promise<StepResult & Step> => {
    context.print(`\n== ${name}: ${step.title ?? step.command}`)
    return { ...step, ...(await runStep(step, context)) }
  }
  const results: (StepResult & Step)[] = []
  for (const stage of stages) if (!context.interrupted.aborted) results.push(...(await Promise.all(stage.map(run))))
  const seconds = (performance.now() - beganMs) / 1000

  const failures: string[] = []
  for (const { command, title = command, env, failedFiles } of results.filter(({ failed }) => failed > 0)) {
    failures.push(`FAILED ${name}: ${title}`)
    for (const file of failedFiles) {
      if (context.interrupted.aborted) break
      // The second run changes no count.
      const again = await run({ command: context.commandFor(file), title: `${file} once more, alone`, env })
      if (!context.interrupted.aborted)
        failures.push(`  ${file} ${again.failed > 0 ? 'fails alone, too' : 'is flaky: it passed alone'}`)
    }
  }
  return { name, seconds, passed: sumOf(results, 'passed'), failed: sumOf(results, 'failed'), failures }
}

/** The end of a run's output. Its last line is `N passed, N failed`. */
export function summaryOf(results: readonly PartResult[], notes: readonly string[]): string {
  const row = (name: string, ...cells: (string | number)[]): string =>
    `${cells.map((cell) => String(cell).padStart(8)).join('')}  ${name}`
  return [
    `\n== result, after ${Math.round(sumOf(results, 'seconds'))} s`,
    row('', 'seconds', 'passed', 'failed').trimEnd(),
    ...results.map(({ name, seconds, passed, failed }) => row(name, Math.round(seconds), passed, failed)),
    ...results.flatMap(({ failures }) => failures),
    ...notes,
    `${sumOf(results, 'passed')} passed, ${sumOf(results, 'failed')} failed`,
  ].join('\n')
}
