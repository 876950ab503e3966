import { writeFile } from 'node:fs/promises'
import type { KeptProfileView__Output } from '@keeper/proto'
import { pprofOf } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { ExitCode, invalidArgument } from '../../base/errors.js'
import { type AddedProfile, addProfiles } from '../../base/profile/profile.js'
import { isOfNode } from '../../base/profile/ranking.js'
import { instanceOf } from '../../model/process.js'
import type { Context } from '../context.js'
import { table } from '../output/output.js'
import { plain } from '../output/plain.js'
import type { Fetched, ProfileQuery } from './fetch-profiles.js'
import { flameGraph } from './flame-graph.js'
import { amountText, changeReport, type ProfileReport, reportOf } from './report.js'

/** Prints profiles, and writes the file `out`. Returns the exit code. Throws E_INVALID_ARGUMENT. */
export async function printProfiles(
  context: Context,
  query: ProfileQuery,
  fetched: Fetched,
  out: string | undefined,
): Promise<number> {
  const { output } = context
  const { target } = query
  const { instances, among } = fetched
  const all = addProfiles(fetched.profiles)
  const report = comparisonOf(context, query, all, fetched) ?? reportOf(all)
  // --id finds a profile of any process.
  const [only = target, other] = instances
  const title = `${other || only.includes(target) || target.includes('=') ? target : only}  ${processesText(fetched)}, ${report.summary}`
  if (output.json)
    output.value({ target, processes: instances.length, among, instances, ...fetched.json, ...report.json })
  else {
    output.line(title)
    output.line(table([...report.head, 'FUNCTION', 'WHERE', 'MOSTLY IN'], report.rows, report.empty))
    for (const note of [...report.notes, ...fetched.notes]) output.line(note)
  }
  if (out === undefined) return ExitCode.done
  const content = /\.html?$/i.test(out) ? flameGraph(all, title) : (fetched.pprof() ?? pprofOf(all))
  await writeFile(out, content).catch((error: Error) => {
    throw invalidArgument(`--out: ${error.message}`)
  })
  if (!output.json) output.line(`wrote ${out}`)
  return ExitCode.done
}

/** `1 process`, or `3 of 40 processes (room-4, room-7, room-9)`. */
function processesText({ instances, among }: Fetched): string {
  if (instances.length >= among) return instances.length === 1 ? '1 process' : `${instances.length} processes`
  return `${instances.length} of ${among} processes (${briefList(instances.map(instanceOf))})`
}

function comparisonOf(
  { output }: Context,
  { beforeRevision }: ProfileQuery,
  all: AddedProfile,
  { profiles, baselines, baselineTitle = '' }: Fetched,
): ProfileReport | undefined {
  // The role may have changed its language.
  const past = baselines.filter((one) => profiles.some((now) => isOfNode(now) === isOfNode(one)))
  const revision = `r${beforeRevision}`
  if (past.length > 0)
    return beforeRevision === 0
      ? changeReport(all, addProfiles(past), baselineTitle)
      : changeReport(all, addProfiles(past), `before ${revision}`, revision)
  const why = !isOfNode(all)
    ? 'keepers profile a process of each role every 5 minutes'
    : all.heap
      ? 'this one shows only what grows, so it needs none'
      : 'keepers profile a process of each role every 5 minutes, unless its heap is too large'
  if (beforeRevision > 0) output.error(`no profile from before ${revision} is kept: ${why}`)
  return undefined
}

/** `keeper profile --list`. Returns the exit code. */
export async function printKept(
  { client, namespace, output }: Context,
  request: Pick<ProfileQuery, 'target' | 'kind'> & { readonly sinceMs: number; readonly untilMs: number },
): Promise<number> {
  const kept = await client.call('telemetry', 'KeptProfiles', { ...request, namespace, allKinds: true })
  for (const member of kept.unreachableMembers) output.error(`${member} did not answer: its profiles are missing`)
  const { profiles } = kept
  if (output.json) for (const one of profiles) output.value(plain(one))
  else {
    const head = ['TAKEN', 'PROCESS', 'KIND', 'WHOLE', 'WHY', 'REVISION', 'VERSION', 'ID']
    output.line(table(head, profiles.map(rowOf), `no profile of ${request.target} is kept that you may read`))
    if (profiles.length > 0) output.line(`keeper profile ${request.target} --id ID${output.siteOption} shows one.`)
  }
  if (kept.more) output.error('older profiles are left out: --until lists them')
  return ExitCode.done
}

const rowOf = (one: KeptProfileView__Output): string[] => [
  new Date(Number(one.wallMs)).toISOString().replace(/\.\d+/, ''),
  instanceOf(one.instance),
  one.kind || 'cpu',
  one.purpose && one.amount >= 0 ? amountText(one.kind, one.amount) : '-',
  [one.purpose || '-', one.problem].join(' ').trim(),
  `r${one.revision}`,
  one.version || '-',
  one.id,
]
