import { homedir } from 'node:os'
import { basename, join, resolve, sep } from 'node:path'
import { Command } from 'commander'
import { invalidArgument } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { versionNumber } from '../../base/version.js'
import { isSiteName } from '../../client/sites/file.js'
import { SITES_FILE } from '../../compiler/source/naming.js'
import { type Context, withContext } from '../context.js'
import type { WrittenCluster } from '../init/cluster.js'
import { ADMIN, endpointOf, type HostOptions, type InitHost, keepersOf, zooKeeperEndpointOf } from '../init/hosts.js'
import { shellWord, siteEntry, zooKeeperLines } from '../init/texts.js'
import { collect, parseWhole } from '../input/arguments.js'
import { table } from '../output/output.js'
import { rootOf } from '../process-io.js'

interface Options extends HostOptions {
  readonly days: string
  readonly ca?: boolean
}

const FOLDER = 'keeper-cluster'
const ARCHIVE = `keeper-${versionNumber}-linux-ARCH.tar.gz`
const load = () => import('../init/cluster.js')

const addExamples = `  keeper init add cluster --agents h3=10.0.0.6 --team push/ --allow-user push --label zone=bj
  keeper init add cluster --keepers n4=10.0.0.7
  keeper init add cluster --clients room.push
  keeper init add cluster --zookeeper --zookeeper-tls off`
const renewExamples = '  keeper init renew cluster\n  keeper init renew cluster n1 h3 --days 90'

/** The subcommands read the options of `init`, wherever they appear on the line. */
export function initCommand(): Command {
  const action = <Args extends unknown[]>(body: (context: Context, args: Args, options: Options) => Promise<number>) =>
    withContext<Options, Args>(
      (context, args, options) => body(context, args, { ...options, site: siteOf(rootOf(add)) }),
      { namesSite: true },
    )
  const add: Command = new Command('add')
    .description('Add hosts or clients to the folder; takes the options of `keeper init`')
    .argument('[folder]', 'the folder that `keeper init` wrote', FOLDER)
    .addHelpText('after', `\nExamples:\n${addExamples}`)
    .action(action(addHosts))
  const renew = new Command('renew')
    .description(
      'Replace the keys, the certificates (valid for --days) and install.sh in the folder; options and units are kept',
    )
    .argument('[folder]', 'the folder that `keeper init` wrote', FOLDER)
    .argument('[names...]', 'hosts, clients or admin; default: all')
    .option('--ca', 'also extend both CAs to ten years from today, with the same keys')
    .addHelpText('after', `\nExamples:\n${renewExamples}`)
    .action(action(renewHosts))
  return new Command('init')
    .description(
      'Generate certificates, options and systemd units for each host of a cluster with TLS and access control',
    )
    .argument(
      '[folder]',
      'the folder to write: a subfolder for each host, and admin/ with the CAs and the access file',
      FOLDER,
    )
    .option('--keepers <hosts>', '[NAME=]ADDRESS[:PORT],…; the name defaults to the address', collect)
    .option('--alias <names>', 'additional DNS names or addresses in the certificates of these keepers', collect)
    .option('--agents <hosts>', '[NAME=]ADDRESS,…; a host may also be a keeper', collect)
    .option('--clients <names>', 'certificates for people, services or CI: NAME,… is cert:NAME', collect)
    .option('--team <names>', 'these agents run only the roles below these names: push/', collect)
    .option('--label <labels>', 'labels of these agents: zone=bj,disk=ssd', collect)
    .option('--allow-user <user>', 'a user that their programs may run as; default: keeper-run', collect)
    .option('--allow-dir <dir>', 'a folder with their artefacts; default: /srv/keeper', collect)
    .option('--zookeeper [port]', 'all keepers also serve ZooKeeper’s clients; default: 2181')
    .option('--zookeeper-tls <mode>', 'off, on or mutual (default); unchanged clients need off')
    .option('--zookeeper-max-timeout <duration>', 'their longest session, as in `keeper serve`')
    .option('--zookeeper-max-request <size>', 'their largest request, as in `keeper serve`')
    .option('--days <number>', 'how many days the certificates are valid', '365')
    .addHelpText(
      'after',
      `
Examples:
  keeper init cluster --keepers 10.0.0.1,10.0.0.2,10.0.0.3 --agents 10.0.0.4,10.0.0.5
  keeper init cluster --site bj --keepers n1=a.example,n2=b.example,n3=c.example --agents a.example
${addExamples}
${renewExamples}

--site NAME gives all keepers and agents the label site=NAME, also those of a later \`add\`.
It contacts no host, and only \`renew\` overwrites keys and certificates. A keeper listens on PORT (7400)
for clients, PORT + 1 for its peers and PORT + 80 for HTTP.`,
    )
    .action(action(create))
    .addCommand(add)
    .addCommand(renew)
}

