/** The routes that a page asks once, and again only after a change that concerns them. */

import { pprofOf } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { addProfiles, unpackProfile } from '../../base/profile/profile.js'
import { timelineKinds } from '../../model/records.js'
import { roleFileName } from '../../model/role.js'
import { parseLabels } from '../../model/selector.js'
import { permission } from './actions.js'
import { changesOfRole } from './changes.js'
import { withNumbers } from './client.js'
import { arrival, liveFile, preview } from './edits.js'
import { oneOf, required, searchFor, wholeNumber } from './query.js'
import type { Question } from './question.js'
import type { Change, Details, RouteName, TimelineEvent } from './types.js'

export interface Detail<Data, Route extends RouteName = RouteName> {
  readonly read: (question: Question<Route>) => Promise<Data>
}

export const details: { readonly [Name in keyof Details]: Detail<Details[Name], Name> } & {
  readonly pprof: Detail<Buffer, 'pprof'>
} = {
  configs: { read: configs },
  value: { read: value },
  history: { read: history },
  diff: { read: diff },
  preview: { read: preview },
  file: { read: liveFile },
  arrival: { read: arrival },
  permission: { read: permission },
  events: { read: events },
  series: { read: series },
  profiles: { read: profiles },
  profile: { read: profile },
  pprof: { read: async (question) => pprofOf(addProfiles([(await profile(question)).profile])) },
}

async function configs({ client, query }: Question<'configs'>): Promise<Details['configs']> {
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

async function value({ client, query }: Question<'value'>): Promise<Details['value']> {
  const { as = '' } = query
  const viewer = as.includes('=') ? { asLabels: parseLabels('as', as) } : { asInstance: as }
  const { revision, values } = await client.call('changes', 'Explain', {
    name: required(query, 'name'),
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

async function history({ client, query }: Question<'history'>): Promise<Details['history']> {
  const { entries } = await client.call('configs', 'History', {
    orOld: true,
    name: required(query, 'name'),
  })
  return { entries: entries.map(withNumbers) }
}

/** Without `to`, the newest revision; without `from`, the one before `to`. */
async function diff(question: Question<'diff'>): Promise<Details['diff']> {
  const { client, query } = question
  const revisions = (await history(question)).entries.map(({ revision }) => revision)
  const toRevision = wholeNumber(query, 'to') || (revisions[0] ?? 0)
  const fromRevision = wholeNumber(query, 'from') || (revisions.find((revision) => revision < toRevision) ?? 0)
  if (fromRevision === 0) return { fromRevision, outcomes: [] }
  const { outcomes } = await client.call('changes', 'Diff', {
    name: query.name,
    fromRevision,
    toRevision,
    orOld: true,
  })
  return {
    fromRevision,
    outcomes: outcomes
      .filter(({ changed }) => changed)
      .map(({ overlays, paths, pathsTotal }) => ({ overlays, paths, pathsTotal })),
  }
}

async function events(question: Question<'events'>): Promise<Details['events']> {
  const { client, query } = question
  const kind = oneOf(query, 'kind', timelineKinds)
  const after = wholeNumber(query, 'after')
  const until = wholeNumber(query, 'until') || Number.POSITIVE_INFINITY
  const isFound = searchFor(query.q)
  const concerns = await processFilter(question)
  const isWanted = (event: TimelineEvent): boolean =>
    event.revision <= until &&
    (!kind || event.kind === kind) &&
    concerns(event) &&
    isFound([event.text, event.author, event.reason, ...event.names].join(' '))
  const size = limits.consoleEventsPerPage
  let found = (await client.events(after, size * 2)).filter(isWanted)
  if (after === 0 && found.length <= size) found = (await client.events()).filter(isWanted)
  // A page ends with a whole revision, because the next page begins before that revision.
  const end = found[size - 1]?.revision ?? 0
  const page = found.filter(({ revision }) => revision >= end)
  return { events: page, more: page.length < found.length, kinds: timelineKinds }
}

/** Passes the lines that name the process, and the changes of its configs. */
async function processFilter({
  query: { process: path },
  overview,
}: Question<'events'>): Promise<(event: TimelineEvent) => boolean> {
  if (path === undefined) return () => true
  const process = (await overview()).processes.find(({ row }) => row.path === path)
  const own = [path, path.split('/').at(-1)]
  const configs = [roleFileName(process?.row.role ?? ''), ...(process?.ledger.map(({ name }) => name) ?? [])]
  return ({ kind, names }) => names.some((name) => (kind === 'published' ? configs : own).includes(name))
}

const changesOfProcess = async ({ overview }: Pick<Question<RouteName>, 'overview'>, path: string): Promise<Change[]> =>
  changesOfRole((await overview()).facts, path.split('/', 2).join('/'))

async function series(question: Question<'series'>): Promise<Details['series']> {
  const instance = required(question.query, 'name')
  const { points, metric } = await question.client.call('telemetry', 'Series', { instance })
  return {
    points: points.map((point) => ({
      wallMs: Number(point.wallMs),
      cpu: point.cpu / 1_000,
      rssBytes: Number(point.rssBytes),
      lagMs: point.lagUs / 1_000,
      stallMs: point.stallUs / 1_000,
      metric: point.metric,
    })),
    metric,
    changes: await changesOfProcess(question, instance),
  }
}

async function profiles({ client, query: { target = '' } }: Question<'profiles'>): Promise<Details['profiles']> {
  const kept = await client.call('telemetry', 'KeptProfiles', { target })
  return { profiles: kept.profiles.map(withNumbers), offBy: kept.offBy, unreachable: kept.unreachableMembers }
}

async function profile(question: Question<'profile'>): Promise<Details['profile']> {
  const { client, query } = question
  const id = required(query, 'id')
  const kept = await client.call('telemetry', 'KeptProfile', {
    id,
    beforeRevision: wholeNumber(query, 'before'),
  })
  if (!kept.info) throw new KeeperError('E_NOT_FOUND', `no profile ${id}`)
  const info = withNumbers(kept.info)
  return {
    info,
    profile: unpackProfile(kept.profile),
    before: kept.before.length > 0 ? addProfiles(kept.before.map((one) => unpackProfile(one.profile))) : undefined,
    changes: (await changesOfProcess(question, info.instance)).filter(({ revision }) => revision <= info.revision),
  }
}
