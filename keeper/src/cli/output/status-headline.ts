/** The first line of `keeper status` on a terminal. */

import type { ProcessEntry__Output } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { KeeperError } from '../../base/errors.js'
import { groupBy } from '../../base/lists.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { counted } from './counted.js'
import { type Colour, type Output, paint, unbroken } from './output.js'
import { lacksLeader, type StatusReading } from './status-view.js'

const worstFirst = ['NO LEADER', 'PROBLEMS', 'UNKNOWN', 'NOTICE', 'OK'] as const

export interface StatusHeadline {
  readonly level: (typeof worstFirst)[number]
  readonly text: string
  /** The command that tells more. */
  readonly command?: string
}

const colours: Record<StatusHeadline['level'], Colour> = {
  'NO LEADER': 'red',
  PROBLEMS: 'red',
  UNKNOWN: 'red',
  NOTICE: 'yellow',
  OK: 'green',
}

export const headlineText = (output: Output, { level, text, command }: StatusHeadline): string =>
  paint(output, colours[level], `${level}: ${text}`) +
  (command ? ` · ${unbroken(output, command + output.siteOption)}` : '')

/** The level is `OK` or `NOTICE` exactly if `--check` exits with 0. */
export function statusHeadline(reading: StatusReading | KeeperError): StatusHeadline {
  if (reading instanceof KeeperError) return { level: 'UNKNOWN', text: 'the status could not be read' }
  const { status, listed, problems } = reading
  if (lacksLeader(reading))
    return { level: 'NO LEADER', text: `keeper ${status.memberName} has no quorum, and its answers may be old` }
  const kinds = problems.map(({ kind }) => kind).filter((kind) => kind !== 'unread')
  const isIncomplete = kinds.length < problems.length
  if (kinds.length > 0) {
    const text = `${isIncomplete ? 'at least ' : ''}${kinds.length} open (${briefList([...new Set(kinds)])})`
    return { level: 'PROBLEMS', text }
  }
  if (isIncomplete) return { level: 'UNKNOWN', text: 'the list of problems is incomplete' }
  if (listed instanceof KeeperError) return { level: 'UNKNOWN', text: 'the configs could not be read' }
  const behind = listed.configs.filter(({ removed, applied, processes }) => !removed && applied < processes)
  const ofKeepers = keeperNotice(reading)
  if (ofKeepers) return { level: 'NOTICE', text: ofKeepers }
  const ofProcesses = processNotice(reading)
  if (ofProcesses) return { level: 'NOTICE', text: ofProcesses, command: 'keeper ps' }
  const notice =
    (behind.length > 0 ? `not every process has applied ${briefList(behind.map(({ name }) => name))}` : undefined) ??
    operatorNotice(reading)
  return notice ? { level: 'NOTICE', text: notice } : { level: 'OK', text: noProblems([reading]) }
}

/** The worst level of several sites, and the sites that are not OK. */
export function sitesHeadline(
  sites: readonly { name: string; reading: StatusReading | KeeperError }[],
): StatusHeadline {
  const [worst, ...others] = worstFirst.flatMap((level) => {
    const names = sites.filter(({ reading }) => statusHeadline(reading).level === level).map(({ name }) => name)
    return names.length > 0 ? [{ level, text: `at ${briefList(names)}` }] : []
  })
  if (!worst) return { level: 'UNKNOWN', text: 'no site was asked' }
  if (worst.level === 'OK') {
    const readings = sites.flatMap(({ reading }) => (reading instanceof KeeperError ? [] : [reading]))
    return { level: 'OK', text: `${noProblems(readings)} at ${counted(sites.length, 'site')}` }
  }
  const rest = others.filter(({ level }) => level !== 'OK').map(({ level, text }) => `${level} ${text}`)
  return { level: worst.level, text: [worst.text, ...rest].join(' · ') }
}

/** A keeper leaves out what a client may not read. */
function noProblems(readings: readonly StatusReading[]): string {
  const namespace = readings.find((one) => one.namespace !== DEFAULT_NAMESPACE)?.namespace
  const scope = readings.some(({ hasCredentials, notes }) => hasCredentials && !notes?.readsAll)
    ? ' that you may see'
    : ''
  return `no problems${scope}${namespace ? ` in namespace ${namespace}` : ''}`
}

/** The keepers' answers show a fault some seconds before it is listed as a problem. */
function keeperNotice({ status, members }: StatusReading): string | undefined {
  const { memberName, leader, trouble, alarms, condition } = status
  if (leader === '') return `keeper ${memberName} knows no leader`
  if (trouble !== '') return `keeper ${memberName} has trouble: ${trouble}`
  if (alarms.length > 0) return `an alarm is raised: ${briefList(alarms)}`
  if (condition !== 'clean') return `keeper ${memberName} is ${condition}`
  if (members?.oldSinceMs !== '0') return 'the state of the keepers is unknown'
  const away = members.members.filter(({ active }) => !active).map(({ name }) => name)
  return away.length > 0 ? `no answer from keeper ${briefList(away)}` : undefined
}

/** True if a process serves, has done its work, or waits for its schedule. */
function isWell({ status, placement }: ProcessEntry__Output): boolean {
  if (!status) return false
  const hasNoWork = status.condition === 'scheduled' || placement?.state === 'done'
  return status.level === 'fine' || (status.level === 'idle' && hasNoWork)
}

/** Names the processes that are not well but have no problem listed, such as a starting or a stopped one. */
function processNotice({ processes }: StatusReading): string | undefined {
  if (!processes) return 'the state of the processes is unknown'
  const conditions = groupBy(
    processes.filter((one) => !isWell(one)),
    ({ status }) => status?.condition ?? 'unknown',
  )
  const texts = Array.from(
    conditions,
    ([condition, some]) => `${briefList(some.map(({ name }) => name))} (${condition})`,
  )
  return texts.length > 0 ? texts.join('; ') : undefined
}

/** The first thing that waits for an operator. */
function operatorNotice({ status, activity }: StatusReading): string | undefined {
  const names = (some: readonly { name: string }[]): string[] => some.map(({ name }) => name)
  const waiting = {
    paused: [
      ...(activity.automation?.pausedBy ? ['control'] : []),
      ...activity.rollouts.filter(({ state }) => state === 'paused').map(({ role }) => `the rollout of ${role}`),
    ],
    stopped: names(status.stopped),
    held: names(status.held),
    parked: names(status.parked),
    refused: status.sources.filter(({ lastError }) => lastError).map(({ source }) => source),
  }
  for (const [state, some] of Object.entries(waiting))
    if (some.length > 0) return `${briefList(some)} ${some.length === 1 ? 'is' : 'are'} ${state}`
  return undefined
}
