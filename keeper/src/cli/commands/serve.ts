import { aborted } from 'node:util'
import { fileNameTrouble } from '@keeper/proto/wire'
import { Command } from 'commander'
import { parse as parseYaml } from 'yaml'
import { hostPortOf, isAnyAddress, parseHostPort } from '../../base/address.js'
import { invalidArgument } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { silentLogger } from '../../base/logger.js'
import { readInput } from '../../base/read-input.js'
import type { KeeperOptions, RunningKeeper } from '../../main.js'
import { type Context, withContext } from '../context.js'
import { parseCluster, parseDuration, parseLabelOption, parseShare } from '../input/arguments.js'
import { parseBackupMaxAge } from '../input/backup-max-age.js'
import { configPollOption, parseConfigPoll } from '../input/config-poll.js'
import { loadSealingKeys } from '../input/sealing-keys.js'
import { type ZooKeeperFlags, zooKeeperOptions } from '../input/zookeeper-options.js'
import { Narrator } from '../output/narrator.js'
import type { Output } from '../output/output.js'

interface Options extends ZooKeeperFlags, TlsOptions {
  name: string
  dataDir: string
  configDir?: string
  configPoll?: string
  source?: string
  takeover?: boolean
  maxAffected?: string
  label?: string
  listenClient: string
  listenPeer: string
  listenHttp: string
  initialCluster?: string
  join?: string
  heartbeatInterval: string
  electionTimeout: string
  advertiseClient?: string
  advertisePeer?: string
  insecure?: boolean
  closed?: boolean
  backupMaxAge?: string
  clientCrlFile?: string
  httpHost?: string
  secretKeyFile?: string
  run?: string
  logLevel: string
  file?: string
}

/** The type of each option that a `-f` file may set, by the flag's name in camelCase. */
const fileOptions = (): Map<string, 'boolean' | 'string'> =>
  new Map(
    serveCommand()
      .options.filter(({ long }) => long !== '--file')
      .map((option) => [option.attributeName(), option.isBoolean() ? 'boolean' : 'string']),
  )

const logLevels: readonly string[] = ['debug', 'info', 'warn', 'error']

