/** Merges the members' reports into one list of symptoms (observed faults). */

import { limits } from '../../base/limits.js'
import type { Health } from '../../model/health.js'
import { everything, readMemberName, readRecord } from '../../model/read.js'
import { isKept } from '../../model/records/deploy.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordRange } from '../../model/records.js'
import type { StoreReader } from '../../store/types.js'
import type { Report } from './member-reports.js'
import type { Symptom } from './types.js'

/** The relevant symptoms, and the configs whose readers the members must count in the next round. */
export function reportedSymptoms(
  store: StoreReader,
  reports: readonly Report[],
  healthOf: (path: string) => Health | undefined,
): { symptoms: Symptom[]; counted: string[] } {
  const counted = new Set<string>()
  const symptoms = reports
    .flatMap((report) => report.symptoms)
    .flatMap((symptom): Symptom[] => {
      const { kind, namespace = DEFAULT_NAMESPACE, subject, role, process, facts } = symptom
      if (process === undefined) return [symptom]
      // `state` is undefined for a healthy process.
      const state = namespace === DEFAULT_NAMESPACE ? healthOf(process)?.state : undefined
      // Skip a stopped process, and a lost connection that the process's health already explains.
      if (state === 'stopped' || (kind === 'away' && (state === 'unhealthy' || state === 'starting'))) return []
      // A program applies its configs only when it has started, or at its scheduled restart.
      if (kind === 'behind' && (state || isHeldBack(store, namespace, process))) return []
      if (!facts?.config) return [symptom]
      const config = `${namespace} ${subject}`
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
  return { symptoms, counted: [...counted] }
}

/** Whether a process keeps its old configs on purpose: until its scheduled restart, or after a restore. */
function isHeldBack(store: StoreReader, namespace: string, path: string): boolean {
  const placement = readRecord(store, namespace, 'placement', path)?.record
  const isRestored = placement !== undefined && isKept(placement)
  return isRestored || readRecord(store, namespace, 'run', path)?.record.restartFor !== undefined
}

/** Returns the leaderless period that ended with this leader's election, from the member that saw it longest. */
export function outageOf(
  store: StoreReader,
  reports: readonly Report[],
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
