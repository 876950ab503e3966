/** `agent.report` and `agent.drain`. An agent may report only on the instances that are placed on its host. */

import { isDeepStrictEqual } from 'node:util'
import type { Report } from '@keeper/agent'
import type { Plain } from '@keeper/proto'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { heldSlotOf, instanceOf, readProcess, roleOf } from '../../model/process.js'
import { readRecord, readRecords } from '../../model/read.js'
import { lastGoodStart, type PlacementRecord, type RunRecord } from '../../model/records/deploy.js'
import { unknownConfigs } from '../../model/records/process.js'
import { DEFAULT_NAMESPACE as namespace } from '../../model/records.js'
import { isFromSnapshot } from '../../model/restored.js'
import { causeOf } from '../../model/sentences.js'
import type { RecordChange } from '../../runtime/record-watch.js'
import { onEachChange } from '../../runtime/record-watch.js'
import type { Actor, Tx } from '../../runtime/transact.js'
import { bySystem, transact } from '../../runtime/transact.js'
import type { Session } from '../../session/stream/session.js'
import { maskFreeText } from '../../session/wire/free-text.js'
import type { StoreReader } from '../../store/types.js'
import { writeJobRuns } from './job-runs.js'
import { maskedReport, maskOfInstance } from './masking.js'
import { writeAbility, writeResults } from './preflights.js'
import type { Agent, DeployOptions } from './types.js'

const isPlacedOn = (store: StoreReader, host: string, path: string): boolean =>
  readRecord(store, namespace, 'placement', path)?.record.host === host

/**
 * Stores an agent's report. Entries about an instance that is not on the host are ignored: it may just have moved.
 * Rejects with E_INVALID_ARGUMENT, or E_CONNECTION if the agent has a newer stream (`attachment` identifies a stream).
 */
export async function takeReports(
  actor: Actor & Pick<DeployOptions, 'masks'>,
  agent: Agent,
  from: Pick<Session, 'id' | 'attachment'>,
  { ability, ...given }: Plain.AgentReport,
): Promise<void> {
  const { host } = agent
  const isWithinLimits =
    [given.runs, given.fetched, given.trials].every(isSmall) &&
    JSON.stringify(ability ?? {}).length <= limits.abilityBytesMax
  // A credential is either empty or 64 hex digits.
  if (!isWithinLimits || !given.runs.every(({ credential }) => /^(?:[0-9a-f]{64})?$/.test(credential))) throw invalid()
  const content = { ...given, runs: [...new Map(given.runs.map((report) => [report.path, report])).values()] }
  await transact(actor, bySystem, (tx) => {
    // A report that waited at another keeper must not replace a newer one, because an agent sends each report once.
    if (tx.get('session', String(from.id))?.attachment !== from.attachment)
      throw new KeeperError('E_CONNECTION', 'the agent of this host has a newer stream')
    const placed = content.runs.filter(({ path }) => isPlacedOn(tx.store, host, path))
    const masked = maskedReport(tx.store, actor.masks, agent, { ...content, runs: placed })
    const { runs, fetched: artefacts, trials } = masked
    for (const report of runs) writeReport(tx, host, report)
    if (!isDeepStrictEqual(artefacts, readRecord(tx.store, namespace, 'fetched', host)?.record.artefacts ?? []))
      tx.set('fetched', host, artefacts.length > 0 ? { v: 1, artefacts } : undefined)
    writeResults(tx, host, trials)
    if (ability) writeAbility(tx, agent, ability, actor.member.status().identity.storeEpoch)
  })
}

/**
 * Writes a placement and updates the records that depend on it. An undefined `next` removes the instance.
 * `isAdopted` says that `next` comes from an agent's order, which the keepers had lost.
 */
