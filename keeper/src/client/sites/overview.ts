import type { MembersResponse__Output, SourceStatus__Output, StatusResponse__Output } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { prefixOf, sourceParts } from '../../model/sources.js'
import { versionGroups } from '../../model/versions.js'
import { attemptOf, isWaveId, WAVE_KEY_CHARS } from '../../model/waves.js'
import { membersIfKnown } from '../fleet.js'
import type { DescribedProblem } from '../keeper-state.js'
import { isSound, readProblems, readStatus } from '../keeper-state.js'
import { isKeeperFailure } from '../retry.js'
import type { Asking } from '../types.js'
import type { SiteChoice } from './choice.js'
import {
  type ChangeSet,
  canGoBack,
  isSameChange,
  readHistory,
  type SiteHistory,
  sourceSubject,
  standingOf,
  subjectOf,
} from './history.js'
import { oldSecrets } from './old-secrets.js'
import type { FailedSite, SiteRow, SiteStage, SitesOverview, SourceState, Spread } from './overview-types.js'

export interface SiteReading {
  readonly status: StatusResponse__Output
  readonly members: MembersResponse__Output | undefined
  readonly problems: readonly DescribedProblem[]
  /** Undefined without a quorum. */
  readonly history: SiteHistory | undefined
}

/** By site. One that has not answered yet is missing. */
export type ReadingsBySite = ReadonlyMap<string, SiteReading | KeeperError>

export async function readSite(
  context: Asking,
  changeSetsMax: number = limits.siteChangeSetsMax,
): Promise<SiteReading> {
  const status = await readStatus(context)
  const [members, { problems }, history] = await Promise.all([
    membersIfKnown(context),
    readProblems(context, status),
    isSound(status) ? readHistory(context, changeSetsMax).catch(() => undefined) : undefined,
  ])
  return { status, members, problems, history }
}

type Chosen = Pick<SiteChoice, 'file' | 'sites'>

export function overviewOf(choice: Chosen, readings: ReadingsBySite): SitesOverview {
  const names = choice.sites.map(({ name }) => name)
  const answered = [...readings.values()].filter((one): one is SiteReading => !(one instanceof KeeperError))
  const sites = names.flatMap((site) => {
    const reading = readings.get(site)
    return reading ? rowOf(site, reading, answered) : []
  })
  return { names, sites, changes: changesOnTheirWay(choice, readings, answered, sites) }
}

export const failureJson = (error: KeeperError): Omit<FailedSite, 'site'> => ({
  ...(isKeeperFailure(error) && { unknown: true }),
  error: { code: error.code, message: error.message },
})

function rowOf(site: string, reading: SiteReading | KeeperError, all: readonly SiteReading[]): SiteRow {
  if (reading instanceof KeeperError) return { site, ...failureJson(reading) }
  const { status, members, problems } = reading
  const versions = versionGroups(members).flatMap(({ version }) => version || [])
  const listed = members?.members ?? [{ active: true }]
  const sources = new Set(all.flatMap((one) => one.status.sources.map(({ source }) => source)))
  return {
    site,
    clusterId: status.clusterId,
    keepers: { answering: listed.filter(({ active }) => active).length, members: listed.length },
    processes: Math.max(0, status.sessions - status.agents),
    problems: problems.length,
    worst: problems.slice(0, limits.siteProblemsMax),
    sources: [...sources].sort().map((source) => sourceState(source, reading, all)),
    versions: versions.length > 0 ? versions : [status.version],
  }
}

/** The publishes of a source that are not undone, newest first. */
const publishesOf = (source: string, { history }: SiteReading): ChangeSet[] =>
  history?.sets.filter((set) => subjectOf(set) === sourceSubject(source) && !set.undone) ?? []

