/** Waits for the evidence that a unit runs, before and after a restart. */

import { ExitCode, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { COMMAND } from './layout.js'
import { type InstalledService, type Operator, type Poll, waitFor } from './service.js'
import { stateOf } from './systemd.js'
import { versionOfProcess } from './versions.js'

export type Readiness = 'ready' | 'unready' | 'down'

/** How a unit is before its restart. One that is not ready fails the install, unless `isForced`. */
export function conditionOf(service: InstalledService, operator: Operator, isForced: boolean): Promise<Readiness> {
  const look = async (): Promise<Poll<Readiness>> => {
    if ((await stateOf(service.unit)).pid === 0) return { result: 'down' }
    const { state, text } = await service.observe()
    if (state === 'ready') return { result: 'ready' }
    return isForced ? { result: 'unready' } : { pending: `${service.unit} ${text}` }
  }
  const failure = (pending: string): KeeperError =>
    new KeeperError('E_INSTALL', `nothing is restarted, because ${pending}. \`install.sh --force\` restarts it anyway`)
  return waitFor(operator, limits.installCheckMs, look, failure)
}

export interface Expected {
  /** The version that the unit must run; undefined for any. */
  readonly version: string | undefined
  /** It is enough that the unit runs and waits for other hosts. */
  readonly mayWait: boolean
}

/** Waits until one process of the unit has been ready for a while, and says so. Rejects with E_INSTALL. */
export async function untilReady(
  service: InstalledService,
  operator: Operator,
  { version, mayWait }: Expected,
): Promise<void> {
  const { unit } = service
  const restartsBefore = (await stateOf(unit)).restarts
  /** The version of the newest process that was seen. */
  let running: string | undefined
  let steady: { readonly pid: number; readonly sinceMs: number } | undefined
  const look = async (): Promise<Poll<string>> => {
    const { pid, restarts, lastExitCode } = await stateOf(unit)
    running = (await versionOfProcess(pid)) ?? running
    const seen = await service.observe()
    const isExcused = seen.isRefused && lastExitCode !== ExitCode.usage
    if (restarts - restartsBefore >= limits.installEndsMax && !isExcused)
      throw new KeeperError('E_INSTALL', `${unit} ends again and again (see \`systemctl status ${unit}\`)`)
    const isRightVersion = running !== undefined && (version === undefined || running === version)
    const result = `${unit} runs ${running} and ${seen.text}`
    if (seen.state === 'waits' && mayWait && isRightVersion) return { result }
    if (seen.state !== 'ready' || pid === 0) {
      steady = undefined
      return { pending: `${unit} ${seen.text}` }
    }
    if (steady?.pid !== pid) steady = { pid, sinceMs: performance.now() }
    if (performance.now() - steady.sinceMs < limits.installSteadyMs) return { pending: `${unit} must stay ready` }
    if (isRightVersion) return { result }
    throw new KeeperError('E_INSTALL', `${unit} does not run ${version}: its ExecStart must run ${COMMAND}`)
  }
  const failure = (pending: string): KeeperError =>
    new KeeperError('E_INSTALL', `after ${limits.installReadyMs / 1000} s, ${pending}`)
  operator.tell(await waitFor(operator, limits.installReadyMs, look, failure))
}
