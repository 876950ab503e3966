import type { HistoryEntry__Output, RevisionsResponse__Output, RevisionUsage__Output as Usage } from '@keeper/proto'
import { lagOf, megabytesOf, percentOf, stallJson } from '../commands/ps.js'
import type { Context } from '../context.js'
import { table } from '../output/output.js'

type Entry = Pick<HistoryEntry__Output, 'revision' | 'action' | 'hash' | 'removed' | 'reverted' | 'verdict'>

const METRICS_SHOWN = 3

/** The part of `keeper history` that shows the resource usage of processes under each revision and version. */
export class RevisionUsage {
  readonly #answer: RevisionsResponse__Output
  readonly #byRevision: ReadonlyMap<string, Usage>
  readonly #histograms: ReadonlySet<string>
  /** False if no row has stalls. */
  readonly #hasStalls: boolean
  /** The metrics that differ most between the rows. */
  readonly #metrics: readonly string[]

  constructor(answer: RevisionsResponse__Output) {
    const all = [...answer.revisions, ...answer.versions]
    const metrics = all.map(metricsOf)
    // 0 if a metric is equal in all rows, and near 1 if it differs widely. `|| 0` replaces the NaN of 0 / 0.
    const spread = (name: string): number => {
      const values = metrics.flatMap((one) => one[name] ?? []).map(Math.abs)
      return 1 - Math.min(...values) / Math.max(...values) || 0
    }
    this.#answer = answer
    this.#byRevision = new Map(answer.revisions.map((one) => [one.revision, one]))
    this.#histograms = new Set(all.flatMap(({ histograms }) => histograms))
    this.#hasStalls = all.some(({ stallUs }) => stallUs > 0)
    this.#metrics = [...new Set(metrics.flatMap(Object.keys))]
      .sort((a, b) => spread(b) - spread(a))
      .slice(0, METRICS_SHOWN)
  }

  /** Fetches a config's usage. Warns about keepers that did not respond. */
  static async of({ client, namespace, output }: Context, name: string): Promise<RevisionUsage> {
    const answer = await client.call('telemetry', 'Revisions', { name, namespace })
    for (const member of answer.unreachableMembers)
      output.error(`${member} did not answer: what its processes used is unknown`)
    return new RevisionUsage(answer)
  }

  /** The column titles. Empty when no revision has samples. */
  get head(): string[] {
    return this.#byRevision.size === 0 ? [] : this.#titles()
  }

  cells(revision: string): string[] {
    const used = this.#byRevision.get(revision)
    return used ? this.#cells(used) : this.head.map(() => '-')
  }

  /** The keys that a revision gains in JSON. The newest revision also has the versions. */
  json(revision: string, isNewest: boolean): object {
    const used = this.#byRevision.get(revision)
    const versions = this.#answer.versions.map((one) => ({ version: one.version, ...jsonOf(one) }))
    return { ...(used && { usage: jsonOf(used) }), ...(isNewest && versions.length > 0 && { versions }) }
  }

