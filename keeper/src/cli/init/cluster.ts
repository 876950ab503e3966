import { randomBytes } from 'node:crypto'
import { resolve } from 'node:path'
import { parse as parseYaml } from 'yaml'
import { attempt } from '../../base/attempt.js'
import { invalidArgument } from '../../base/errors.js'
import { systemRandom } from '../../base/random.js'
import { newSealingKey } from '../../base/sealing.js'
import { CertificateAuthority, type CertificateSubject, type Pair } from './authority.js'
import { backupAccessLine, backupFiles, backupName } from './backup.js'
import { exists, type Files, readFile, writeFiles } from './folder.js'
import { ADMIN, checkHosts, type HostOptions, type InitHost, keepersOf, withHosts } from './hosts.js'
import { installScript } from './install-script.js'
import { accessHead, accessLine, agentUnit, environment, keeperOptions, keeperUnit } from './texts.js'
import { withZooKeeper } from './zookeeper.js'

/** `admin/cluster.json`: the hosts of the keeper cluster, for a later `add` or `renew`. */
interface Inventory {
  readonly v: 1
  readonly id: string
  /** The label `site` of its keepers and agents. */
  readonly site?: string | undefined
  readonly hosts: readonly InitHost[]
}

interface Cluster extends Inventory {
  readonly folder: string
  readonly clients: CertificateAuthority
  readonly peers: CertificateAuthority
  readonly days: number
}

export interface WrittenCluster {
  /** The hosts and clients that got files. Each has `keeper` or `agent` only if that part was written now. */
  readonly hosts: readonly InitHost[]
  /** Lines for the access file that the user must add. */
  readonly missingLines: readonly string[]
  /** The access file got lines, so the user must publish it. */
  readonly hasNewAccess: boolean
  /** The label `site`, if the existing hosts lack it. */
  readonly newSite?: string | undefined
  /** The existing keepers whose keeper.yaml lacks the port for ZooKeeper's clients. */
  readonly lackingPort?: readonly InitHost[]
}

const INVENTORY = `${ADMIN}/cluster.json`
const SECRET_KEY = `${ADMIN}/secret.key`
const ACCESS_FILE = `${ADMIN}/access/_keeper/access.yaml`
const admin: InitHost = { name: ADMIN }

/** Writes the folders of a new cluster. Rejects with E_INVALID_ARGUMENT without changing any file. */
export async function createCluster(folder: string, options: HostOptions, days: number): Promise<WrittenCluster> {
  if (exists(folder, INVENTORY))
    throw invalidArgument(
      `${folder} has a cluster already: use \`keeper init add\`, \`keeper init renew\` or another folder`,
    )
  const hosts = await withZooKeeper(withHosts([], options), options)
  if (keepersOf(hosts).length === 0)
    throw invalidArgument('--keepers: name the keepers’ addresses, such as 10.0.0.1,10.0.0.2,10.0.0.3')
  const id = randomBytes(4).toString('hex')
  const clients = await CertificateAuthority.create(`Keeper clients CA ${id}`)
  const peers = await CertificateAuthority.create(`Keeper peers CA ${id}`)
  const cluster: Cluster = { v: 1, id, site: options.site, hosts, folder, clients, peers, days }
  const secretKey = `${newSealingKey(systemRandom)}\n`
  writeFiles(folder, {
    ...pairFiles(`${ADMIN}/clients-ca`, clients.pair),
    ...pairFiles(`${ADMIN}/peers-ca`, peers.pair),
    ...(await certificates(cluster, [admin, ...hosts])),
    ...settings(cluster, [admin, ...hosts], () => secretKey),
    ...installScripts(cluster, hosts),
    [SECRET_KEY]: secretKey,
    [ACCESS_FILE]: accessHead + accessLines(hosts).join(''),
    ...inventoryFile(cluster),
  })
  return { hosts, missingLines: [], hasNewAccess: true }
}

/**
 * Adds hosts, or a keeper or agent to an existing host, and appends their lines to the access file. Rejects as
 * `createCluster`.
 */
