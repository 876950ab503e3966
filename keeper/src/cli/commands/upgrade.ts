import { Command } from 'commander'
import { briefList } from '../../base/brief-list.js'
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
It changes nothing, and needs the permissions read and backup.
It exits with 1 if a keeper is absent or too old, or if a connected SDK or agent is too old.`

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
  const { members } = await client.call('members', 'List', {})
  const absent = members.filter(({ active }) => !active).map(({ name }) => name)
  const outdated = await findOutdated(client, signal, (records) => output.progress(`${records} records`))
  const findings = [
    ...(absent.length > 0
      ? [`absent · ${briefList(absent)} · bring each keeper back, or remove it, before you stop another`]
      : []),
    ...(outdated.length > 0 ? [outdatedText(outdated)] : []),
  ]
  if (output.json) output.value({ absent, outdated })
  else
    output.line(
      findings.length > 0
        ? findings
        : `all keepers are up, and no keeper, SDK or agent is too old for ${versionNumber}`,
    )
  return findings.length > 0 ? ExitCode.failed : ExitCode.done
}
