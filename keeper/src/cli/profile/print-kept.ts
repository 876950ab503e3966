import type { KeptProfileView__Output } from '@keeper/proto'
import { ExitCode } from '../../base/errors.js'
import { instanceOf } from '../../model/process.js'
import type { Context } from '../context.js'
import { table } from '../output/output.js'
import { plain } from '../output/plain.js'
import type { ProfileQuery } from './fetch-profiles.js'
import { amountText } from './report.js'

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
