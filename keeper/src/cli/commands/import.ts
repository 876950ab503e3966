import { setImmediate } from 'node:timers/promises'
import { Command, Option } from 'commander'
import { briefList } from '../../base/brief-list.js'
import { ExitCode, invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { CompileOutput } from '../../compiler/types.js'
import { type Context, withContext } from '../context.js'
import { compileTree, printCompilerDiagnostics } from '../files/compiled.js'
import { readDirectory } from '../files/read-directory.js'
import { openApollo } from '../import/apollo.js'
import { ConfigWriter, type ImportBounds, type ImportCounts, skippedFile } from '../import/config-writer.js'
import { openConsul } from '../import/consul.js'
import { openEtcd } from '../import/etcd.js'
import type { Login } from '../import/http.js'
import { type ImportSource, isSkipped, type Skipped } from '../import/item.js'
import { openNacos } from '../import/nacos.js'
import type { Note } from '../import/notes.js'
import { parseSourceAddress } from '../import/source-address.js'
import { openZooKeeper } from '../import/zookeeper.js'
import { collect } from '../input/arguments.js'
import { counted } from '../output/counted.js'
import { type Output, paint } from '../output/output.js'
import type { TreeImportOptions } from '../zookeeper/import-setup.js'

interface Options extends Login, TreeImportOptions {
  out: string
  cluster: string
  auth?: string
  env?: string
  tree?: boolean
}

type Open = (from: string, options: Options) => ImportSource | Promise<ImportSource>

interface SourceKind {
  readonly name: string
  readonly from: string
  readonly what: string
  readonly example: string
  readonly open: Open
}

/** The login from the options, or else from the source system's own variables. A user may be `name:password`. */
function loginOf(options: Options, variables: Login = {}): Login {
  const [user, password] = (options.user ?? options.auth ?? variables.user)?.split(/:(.*)/s) ?? []
  const token = (options.token ?? variables.token)?.trim()
  if (token && /[^ -~]/.test(token)) throw invalidArgument('--token: expected one line of ASCII')
  return { user, password: options.password ?? password ?? variables.password, token }
}

/** Returns `user:password` for ZooKeeper's digest authentication, if a user was given. */
function digestOf(options: Options): string | undefined {
  const { user, password = '' } = loginOf(options, { user: process.env.ZOOKEEPER_AUTH })
  return user && `${user}:${password}`
}

const kinds: readonly SourceKind[] = [
  {
    name: 'zookeeper',
    from: '<host[:port][,host…][/path]>',
    what: 'Import the znodes below a path, except ephemeral ones',
    example: [
      'zk1:2181,zk2:2181/push --out ./config',
      'zk1:2181,zk2:2181 --tree --endpoints k1:7400',
      'zk1:2181,zk2:2181/billing --tree --replace --dry-run',
      'zk1:2181,zk2:2181/billing --tree --replace',
      'chat1:2181,chat2:2181 --tree --prefix /chat --replace',
    ].join('\n  keeper import zookeeper '),
    open: (from, options) => openZooKeeper(parseSourceAddress(from, 2181), digestOf(options)),
  },
  {
    name: 'etcd',
    from: '<host[:port][,host…][/prefix]>',
    what: 'Import the keys with a prefix at one revision, except keys with a lease',
    example: 'http://etcd1:2379/config/ --out ./config',
    open: (from, options) =>
      openEtcd(
        parseSourceAddress(from, 2379),
        loginOf(options, {
          user: process.env.ETCDCTL_USER,
          password: process.env.ETCDCTL_PASSWORD,
          token: process.env.ETCDCTL_TOKEN,
        }),
      ),
  },
  {
    name: 'apollo',
    from: '<file>',
    what: 'Import an archive from Apollo’s portal: namespaces become configs, clusters become overlays for idc=CLUSTER',
    example: 'apollo_config_export.zip --env PRO --out ./config',
    open: (from, { env }) => openApollo(from, env),
  },
  {
    name: 'nacos',
    from: '<file>',
    what: 'Import an archive from Nacos’ console: groups become folders, data ids become configs',
    example: 'nacos_config_export.zip --out ./config',
    open: (from) => openNacos(from),
  },
  {
    name: 'consul',
    from: '<host[:port][/prefix] | file>',
    what: 'Import the keys of a running Consul, or a file from `consul kv export`',
    example: 'consul-export.json --out ./config',
    open: (from, options) =>
      openConsul(from, loginOf(options, { user: process.env.CONSUL_HTTP_AUTH, token: process.env.CONSUL_HTTP_TOKEN })),
  },
]

const rules = `
A value in JSON, YAML, TOML or properties format becomes a file. The plain values of a folder become one file, named after it.
As with rsync, /push is the folder push, and /push/ is its contents. The first folder is the cluster, the second the role.
Values that cannot be configs are skipped, and listed with the reason in OUT/${skippedFile}.`

export function importCommand(): Command {
  const command = new Command('import')
    .description('Convert another system’s data to a config directory that you can review, check and apply')
    .addHelpText(
      'after',
      `\nExamples:\n${kinds.map(({ name, example }) => `  keeper import ${name} ${example}`).join('\n')}\n${rules}`,
    )
  for (const kind of kinds) command.addCommand(kindCommand(kind))
  return command
}

function addTreeOptions(command: Command): void {
  const options = [
    new Option('--tree', 'rehearse a migration: copy the znodes into Keeper’s tree for ZooKeeper clients'),
    new Option(
      '--replace',
      'with --tree: migrate. Waits until the source is unused, and replaces the rehearsal’s copy',
    ),
    new Option('--dry-run', 'with --tree: list what would be lost or would not work, and change nothing'),
    new Option('--prefix <path>', 'with --tree: copy below this node, which the clients then name as their chroot'),
    new Option('--force', 'with --tree: also replace a finished move, and nodes that clients wrote on Keeper'),
    new Option(
      '--exclude <path>',
      'with --tree: leave this subtree unchanged on both sides; repeatable; it includes the prefix',
    ).argParser(collect),
    new Option('--wait', 'with --replace: wait for the source’s sessions to end (default)'),
    new Option('--no-wait', 'with --replace: fail at once if a session holds an ephemeral node'),
    new Option(
      '--timeout <duration>',
      'with --replace: how long to wait for the source’s sessions to end (default: 60s)',
    ),
    new Option(
      '--abort',
      'with --tree: reopen the path of an unfinished import, and delete what the import wrote',
    ).conflicts('dryRun'),
  ]
  for (const option of options) command.addOption(option.conflicts('out'))
}

function kindCommand({ name, from, what, example, open }: SourceKind): Command {
  const command = new Command(name)
    .description(what)
    .argument(from)
    .addOption(
      new Option('-o, --out <dir>', 'the directory to write; must be empty or not exist').makeOptionMandatory(
        name !== 'zookeeper',
      ),
    )
    .option('--cluster <name>', 'the folder for top-level values', 'imported')
  if (name === 'zookeeper')
    addTreeOptions(
      command.option('--auth <user:password>', 'credentials for znodes with a digest ACL (env ZOOKEEPER_AUTH)'),
    )
  if (name === 'zookeeper' || name === 'etcd' || name === 'consul')
    command
      .option('--user <name[:password]>', `the user to log in as${name === 'etcd' ? ' (env ETCDCTL_USER)' : ''}`)
      .option('--password <password>', `the password of that user${name === 'etcd' ? ' (env ETCDCTL_PASSWORD)' : ''}`)
  if (name === 'etcd') command.option('--token <token>', 'an etcd token, instead of a user (env ETCDCTL_TOKEN)')
  if (name === 'consul') command.option('--token <token>', 'an ACL token (env CONSUL_HTTP_TOKEN)')
  if (name === 'apollo') command.option('--env <name>', 'the environment to import, if the archive has several')
  return command.addHelpText('after', `\nExamples:\n  keeper import ${name} ${example}\n${rules}`).action(
    withContext<Options, [string]>(async (context, [place], options) => {
      if (options.tree) {
        const { importTree } = await import('../zookeeper/import.js')
        return importTree(context, place, { ...options, auth: digestOf(options) })
      }
      if (options.out === undefined)
        throw invalidArgument('give --out DIR for config files, or --tree for ZooKeeper’s clients')
      return importFrom(context, await open(place, options), options)
    }),
  )
}

async function importFrom({ output, signal }: Context, source: ImportSource, options: Options): Promise<number> {
  const { out, cluster } = options
  const imported = await runImport(source, {
    out,
    cluster,
    signal,
    progress: ({ items, files, skipped }) =>
      output.progress(`${source.title} · ${items} values · ${files} files · ${skipped} left out`),
  })
  // An import may be larger than an apply, so the compiler gets more time.
  const compiled = await compileTree(await readDirectory(out), { deadlineMs: limits.importCompileMs })
  const { counts, notes } = imported
  if (output.json) output.value({ out, ...counts, configs: compiled.configs.length, ok: compiled.ok, notes })
  else printSummary(output, source, options, imported, compiled)
  return compiled.ok ? ExitCode.done : ExitCode.invalidConfig
}

const notePathsShown = 10

function printSummary(
  output: Output,
  { title }: ImportSource,
  { out }: Options,
  { counts, examples, notes }: Imported,
  { ok, configs, diagnostics }: CompileOutput,
): void {
  const { items, files, plain, skipped } = counts
  output.line(`${title} · ${items} values, ${plain} of them plain · ${files} files in ${out}`)
  if (skipped > 0) {
    output.line(`${paint(output, 'yellow', 'left out')} · ${skipped}, listed in ${out}/${skippedFile}`)
    for (const { path, reason } of examples) output.line(`  ${path}: ${reason}`)
    if (skipped > examples.length) output.line(`  … and ${skipped - examples.length} more`)
  }
  for (const { message, paths } of notes) {
    output.line(`${paint(output, 'yellow', 'note')} · ${message}`)
    if (paths.length > 0) output.line(`  ${briefList(paths, notePathsShown)}`)
  }
  const problems = diagnostics.filter(({ severity }) => severity !== 'note')
  printCompilerDiagnostics(output, problems, out)
  const some = counted(configs.length, 'config')
  if (ok) output.line(`${paint(output, 'green', 'ok')} · ${some} · look at them, then: keeper apply ${out}`)
  else output.line(`${paint(output, 'red', 'invalid')} · correct the errors above, then: keeper check ${out}`)
}

interface Imported {
  readonly counts: Readonly<ImportCounts>
  /** The first few values that were left out. */
  readonly examples: readonly Skipped[]
  readonly notes: readonly Note[]
}

interface ImportOptions {
  readonly out: string
  /** The folder for top-level values. */
  readonly cluster: string
  readonly signal: AbortSignal
  /** The size limits of the directory. Default: base/limits.ts. */
  readonly bounds?: ImportBounds
  /** Called every few hundred values. */
  progress(counts: Readonly<ImportCounts>): void
}

const progressEvery = 500

/**
 * Writes all values of `source` below `out`. Rejects with the source's errors, or with E_DATA_EXISTS. Files that are
 * already written stay.
 */
export async function runImport(source: ImportSource, options: ImportOptions): Promise<Imported> {
  try {
    const writer = await ConfigWriter.open(options.out, options.cluster, options.bounds)
    try {
      await writeItems(source, writer, options).finally(() => writer.finish())
    } catch (thrown) {
      await writer.removeIfEmpty()
      throw thrown
    }
    const notes = [...(source.notes?.list() ?? []), ...writer.notes.list()]
    return { counts: writer.counts, examples: writer.examples, notes }
  } finally {
    source.close?.()
  }
}

async function writeItems(source: ImportSource, writer: ConfigWriter, options: ImportOptions): Promise<void> {
  for await (const found of source.items()) {
    if (options.signal.aborted) throw new KeeperError('E_STOPPED', `stopped; ${options.out} holds a part`)
    if (isSkipped(found)) await writer.skip(found)
    else await writer.add(found)
    if ((writer.counts.items + writer.counts.skipped) % progressEvery !== 0) continue
    options.progress(writer.counts)
    // An export in memory never waits, so a signal could not arrive otherwise.
    await setImmediate()
  }
}
