import { existsSync, readdirSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { Command } from 'commander'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { initFile, newToken, writeInitFile } from '../../features/access/init-file.js'
import { permissions, tokenHash } from '../../model/records/access.js'
import { type Context, withContext } from '../context.js'

const initExample = '  export KEEPER_TOKEN=$(keeper access init --data-dir /var/lib/keeper)'
const checkExamples =
  '  keeper access check token:ci publish push/room\n  keeper access check cert:room.push join push/room\n  keeper access check cert:h7 agent push/room   # may the host h7 run this role?'

export function accessCommand(): Command {
  const init = new Command('init')
    .description(
      'Print an admin token that is valid for a day. Run it on a keeper’s host, at first start or when locked out',
    )
    .requiredOption('--data-dir <dir>', 'the data folder of the keeper')
    .addHelpText('after', `\nExamples:\n${initExample}`)
    .action(withContext<{ dataDir: string }, []>((context, _args, { dataDir }) => initToken(context, dataDir)))
  const check = new Command('check')
    .description(
      'Check whether a principal has a permission, and show the line of the access file that decides. Exits with 1 if not',
    )
    .argument(
      '<who>',
      'token:NAME, cert:NAME or role:CLUSTER/ROLE; for zk: names also digest:USER:HASH, sasl:USER, ip:ADDRESS or anonymous',
    )
    .argument('<action>', permissions.join(', '))
    .argument('[name]', 'a config, a role, a host, kv:KEY or zk:/PATH; default: all names')
    .addHelpText('after', `\nExamples:\n${checkExamples}`)
    .action(
      withContext<object, [string, string, string | undefined]>(async ({ client, output }, [who, action, name]) => {
        const answer = await client.call('access', 'Check', { who, action, name })
        if (output.json) output.value(answer)
        else output.line(`${answer.allowed ? 'yes' : 'no'} · ${answer.reason}`)
        return answer.allowed ? 0 : 1
      }),
    )
  return new Command('access')
    .description('Set up and check the access control that _keeper/access.yaml defines')
    .addHelpText('after', `\nExamples:\n${initExample}\n${checkExamples}`)
    .addCommand(init)
    .addCommand(check)
}

async function initToken({ output, signal }: Context, dataDir: string): Promise<undefined> {
  const token = newToken()
  try {
    if (readdirSync(dataDir).length === 0) throw new Error('it is empty')
    writeInitFile(dataDir, tokenHash(token))
  } catch (cause) {
    const message = `--data-dir: expected the folder of a keeper that was started, and that you may write to: ${(cause as Error).message}`
    throw new KeeperError('E_INVALID_ARGUMENT', message, {}, { cause })
  }
  const until = performance.now() + limits.accessInitWaitMs
  output.progress('waiting for the keeper')
  // The keeper deletes the file once it has stored the token's hash.
  while (existsSync(initFile(dataDir)) && performance.now() < until && !signal.aborted) await sleep(50)
  const valid = !existsSync(initFile(dataDir))
  if (output.json) output.value({ token, valid })
  else output.line(token)
  if (!valid) output.error(`the token is not valid yet: it will be once the keeper of ${dataDir} runs and has a quorum`)
  else if (output.terminal)
    output.error('It has every permission for a day, and is not shown again. Use it as KEEPER_TOKEN.')
}
