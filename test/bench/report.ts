import { writeFile } from 'node:fs/promises'
import { cpus, release } from 'node:os'

/** Options that every bench beside peers takes. */
export const commonOptions = {
  only: { type: 'string' },
  members: { type: 'string', default: '3' },
  rounds: { type: 'string', default: '3' },
  json: { type: 'string' },
  output: { type: 'string', default: 'text' },
  help: { type: 'boolean', short: 'h' },
} as const

export const commonHelp = `  --only NAMES      of keeper, etcd, zookeeper, separated by commas; all that are installed by default
  --members N       members of each subject (3)
  --rounds N        how often each has its turn (3)
  --json FILE       the figures as JSON, beside the table
  --output json     the figures as JSON instead of the table`

export const releaseOption = { keeper: { type: 'string' } } as const

export const releaseHelp = `  --keeper RELEASE  a version or its commit, as the further subject "release": its keepers and its SDK, on its Node`

/** The command line asks for what there is not. */
export class UsageError extends Error {}

/** Is it told in a line, without a stack? The code of a gRPC error is a number. */
export const isUsageError = (error: unknown): boolean =>
  error instanceof UsageError || String((error as { code?: unknown }).code).startsWith('ERR_PARSE_ARGS')

/** A count or a time from the command line. Throws UsageError for what is none. */
export function positive(name: string, value: string): number {
  const number = Number(value)
  if (!(number > 0)) throw new UsageError(`--${name}: expected a number above 0, got "${value}"`)
  return number
}

/** One of `names` from the command line. Throws UsageError for another. */
export function oneOf<Name extends string>(option: string, given: string, names: readonly Name[]): Name {
  const name = names.find((one) => one === given)
  if (name === undefined) throw new UsageError(`--${option} ${given}: there are ${names.join(', ')}`)
  return name
}

/** Prints the table or the figures, and keeps the figures where they were asked for. */
export async function give(
  values: { readonly json?: string | undefined; readonly output: string },
  text: string,
  figures: object,
): Promise<void> {
  const all = {
    machine: { cores: cpus().length, cpu: cpus()[0]?.model ?? 'unknown', kernel: release(), node: process.version },
    ...figures,
  }
  if (values.json !== undefined) await writeFile(values.json, `${JSON.stringify(all, null, 2)}\n`)
  console.log(values.output === 'json' ? JSON.stringify(all) : text)
}

/** The middle one; the mean of both when there are two. NaN of nothing. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b)
  const [low, high] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]]
  return low === undefined || high === undefined ? Number.NaN : (low + high) / 2
}

/** The first of `rounds`, with the median of all in place of each number. */
export const medianOfEach = <T extends object>(rounds: readonly T[]): T =>
  Object.fromEntries(
    Object.entries(rounds[0] ?? {}).map(([name, first]) => [
      name,
      typeof first === 'number' ? median(rounds.map((one) => one[name as keyof T] as number)) : first,
    ]),
  ) as T

/** The order of a round. It reverses with each, because a machine's speed drifts. */
export const inTurn = <T>(all: readonly T[], round: number): readonly T[] => (round % 2 === 0 ? all : all.toReversed())

/** Says on stderr what goes on: a bench takes minutes. */
export const progress = (text: string): void => console.error(`… ${text}`)

export const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms))