export async function addHosts(folder: string, options: HostOptions, days: number): Promise<WrittenCluster> {
  const known = await openCluster(folder, days)
  const site = known.site ?? options.site
  if (site !== (options.site ?? site))
    throw invalidArgument(`--site: ${folder} is the site ${site}: leave the option out`)
  const named = withHosts(known.hosts, { ...options, site })
  const cluster: Cluster = { ...known, site, hosts: await withZooKeeper(named, options) }
  // Both functions keep the order, and the same object for each host that they leave unchanged.
  const isChanged = (at: number): boolean => named[at] !== known.hosts[at]
  const added = cluster.hosts.flatMap((host, at) => (isChanged(at) ? addedParts(host, known.hosts[at]) : []))
  const lackingPort = cluster.hosts.filter((host, at) => host !== named[at] && known.hosts[at]?.keeper)
  if (added.length + lackingPort.length === 0)
    throw invalidArgument('name what to add: --keepers, --agents, --clients or --zookeeper')
  const files = {
    ...(await certificates(cluster, added)),
    ...settings(cluster, added, () => readFile(folder, SECRET_KEY)),
  }
  // A host's keeper and agent share this file, so an existing copy stays when the host gains the other one.
  for (const path of known.hosts.map(({ name }) => `${name}/clients-ca.pem`))
    if (exists(folder, path)) delete files[path]
  // The new install.sh expects the backup's files, which the keeper of a folder from 0.12.0 lacks.
  const changed = cluster.hosts.filter((_, at) => isChanged(at))
  const older = changed.filter((host, at) => !added[at]?.keeper && lacksBackup(folder, host))
  const { accessFile, ...access } = withLines(folder, [...older.map(backupAccessLine), ...accessLines(added)])
  for (const host of older)
    Object.assign(files, await backupCertificate(cluster, host), missingBackupFiles(cluster, host))
  writeFiles(folder, files, { ...installScripts(cluster, added), ...accessFile, ...inventoryFile(cluster) })
  return { hosts: added, ...access, lackingPort, newSite: site === known.site ? undefined : site }
}

/**
 * Replaces the keys, certificates and install.sh of `names`, or of all, and gives the backup to each keeper that lacks
 * it. With `ca` it extends both CAs first. Rejects as `createCluster`.
 */
export async function renewHosts(
  folder: string,
  names: readonly string[],
  days: number,
  ca: boolean,
): Promise<WrittenCluster> {
  if (ca && names.length > 0) throw invalidArgument('--ca changes the files of every host: leave out the names')
  const known = await openCluster(folder, days)
  const cluster = ca
    ? { ...known, clients: await known.clients.extended(), peers: await known.peers.extended() }
    : known
  const all = [admin, ...cluster.hosts]
  const unknown = names.find((name) => !all.some((host) => host.name === name))
  if (unknown !== undefined)
    throw invalidArgument(`${folder} has no ${unknown}; it has ${all.map(({ name }) => name).join(', ')}`)
  const hosts = all.filter(({ name }) => names.length === 0 || names.includes(name))
  const peersCa = ca && { [`${ADMIN}/peers-ca.pem`]: cluster.peers.pair.cert }
  const { accessFile, ...access } = withLines(
    folder,
    hosts.filter((host) => lacksBackup(folder, host)).map(backupAccessLine),
  )
  const created: Files = Object.assign({}, ...keepersOf(hosts).map((host) => missingBackupFiles(cluster, host)))
  const renewed = await certificates(cluster, hosts)
  writeFiles(folder, created, { ...renewed, ...peersCa, ...installScripts(cluster, hosts), ...accessFile })
  return { hosts, ...access }
}

async function openCluster(folder: string, days: number): Promise<Cluster> {
  if (!exists(folder, INVENTORY))
    throw invalidArgument(`${folder} has no ${INVENTORY}: name the folder that \`keeper init\` wrote`)
  const opened = async <T>(path: string, open: (text: string) => T | Promise<T>): Promise<T> => {
    const text = readFile(folder, path)
    try {
      return await open(text)
    } catch (cause) {
      throw invalidArgument(`${folder}/${path} cannot be used: ${(cause as Error).message}`)
    }
  }
  const authority = (name: string): Promise<CertificateAuthority> => {
    const key = readFile(folder, `${ADMIN}/${name}.key`)
    return opened(`${ADMIN}/${name}.pem`, (cert) => CertificateAuthority.open({ cert, key }))
  }
  const inventory = await opened(INVENTORY, (text) => {
    const read = JSON.parse(text) as Inventory
    if (read.v !== 1 || !/^\w+$/.test(read.id)) throw new Error('this release did not write it')
    checkHosts(read.hosts)
    return read
  })
  return { ...inventory, folder, days, clients: await authority('clients-ca'), peers: await authority('peers-ca') }
}

const inventoryFile = ({ v, id, site, hosts }: Inventory): Files => ({
  [INVENTORY]: `${JSON.stringify({ v, id, site, hosts }, undefined, 2)}\n`,
})

/** The host with only the parts, keeper or agent, that `before` lacks. */
const addedParts = ({ keeper, agent, ...host }: InitHost, before: InitHost | undefined): InitHost => ({
  ...host,
  ...(keeper && !before?.keeper && { keeper }),
  ...(agent && !before?.agent && { agent }),
})

const accessLines = (hosts: readonly InitHost[]): string[] => [
  ...keepersOf(hosts).map(backupAccessLine),
  ...hosts.filter(({ agent }) => agent).map(accessLine),
]