  /** The table of versions, and a suggested rollback command. `entries` is newest first. */
  linesBelow(name: string, entries: readonly Entry[]): string[] {
    const rows = this.#answer.versions.map((one) => [one.version, String(one.processes), ...this.#cells(one)])
    const lines = rows.length === 0 ? [] : ['', ...table(['VERSION', 'PROCESSES', ...this.#titles()], rows)]
    const back = this.#rollbackCandidate(entries)
    return back ? [...lines, `  back to r${back}: keeper rollback ${name} --to r${back} --reason "…"`] : lines
  }

  /**
   * The revision to suggest for a rollback: the newest one that was clearly better than the live revision in some
   * figure, and clearly worse in none. The fallback is the previous revision, unless it was worse or its memory grew.
   * Removals, and revisions that were bad, rolled back or reverted, are never suggested.
   */
  #rollbackCandidate(entries: readonly Entry[]): string | undefined {
    const [live, previous] = entries
    const now = this.#byRevision.get(live?.revision ?? '')
    // Without usage figures for the live revision, there is nothing to compare with.
    if (!live || !now) return undefined
    const candidates = entries.flatMap(({ revision, removed, reverted, verdict }, at) => {
      const used = this.#byRevision.get(revision)
      const isLive = at === 0
      if (isLive || !used || removed || reverted || verdict?.state === 'bad') return []
      // `entries` is newest first, so `at - 1` is the change that replaced this revision.
      const wasRolledBack = isRevert(entries[at - 1])
      return wasRolledBack || isClearlyWorse(used, now) ? [] : used
    })
    // After a rollback, do not suggest the revision that it restored.
    const restored = isRevert(live) ? entries.filter(({ hash }) => hash === live.hash) : []
    const better = candidates.find(
      (one) => isClearlyWorse(now, one) && !restored.some(({ revision }) => revision === one.revision),
    )
    return (better ?? candidates.find((one) => one.revision === previous?.revision && !hasGrown(one)))?.revision
  }

  #titles(): string[] {
    return [
      'BUSY',
      'LAG',
      ...(this.#hasStalls ? ['STALL'] : []),
      'MEMORY',
      ...this.#metrics.map((name) => (this.#histograms.has(name) ? `${name} p99` : name)),
    ]
  }

  #cells(used: Usage): string[] {
    const metrics = metricsOf(used)
    const shown = this.#metrics.map((name) => {
      const value = metrics[name]
      if (value === undefined) return '-'
      const text = name.endsWith('_seconds') && value < 1 ? `${rounded(value * 1_000)} ms` : String(rounded(value))
      return this.#histograms.has(name) ? `≤ ${text}` : text
    })
    const stall = this.#hasStalls ? [used.stallUs > 0 ? lagOf(used.stallUs) : '-'] : []
    return [
      percentOf(used.cpu),
      used.lagUs > 0 ? lagOf(used.lagUs) : '-',
      ...stall,
      megabytesOf(used.rssBytes),
      ...shown,
    ]
  }
}

const rounded = (value: number): number => Number(value.toPrecision(3))

const metricsOf = ({ metricsJson }: Usage): Record<string, number> => JSON.parse(metricsJson || '{}')

const jsonOf = (used: Usage): object => ({
  processes: used.processes,
  samples: used.samples,
  cpu: used.cpu / 1_000,
  rssBytes: Number(used.rssBytes),
  lagMs: used.lagUs / 1_000,
  ...stallJson(used),
  metrics: metricsOf(used),
})

const isRevert = (entry: Entry | undefined): boolean => entry?.action === 'rollback' || entry?.action === 'undo'

/**
 * True if memory grew under a revision. A leaking revision has a lower mean than the next one, whose processes still
 * hold the leaked memory.
 */
const hasGrown = ({ rssGrowthBytes, rssBytes }: Usage): boolean => rssGrowthBytes > Number(rssBytes) / 4 + 20e6

/**
 * True if a figure grew by 50% plus a noise margin. Custom metrics other than errors and histograms are ignored,
 * because higher may be better.
 */
function isClearlyWorse(now: Usage, before: Usage): boolean {
  const [metrics, earlier] = [metricsOf(now), metricsOf(before)]
  const grew = (value = 0, old = Infinity, noise = 0) => value > old * 1.5 + noise
  return (
    // `cpu` is in thousandths of a core, so its noise margin is 2% of a core.
    grew(now.cpu, before.cpu, 20) ||
    grew(now.lagUs, before.lagUs, 20_000) ||
    (before.stallUs > 0 && grew(now.stallUs, before.stallUs, 500_000)) ||
    (!hasGrown(before) && grew(Number(now.rssBytes), Number(before.rssBytes), 20e6)) ||
    grew(metrics.errors, earlier.errors, 0.01) ||
    now.histograms.some((name) => grew(metrics[name], earlier[name]))
  )
}
