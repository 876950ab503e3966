import { parseExact, plainJson } from '@keeper/proto/wire'
import { Command } from 'commander'
import { KeeperError } from '../../base/errors.js'
import { atPointer } from '../../base/json-pointer.js'
import { safeJson } from '../../base/safe-text.js'
import { storedName } from '../../client/stored-name.js'
import { withContext } from '../context.js'
import { parseAs, parseRevision } from '../input/arguments.js'
import { staleJson, warnIfStale } from '../output/stale.js'

interface Options {
  as?: string
  revision?: string
  path?: string
  raw?: boolean
}

export function getCommand(): Command {
  return new Command('get')
    .description('Print the effective value of a config as JSON')
    .argument('<name#/pointer>', 'a config (push/room), or one value of it (push/room#/redis/addr)')
    .option(
      '--as <who>',
      'resolve the value for an instance (room-7) or for labels (cluster=push,role=room,zone=bj); default: the base value',
    )
    .option('--revision <rev>', 'read an earlier revision: a number (7) or steps back (~1)')
    .option('--path <pointer>', 'only the value at a JSON pointer, e.g. /redis/addr; the same as NAME#/redis/addr')
    .option('--raw', 'print a string without quotes')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper get push/room\n  keeper get push/room --as room-7 --path /redis/addr --raw\n  keeper get push/room#/redis/addr\n  keeper get push/room --revision ~1',
    )
    .action(
      withContext<Options, [string]>(
        async (context, [which], options) => {
          const { client, output, namespace } = context
          const [given = '', inName] = which.split(/#(.*)/s)
          const name = await storedName(context, given)
          const { path = inName } = options
          const view = await client.call('configs', 'Get', {
            name,
            namespace,
            orOld: true,
            ...parseAs(options.as),
            ...parseRevision(options.revision),
          })
          if (view.removed) throw new KeeperError('E_NOT_FOUND', `${name} was removed at r${view.revision}`)
          warnIfStale(output, view.oldSinceMs)
          const value: unknown = parseExact(view.valueJson)
          const part = path === undefined ? value : atPointer(value, path)
          if (part === undefined) throw new KeeperError('E_NOT_FOUND', `${name} has nothing at ${path}`)
          if (options.raw && typeof part === 'string') output.data(part)
          else if (output.json)
            output.value({ name, revision: Number(view.revision), value: part, ...staleJson(view.oldSinceMs) })
          else output.data(output.terminal ? safeJson(plainJson(part, 2)) : plainJson(part))
        },
        { atSites: { heading: 'VALUE' } },
      ),
    )
}
