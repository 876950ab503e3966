import { Command } from 'commander'
import { type Context, withContext } from '../context.js'
import { printMemberResult } from './member.js'

export function leaderCommand(): Command {
  const transfer = new Command('transfer')
    .argument('[name]', 'the next leader; default: the voter that is most up to date')
    .description('Transfer leadership, without a pause that clients would notice')
    .addHelpText('after', '\nExamples:\n  keeper leader transfer n2\n  keeper leader transfer')
    .action(
      withContext<object, [string | undefined]>(async (context, [name]) => {
        const to = name ?? (await nextLeader(context))
        const { members, memberId } = await context.client.call('members', 'TransferLeadership', { to })
        const leader = members.find((member) => member.id === memberId)?.name ?? memberId
        return printMemberResult(context.output, members, memberId, `${leader} leads`)
      }),
    )
  return new Command('leader')
    .description('Change which keeper is the leader')
    .addHelpText('after', '\nExamples:\n  keeper leader transfer n2')
    .addCommand(transfer)
}

/**
 * Returns the most up-to-date voter, or '' to let the leader choose. The client chooses, so that a retry names the same
 * member.
 */
async function nextLeader(context: Context): Promise<string> {
  const { members } = await context.client.call('members', 'List', {})
  const voters = members.filter(({ role, active }) => role === 'follower' && active)
  // `match` is the last index of the Raft log that a follower is known to have.
  return voters.sort((a, b) => Number(b.match) - Number(a.match))[0]?.name ?? ''
}