/** Only a typed `--site` counts, because a pipeline's KEEPER_SITE names another cluster. */
function siteOf(root: Command): string | undefined {
  if (root.getOptionValueSource('site') !== 'cli') return undefined
  const name: string = root.getOptionValue('site')
  if (isSiteName(name)) return name
  throw invalidArgument(
    `--site: expected one name of letters, digits, "_", "." and "-" other than "all", got "${name}"`,
  )
}

const daysOf = ({ days }: Options): number =>
  parseWhole('--days', days, 1, Math.floor(limits.initAuthorityMs / 86_400_000) - 1)

const pathOf = (folder: string, ...below: string[]): string => shellWord(join(folder, ...below))
const installStep = (folder: string): string =>
  `Copy each host’s folder from ${folder} to the host, and run there as root: sh install.sh`
const applyAccess = (folder: string): string => `keeper apply ${pathOf(folder, ADMIN, 'access')} --source access`

const accessSteps = (folder: string, { missingLines, hasNewAccess }: WrittenCluster): string[] => [
  ...missingLines.map((line) => `Add to your access file, and publish it: ${line.trim()}`),
  ...(hasNewAccess ? [applyAccess(folder)] : []),
]

/** The next steps for the clients, which are the hosts without an address. */
const clientSteps = (hosts: readonly InitHost[]): string[] =>
  hosts
    .filter(({ address }) => address === undefined)
    .map(({ name }) => `Give cert:${name} a line in the access file, and publish the file`)

/** The next steps for the keepers that have got the port for ZooKeeper's clients. */
function zooKeeperSteps(hosts: readonly InitHost[], { zookeeper, zookeeperTls }: Options): string[] {
  if (zookeeper === undefined) return []
  const endpoints = hosts.flatMap((host) => zooKeeperEndpointOf(host) ?? []).join(',')
  const tls =
    zookeeperTls === 'off'
      ? 'without TLS'
      : 'with TLS. For unchanged clients, set zookeeperTls: off in each keeper.yaml'
  return [
    "Give ZooKeeper’s clients lines in the access file, and publish it: - { who: 'ip:10.0.0.0/8', may: [read, write], on: ['zk:/NAME'] }",
    `ZooKeeper’s clients connect to ${endpoints}, ${tls}`,
  ]
}

async function create(context: Context, [folder]: [string], options: Options): Promise<number> {
  const written = await (await load()).createCluster(folder, options, daysOf(options))
  const keepers = keepersOf(written.hosts)
  if (keepers.length % 2 === 0)
    context.output.error(
      `${keepers.length} keepers survive no more losses than ${keepers.length - 1}: prefer an odd number`,
    )
  return report(
    context,
    folder,
    written,
    [
      `${installStep(folder)} ${ARCHIVE}`,
      `. ${pathOf(folder, ADMIN, 'env')}`,
      `KEEPER_TOKEN=$(ssh root@${keepers[0]?.address} keeper access init --data-dir /var/lib/keeper/data) ${applyAccess(folder)}`,
      ...clientSteps(written.hosts),
      ...zooKeeperSteps(written.hosts, options),
      `Keep ${pathOf(folder, ADMIN)} safe, and off the hosts: it has the CAs’ keys and the secret key`,
    ],
    siteLines(folder, written, options),
  )
}

