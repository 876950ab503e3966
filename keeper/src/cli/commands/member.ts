import type { MemberStatus__Output, MembersResponse__Output } from '@keeper/proto'
import { Command } from 'commander'
import { KeeperError } from '../../base/errors.js'
import { hostsIfKnown } from '../../client/fleet.js'
import { runningVersion, versionGroups } from '../../model/versions.js'
import { type Context, withContext } from '../context.js'
import { parseDuration, parseMember } from '../input/arguments.js'
import { type Output, table } from '../output/output.js'
import { plain } from '../output/plain.js'
import { warnIfStale } from '../output/stale.js'
import { noteIfMixed, versionText } from '../output/versions-view.js'
import { recoverQuorumCommand } from './recover-quorum.js'

export function memberCommand(): Command {
  return new Command('member')
    .description('List, add, promote or remove the keepers of the cluster')
    .addHelpText('after', '\nExamples:\n  keeper member list\n  keeper member add n4=10.0.0.4:7401')
    .addCommand(listCommand())
    .addCommand(addCommand())
    .addCommand(promoteCommand())
    .addCommand(removeCommand())
    .addCommand(recoverQuorumCommand())
}

function listCommand(): Command {
  return new Command('list')
    .description('List all members and their versions, as the leader sees them')
    .addHelpText('after', '\nExamples:\n  keeper member list\n  keeper member list --output json')
    .action(
      withContext<object, []>(async (context) => {
        const { client, output } = context
        const listed = await client.call('members', 'List', { orOld: true })
        const { members, clusterId, oldSinceMs } = listed
        warnIfStale(output, oldSinceMs)
        if (output.json) {
          for (const member of members)
            output.value(plain({ ...member, clusterId, runningVersion: runningVersion(member, listed) }))
          return
        }
        printMembers(output, listed)
        noteIfMixed(output, versionGroups(listed, (await hostsIfKnown(context))?.hosts))
      }),
    )
}

function addCommand(): Command {
  return new Command('add')
    .argument('<name=host:port>', 'the name and peer address of the new member')
    .description('Add a member. It joins as a learner, and becomes a voter once it has caught up')
    .option('--learner', 'keep it a learner: it serves sessions, but does not vote')
    .option('--wait', 'wait until it has caught up and, without --learner, is a voter')
    .option('--no-wait', 'return as soon as it is added (default)')
    .option('--timeout <duration>', 'stop waiting after this time, with exit code 6')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper member add n4=10.0.0.4:7401\n  keeper serve --name n4 --data-dir /var/lib/keeper --listen-peer 10.0.0.4:7401 --join 10.0.0.1:7401\n  keeper member add n5=10.0.0.5:7401 --learner --wait',
    )
    .action(
      withContext<{ learner?: boolean; wait?: boolean; timeout?: string }, [string]>(
        async (context, [text], options) => {
          const { name, peer } = parseMember(text)
          const timeoutMs = options.timeout === undefined ? Infinity : parseDuration('--timeout', options.timeout)
          const learner = options.learner ?? false
          const answer = await context.client.call('members', 'Add', { name, peer, learner })
          const [any] = answer.members.filter((member) => member.name !== name).map((member) => member.peer)
          const next = `start it: keeper serve --name ${name} --listen-peer ${peer} --join ${any ?? 'HOST:PORT'}`
          if (options.wait) context.output.error(next)
          const members = options.wait ? await untilCaughtUp(context, name, learner, timeoutMs) : answer.members
          const done = options.wait ? (learner ? 'is there as a learner' : 'votes') : `added; ${next}`
          return printMemberResult(context.output, members, answer.memberId, `${name} ${done}`)
        },
      ),
    )
}

function promoteCommand(): Command {
  return new Command('promote')
    .argument('<name>', 'a learner')
    .description('Make a learner a voter; fails while it lags behind')
    .addHelpText('after', '\nExamples:\n  keeper member promote n5')
    .action(
      withContext<object, [string]>(async (context, [name]) => {
        const { members, memberId } = await context.client.call('members', 'Promote', { name })
        return printMemberResult(context.output, members, memberId, `${name} votes`)
      }),
    )
}

function removeCommand(): Command {
  return new Command('remove')
    .argument('<name>', 'the member')
    .description('Remove a member, running or not. A leader transfers leadership first')
    .option('--force', 'remove it even if the remaining members have no quorum')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper member remove n3\n  keeper member remove n3 && keeper member add n3=10.0.0.9:7401    # replace a dead member',
    )
    .action(
      withContext<{ force?: boolean }, [string]>(async (context, [name], { force = false }) => {
        const { members, memberId } = await context.client.call('members', 'Remove', { name, force })
        return printMemberResult(context.output, members, memberId, `${name} removed; you can delete its data folder`)
      }),
    )
}

/** Prints `text`, or with `--output json` the member with this id. */
export function printMemberResult(
  output: Output,
  members: readonly MemberStatus__Output[],
  id: string,
  text: string,
): number {
  if (output.json) output.value(plain(members.find((member) => member.id === id) ?? { id }))
  else output.line(text)
  return 0
}

async function untilCaughtUp(
  context: Context,
  name: string,
  learner: boolean,
  timeoutMs: number,
): Promise<readonly MemberStatus__Output[]> {
  const deadline = performance.now() + timeoutMs
  for (;;) {
    const { members } = await context.client.call('members', 'List', {})
    const found = members.find((member) => member.name === name)
    if (!found) throw new KeeperError('E_NOT_FOUND', `${name} was removed meanwhile`)
    // A new member becomes a voter by itself once it has caught up, so its role shows that. A learner has only its lag.
    const isCaughtUp = learner
      ? found.active && Number(found.lag) === 0
      : found.role === 'follower' || found.role === 'leader'
    if (isCaughtUp) return members
    if (context.signal.aborted || performance.now() >= deadline)
      throw new KeeperError('E_TIMEOUT', `stopped waiting: ${name} is ${stateOf(found)}`)
    context.output.progress(`${name}: ${stateOf(found)}`)
    await new Promise((resolve) => setTimeout(resolve, pollMs))
  }
}

const pollMs = 300

function printMembers(output: Output, listed: MembersResponse__Output): void {
  const rows = listed.members.map((member) => [
    Number(member.id).toString(16).padStart(12, '0'),
    member.name,
    member.role,
    member.peer || '-',
    member.clients.join(',') || '-',
    member.joined || member.active ? versionText(runningVersion(member, listed)) : '-',
    stateOf(member),
  ])
  output.line(table(['ID', 'NAME', 'ROLE', 'PEER', 'CLIENTS', 'VERSION', 'STATE'], rows))
}

function stateOf({ role, joined, active, replication, match, lag, wanted }: MemberStatus__Output): string {
  if (wanted === 'removed') return 'is being removed'
  if (!joined && role !== 'leader') return 'not started'
  if (!active) return 'away'
  if (replication === 'snapshot') return 'receives a snapshot'
  if (Number(lag) === 0) return 'current'
  // A leader counts from entry 0 until the member has confirmed one of its writes.
  return Number(match) === 0
    ? 'behind: it has confirmed no write'
    : `${lag} ${Number(lag) === 1 ? 'entry' : 'entries'} behind`
}
