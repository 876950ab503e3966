/** Gets the profiles for `keeper profile`: new ones, a stored one, or those of a time. */

import type { KeptProfileView__Output, ProcessProfile__Output, ProfileKind__Output } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { decodePprof } from '../../base/profile/pprof-file.js'
import { PprofSum } from '../../base/profile/pprof-sum.js'
import { type Profile, unpackProfile } from '../../base/profile/profile.js'
import { isOfNode } from '../../base/profile/ranking.js'
import { untilStopped } from '../../client/until-stopped.js'
import { instanceOf } from '../../model/process.js'
import type { Context } from '../context.js'
import { confirmed } from '../input/confirm.js'
import { counted } from '../output/counted.js'
import { amountText } from './report.js'

export interface ProfileQuery {
  readonly target: string
  readonly kind: ProfileKind__Output
  /** 0: none. */
  readonly beforeRevision: number
  readonly withPprof: boolean
}

export interface Fetched {
  readonly profiles: readonly Profile[]
  /** The processes that they are of, and how many there were to choose from. */
  readonly instances: readonly string[]
  readonly among: number
  readonly baselines: readonly Profile[]
  /** What the baselines are, unless they are those from before a revision. */
  readonly baselineTitle?: string
  /** The file for `--out`, with lines and all sample types. Undefined if the keeper gives none. */
  pprof(): Buffer | undefined
  /** For people, below the list. */
  readonly notes: readonly string[]
  readonly json?: object
}

const USUAL = 'at other times'
const BOTH_LANGUAGES = 'because those of Go and Node do not add up: name one instance'

const profilesOf = (all: readonly ProcessProfile__Output[]): Profile[] =>
  all.map(({ profile }) => unpackProfile(profile))

const isoOf = (wallMs: string | undefined): string => new Date(Number(wallMs ?? 0)).toISOString()

function warnOfSilent({ output }: Context, members: readonly string[], what = 'profiles from before'): void {
  for (const member of members) output.error(`${member} did not answer: its ${what} are missing`)
}

/** Profiles the target, and asks before a long pause. Returns undefined, and says why, if no process gave a profile. */
export async function takeProfiles(
  context: Context,
  query: ProfileQuery,
  seconds: number,
  allowLongPause: boolean,
): Promise<Fetched | undefined> {
  const { client, namespace, output } = context
  const { target, kind } = query
  output.progress(kind === 'PROFILE_KIND_GOROUTINE' ? `profiling ${target}` : `profiling ${target} for ${seconds} s`)
  const heap = kind === 'PROFILE_KIND_HEAP'
  const request = { ...query, namespace, seconds, allowLongPause }
  const call = await client.watch('telemetry', 'Profile', request)
  for await (const answer of untilStopped(call, context.signal, 'stopped before the profiles had come')) {
    if (answer.processes === 0) break
    // `longPause` marks a process that was not profiled, because that would have paused it for too long.
    const large = answer.profiles.find(({ longPause }) => longPause)
    // Without a terminal the question would fail the command. So it is asked then only if no other process gave a profile.
    const asks = process.stdin.isTTY || answer.profiles.every(({ error }) => error !== '')
    if (large && !allowLongPause && asks && (await confirmed(`${large.instance}: ${large.error}. Take it?`, false)))
      return await takeProfiles(context, query, seconds, true)
    warnOfSilent(context, answer.unreachableMembers)
    for (const { instance, error, longPause } of answer.profiles)
      if (error !== '') output.error(`${instance}: ${error}${longPause ? '; --yes takes it' : ''}`)
    const given = answer.profiles.flatMap((one) => (one.error ? [] : { ...one, read: unpackProfile(one.profile) }))
    const [first] = given
    if (!first) return undefined
    const taken = given.filter(({ read }) => !heap || isOfNode(read) === isOfNode(first.read))
    for (const one of given) if (!taken.includes(one)) output.error(`${one.instance}: left out, ${BOTH_LANGUAGES}`)
    return {
      profiles: taken.map(({ read }) => read),
      instances: taken.map(({ instance }) => instance),
      among: answer.processes,
      baselines: profilesOf(answer.before),
      pprof: () => pprofOfAll(taken),
      notes: output.terminal ? given.flatMap(({ instance, id }) => (id ? `${instance}: kept, --id ${id}` : [])) : [],
    }
  }
  const others = '--since 1h shows what was kept, and --stack reaches one that hangs'
  output.error(`no process matches ${target}: \`keeper ps\` lists processes, ${others}`)
  return undefined
}

