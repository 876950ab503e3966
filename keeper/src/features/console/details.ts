/** The routes without long polls. A page requests them once, and again after a relevant change. */

import { limits } from '../../base/limits.js'
import { joined } from '../../model/difference.js'
import { timelineKinds } from '../../model/records.js'
import { parseLabels } from '../../model/selector.js'
import { processRequest, searchFor, timelineFilter } from '../../model/timeline/filter.js'
import { foldLoops, foldsWithoutEarlier, unfolded } from '../../model/timeline/folding.js'
import { asJson } from '../../model/timeline/shown.js'
import { permission } from './actions.js'
import { withNumbers } from './client.js'
import { arrival, liveFile, preview } from './edits.js'
import { exits, logs, revisions, series } from './evidence.js'
import { pprof, profile, profiles } from './profiles.js'
import { oneOf, required, wholeNumber } from './query.js'
import type { RequestContext } from './question.js'
import type { RouteName } from './routes.js'
import type { Details, TimelineEvent } from './types.js'

export type Detail<Data, Route extends RouteName = RouteName> = (context: RequestContext<Route>) => Promise<Data>

export const details: { readonly [Name in keyof Details]: Detail<Details[Name], Name> } & {
  readonly pprof: Detail<Buffer, 'pprof'>
} = {
  configs,
  value,
  history,
  diff,
  preview,
  file: liveFile,
  arrival,
  permission,
  events,
  logs,
  exits,
  revisions,
  series,
  profiles,
  profile,
  pprof,
}

async function configs({ client, query }: RequestContext<'configs'>): Promise<Details['configs']> {
  const isFound = searchFor(query.q)
  const listed = await client.call('configs', 'List', { orOld: true })
  const found = listed.configs.filter(({ name }) => isFound(name))
  return {
    total: found.length,
    configs: found
      .slice(0, limits.consoleNamesMax)
      .map(({ name, revision, removed }) => ({ name, revision: Number(revision), removed })),
  }
}

async function value({ client, query }: RequestContext<'value'>): Promise<Details['value']> {
  // `as` is either labels, such as `zone=bj`, or an instance name.
  const { as = '' } = query
  const name = required(query, 'name')
  // Labels add to those that the config's audience fixes, so that `zone=bj` alone selects an overlay.
  const withAudience = async (): Promise<Record<string, string>> => {
    const { configs } = await client.call('configs', 'List', { prefix: name, orOld: true })
    const audience = Object.entries(configs.find((one) => one.name === name)?.audience ?? {})
    return { ...Object.fromEntries(audience.filter(([, values]) => !values.includes('|'))), ...parseLabels('as', as) }
  }
  const viewer = as.includes('=') ? { asLabels: await withAudience() } : { asInstance: as }
  const { revision, values } = await client.call('changes', 'Explain', {
    name,
    ...viewer,
    orOld: true,
  })
  return {
    revision: Number(revision),
    values: values.map(({ pointer, valueJson, layers: [layer] }) => ({
      pointer,
      valueJson:
        valueJson.length > limits.consoleValueChars ? `${valueJson.slice(0, limits.consoleValueChars)}…` : valueJson,
      origin: layer?.line ? `${layer.file}:${layer.line}` : (layer?.file ?? ''),
    })),
    more: values.length >= limits.explainValuesMax,
  }
}

async function history({ client, query }: RequestContext<'history'>): Promise<Details['history']> {
  const { entries } = await client.call('configs', 'History', {
    orOld: true,
    name: required(query, 'name'),
  })
  return { entries: entries.map(withNumbers) }
}

/** Compares two revisions of a config. `to` defaults to the newest revision, and `from` to the one before `to`. */
async function diff(context: RequestContext<'diff'>): Promise<Details['diff']> {
  const { client, query } = context
  const revisions = (await history(context)).entries.map(({ revision }) => revision)
  const toRevision = wholeNumber(query, 'to') || (revisions[0] ?? 0)
  const fromRevision = wholeNumber(query, 'from') || (revisions.find((revision) => revision < toRevision) ?? 0)
  if (fromRevision === 0) return { fromRevision, outcomes: [] }
  const request = { name: query.name, fromRevision, toRevision, orOld: true }
  const { outcomes, outcomesTotal, diff: beside } = await client.call('changes', 'Diff', request)
  const diffs = outcomes.flatMap(({ diff, overlays, overlaysBefore }) => {
    const names = [...new Set([...overlays, ...overlaysBefore])]
    return diff ? { ...diff, parts: diff.parts.map((part) => ({ ...part, overlays: names })) } : []
  })
  const whole = joined(beside ? [...diffs, beside] : diffs)
  return {
    fromRevision,
    diff: { ...whole, skipped: whole.skipped || outcomesTotal > outcomes.length },
    outcomes: outcomes
      .filter(({ changed }) => changed)
      .map(({ overlays, paths, pathsTotal }) => ({ overlays, paths, pathsTotal })),
  }
}

async function events({ client, query, nowMs, overview }: RequestContext<'events'>): Promise<Details['events']> {
  const after = wholeNumber(query, 'after')
  const until = wholeNumber(query, 'until') || Number.POSITIVE_INFINITY
  const { passes } = timelineFilter({ since: query.from, until: query.to, kind: query.kind, search: query.q }, nowMs)
  const { process = '' } = query
  // The Events call would parse an instance name with `=` as labels, so filter by such a name here instead.
  const oddName = process.includes('=') ? process.split('/').at(-1) : undefined
  const ofProcess = process && !oddName ? processRequest(process, (await overview()).facts.ledger) : undefined
  const fold = oneOf(query, 'fold', ['loops', 'none'])
  const size = limits.consoleEventsPerPage
  // Reads the `last` newest records of the timeline, or all records for 0.
  const read = async (last: number): Promise<{ found: TimelineEvent[]; fillsPage: boolean }> => {
    const all = (await client.events(after, last, ofProcess)).reverse()
    const lines = all.filter((line) => passes(line) && (!oddName || line.names.includes(oddName)))
    const shown = fold === 'loops' ? foldLoops(lines) : fold ? lines.map(unfolded) : lines
    const found = shown.filter(({ revision }) => revision <= until)
    const needed = shown.length - found.length + size
    const fillsPage = fold === 'loops' ? foldsWithoutEarlier(lines, needed, all[0]?.wallMs ?? 0) : shown.length > needed
    return { found: found.map(asJson).reverse(), fillsPage }
  }
  const newest = await read(size * 2)
  const { found } = after > 0 || newest.fillsPage ? newest : await read(0)
  // A page ends with a whole revision, because the next page begins before that revision.
  const end = found[size - 1]?.revision ?? 0
  const page = found.filter(({ revision }) => revision >= end)
  return { events: page, more: page.length < found.length, kinds: timelineKinds }
}