export function writePlacement(
  tx: Tx,
  path: string,
  next: PlacementRecord | undefined,
  { isAdopted = false } = {},
): void {
  const before = tx.get('placement', path)
  const run = readRecord(tx.store, namespace, 'run', path)?.record
  const credential = run?.credential
  const lastUpAtMs = lastGoodStart(before, run, tx.wallMs)
  tx.set('placement', path, next && { ...next, lastUpAtMs })
  const cause = next && causeOf(next)
  // Log the restart here, because a hung process has no session whose end would log it.
  if (next && cause?.kind === 'unhealthy' && next.generation !== before?.generation) {
    const text = `${instanceOf(path)} of ${roleOf(path)} is restarted`
    tx.note({ kind: 'draining', text, reason: next.why, cause, names: [instanceOf(path)], about: roleOf(path) })
  }
  if (before?.job) writeJobRuns(tx, path, before, next, isAdopted)
  if (next?.host && next.program.data && !tx.get('pin', path)) {
    const isMade = readRecord(tx.store, namespace, 'ability', next.host)?.record.data.includes(path)
    tx.set('pin', path, { v: 1, host: next.host, ...(isMade && { isMade }) })
  }
  if (next?.host !== before?.host) {
    // The report and the credential belong to the host that the instance leaves.
    tx.set('run', path, undefined)
    if (credential) tx.set('credential', credential, undefined)
  } else if (credential && before?.stray && !next?.stray && !tx.get('credential', credential))
    // The placement is no longer `stray` (found after a restore, without a matching role), so its credential is valid.
    tx.set('credential', credential, { v: 1, process: path })
}

function writeReport(tx: Tx, host: string, { path, ended, ...report }: Report): void {
  const { store, wallMs } = tx
  const before = readRecord(store, namespace, 'run', path)?.record
  // Take times from the keeper's clock, because rollouts depend on them and the host's clock may be wrong.
  const isSameState =
    before?.state === report.state && before.pid === report.pid && before.generation === report.generation
  const sinceWallMs = isSameState ? before.sinceWallMs : wallMs
  const probed = report.probeFault && { probeFaultWallMs: (isSameState && before.probeFaultWallMs) || wallMs }
  const lastUpAtMs = isSameState ? before.lastUpAtMs : lastGoodStart(undefined, before, wallMs)
  const exitTimes = { ...failingSince(report, before, wallMs), ...lastExitTime(report, before, wallMs) }
  const run: RunRecord = { ...report, v: 1, sinceWallMs, ...exitTimes, ...probed, ...(lastUpAtMs && { lastUpAtMs }) }
  const { stray } = tx.get('placement', path) ?? {}
  if (!isDeepStrictEqual(run, before)) tx.set('run', path, run)
  if (run.credential !== before?.credential) {
    // An agent must not register a credential that already belongs to a process.
    if (run.credential && readRecord(store, namespace, 'credential', run.credential)) throw invalid()
    if (before?.credential) tx.set('credential', before.credential, undefined)
    if (run.credential && !stray) tx.set('credential', run.credential, { v: 1, process: path })
  }
  const instance = readRecord(store, namespace, 'instance', path)?.record
  const exit = run.exits.at(-1)
  // The `lastword` record says how the instance's last session ended.
  const last = readRecord(store, namespace, 'lastword', path)?.record
  const isExitRecorded =
    causeOf(exit).kind === 'unhealthy' ||
    (last && last.reason === exit?.reason && last.endedWallMs >= (before?.sinceWallMs ?? 0))
  if (ended && ended.session !== instance?.session) endSlotOf(tx, path, ended.session)
  // The session expired before the agent could report the exit. Callers need not keep the process any longer.
  if (ended && tx.get('silent', path)?.instance.session === ended.session) tx.set('silent', path, undefined)
  // After a restore, the snapshot's session represents the process at its addresses, until that process reconnects.
  const standsIn =
    run.state === 'running' &&
    isFromSnapshot(store, path) &&
    isDeepStrictEqual(run.addresses, before?.addresses) &&
    !heldSlotOf(readProcess(store, path))
  if (instance && instance.session === ended?.session && !standsIn) {
    // The agent saw the process of the live session exit. End that session now, instead of waiting for its TTL.
    const { identity } = instance
    const why = ended.wasAsked ? 'left' : 'expired'
    tx.dependOn('instance', path)
    const end = { endedWallMs: wallMs, why, reason: ended.reason, cause: causeOf(ended) } as const
    tx.set('lastword', path, { v: 1, identity, ...end, ...unknownConfigs(last) })
    tx.revokes.push({ kind: 'leaseRevoke', id: BigInt(instance.session) })
  } else if (exit && exit.wallMs !== before?.exits.at(-1)?.wallMs && !isExitRecorded) {
    const text = `${instanceOf(path)} of ${roleOf(path)} ended on ${host}`
    const about = { names: [instanceOf(path)], about: roleOf(path) }
    tx.note({ kind: 'left', text, ending: 'reported', reason: exit.reason, cause: causeOf(exit), ...about })
  }
}