/** One process's own file keeps the program's labels. Undefined if a file is missing, or they are of two languages. */
function pprofOfAll(all: readonly ProcessProfile__Output[]): Buffer | undefined {
  if (all.some(({ pprof }) => pprof.length === 0)) return undefined
  if (all.length === 1) return all[0]?.pprof
  const sum = new PprofSum()
  const fit = all.every(({ pprof, instance, version }) =>
    sum.add(decodePprof(pprof), { instance: instanceOf(instance), version }),
  )
  return fit ? sum.encode() : undefined
}

/** Rejects with E_NOT_FOUND. */
export async function fetchStored(context: Context, query: ProfileQuery, id: string): Promise<Fetched> {
  const { client, namespace, output } = context
  const { beforeRevision, withPprof } = query
  const request = { namespace, id, beforeRevision, withPprof, compare: true }
  const { info, profile, pprof, before, unreachableMembers } = await client.call('telemetry', 'KeptProfile', request)
  const instance = info?.instance ?? ''
  if (!output.json) output.line(`${instance}, taken at ${isoOf(info?.wallMs)}`)
  warnOfSilent(context, unreachableMembers)
  return {
    profiles: [unpackProfile(profile)],
    instances: [instance],
    among: 1,
    baselines: profilesOf(before),
    baselineTitle: info?.purpose === 'canary' ? `${instanceOf(before[0]?.instance ?? '')} without the change` : USUAL,
    pprof: () => (pprof.length > 0 ? pprof : undefined),
    notes: [],
  }
}

/** Rejects with E_NOT_FOUND if that time has no profile. */
export async function fetchMerged(
  context: Context,
  query: ProfileQuery,
  range: { readonly sinceMs: number; readonly untilMs: number },
): Promise<Fetched> {
  const { client, namespace, output } = context
  output.progress(`merging the profiles of ${query.target}`)
  const answer = await client.call('telemetry', 'MergeProfiles', { ...query, ...range, namespace })
  const { merged, kept, ofOtherLanguage, unreadable } = answer
  warnOfSilent(context, answer.unreachableMembers, 'profiles')
  if (ofOtherLanguage > 0) output.error(`left out: ${counted(ofOtherLanguage, 'profile')}, ${BOTH_LANGUAGES}`)
  if (unreadable > 0) output.error(`left out: ${counted(unreadable, 'profile')}, whose files are damaged or gone`)
  const profile = unpackProfile(answer.profile)
  const [from, to] = [merged[0], merged.at(-1)].map((one) => isoOf(one?.wallMs))
  const versions = [...new Set(merged.map(({ version }) => version))].filter((version) => version !== '')
  const note =
    profile.durationMs === 0
      ? `Each process counts with its largest profile of that time: ${merged
          .toSorted((a, b) => b.amount - a.amount)
          .map(peakText)
          .join(', ')}.`
      : `${merged.length} of ${counted(kept, 'kept profile')}, from ${from} to ${to}.`
  return {
    profiles: [profile],
    instances: [...new Set(merged.map(({ instance }) => instance))],
    among: answer.processes,
    baselines: profilesOf(answer.before),
    baselineTitle: USUAL,
    pprof: () => answer.pprof,
    notes: versions.length > 1 ? [note, `They are of several versions: ${briefList(versions)}.`] : [note],
    json: { merged: merged.map(({ id }) => id), kept },
  }
}

const peakText = ({ instance, wallMs, kind, amount }: KeptProfileView__Output): string =>
  `${instanceOf(instance)} ${amount < 0 ? '' : `${amountText(kind, amount)} `}at ${isoOf(wallMs)}`
