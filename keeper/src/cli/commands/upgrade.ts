import { Command } from 'commander'
import { ExitCode } from '../../base/errors.js'
import { versionNumber } from '../../base/version.js'
import { findOutdated } from '../../client/outdated.js'
import { outdatedText } from '../../model/versions.js'
import { type Context, withContext } from '../context.js'

const examples = `
Examples:
  keeper upgrade check
  keeper upgrade check --output json`

const notes = `
It changes nothing, and needs the permission backup. It exits with 1 if a keeper, or a connected SDK or agent, is too old.`

/** `keeper upgrade check`. */
export function upgradeCommand(): Command {
  const check = new Command('check')
    .description('Name the keepers, SDKs and agents that are too old for this release')
    .addHelpText('after', `${examples}\n${notes}`)
    .action(withContext<object, []>(checkCluster))
  return new Command('upgrade')
    .description('Check a cluster before its upgrade')
    .addHelpText('after', examples)
    .addCommand(check)
}

/** The client itself refuses keepers that are too old. */
async function checkCluster({ client, output, signal }: Context): Promise<number> {
  const outdated = await findOutdated(client, signal, (records) => output.progress(`${records} records`))
  if (output.json) output.value({ outdated })
  else if (outdated.length > 0) output.line(outdatedText(outdated))
  else output.line(`the keepers can take ${versionNumber} one at a time, and no connected SDK or agent is too old`)
  return outdated.length > 0 ? ExitCode.failed : ExitCode.done
}