function sourceState(source: string, reading: SiteReading, all: readonly SiteReading[]): SourceState {
  const record = recordOf(source, reading)
  const [set] = publishesOf(source, reading)
  const isRollingOut = set && reading.history && standingOf(reading.history, set.id).stage === 'rolling-out'
  const others = reading.history ? all.filter((other) => other !== reading) : []
  const differing = others.filter((other) => !record?.filesDigest || filesOf(source, other) !== record.filesDigest)
  const lacking = differing.map((other) =>
    laterPublishes(source, reading, record, other, others).filter((one) => !isNeedlessRevert(reading, other, one)),
  )
  const mostOf = (counts: (set: ChangeSet) => boolean): number =>
    Math.max(0, ...lacking.map((sets) => sets.filter(counts).length))
  return {
    source,
    commit: set ? sourceParts(set.source).commit : (record?.gitCommit ?? ''),
    changeSet: set?.id ?? record?.changeSet ?? '',
    wallMs: Number(set?.wallMs ?? 0),
    state: isRollingOut ? 'rolling-out' : stateOf(record, reading.status),
    behind: mostOf((one) => !hasUndone(reading, one)),
    undone: mostOf((one) => hasUndone(reading, one)),
    ...(hasOwnFiles(source, reading, all) && { hasOwnFiles: true }),
  }
}

const recordOf = (source: string, { status }: SiteReading): SourceStatus__Output | undefined =>
  status.sources.find((one) => one.source === source)

/** Empty for a publish that a release before 0.14.0 has stored. */
const filesOf = (source: string, reading: SiteReading): string => recordOf(source, reading)?.filesDigest ?? ''

/** True if most sites with the same last publish have other files, although no hold explains it. */
function hasOwnFiles(source: string, reading: SiteReading, all: readonly SiteReading[]): boolean {
  const id = publishesOf(source, reading)[0]?.id
  const peers = all.filter(
    (one) =>
      id !== undefined &&
      publishesOf(source, one)[0]?.id === id &&
      filesOf(source, one) !== '' &&
      stateOf(recordOf(source, one), one.status) === 'live',
  )
  const same = peers.filter((one) => filesOf(source, one) === filesOf(source, reading))
  return peers.includes(reading) && same.length <= peers.length / 2
}

/** True if `set` of the other site only reverts a change that is not live at this one. */
function isNeedlessRevert({ history }: SiteReading, other: SiteReading, set: ChangeSet): boolean {
  const reverted = set.isRevert ? other.history?.sets.find(({ undoneBy }) => undoneBy === set.id) : undefined
  return reverted !== undefined && !history?.sets.some((own) => !own.undone && isSameChange(own, reverted))
}

/** A change in waves is compared only by id, because a second attempt with the same commit is another change. */
const hasUndone = ({ history }: SiteReading, change: ChangeSet): boolean =>
  history?.sets.some((own) => own.undone && (isWaveId(change.id) ? own.id === change.id : isSameChange(own, change))) ??
  false

function stateOf(record: SourceStatus__Output | undefined, { holds }: StatusResponse__Output): SourceState['state'] {
  if (!record) return 'none'
  if (record.pending !== '') return 'parked'
  const isOwn = (name: string): boolean => record.prefixes.some(({ prefix }) => prefixOf(name) === prefix)
  return holds.some(isOwn) ? 'held' : 'live'
}

/**
 * The later publishes of the source that `other` has. Without a publish in common only changes in waves count, because
 * each site may have a source of its own under that name, such as `access`.
 */
function laterPublishes(
  source: string,
  own: SiteReading,
  record: SourceStatus__Output | undefined,
  other: SiteReading,
  others: readonly SiteReading[],
): ChangeSet[] {
  const had = publishesOf(source, own)
  // A publish that only ends a hold leaves no change set, but it is in the source's record.
  const last = record && { id: record.changeSet, source: `${source} @ ${record.gitCommit}` }
  const marks = last && !own.history?.sets.some((set) => isSameChange(set, last)) ? [last, ...had] : had
  const theirs = publishesOf(source, other)
  // Waves create no change set at a site that already has their files.
  const hasSameFiles = ({ id }: ChangeSet): boolean => attemptOf(id.slice(0, WAVE_KEY_CHARS), marks[0]?.id ?? '') > 0
  const common = theirs.findIndex((set) => hasSameFiles(set) || marks.some((mark) => isSameChange(set, mark)))
  // The last publish may be older than the change sets that were read.
  if (common >= 0 || (record && had.length === 0 && (own.history?.sets.length ?? 0) >= limits.siteChangeSetsMax))
    return theirs.slice(0, Math.max(0, common))
  // A new site has only the access file from `keeper init`, however old the one is that all others share.
  const isShared = (id: string): boolean =>
    had.length === 1 &&
    !isWaveId(had[0]?.id ?? '') &&
    others.every(({ history }) => history?.sets.some((set) => set.id === id))
  return theirs.filter(
    ({ id, wallMs }) => isWaveId(id) && (Number(wallMs) > Number(had[0]?.wallMs ?? 0) || isShared(id)),
  )
}

