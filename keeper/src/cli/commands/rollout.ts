import type { RolloutView__Output } from '@keeper/proto'
import { Command } from 'commander'
import { KeeperError } from '../../base/errors.js'
import { type Context, withContext } from '../client/context.js'
import { authorOf } from '../input/author.js'
import { isUnderWay, printRollouts } from '../output/rollout-view.js'

const TARGET = 'a role (push/room) or the revision of a rollout (r51)'

/** `keeper rollout`, `pause` and `resume`. */
export const rolloutCommand = (): Command =>
  new Command('rollout')
    .description('the change sets on their way through roles, or the last one that ended; pause and resume them')
    .argument('[what]', TARGET)
    .option('--all', 'also the last rollouts that ended')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper rollout\n  keeper rollout pause push/room --reason "look at room-0 first"\n  keeper approve r51      to all processes now\n  keeper undo r51         back, at any step',
    )
    .addCommand(
      switchCommand('pause', 'begin no step and restart no process; the rollout still goes back when it hurts'),
    )
    .addCommand(switchCommand('resume', 'go on after a pause, or without the silent processes that brake a rollout'))
    .action(
      withContext<{ all?: boolean }, [string | undefined]>(
        async ({ client, output, namespace }, [target = ''], { all }) => {
          const { rollouts } = await client.call('rollouts', 'List', { namespace, target })
          if (target !== '' && rollouts.length === 0)
            throw new KeeperError('E_NOT_FOUND', `no rollout of ${target} is known: give ${TARGET}`)
          if (!rollouts.some(isUnderWay) && !output.json) output.line('no rollout is under way')
          printRollouts(
            output,
            rollouts.filter((view) => all || isUnderWay(view) || view.revision === rollouts[0]?.revision),
          )
          return 0
        },
      ),
    )

const switchCommand = (name: 'pause' | 'resume', description: string): Command =>
  new Command(name)
    .description(description)
    .argument('<what>', TARGET)
    .option('--reason <text>', 'why, for others', '')
    .addHelpText('after', `\nExample:\n  keeper rollout ${name} push/room`)
    .action(
      withContext<{ reason: string }, [string]>(async ({ client, output, namespace }, [target], { reason }) => {
        const request = { namespace, target, paused: name === 'pause', author: await authorOf(), reason }
        const { rollouts } = await client.call('rollouts', 'Pause', request)
        printRollouts(
          output,
          rollouts.filter(({ revision }) => revision === rollouts[0]?.revision),
        )
        return 0
      }),
    )

/** For `keeper status`. Empty if the keeper is older, or cannot say. */
export const rolloutsUnderWay = ({
  client,
  namespace,
}: Pick<Context, 'client' | 'namespace'>): Promise<RolloutView__Output[]> =>
  client.call('rollouts', 'List', { namespace }).then(
    ({ rollouts }) => rollouts.filter(isUnderWay),
    () => [],
  )