export function serveCommand(): Command {
  const command = new Command('serve')
    .description('Run a keeper')
    .option('--name <name>', 'the name of this member', 'n1')
    .option('--data-dir <dir>', 'the folder for its log and state', './keeper-data')
    .option('--config-dir <dir>', 'a directory of config files to watch and publish')
    .addOption(configPollOption())
    .option(
      '--source <name>',
      'the source name of the directory; keepers that watch copies of one directory must use the same (default: its absolute path)',
    )
    .option(
      '--takeover',
      'publish even if another source owns the prefixes, or the directory is older than the last one published',
    )
    .option(
      '--max-affected <share>',
      'a change to the directory that affects more than this share of the live processes waits for `keeper approve` (default: 25%, if it affects at least 10 processes)',
    )
    .option(
      '--label <labels>',
      'labels that every process gets, for overlays and audiences: env=prod; must be the same on all members',
    )
    .option('--listen-client <host:port>', 'the address for services and the command line', '127.0.0.1:7400')
    .option('--listen-peer <host:port>', 'the address for the other keepers', '127.0.0.1:7401')
    .option(
      '--listen-http <host:port>',
      'the address for /v1/configs, /healthz, /readyz and /metrics',
      '127.0.0.1:7480',
    )
    .option(
      '--listen-zookeeper <host:port>',
      'the address for ZooKeeper clients, such as 127.0.0.1:2181 (default: off)',
    )
    .option(
      '--zookeeper-tls <mode>',
      'off, on or mutual; off is allowed beyond loopback (default: follows --cert-file and --client-cert-auth)',
    )
    .option(
      '--zookeeper-max-request <size>',
      'the largest ZooKeeper request, like jute.maxbuffer: 4MiB (default: just under 1MiB)',
    )
    .option('--zookeeper-max-timeout <duration>', 'the longest ZooKeeper session timeout (default: 40s)')
    .option('--zookeeper-super-digest <user:hash>', 'the user that bypasses every ACL, like ZooKeeper’s superDigest')
    .option('--zookeeper-jaas-file <file>', 'ZooKeeper’s JAAS file, whose Server section lists the SASL users')
    .option('--zookeeper-super-user <names>', 'the SASL users that bypass every ACL, separated by commas')
    .option(
      '--initial-cluster <name=host:port,…>',
      'all members of a new cluster and their peer addresses; not needed once the data folder has data',
    )
    .option(
      '--join <host:port>',
      'the peer address of any member, after `keeper member add NAME=HOST:PORT`; not needed once the data folder has data',
    )
    .option('--heartbeat-interval <duration>', 'the interval between the leader’s heartbeats; doubled at rest', '50ms')
    .option('--election-timeout <duration>', 'the minimum time without a heartbeat before an election', '600ms')
    .option(
      '--advertise-client <host:port>',
      'the address that processes connect to, if it differs from --listen-client',
    )
    .option(
      '--advertise-peer <host:port>',
      'the address that other keepers connect to, if it differs from --listen-peer',
    )
    .option('--cert-file <file>', 'TLS for clients and HTTP: this keeper’s certificate, PEM')
    .option('--key-file <file>', 'TLS for clients and HTTP: its key, PEM')
    .option('--client-cert-auth', 'ask clients for a certificate signed by --trusted-ca-file')
    .option('--trusted-ca-file <file>', 'the CA that signs the clients’ certificates, PEM')
    .option(
      '--client-crl-file <file>',
      'revocation lists for client certificates, PEM or DER; reloaded when the file changes',
    )
    .option(
      '--closed',
      'deny all access until _keeper/access.yaml grants it; `keeper access init` prints the first token',
    )
    .option(
      '--backup-max-age <duration>',
      'the time without a `keeper snapshot save` after which the cluster has a problem, or off (default: 26h with --closed, otherwise off)',
    )
    .option(
      '--http-host <names>',
      'additional host names under which browsers reach the HTTP port, separated by commas',
    )
    .option('--peer-cert-file <file>', 'TLS between keepers: this keeper’s certificate, PEM')
    .option('--peer-key-file <file>', 'TLS between keepers: its key, PEM')
    .option('--peer-trusted-ca-file <file>', 'TLS between keepers: the CA that signs their certificates, PEM')
    .option('--insecure', 'allow a listen address that is not loopback without TLS, and without access control')
    .option(
      '--secret-key-file <file>',
      'the keys that encrypt secrets, mode 600 (`keeper secret keygen`); or env KEEPER_SECRET_KEY',
    )
    .option(
      '--run <file>',
      'a module with custom strategies, whose default export receives a `Keeper`; runs as a child process of this keeper',
    )
    .option('--log-level <level>', 'debug, info, warn or error', 'info')
    .option('-f, --file <file>', 'a YAML file with these options, in camelCase; flags override it')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper serve --data-dir /var/lib/keeper --config-dir ./config\n  keeper serve --config-dir ./config --label env=prod\n  keeper serve -f keeper.yaml\n  keeper serve -f keeper.yaml --backup-max-age 3h\n  keeper serve --name n1 --data-dir d1 --listen-peer 127.0.0.1:7411 --listen-client 127.0.0.1:7410 --listen-http 127.0.0.1:7412 \\\n    --initial-cluster n1=127.0.0.1:7411,n2=127.0.0.1:7421,n3=127.0.0.1:7431\n  keeper serve --name n4 --data-dir d4 --listen-peer 127.0.0.1:7441 --listen-client 127.0.0.1:7440 --listen-http 127.0.0.1:7442 \\\n    --join 127.0.0.1:7411\n  keeper serve --listen-client 10.0.0.1:7400 --cert-file n1.pem --key-file n1.key --trusted-ca-file ca.pem --client-cert-auth\n  keeper serve --cert-file n1.pem --key-file n1.key --closed --listen-zookeeper 10.0.0.1:2181 --zookeeper-tls off\n\nCertificates are reloaded when their files change. Both sides of a peer connection present one.\n\nSIGTERM and Ctrl-C stop the keeper cleanly. After kill -9 it recovers every write that it acknowledged.',
    )
  return command.action(
    withContext<Options, []>(async (context, _args, given) => serve(context, checked(await withFile(given, command))), {
      outlivesReader: true,
    }),
  )
}

