/** Masks each text in an agent's report with the secrets of the process that the text is about. */

import type { Fetched, PreflightResult, Report } from '@keeper/agent'
import { readJoinedLabels, roleOf } from '../../model/process.js'
import { readRecord } from '../../model/read.js'
import { roleOfPreflight } from '../../model/records/placing.js'
import { DEFAULT_NAMESPACE as namespace } from '../../model/records.js'
import { labelsOfPath } from '../../model/selector.js'
import { type Masking, maskFreeText } from '../../session/wire/free-text.js'
import type { StoreReader } from '../../store/types.js'
import type { Agent, ProcessSecrets } from './types.js'

/** The labels that an agent gives an instance or a role. */
export const labelsOn = (store: StoreReader, host: string, path: string): Readonly<Record<string, string>> => ({
  ...readRecord(store, namespace, 'host', host)?.record.labels,
  host,
  ...labelsOfPath(path),
})

/** Returns the mask for an instance's secrets. It also covers further labels that the program joined with. */
export const maskOfInstance = (store: StoreReader, masks: ProcessSecrets, host: string, path: string): Masking =>
  masks.of(namespace, labelsOn(store, host, path), ...readJoinedLabels(store, path))

export interface ReportContent {
  readonly runs: readonly Report[]
  readonly fetched: readonly Fetched[]
  readonly trials: readonly PreflightResult[]
}

/** Returns a masked copy of a report, without the entries about roles that the host may not run. */
export function maskedReport(
  store: StoreReader,
  masks: ProcessSecrets,
  { host, mayRun }: Agent,
  content: ReportContent,
): ReportContent {
  const { runs, fetched, trials } = structuredClone(content)
  const ofRoles = (roles: readonly string[]): Masking =>
    masks.of(namespace, ...roles.map((role) => labelsOn(store, host, role)))
  const own = {
    runs: runs.filter(({ path }) => mayRun(roleOf(path))),
    trials: trials.filter(({ id }) => mayRun(roleOfPreflight(id))),
    fetched: fetched.filter(({ artefact: { role } }) => role === undefined || mayRun(String(role))),
  }
  // `maskFreeText` changes its argument in place, which is why the content was cloned.
  for (const run of own.runs) maskFreeText(run, () => maskOfInstance(store, masks, host, run.path))
  // `trials` has the results of preflight checks.
  for (const preflight of own.trials) maskFreeText(preflight, () => ofRoles([roleOfPreflight(preflight.id)]))
  for (const one of own.fetched) maskFreeText(one, () => ofRoles([String(one.artefact.role)].filter(mayRun)))
  return own
}