type Described = Pick<ChangeSet, 'id' | 'action' | 'source' | 'author' | 'reason' | 'wallMs'> &
  Partial<Pick<ChangeSet, 'secret'>>

/** For each source and secret, the newest change in waves, if it is still running or has reached only some sites. */
function changesOnTheirWay(
  choice: Chosen,
  readings: ReadingsBySite,
  answered: readonly SiteReading[],
  rows: readonly SiteRow[],
): Spread[] {
  const lagging = rows.flatMap((row) =>
    'error' in row ? [] : row.sources.filter((one) => one.behind + one.undone > 0),
  )
  const histories = answered.flatMap(({ history }) => history ?? [])
  const open = histories
    .flatMap(({ sets, parked }): Described[] => [
      ...sets.filter(({ undone }) => !undone),
      ...parked.filter(({ rejectedBy }) => rejectedBy === ''),
    ])
    .filter((one) => isWaveId(one.id) && subjectOf(one) !== undefined)
    .sort((a, b) => Number(b.wallMs) - Number(a.wallMs))
  const isWatched = (id: string): boolean =>
    answered.some(({ history, status }) => {
      const standing = history && standingOf(history, id)
      return standing?.stage === 'live' && Number(status.wallMs) - standing.movedMs < choice.file.watchMs
    })
  return [...groupBy(open, subjectOf).values()].flatMap(([newest]) => {
    const spread = spreadOf(choice, readings, newest)
    const stages = new Set(spread.sites.map(({ stage }) => stage))
    const isUndecided = !histories.some((history) => standingOf(history, newest.id).set?.waveEnded)
    if (stages.has('parked') || stages.has('rolling-out') || isWatched(newest.id)) return { ...spread, isUndecided }
    const isUneven = stages.has('live') && (stages.has('absent') || stages.has('undone') || stages.has('rejected'))
    // A site's row already shows that it lacks an older change of a source. Rows show no secrets.
    const isShown = newest.secret
      ? stages.has('undone') || lacksSecret(newest.secret.name, histories)
      : lagging.some(({ source }) => sourceSubject(source) === spread.subject) &&
        Date.now() - Number(newest.wallMs) < choice.file.watchMs + limits.waveResumeMs
    return isUneven && isShown ? spread : []
  })
}

function lacksSecret(name: string, histories: readonly SiteHistory[]): boolean {
  const all = histories.map(({ sets }) => sets)
  return all.some((sets) => !sets.some(({ secret }) => secret?.name === name) || oldSecrets(sets, all).includes(name))
}

/** Where one change stands at each site. */
export function spreadOf({ file, sites }: Chosen, readings: ReadingsBySite, change: Described): Spread {
  const stageAt = (site: string, wave: number): SiteStage => {
    const reading = readings.get(site)
    const history = reading instanceof KeeperError ? undefined : reading?.history
    if (!history) return { site, wave, stage: 'unknown', changeSet: '', revision: 0, canGoBack: false }
    const own = history.sets.find(({ id }) => id === change.id) ?? history.sets.find((set) => isSameChange(set, change))
    const standing = standingOf(history, own?.id ?? change.id)
    const changeSet = (standing.set ?? standing.parked)?.id ?? ''
    return {
      site,
      wave,
      stage: standing.stage,
      changeSet,
      revision: Number(own?.revision ?? 0),
      canGoBack: canGoBack(standing),
    }
  }
  const isChosen = (name: string): boolean => sites.some((site) => site.name === name)
  return {
    changeSet: change.id,
    subject: subjectOf(change) ?? change.action,
    author: change.author,
    reason: change.reason,
    isUndecided: false,
    sites: file.waves.flatMap((wave, at) => wave.filter(isChosen).map((site) => stageAt(site, at + 1))),
  }
}