async function serve({ output, signal }: Context, options: Options): Promise<number> {
  const { createLogger } = await import('../../base/json-logger.js')
  const sealingKeys = await loadSealingKeys(options.secretKeyFile, process.env)
  let isReady = false
  // True while a keeper that was ready waits for unreachable members.
  let wasLost = false
  const keeperOptions: KeeperOptions = {
    name: options.name,
    dataDir: options.dataDir,
    ...(options.configDir === undefined ? {} : { configDir: options.configDir }),
    ...(options.source === undefined ? {} : { configSource: options.source }),
    ...(options.maxAffected === undefined ? {} : { maxAffected: parseShare('--max-affected', options.maxAffected) }),
    configPollMs: parseConfigPoll(options.configPoll, options.configDir),
    configTakeover: options.takeover ?? false,
    ...(options.label === undefined ? {} : { labels: parseLabelOption('--label', options.label) }),
    listenClient: parseHostPort(options.listenClient),
    listenPeer: parseHostPort(options.listenPeer),
    listenHttp: parseHostPort(options.listenHttp),
    zookeeper: await zooKeeperOptions(options),
    insecure: options.insecure ?? false,
    closed: options.closed,
    backupMaxAgeMs: parseBackupMaxAge(options.backupMaxAge),
    clientCrlFile: options.clientCrlFile,
    httpHosts: options.httpHost?.split(',').map((name) => name.trim()),
    ...serveTls(options),
    ...(options.advertiseClient === undefined ? {} : { advertiseClient: checkedAddress(options.advertiseClient) }),
    ...(options.advertisePeer === undefined ? {} : { advertisePeer: checkedAddress(options.advertisePeer) }),
    ...(sealingKeys && { sealingKeys }),
    ...(options.initialCluster === undefined ? {} : { initialCluster: parseCluster(options.initialCluster) }),
    ...(options.join === undefined ? {} : { join: checkedAddress(options.join) }),
    heartbeatIntervalMs: parseDuration('--heartbeat-interval', options.heartbeatInterval),
    electionTimeoutMs: parseDuration('--election-timeout', options.electionTimeout),
    logger: createLogger(options.logLevel, process.stderr.isTTY === true && !output.json, output.terminal),
    onWaiting: (names) => {
      if (!output.terminal) return
      if (names.length > 0) output.line(`keeper ${options.name} waiting for ${names.join(', ')}`)
      else if (wasLost) output.line(`keeper ${options.name} has a leader again`)
      wasLost = isReady && names.length > 0
    },
    signal,
  }
  // Imported lazily, so that other commands start faster.
  const { startKeeper } = await import('../../main.js')
  const keeper = await startKeeper(keeperOptions)
  const printer = output.terminal ? new Narrator(keeper, output) : undefined
  const ended = Promise.race([aborted(signal, keeper), keeper.failed])
  isReady = await Promise.race([keeper.ready().then(() => true), ended.then(() => false)])
  if (isReady) printReady(keeper, output, printer)
  const beside = isReady && options.run !== undefined ? await runBeside(options.run, keeper, keeperOptions) : undefined
  await ended
  await keeper.handOver()
  await beside?.stop()
  printer?.stop()
  await keeper.close()
  const failure = keeper.failure()
  if (failure) throw failure
  return 0
}

/** Starts the module of `--run` as a child process, with a token to join this keeper. */
async function runBeside(
  file: string,
  { name, addresses, credentialFor, maskOf }: RunningKeeper,
  { logger = silentLogger, sealingKeys }: KeeperOptions,
) {
  const { BesideKeeper } = await import('../run/beside-keeper.js')
  const { host, port } = parseHostPort(addresses.client)
  const endpoint = hostPortOf(isAnyAddress(host) ? 'localhost' : host, port)
  const { KEEPER_CLUSTER, KEEPER_ROLE } = process.env
  const path = `${KEEPER_CLUSTER || '_keeper'}/${KEEPER_ROLE || 'strategies'}/${name}`
  const KEEPER_TOKEN = credentialFor(path)
  const beside = new BesideKeeper({
    file,
    endpoint,
    name,
    logger,
    // KEEPER_TOKEN_FILE is cleared, so that the child cannot inherit another credential in place of this token.
    env: { ...process.env, KEEPER_TOKEN, KEEPER_TOKEN_FILE: '' },
    maskingOf: sealingKeys && (() => maskOf(path)),
  })
  beside.start()
  return beside
}

function printReady({ name, addresses }: RunningKeeper, output: Output, printer: Narrator | undefined): void {
  if (printer) printer.ready()
  else if (output.json) output.value({ event: 'ready', name, ...addresses })
  else output.line(`keeper ${name} ready · ${addresses.client}`)
}

function checkedAddress(text: string): string {
  parseHostPort(text)
  return text
}