/** The entry for the file of sites. It names a folder below the home folder with `~`, because people share that file. */
function siteLines(folder: string, { hosts }: WrittenCluster, { site }: Options): string[] {
  const [name, admin, home] = [site ?? basename(resolve(folder)), resolve(folder, ADMIN), homedir()]
  return siteEntry(
    isSiteName(name) ? name : FOLDER,
    admin.startsWith(home + sep) ? `~${admin.slice(home.length)}` : admin,
    hosts,
  )
}

async function addHosts(context: Context, [folder]: [string], options: Options): Promise<number> {
  const written = await (await load()).addHosts(folder, options, daysOf(options))
  const { hosts, newSite, lackingPort = [] } = written
  return report(context, folder, written, [
    ...(newSite
      ? [`Add \`label: site=${newSite}\` to keeper.yaml of each other keeper that lacks it, and restart it`]
      : []),
    ...lackingPort.map((host) => {
      const lines = zooKeeperLines(host).trimEnd().split('\n').join('` and `')
      return `Add \`${lines}\` to keeper.yaml of ${host.name}, here and on the host. Restart it, and wait until \`keeper status\` is clean`
    }),
    ...accessSteps(folder, written),
    ...keepersOf(hosts).map((host) => `keeper member add ${shellWord(`${host.name}=${endpointOf(host, 'peer')}`)}`),
    ...(hosts.some(({ address }) => address) ? [`${installStep(folder)} ${ARCHIVE}`] : []),
    ...clientSteps(hosts),
    ...zooKeeperSteps([...lackingPort, ...hosts], options),
  ])
}

async function renewHosts(context: Context, [folder, names]: [string, string[]], options: Options): Promise<number> {
  const { keepers, alias, agents, clients, team, label, allowUser, allowDir, ca = false } = options
  const hasPort = Object.keys(options).some((name) => name.startsWith('zookeeper'))
  if (keepers || alias || agents || clients || team || label || allowUser || allowDir || hasPort)
    throw invalidArgument(
      'renew takes only --days and --ca; name the hosts after the folder: keeper init renew cluster n1',
    )
  const written = await (await load()).renewHosts(folder, names, daysOf(options), ca)
  const hasHosts = written.hosts.some(({ address }) => address)
  return report(context, folder, written, [
    ...accessSteps(folder, written),
    ...(hasHosts ? [`${installStep(folder)}. Nothing needs a restart`] : []),
  ])
}

function report(
  { output }: Context,
  folder: string,
  written: WrittenCluster,
  next: readonly string[],
  site?: readonly string[],
): number {
  const hosts = written.hosts.map(({ name, address, keeper, agent }) => ({
    name,
    folder: join(folder, name),
    ...(address !== undefined && { address }),
    duties: [keeper && 'keeper', agent && 'agent', address === undefined && 'client'].filter(Boolean),
  }))
  if (output.json) output.value({ folder, hosts, next, ...(site && { siteEntry: site.join('\n') }) })
  else {
    const rows = hosts.map((one) => [one.folder, one.address ?? '-', one.duties.join(', ')])
    if (rows.length > 0) output.line(table(['FOLDER', 'ADDRESS', 'IS'], rows, ''))
    if (next.length > 0) output.line(['', 'Next:', ...next.map((step, at) => `  ${at + 1}. ${step}`)])
    if (site)
      output.line([
        '',
        `With several keeper clusters, add this one to ${SITES_FILE}:`,
        ...site.map((line) => `  ${line}`),
      ])
  }
  return 0
}
