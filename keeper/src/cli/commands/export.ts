import { Command, Option } from 'commander'
import { invalidArgument } from '../../base/errors.js'
import { isValidPath } from '../../model/zookeeper-paths.js'
import { withContext } from '../context.js'
import { parseDuration } from '../input/arguments.js'
import { Prefix } from '../zookeeper/prefix.js'

interface Flags {
  out?: string
  prefix?: string
  close?: boolean
  abort?: boolean
  snapshot?: string
  wait?: boolean
  timeout: string
}

const examples = `
Examples:
  keeper export zookeeper --out ./rehearsal
  keeper export zookeeper --close --out ./back
  keeper export zookeeper /billing --close --out ./back
  keeper export zookeeper --prefix /chat --close --out ./back
  keeper export zookeeper --snapshot keeper.snapshot --out ./back
  keeper export zookeeper --abort`

export const exportCommand = (): Command =>
  new Command('export')
    .description('Export data that another system can start from')
    .addHelpText('after', examples)
    .addCommand(zooKeeperCommand())

const zooKeeperCommand = (): Command =>
  new Command('zookeeper')
    .description('Write the znodes as a ZooKeeper snapshot, with counters, versions, ACLs and zxids')
    .argument('[path]', 'the subtree to export', '/')
    .option('-o, --out <dir>', 'the directory that gets the folder version-2, like ZooKeeper’s dataDir')
    .option('--prefix <path>', 'the prefix of the import: this node becomes the snapshot’s root')
    .option('--close', 'migrate back: first stop serving the path, and wait until its sessions have ended')
    .option('--wait', 'with --close: wait for the sessions to end (default)')
    .option('--no-wait', 'with --close: fail at once if a session holds an ephemeral node')
    .option('--timeout <duration>', 'with --close: how long to wait for the sessions', '60s')
    .addOption(
      new Option('--snapshot <file>', 'read a file of `keeper snapshot save`; no keeper needs to run').conflicts(
        'close',
      ),
    )
    .addOption(
      new Option('--abort', 'serve a closed path again; stop ZooKeeper first').conflicts(['out', 'close', 'snapshot']),
    )
    .addHelpText('after', examples)
    .action(
      withContext<Flags, [string]>(async (context, [path], { out, wait, timeout, ...flags }) => {
        const given = path.replace(/(?<=.)\/$/, '')
        if (!isValidPath(given)) throw invalidArgument(`expected a path such as /billing, got ${path}`)
        const prefix = new Prefix(flags.prefix)
        const root = prefix.onKeeper(given)
        if (flags.abort) return (await import('../zookeeper/target.js')).abortMove(context, root)
        if (out === undefined) throw invalidArgument('give --out DIR for the snapshot')
        const { exportTree } = await import('../zookeeper/export.js')
        return exportTree(context, {
          ...flags,
          root,
          prefix,
          out,
          timeoutMs: wait === false ? 0 : parseDuration('--timeout', timeout),
        })
      }),
    )
