/** The installer's calls to systemd. */

import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readProc } from '../../base/platform.js'

export interface UnitState {
  /** 0 while no process runs. */
  readonly pid: number
  /** How often systemd has started it again after an exit. */
  readonly restarts: number
  readonly lastExitCode: number
}

async function run(program: string, ...args: string[]): Promise<string> {
  try {
    return (await promisify(execFile)(program, args, { timeout: limits.installSystemctlMs })).stdout.trim()
  } catch (cause) {
    throw new KeeperError('E_INSTALL', (cause as Error).message, {}, { cause })
  }
}

async function propertiesOf(unit: string, ...names: string[]): Promise<Record<string, string | undefined>> {
  const lines = (await run('systemctl', 'show', `--property=${names.join(',')}`, unit)).split('\n')
  return Object.fromEntries(lines.map((line) => line.split(/=(.*)/)))
}

export async function stateOf(unit: string): Promise<UnitState> {
  const { MainPID, NRestarts, ExecMainStatus } = await propertiesOf(unit, 'MainPID', 'NRestarts', 'ExecMainStatus')
  return { pid: Number(MainPID ?? 0), restarts: Number(NRestarts ?? 0), lastExitCode: Number(ExecMainStatus ?? 0) }
}

/** Looks up an option of a unit's command, or else its variable. */
export type Setting = (option: string, variable?: string) => string | undefined

/** The settings of a unit as systemd has them, with the operator's changes and drop-ins. */
export async function settingsOf(unit: string): Promise<Setting> {
  const {
    ExecStart = '',
    Environment = '',
    EnvironmentFiles,
  } = await propertiesOf(unit, 'ExecStart', 'Environment', 'EnvironmentFiles')
  const { pid } = await stateOf(unit)
  // Only the process itself shows the variables that come from files.
  const own = EnvironmentFiles ? (readProc(`${pid}/environ`) ?? '').split('\0') : []
  const variables = [...own, ...Environment.split(' ')]
  return (option, variable) =>
    new RegExp(` ${option}[ =](\\S+)`).exec(ExecStart)?.[1] ??
    variables.find((one) => one.startsWith(`${variable}=`))?.slice(`${variable}=`.length)
}

export const order = (verb: 'start' | 'restart', unit: string): Promise<unknown> => run('systemctl', verb, unit)

/** The last lines that a unit printed during this install, without those of systemd. Never rejects. */
export const journalOf = (unit: string): Promise<string> =>
  run(
    'journalctl',
    `_SYSTEMD_UNIT=${unit}`,
    `--lines=${limits.installJournalLines}`,
    `--since=@${Math.floor(performance.timeOrigin / 1000)}`,
    '--output=cat',
    '--no-pager',
  ).catch((error: Error) => `the journal cannot be read: ${error.message}`)
