/** Completes the symptoms of processes with what the members report. */

import { limits } from '../../base/limits.js'
import { everything, readMemberName } from '../../model/read.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordRange } from '../../model/records.js'
import { roleOfFile } from '../../model/role.js'
import type { StoreReader } from '../../store/types.js'
import type { MemberReport } from './member-reports.js'
import type { Symptom } from './types.js'

/** Adds the members' own symptoms. Also returns the configs whose readers they must count in the next round. */
export function withReports(
  found: readonly Symptom[],
  reports: readonly MemberReport[],
): { symptoms: Symptom[]; counted: string[] } {
  const counted = new Set<string>()
  const symptoms = found.flatMap((symptom): Symptom[] => {
    const { subject, role, process, facts } = symptom
    if (!facts?.config || roleOfFile(subject) !== undefined) return [symptom]
    const config = `${DEFAULT_NAMESPACE} ${subject}`
    // A program that reads by HTTP may have switched to another member.
    const appliedMs = Math.max(...reports.map(({ appliedByHttp }) => appliedByHttp[`${config} ${process}`] ?? -1))
    // `of` is the number of the role's processes that read the config.
    const of = reports.reduce((sum, { readers }) => sum + (readers[`${config} ${role}`] ?? 0), 0)
    if (counted.size < limits.problemProcessesMax) counted.add(config)
    // Without a count of readers the symptom waits for the next round, in which the members count them.
    if (of === 0 && counted.has(config)) return []
    if (appliedMs >= (symptom.sinceMs ?? 0)) return []
    return [{ ...symptom, facts: { config: { ...facts.config, of: of || (symptom.count ?? 1) } } }]
  })
  // A token is listed by itself only if no process is known to use it.
  const ofProcesses = new Set(found.map(({ principal }) => principal))
  const own = reports
    .flatMap((report) => report.symptoms)
    .filter(
      ({ process, principal }) => process === undefined && (principal === undefined || !ofProcesses.has(principal)),
    )
  return { symptoms: [...symptoms, ...own], counted: [...counted] }
}

/** Returns the leaderless period that ended with this leader's election, from the member that saw it longest. */
export function outageOf(
  store: StoreReader,
  reports: readonly MemberReport[],
  ledSinceMs: number,
): { sinceMs: number; untilMs: number; silent: string[] } | undefined {
  const [longest] = reports
    .flatMap(({ outage }) => (outage && Math.abs(outage.untilMs - ledSinceMs) < limits.problemFlickerMs ? outage : []))
    .sort((a, b) => a.sinceMs - b.sinceMs)
  if (!longest || longest.untilMs - longest.sinceMs < limits.problemFlickerMs) return undefined
  // Ignore a period before the first timeline entry: the founders of a new cluster were waiting for each other.
  const [oldest] = store.range('system', { ...everything, ...recordRange(DEFAULT_NAMESPACE, 'event'), limit: 1 }).kvs
  if (!oldest || decodeRecord('event', oldest.value).wallMs > longest.sinceMs) return undefined
  return { ...longest, silent: longest.silent.map((id) => readMemberName(store, id)) }
}
