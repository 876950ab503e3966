import { existsSync } from 'node:fs'
import { Command } from 'commander'
import { ExitCode, KeeperError } from '../../base/errors.js'
import { type Context, withContext } from '../context.js'
import { AGENT_UNIT, KEEPER_UNIT } from '../install/layout.js'
import type { Operator } from '../install/service.js'

interface Options {
  readonly command?: string
  readonly back?: boolean
  readonly force?: boolean
}

/**
 * The part of `install.sh` that follows the unpacking. Scripts of earlier releases run it too, so its arguments must not change.
 * Without a unit it does nothing. The script uses that to test whether a release has this command.
 */
export const initHostCommand = (): Command =>
  new Command('init-host')
    .description('Start the units of this host, and wait until they are ready. install.sh runs this')
    .argument('[units...]', `${KEEPER_UNIT}, ${AGENT_UNIT}`)
    .option('--command <file>', 'restart the units with this bin/keeper')
    .option('--back', 'restart the units with the version before')
    .option('--force', 'restart a unit that is not ready, or a keeper that the quorum needs')
    .addHelpText(
      'after',
      '\nExamples:\n  sh install.sh keeper-VERSION-linux-x64.tar.gz    # in a folder of `keeper init`',
    )
    .action(withContext<Options, [string[]]>(run, { outlivesReader: true }))

async function run({ output, signal }: Context, [units]: [string[]], options: Options): Promise<number> {
  if (units.length === 0) return ExitCode.done
  const operator: Operator = { tell: (line) => output.line(`install.sh: ${line}`), signal }
  const { activate, startUnits } = await import('../install/activate.js')
  const command = options.back ? await previousCommand() : options.command
  // The agent restarts first, because it can always return to the old version. A keeper cannot once it has upgraded its data.
  const services = [
    ...(units.includes(AGENT_UNIT) ? [await (await import('../install/agent-service.js')).agentService()] : []),
    ...(units.includes(KEEPER_UNIT)
      ? [await (await import('../install/keeper-service.js')).keeperService(operator)]
      : []),
  ]
  try {
    if (command === undefined) await startUnits(services, operator)
    else
      await activate(command, services, operator, { isForced: options.force ?? false, isBack: options.back ?? false })
    return ExitCode.done
  } catch (cause) {
    // A failed system call, as on a full disk, is not a bug in Keeper.
    if (cause instanceof Error && 'syscall' in cause) throw new KeeperError('E_INSTALL', cause.message, {}, { cause })
    throw cause
  } finally {
    for (const service of services) await service.close()
  }
}

async function previousCommand(): Promise<string> {
  const unfinished = await (await import('../install/unfinished.js')).readUnfinished()
  if (unfinished?.isBack) return unfinished.command
  const { previous } = await (await import('../install/versions.js')).readLinks()
  if (previous !== undefined && existsSync(previous)) return previous
  throw new KeeperError(
    'E_INSTALL',
    'this host has no version before this one: give install.sh the archive that you want',
  )
}
