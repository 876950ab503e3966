import type { RolloutView__Output, WatchView__Output } from '@keeper/proto'
import { Command } from 'commander'
import { ExitCode, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { WaitGoal } from '../../client/following.js'
import { authorOf } from '../../client/git/author.js'
import { isInProgress } from '../../client/rollouts.js'
import type { Asking } from '../../client/types.js'
import { type Context, withContext } from '../context.js'
import { shortReason } from '../input/reason.js'
import { parseWait, type WaitOptions, waitingOptions } from '../input/waiting.js'
import { printRollouts } from '../output/rollout-view.js'
import { isOpenWatch, printWatches } from '../output/watch-view.js'
import { waitForChange } from '../waiting/change.js'

const TARGET = 'a role (push/room) or the revision of a change (r51)'

export const rolloutCommand = (): Command =>
  new Command('rollout')
    .description('Show the rollouts and watches in progress, and the last that ended')
    .argument('[role|revision]', TARGET)
    .option('--all', 'also show those that ended recently')
    .option('--watches', 'with `--output json`: also print the watches, each as {"watch": …}')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper rollout\n  keeper rollout pause push/room --reason "look at room-0 first"\n  keeper rollout promote r51    # skip the remaining steps\n  keeper undo r51               # revert it, at any step',
    )
    .addCommand(
      switchCommand(
        'pause',
        'Pause a rollout: it starts no step and restarts no process, but still rolls back on failure',
      ),
    )
    .addCommand(
      switchCommand('resume', 'Resume a paused or halted rollout, or accept a change whose verdict is not good'),
    )
    .addCommand(promoteCommand())
    .action(
      withContext<{ all?: boolean; watches?: boolean }, [string | undefined]>(
        async ({ client, output, namespace }, [target = ''], { all, watches: withWatches }) => {
          const { rollouts, watches } = await client.call('rollouts', 'List', { namespace, target, withWatches: true })
          if (target !== '' && rollouts.length + watches.length === 0)
            throw new KeeperError('E_NOT_FOUND', `no rollout of ${target} is known: give ${TARGET}`)
          if (!rollouts.some(isInProgress) && !output.json) output.line('no rollout is under way')
          printRollouts(
            output,
            // The first rollout in the list is shown even if it has ended. It has one view for each of its roles.
            rollouts.filter((view) => all || isInProgress(view) || view.revision === rollouts[0]?.revision),
          )
          // Scripts read each line of JSON as a rollout, unless they ask for more.
          if (!output.json || withWatches) printWatches(output, shownWatches(watches, rollouts, all === true))
        },
        { atSites: { heading: 'ROLLOUT' } },
      ),
    )

/**
 * The open watches and the last closed one, or all. The watch of a rollout is shown only if it is bad and stays, because the rollout's
 * line has the rest.
 */
function shownWatches(
  watches: readonly WatchView__Output[],
  rollouts: readonly RolloutView__Output[],
  all: boolean,
): WatchView__Output[] {
  const stepped = new Set(rollouts.map(({ revision }) => revision))
  const own = watches.filter(
    (view) => !stepped.has(view.revision) || (isOpenWatch(view) && view.verdict?.state === 'bad'),
  )
  const last = own.find((view) => !isOpenWatch(view))
  return own.filter((view) => all || view === last || isOpenWatch(view))
}

const switchCommand = (name: 'pause' | 'resume', description: string): Command =>
  new Command(name)
    .description(description)
    .argument('<role|revision>', TARGET)
    .option('--reason <text>', 'the reason, shown in `keeper events`', '')
    .addHelpText('after', `\nExample:\n  keeper rollout ${name} push/room`)
    .action(
      withContext<{ reason: string }, [string]>(async ({ client, output, namespace }, [target], { reason }) => {
        // The keeper counts the author towards the reason's limit.
        const short = shortReason(reason, limits.reasonBytesMax - limits.nameBytesMax)
        const request = { namespace, target, paused: name === 'pause', author: await authorOf(), reason: short }
        const { rollouts, watches } = await client.call('rollouts', 'Pause', request)
        if (rollouts.length === 0) printWatches(output, watches)
        printRollouts(
          output,
          rollouts.filter(({ revision }) => revision === rollouts[0]?.revision),
        )
      }),
    )

const promoteCommand = (): Command =>
  waitingOptions(new Command('promote'))
    .description('Skip the remaining steps: send the change set to all processes of all its roles now')
    .argument('<role|revision>', TARGET)
    .option('--reason <text>', 'the reason, shown in `keeper events`', '')
    .addHelpText('after', '\nExamples:\n  keeper rollout promote push/room\n  keeper rollout promote r51 --wait')
    .action(withContext<WaitOptions & { reason: string }, [string]>(promote))

async function promote(
  context: Context,
  [target]: [string],
  options: WaitOptions & { reason: string },
): Promise<number> {
  const { client, output, namespace } = context
  const wait = parseWait(options, output)
  const { rollouts } = await client.call('rollouts', 'List', { namespace, target })
  const running = rollouts.find(isInProgress)
  if (!running)
    throw new KeeperError('E_NOT_FOUND', `no rollout of ${target} is in progress: see \`keeper rollout --all\``)
  const id = `r${running.revision}`
  // The API promotes a rollout by approving its revision.
  await client.call('control', 'Approve', { namespace, id, reason: options.reason, author: await authorOf() })
  return reportPromotion(context, id, 'promoted', wait)
}

/** Prints that a rollout has begun its last step, and waits for it if `wait` is given. Returns the exit code. */
export async function reportPromotion(
  context: Context,
  target: string,
  verb: 'promoted' | 'approved',
  wait: WaitGoal | undefined,
): Promise<number> {
  const { client, output, namespace } = context
  const { rollouts } = await client.call('rollouts', 'List', { namespace, target })
  const revision = rollouts[0]?.revision ?? '0'
  if (!output.json)
    output.line(`${verb}: r${revision} goes to all now; \`keeper undo r${revision}${output.siteOption}\` takes it back`)
  if (wait)
    return waitForChange(context, { names: rollouts.flatMap(({ names }) => names), revision, hasRollout: true }, wait)
  if (output.json) printRollouts(output, rollouts)
  return ExitCode.done
}

/** The rollouts in progress, for `keeper status`. Empty if the call fails. */
export const rolloutsInProgress = ({ client, namespace }: Asking): Promise<RolloutView__Output[]> =>
  client.call('rollouts', 'List', { namespace }).then(
    ({ rollouts }) => rollouts.filter(isInProgress),
    () => [],
  )