/** Validates the options before any file or port is opened. Throws E_INVALID_ARGUMENT. */
function checked(options: Options): Options {
  for (const [key, expected] of fileOptions()) {
    const value = options[key as keyof Options]
    if (value !== undefined && typeof value !== expected)
      throw invalidArgument(`${key}: expected a ${expected}, got ${value}`)
    if (value === '') throw invalidArgument(`${key}: expected something, got nothing`)
    const fault = /File$|Dir$/.test(key) && fileNameTrouble(key, String(value))
    if (fault) throw invalidArgument(fault)
  }
  if (/[/\p{Cc}]/u.test(options.name))
    throw invalidArgument(`name: expected no slash or control character, got "${options.name}"`)
  if (options.join !== undefined && options.initialCluster !== undefined)
    throw invalidArgument('join: a new cluster has no member to join; give --join or --initial-cluster')
  if (options.clientCrlFile !== undefined && !options.clientCertAuth)
    throw invalidArgument('--client-crl-file needs --client-cert-auth')
  if (!logLevels.includes(options.logLevel))
    throw invalidArgument(`logLevel: expected ${logLevels.join(', ')}, got "${options.logLevel}"`)
  return options
}

/** Merges the options of the `-f` file. They override the defaults, and the command line overrides them. */
async function withFile(given: Options, command: Command): Promise<Options> {
  if (given.file === undefined) return given
  const read = await readYaml(given.file)
  if (typeof read !== 'object' || read === null || Array.isArray(read))
    throw invalidArgument(`${given.file}: expected a map of options`)
  const merged: Record<string, unknown> = { ...given }
  const known = [...fileOptions().keys()]
  for (const [key, value] of Object.entries(read)) {
    if (!known.includes(key))
      throw invalidArgument(`${given.file}: unknown option "${key}"; there are ${known.join(', ')}`)
    if (command.getOptionValueSource(key) !== 'cli') merged[key] = value
  }
  // YAML reads a size without a unit as a number, and `checked` requires a string.
  if (typeof merged.zookeeperMaxRequest === 'number') merged.zookeeperMaxRequest = String(merged.zookeeperMaxRequest)
  return merged as unknown as Options
}

/** Rejects with E_INVALID_ARGUMENT if `keeper serve -f` would not know an option of this file. */
export const checkOptionsFile = (file: string): Promise<unknown> => withFile({ file } as Options, new Command())

async function readYaml(file: string): Promise<unknown> {
  const bytes = await readInput(file, limits.fileBytesMax)
  try {
    return parseYaml(bytes.toString())
  } catch (cause) {
    const [reason] = (cause instanceof Error ? cause.message : String(cause)).split(':\n')
    throw invalidArgument(`cannot read ${file}: ${reason}`)
  }
}

export interface TlsOptions {
  readonly certFile?: string
  readonly keyFile?: string
  readonly trustedCaFile?: string
  readonly clientCertAuth?: boolean
  readonly peerCertFile?: string
  readonly peerKeyFile?: string
  readonly peerTrustedCaFile?: string
}

/** The keeper's TLS options. Throws E_INVALID_ARGUMENT when a needed file is missing. */
export function serveTls(options: TlsOptions) {
  return { ...clientTls(options), ...peerTls(options) }
}

function clientTls({ certFile: cert, keyFile: key, trustedCaFile: ca, clientCertAuth = false }: TlsOptions) {
  if (cert === undefined && key === undefined && ca === undefined && !clientCertAuth) return {}
  if (cert === undefined || key === undefined) throw invalidArgument('TLS for clients needs --cert-file and --key-file')
  if (ca === undefined && clientCertAuth) throw invalidArgument('--client-cert-auth needs --trusted-ca-file')
  if (ca !== undefined && !clientCertAuth) throw invalidArgument('--trusted-ca-file needs --client-cert-auth')
  return { tls: { cert, key, ...(ca === undefined ? {} : { ca }), mutual: clientCertAuth } }
}

function peerTls({ peerCertFile: cert, peerKeyFile: key, peerTrustedCaFile: ca }: TlsOptions) {
  if (cert === undefined && key === undefined && ca === undefined) return {}
  if (cert === undefined || key === undefined || ca === undefined)
    throw invalidArgument('TLS between keepers needs --peer-cert-file, --peer-key-file and --peer-trusted-ca-file')
  return { peerTls: { cert, key, ca } }
}