/** The access file with `lines`, or else the lines for the user to add. */
function withLines(
  folder: string,
  lines: readonly string[],
): Omit<WrittenCluster, 'hosts'> & { readonly accessFile: Files } {
  const text = lines.length > 0 ? attempt(() => appended(folder, lines)) : undefined
  if (text === undefined) return { accessFile: {}, missingLines: lines, hasNewAccess: false }
  return { accessFile: { [ACCESS_FILE]: text }, missingLines: [], hasNewAccess: true }
}

const inFolderOf = ({ name }: InitHost, files: Files): [path: string, text: string][] =>
  Object.entries(files).map(([file, text]) => [`${name}/${file}`, text])

const installScripts = ({ id }: Cluster, hosts: readonly InitHost[]): Files =>
  Object.fromEntries(
    hosts.flatMap((host) => (host.address ? inFolderOf(host, { 'install.sh': installScript(id) }) : [])),
  )

const lacksBackup = (folder: string, { name, keeper }: InitHost): boolean =>
  keeper !== undefined && !exists(folder, `${name}/backup.pem`)

const missingBackupFiles = ({ folder, hosts }: Cluster, host: InitHost): Files =>
  Object.fromEntries(inFolderOf(host, backupFiles(host, hosts)).filter(([path]) => !exists(folder, path)))

const backupCertificate = async ({ clients, days }: Cluster, host: InitHost): Promise<Files> =>
  pairFiles(
    `${host.name}/backup`,
    await clients.sign({ name: backupName(host), addresses: [], usages: ['clientAuth'] }, days),
  )

/** The access file with `lines` appended; undefined if that is not a YAML list. Throws if it is missing or invalid. */
function appended(folder: string, lines: readonly string[]): string | undefined {
  const text = readFile(folder, ACCESS_FILE).replace(/\n?$/, '\n') + lines.join('')
  return Array.isArray(parseYaml(text)) ? text : undefined
}

const pairFiles = (path: string, { cert, key }: Pair): Files => ({ [`${path}.pem`]: cert, [`${path}.key`]: key })

const clientFile = ({ name }: InitHost): string => (name === ADMIN ? ADMIN : 'client')

/** New keys and certificates, with the certificates of the CAs that each holder trusts. */
async function certificates(cluster: Cluster, hosts: readonly InitHost[]): Promise<Files> {
  const { clients, peers, days } = cluster
  const daysLeft = Math.floor((Math.min(clients.endsMs, peers.endsMs) - Date.now()) / 86_400_000)
  if (days > daysLeft)
    throw invalidArgument(
      `the CAs end in ${daysLeft} days: give fewer --days, or extend them with \`keeper init renew --ca\``,
    )
  const files: Files = {}
  for (const host of hosts) {
    const { name, address, keeper, agent } = host
    const sign = async (
      file: string,
      by: CertificateAuthority,
      usages: CertificateSubject['usages'],
      ...all: string[]
    ): Promise<void> => {
      Object.assign(
        files,
        pairFiles(`${name}/${file}`, await by.sign({ name, addresses: [...new Set(all)], usages }, days)),
      )
    }
    files[`${name}/clients-ca.pem`] = clients.pair.cert
    if (address === undefined) await sign(clientFile(host), clients, ['clientAuth'])
    if (agent) await sign('agent', clients, ['clientAuth'])
    if (!keeper || address === undefined) continue
    // The loopback names let clients connect through a port forward.
    await sign('clients', clients, ['serverAuth'], address, ...keeper.aliases, 'localhost', '127.0.0.1')
    await sign('peers', peers, ['serverAuth', 'clientAuth'], address, ...keeper.aliases)
    files[`${name}/peers-ca.pem`] = peers.pair.cert
    Object.assign(files, await backupCertificate(cluster, host))
  }
  return files
}

/** Builds the options and units: all files that `renew` does not replace. */
function settings({ folder, site, hosts: all }: Cluster, hosts: readonly InitHost[], secretKey: () => string): Files {
  const linesOf = (values: readonly string[]): string => values.map((value) => `${value}\n`).join('')
  const filesOf = (host: InitHost): Files => ({
    ...(host.address === undefined && { env: environment(resolve(folder, host.name), clientFile(host), all) }),
    ...(host.keeper && {
      'keeper.yaml': keeperOptions(host, all, site),
      'keeper.service': keeperUnit,
      'secret.key': secretKey(),
      ...backupFiles(host, all),
    }),
    ...(host.agent && {
      'keeper-agent.service': agentUnit(host, host.agent, all),
      'agent-users': linesOf(host.agent.users),
      'agent-dirs': linesOf(host.agent.dirs),
    }),
  })
  return Object.fromEntries(hosts.flatMap((host) => inFolderOf(host, filesOf(host))))
}
