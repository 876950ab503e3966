import { readFile, rename, writeFile } from 'node:fs/promises'
import { limits } from '../../base/limits.js'
import type { Sample } from '../../model/samples.js'
import { addReading, type MetricSum, mergeSums } from './readings.js'

/** The summed resource usage of the processes with one revision, or one version. */
interface Sum<Processes> {
  samples: number
  cpu: number
  rssBytes: number
  lagUs: number
  /** The longest stall, not a sum. Absent in sums that an old release saved. */
  stallUs?: number
  /** The sum of the RSS differences between consecutive samples. Absent in sums that an old release saved. */
  rssGrowthBytes?: number
  /** The paths of the first `limits.revisionProcessesMax` processes that sent a sample. */
  readonly processes: Processes
  readonly metrics: Record<string, MetricSum>
}

/** Revision or version → its sum, oldest first. */
type Sums = Map<string, Sum<Set<string>>>

/** `Sums` as JSON. */
export type SumList = readonly (readonly [string, Sum<readonly string[]>])[]

/** Sums samples by config revision and by program version, to show how a change affected resource usage. */
export class RevisionSums {
  /** Keyed by config name or `cluster/role@version`. The entry that last got a new revision comes last. */
  readonly #all = new Map<string, Sums>()
  #isSaved = true

  /** Adds a sample. `name` is a key of `#all`, and `key` is the revision or version that the process runs. */
  add(name: string, key: string, path: string, sample: Sample, rssGrowthBytes: number = 0): void {
    const sums = this.#sumsOf(name)
    // A new revision moves the entry to the end of the map, so that it is evicted last.
    if (!sums.has(key) && this.#all.delete(name)) this.#all.set(name, sums)
    const sum = sumOf(sums, key)
    sum.samples++
    sum.cpu += sample.cpu
    sum.rssBytes += sample.rssBytes
    sum.lagUs += sample.lagUs
    sum.rssGrowthBytes = (sum.rssGrowthBytes ?? 0) + rssGrowthBytes
    sum.stallUs = Math.max(sum.stallUs ?? 0, sample.stallUs)
    if (sum.processes.size < limits.revisionProcessesMax) sum.processes.add(path)
    for (const [metric, reading] of Object.entries(sample.metrics)) addReading(sum.metrics, metric, reading)
    const [oldest = ''] = sums.keys()
    if (sums.size > limits.revisionSumsMax) sums.delete(oldest)
    this.#isSaved = false
  }

  of(name: string): SumList {
    return listOf(this.#all.get(name) ?? new Map())
  }

  /** Adds the sums of a file. Rejects when it is missing or damaged. */
  async load(file: string): Promise<void> {
    const lists = JSON.parse(await readFile(file, 'utf8')) as readonly (readonly [string, SumList])[]
    for (const [name, list] of lists) addList(this.#sumsOf(name), list)
  }

  /** Writes the sums if they changed, and gives the length. Rejects when the disk fails; the old file stays then. */
  async save(file: string): Promise<number> {
    if (this.#isSaved) return 0
    this.#isSaved = true
    const text = JSON.stringify([...this.#all].map(([name, sums]) => [name, listOf(sums)]))
    await writeFile(`${file}.new`, text)
    await rename(`${file}.new`, file)
    return text.length
  }

  #sumsOf(name: string): Sums {
    const sums = this.#all.get(name) ?? new Map()
    this.#all.set(name, sums)
    if (this.#all.size > limits.revisionNamesMax) this.#all.delete(this.#all.keys().next().value ?? '')
    return sums
  }
}

export function mergeRevisions(lists: readonly SumList[]): SumList {
  const merged: Sums = new Map()
  for (const list of lists) addList(merged, list)
  return listOf(merged)
}

const listOf = (sums: Sums): SumList => [...sums].map(([key, sum]) => [key, { ...sum, processes: [...sum.processes] }])

function sumOf(sums: Sums, key: string): Sum<Set<string>> {
  const sum = sums.get(key) ?? { samples: 0, cpu: 0, rssBytes: 0, lagUs: 0, processes: new Set(), metrics: {} }
  sums.set(key, sum)
  return sum
}

function addList(sums: Sums, list: SumList): void {
  for (const [key, more] of list) {
    const sum = sumOf(sums, key)
    for (const field of ['samples', 'cpu', 'rssBytes', 'lagUs'] as const) sum[field] += more[field]
    sum.stallUs = Math.max(sum.stallUs ?? 0, more.stallUs ?? 0)
    sum.rssGrowthBytes = (sum.rssGrowthBytes ?? 0) + (more.rssGrowthBytes ?? 0)
    for (const path of more.processes) sum.processes.add(path)
    mergeSums(sum.metrics, more.metrics)
  }
}
