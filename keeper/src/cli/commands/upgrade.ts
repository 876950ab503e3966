import { Command } from 'commander'
import { briefList } from '../../base/brief-list.js'
import { ExitCode } from '../../base/errors.js'
import { oneLine } from '../../base/one-line.js'
import { versionNumber } from '../../base/version.js'
import { findHeldBack, type HeldBack } from '../../client/held-back.js'
import { findForUpgrade } from '../../client/upgrade-findings.js'
import { outdatedText } from '../../model/versions.js'
import { type Context, withContext } from '../context.js'

const examples = `
Examples:
  keeper upgrade check
  keeper upgrade check --output json`

const notes = `
It changes nothing, and needs the permissions read and backup.
It exits with 1 if a keeper is absent or too old, or if a connected SDK or agent is too old.
So it does if a process runs an older value than the live one, because its next start may take the live one.
So it does if the new release would stop a deployed program, or not start it again.
It sees only what the ledger shows: no process without a session, and no pushed value that would break a start.`

export function upgradeCommand(): Command {
  const check = new Command('check')
    .description(
      'Name the keepers, SDKs and agents that are too old for this release, and the processes on older values',
    )
    .addHelpText('after', `${examples}\n${notes}`)
    .action(withContext<object, []>(checkCluster))
  return new Command('upgrade')
    .description('Check a cluster before its upgrade')
    .addHelpText('after', examples)
    .addCommand(check)
}

const heldBackAdvice =
  'after the upgrade, a start takes the live value unless the program refuses it, and no host goes back if that start fails · if a live value is wrong, mend it or run keeper undo CONFIG first; if it is right, go on'

function heldBackText({ role, instances, config, runs, live, standing, reason }: HeldBack): string {
  const values = `${config} runs ${runs === 0 ? 'no value' : `r${runs}`}, live is r${live}`
  return oneLine(`older value · ${role}: ${instances.join(', ')} · ${values} · ${standing}: ${reason}`)
}

/** The client itself refuses keepers that are too old. */
async function checkCluster({ client, output, signal, namespace }: Context): Promise<number> {
  const { members } = await client.call('members', 'List', {})
  const absent = members.filter(({ active }) => !active).map(({ name }) => name)
  const { outdated, programs } = await findForUpgrade(client, signal, (records) =>
    output.progress(`${records} records`),
  )
  const heldBack = await findHeldBack(client, namespace)
  const findings = [
    ...(absent.length > 0
      ? [`absent · ${briefList(absent)} · bring each keeper back, or remove it, before you stop another`]
      : []),
    ...(outdated.length > 0 ? [outdatedText(outdated)] : []),
    ...programs.map((text) => `program · ${text}`),
    ...(heldBack.length > 0 ? [...heldBack.map(heldBackText), heldBackAdvice] : []),
  ]
  if (output.json) output.value({ absent, outdated, programs, heldBack })
  else
    output.line(
      findings.length > 0
        ? findings
        : `all keepers are up, no keeper, SDK or agent is too old for ${versionNumber}, and the ledger shows no process on an older value`,
    )
  return findings.length > 0 ? ExitCode.failed : ExitCode.done
}