/** When the current series of exits began. An exit long after the previous one starts a new series. */
function failingSince(
  { generation, restarts, exits }: Omit<Report, 'path'>,
  before: RunRecord | undefined,
  nowMs: number,
): Pick<RunRecord, 'failingSinceWallMs'> {
  if (restarts === 0) return {}
  const gapMs = (exits.at(-1)?.wallMs ?? 0) - (exits.at(-2)?.wallMs ?? 0)
  const isSameCrashLoop =
    before?.generation === generation && (before.restarts === restarts || gapMs <= limits.crashLoopMs)
  return { failingSinceWallMs: (isSameCrashLoop && before.failingSinceWallMs) || nowMs }
}

/** The keeper's time for a newly reported exit. An exit in an instance's first report gets none, because it may be old. */
function lastExitTime(
  { exits }: Omit<Report, 'path'>,
  before: RunRecord | undefined,
  nowMs: number,
): Pick<RunRecord, 'lastExitWallMs'> {
  const last = exits.at(-1)
  if (!last || !before) return {}
  const lastExitWallMs = last.wallMs === before.exits.at(-1)?.wallMs ? before.lastExitWallMs : nowMs
  return lastExitWallMs === undefined ? {} : { lastExitWallMs }
}

/** Frees the slot of an exited session. The next process may have replaced that session before the report arrived. */
function endSlotOf(tx: Tx, path: string, session: string): void {
  for (const { path: slot, record } of readRecords(tx.store, namespace, 'slot', roleOf(path)))
    if (session !== '' && record.session === session && record.instance === instanceOf(path))
      tx.set('slot', slot, { ...record, session: '' })
}

/**
 * Drains and stops the process of one session, and resolves when it has stopped or is gone. The stop is bound to the
 * session's lease, so it does not affect the instance's next process.
 */
export async function drain(
  actor: Actor & Pick<DeployOptions, 'masks'>,
  { host, mayRun }: Agent,
  { path, session, why }: Plain.AgentDrain,
  signal: AbortSignal,
): Promise<void> {
  // Returns true if nothing is left to wait for. If the process has no stop record yet, it writes one.
  const isDrained = (tx: Tx): boolean => {
    const life = readRecord(tx.store, namespace, 'life', path)?.record
    if (life?.session !== session || !isPlacedOn(tx.store, host, path) || !mayRun(roleOf(path))) return true
    if (readRecord(tx.store, namespace, 'stopped', path)) return life.state === 'standby' || life.state === 'joined'
    const content = { why }
    maskFreeText(content, () => maskOfInstance(tx.store, actor.masks, host, path))
    const reason = content.why.slice(0, limits.reasonBytesMax)
    const stop = { v: 1, author: `agent ${host}`, reason, wallMs: tx.wallMs, byAgent: true } as const
    tx.dependOn('instance', path)
    tx.set('stopped', path, stop, BigInt(session))
    return false
  }
  const concerns = (change: RecordChange): boolean => change.path === path
  for await (const _ of onEachChange(actor, { kinds: ['life', 'stopped'], concerns, signal }))
    if (await transact(actor, bySystem, isDrained)) return
}

const invalid = (): KeeperError => invalidArgument('the report of the agent is malformed or too large')

const isSmall = (items: readonly object[]): boolean =>
  items.length <= limits.reportsPerCallMax &&
  items.every((item) => JSON.stringify(item).length <= limits.reportBytesMax)
