import type { DataFolderView__Output } from '@keeper/proto'
import { Command } from 'commander'
import { ExitCode } from '../../base/errors.js'
import { authorOf } from '../../client/git/author.js'
import { type Context, withContext } from '../context.js'
import { confirmed } from '../input/confirm.js'
import { table } from '../output/output.js'

interface Options {
  reason: string
  to?: string
  host?: string
  empty?: boolean
  yes?: boolean
}

const moveHelp = `
Keeper copies no files, and the old folder stays until \`keeper data remove\`.

Examples:
  keeper stop db-0 --wait         # then copy <data-dir>/data/shop,db,db-0 to h2
  keeper data move db-0 --to h2
  keeper start db-0

  keeper data move db-0 --empty   # its host is permanently lost, or it resyncs from its peers`

export const dataCommand = (): Command =>
  new Command('data')
    .description('List, move or remove the data folders of roles with `deploy.data`')
    .addHelpText('after', '\nExamples:\n  keeper data list\n  keeper data move db-0 --to h2\n  keeper data remove db-3')
    .addCommand(
      new Command('list')
        .description('List each data folder with its host, and whether a process uses it')
        .addHelpText('after', '\nExamples:\n  keeper data list')
        .action(withContext<object, []>(list)),
    )
    .addCommand(
      changeCommand('move', 'Pin an instance to another host, with a folder that you copied there or with an empty one')
        .option('--to <host>', 'the new host; default with --empty: the best host that has no folder of this name')
        .option('--empty', 'start without the data')
        .addHelpText('after', moveHelp),
    )
    .addCommand(removeCommand())

const removeCommand = (): Command =>
  changeCommand('delete', 'Permanently delete a data folder that no process uses')
    .name('remove')
    .option('--host <host>', 'the host of the folder, if several hosts have one of this name')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper data remove db-3                   # after scaling down\n  keeper data remove db-0 --host h1 --yes   # after a move',
    )

const changeCommand = (action: 'move' | 'delete', description: string): Command =>
  new Command(action)
    .description(description)
    .argument('<target>', 'one instance (db-0 or shop/db/db-0)')
    .option('--reason <text>', 'the reason, shown in `keeper events`', '')
    .option('--yes', 'skip the confirmation')
    .action(withContext<Options, [string]>((context, [name], options) => change(context, action, name, options)))

async function change(
  { client, namespace, output }: Context,
  action: 'move' | 'delete',
  name: string,
  { reason, to, host = to ?? '', empty = false, yes }: Options,
): Promise<number> {
  const request = { namespace, name, action, host, empty, reason, author: await authorOf() }
  // The dry run resolves the instance and the hosts, so that the real call does exactly what the user confirmed.
  const planned = await client.call('deploy', 'ChangeData', { ...request, dryRun: true })
  if (planned.hasRefused)
    output.error(
      `warning: ${planned.path} has refused a config, and gets its live value on ${planned.to}: mend or undo that change, or it may not start there`,
    )
  const question =
    action === 'delete'
      ? `Delete the data of ${planned.path} on ${planned.from} for good?`
      : empty && `Start ${planned.path} on ${planned.to} without its data?`
  if (question && !(await confirmed(question, yes))) return ExitCode.failed
  const {
    path,
    from,
    to: target,
  } = await client.call('deploy', 'ChangeData', { ...request, name: planned.path, host: planned.to || planned.from })
  const left =
    from && from !== target ? `; its folder on ${from} stays until keeper data remove ${name} --host ${from}` : ''
  if (output.json) output.value({ path, action, from, to: target })
  else if (action === 'delete') output.line(`the data of ${path} on ${from} is deleted`)
  else output.line(`${path} is pinned to ${target}${left}`)
  return ExitCode.done
}

const notes: Readonly<Record<string, (folder: DataFolderView__Output) => string>> = {
  unused: ({ name }) => `no role uses it · keeper data remove ${name}`,
  left: ({ name, host }) => `its process is pinned to another host · keeper data remove ${name} --host ${host}`,
  missing: ({ name }) => `put it back, or keeper data move ${name} --help`,
}

async function list({ client, namespace, output }: Context): Promise<undefined> {
  const all: DataFolderView__Output[] = []
  let after = ''
  do {
    const page = await client.call('deploy', 'DataFolders', { namespace, after })
    all.push(...page.folders)
    after = page.next
  } while (after !== '')
  const rowOf = (one: DataFolderView__Output): string[] => [
    one.name,
    one.role,
    one.hostState === 'up' ? one.host : `${one.host} (${one.hostState})`,
    one.state,
    notes[one.state]?.(one) ?? '',
  ]
  if (output.json) for (const one of all) output.value(one)
  else
    output.line(
      table(
        ['NAME', 'ROLE', 'HOST', 'STATE', 'NOTE'],
        all.map(rowOf),
        'no data folders: a role gets them by `data: true` in its deploy',
      ),
    )
}
