/** Serves the console's routes for resource samples, logs and exits of processes. */

import type { ProcessStack__Output, SeriesPoint__Output } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { changesOfRole } from './changes.js'
import { required } from './query.js'
import type { RequestContext } from './question.js'
import type { Change, Details, SeriesPoint, StackTrace } from './types.js'

/** Returns the recent change sets for a process. Pass `configs` for an exited process, which has no ledger rows. */
export const changesOfProcess = async (
  { overview }: RequestContext,
  path: string,
  configs?: readonly string[],
): Promise<Change[]> => changesOfRole((await overview()).facts, path.split('/', 2).join('/'), configs)

const figuresOf = (
  wire: Pick<SeriesPoint__Output, 'cpu' | 'rssBytes' | 'lagUs' | 'stallUs'>,
): Pick<SeriesPoint, 'cpu' | 'rssBytes' | 'lagMs' | 'stallMs'> => ({
  // The wire format counts thousandths of a core.
  cpu: wire.cpu / 1_000,
  rssBytes: Number(wire.rssBytes),
  lagMs: wire.lagUs / 1_000,
  stallMs: wire.stallUs / 1_000,
})

export async function series(context: RequestContext<'series'>): Promise<Details['series']> {
  const instance = required(context.query, 'name')
  const kept = await context.client.call('telemetry', 'Series', { instance })
  return {
    points: kept.points.map(({ wallMs, metric, noMetric, first, ...figures }) => ({
      wallMs: Number(wallMs),
      ...figuresOf(figures),
      heapBytes: Number(figures.heapBytes),
      gcPauseMs: figures.gcPauseUs / 1_000,
      goroutines: figures.goroutines,
      mutexWait: figures.mutexWait / 1_000,
      metric,
      noMetric,
      first,
    })),
    metric: kept.metric,
    lagMeasured: kept.lagMeasured,
    startsMs: kept.startsMs.map(Number),
    configs: kept.configs.map((one) => ({
      ...one,
      revision: Number(one.revision),
      wantedRevision: Number(one.wantedRevision),
    })),
    configsMs: Number(kept.configsMs),
    unreachable: kept.unreachableMembers,
    losses: kept.losses.map((loss) => ({ ...loss, fromMs: Number(loss.fromMs), untilMs: Number(loss.untilMs) })),
    changes: await changesOfProcess(
      context,
      instance,
      kept.configs.map(({ name }) => name),
    ),
  }
}

export async function revisions({ client, query }: RequestContext<'revisions'>): Promise<Details['revisions']> {
  const sums = await client.call('telemetry', 'Revisions', { name: required(query, 'name') })
  return {
    revisions: sums.revisions.map(({ revision, processes, samples, metricsJson, histograms, ...figures }) => ({
      revision: Number(revision),
      processes,
      samples,
      ...figuresOf(figures),
      metrics: JSON.parse(metricsJson || '{}'),
      histograms,
    })),
    unreachable: sums.unreachableMembers,
  }
}

export async function logs({ client, query }: RequestContext<'logs'>): Promise<Details['logs']> {
  const request = { target: required(query, 'name'), cursor: query.cursor, lines: limits.consoleLogLines, orOld: true }
  const { text, cursor, more } = await client.call('deploy', 'Logs', request)
  return { base64: text.toString('base64'), cursor, more }
}

export const stackOf = ({ kind, error, threads, omittedThreads, blockedMs }: ProcessStack__Output): StackTrace => ({
  kind,
  error,
  threads,
  omittedThreads,
  blockedMs: Number(blockedMs),
})

export async function exits({ client, query }: RequestContext<'exits'>): Promise<Details['exits']> {
  const kept = await client.call('stacks', 'Exits', { target: required(query, 'name'), orOld: true })
  return {
    instance: kept.instance,
    missing: kept.missing,
    exits: kept.exits.map(({ wallMs, stack, reason, host, planned, log, omittedBefore }) => ({
      wallMs: Number(wallMs),
      stack: stack ? stackOf(stack) : undefined,
      reason,
      host,
      planned,
      log,
      omittedBefore,
    })),
  }
}
