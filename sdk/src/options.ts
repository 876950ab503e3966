import { isIPv6 } from 'node:net'
import { fileURLToPath } from 'node:url'
import { fileNameTrouble, type TlsFiles, type TokenSource } from '@keeper/proto/wire'
import { checkObject, checkOptions, checkWait, invalidArgument, shown } from './arguments.js'
import type { SlotHolding } from './control/role-policy.js'
import { parseLastGoodKey } from './edge/last-good-seal.js'
import { limits } from './limits.js'
import { guarded, type Logger, stderrLogger } from './logger.js'
import type { CaptureProfile } from './telemetry/profiler.js'
import type { Usage } from './telemetry/sampler.js'

/** A program that this process supervises and represents, as an agent does. */
export interface RunProgram {
  /** The program's resource usage since the last call; undefined if it is unknown. */
  usage(): Usage | undefined
  /** Absent: it cannot be profiled. */
  readonly profile?: CaptureProfile
  /** True if the program has joined by itself. This process then only gets its configs and lists. */
  readonly isCompanion?: boolean
  /** True while the program runs. This process then leaves the instance name to it, if it has joined by itself. */
  yields?(): boolean
  /** The slot that an earlier process held for the program. This process then begins as active, without `start`. */
  resume?(): SlotHolding | undefined
  /** Called when a quorum has confirmed the session. */
  confirmed?(): void
}

/** The options of `Keeper.join`. Most can also come from the named environment variable; an option overrides it. */
export interface JoinOptions {
  /** The cluster of services that the process belongs to. Required. KEEPER_CLUSTER. */
  readonly cluster?: string
  /** The process's role within its cluster. Required. KEEPER_ROLE. */
  readonly role?: string
  /**
   * A name that is unique within the cluster and role, and stays the same after a restart. KEEPER_INSTANCE. Default:
   * the host name, with a number if several processes of the role run on the host.
   */
  readonly instance?: string
  /** Labels, which select configs and overlays. KEEPER_LABELS, as `zone=bj,track=canary`. */
  readonly labels?: Readonly<Record<string, string>>
  /** Named addresses at which other processes reach this one. KEEPER_ADDRESSES, as `tcp=10.0.0.7:443`. */
  readonly addresses?: Readonly<Record<string, string>>
  /** The program's version, as `keeper history` and `keeper ps` show it. KEEPER_VERSION. */
  readonly version?: string
  /** False forbids profiles of this process. Default: true. KEEPER_PROFILING=off. */
  readonly profiling?: boolean
  /** Lets `keeper profile --stack` show where this process hangs. Costs a thread. Default: false. KEEPER_STACKS=on. */
  readonly stacks?: boolean
  /** @deprecated It has no effect: the SDK always fills in `${ref:process#/…}`. */
  readonly processValues?: boolean
  /** For a supervisor: the program that the keepers measure and profile in place of this process. */
  readonly program?: RunProgram
  /** Keepers as `host:port`. KEEPER_ENDPOINTS, separated by commas; 127.0.0.1:7400 by default. */
  readonly endpoints?: readonly string[]
  /**
   * Turns TLS on, with paths of PEM files that are read again for each connection. `{}` or KEEPER_TLS=on needs no
   * files. `ca` signed the keepers' certificates; the default is Node's trusted CAs. KEEPER_CACERT.
   * `cert` and `key` are the client certificate, for keepers that require one. KEEPER_CERT, KEEPER_KEY.
   * `serverName` is the name in the keepers' certificates, if `endpoints` have another. KEEPER_TLS_SERVER_NAME.
   */
  readonly tls?: TlsFiles
  /** The access token. It is sent only over TLS or loopback. KEEPER_TOKEN. */
  readonly token?: string | undefined
  /** In place of `token`: a file that holds it, read again for each connection. KEEPER_TOKEN_FILE. */
  readonly tokenFile?: string | undefined
  /** KEEPER_NAMESPACE; `default` by default. */
  readonly namespace?: string
  /**
   * The folder for last good values; false keeps none. KEEPER_STATE_DIR. Default: `keeper` below STATE_DIRECTORY,
   * XDG_STATE_HOME or ~/.local/state.
   */
  readonly stateDir?: string | false
  /**
   * The key that encrypts last good values: base64 of 32 random bytes (`openssl rand -base64 32`). Without it, values
   * with secrets are not kept. KEEPER_LAST_GOOD_KEY, or a file of mode 600 that KEEPER_LAST_GOOD_KEY_FILE names.
   */
  readonly lastGoodKey?: string
  /**
   * Milliseconds to wait for a keeper before starting from last good values, or failing; Infinity means no limit.
   * KEEPER_JOIN_TIMEOUT_MS. The default is 5 s, and it is extended while the process waits in a keeper's queue.
   */
  readonly joinTimeoutMs?: number
  /** The session's TTL in milliseconds. The keepers may clamp it. Default: theirs, 15 s. KEEPER_TTL_MS. */
  readonly ttlMs?: number
  /** Receives the SDK's few log messages. Default: stderr. */
  readonly logger?: Logger
  /** Aborts joining. A process that has joined ends with `leave()`. */
  readonly signal?: AbortSignal
  /**
   * Leaves on SIGTERM and SIGINT, then lets the signal take its normal effect. By default that holds once `run` was
   * called, unless the program listens to the signal itself.
   */
  readonly handleSignals?: boolean
}

/** The options with all defaults filled in, except `stateDir`, which is resolved when it is needed. */
export interface ResolvedOptions {
  readonly cluster: string
  readonly role: string
  /** Empty: `join` picks a default name. */
  readonly instance: string
  readonly labels: Readonly<Record<string, string>>
  readonly addresses: Readonly<Record<string, string>>
  readonly version: string
  readonly profiling: boolean
  readonly stacks: boolean
  readonly program: RunProgram | undefined
  readonly endpoints: readonly string[]
  readonly tls: TlsFiles | undefined
  readonly token: TokenSource
  readonly namespace: string
  readonly stateDir: string | false | undefined
  readonly lastGoodKey: Uint8Array | undefined
  /** The key's file, if the key is not given directly. */
  readonly lastGoodKeyFile: string | undefined
  /** Undefined: the default. */
  readonly joinTimeoutMs: number | undefined
  /** 0: the keepers' default. */
  readonly ttlMs: number
  readonly logger: Logger
  readonly signal: AbortSignal | undefined
  /** Set if the process joins as the instance of the `keeper exec` that runs it. */
  readonly execPid?: number | undefined
}

/** What `keeper exec` tells its program in KEEPER_EXEC_JOIN, as JSON. */
interface ExecVariable {
  readonly pid: number
  readonly options: JoinOptions
}

/** Merges options and environment. Throws E_INVALID_ARGUMENT for a missing or invalid value, and names it. */
export function resolveOptions(given: JoinOptions, env: NodeJS.ProcessEnv): ResolvedOptions {
  checkOptions(given)
  const exec = execOf(given, env)
  const options = { ...exec?.options, ...given }
  checkWait({ signal: options.signal })
  const logger = guarded(options.logger ?? stderrLogger)
  return {
    cluster: segment('cluster', options.cluster ?? env.KEEPER_CLUSTER),
    role: segment('role', options.role ?? env.KEEPER_ROLE),
    instance: instanceOf(options.instance ?? env.KEEPER_INSTANCE),
    labels: mapOf('labels', options, env),
    addresses: mapOf('addresses', options, env),
    profiling: options.profiling ?? env.KEEPER_PROFILING !== 'off',
    stacks: options.stacks ?? isOn(env.KEEPER_STACKS),
    program: options.program,
    version: String(options.version ?? env.KEEPER_VERSION ?? ''),
    endpoints: endpointsOf(options.endpoints ?? env.KEEPER_ENDPOINTS, logger),
    tls: tlsOf(options.tls ?? tlsFrom(env)),
    token: tokenOf(options, env),
    namespace: textOf('namespace', (options.namespace ?? env.KEEPER_NAMESPACE) || ''),
    stateDir: stateDirOf(options.stateDir ?? (env.KEEPER_STATE_DIR || undefined), logger),
    lastGoodKey: lastGoodKey(options.lastGoodKey, env),
    lastGoodKeyFile: fileOf('KEEPER_LAST_GOOD_KEY_FILE', env.KEEPER_LAST_GOOD_KEY_FILE || undefined),
    joinTimeoutMs: joinTimeoutMs(options.joinTimeoutMs ?? env.KEEPER_JOIN_TIMEOUT_MS),
    ttlMs: milliseconds('ttlMs', options.ttlMs ?? env.KEEPER_TTL_MS, 0),
    logger,
    signal: options.signal,
    execPid: exec?.pid,
  }
}

/** The `keeper exec` above this process, unless the process has a name of its own. */
function execOf(given: JoinOptions, env: NodeJS.ProcessEnv): ExecVariable | undefined {
  if (!env.KEEPER_EXEC_JOIN || given.program || (given.role && !(given.instance ?? env.KEEPER_INSTANCE)))
    return undefined
  const exec = JSON.parse(env.KEEPER_EXEC_JOIN) as ExecVariable
  const isSame = (part: 'cluster' | 'role' | 'instance'): boolean =>
    [undefined, '', exec.options[part]].includes(given[part] ?? env[`KEEPER_${part.toUpperCase()}`])
  return isSame('cluster') && isSame('role') && isSame('instance') ? exec : undefined
}

const isOn = (variable = ''): boolean => /^(?:on|true|1)$/i.test(variable)

const tokenOf = ({ token, tokenFile }: JoinOptions, env: NodeJS.ProcessEnv): TokenSource =>
  token === undefined && tokenFile === undefined
    ? { token: env.KEEPER_TOKEN || undefined, tokenFile: env.KEEPER_TOKEN_FILE || undefined }
    : { token, tokenFile }

/** Returns the labels or addresses. The option replaces the environment variable; under an agent they are merged. */
function mapOf(option: 'labels' | 'addresses', options: JoinOptions, env: NodeJS.ProcessEnv): Record<string, string> {
  const variable = `KEEPER_${option.toUpperCase()}`
  // An agent sets KEEPER_PROCESS for the programs that it starts.
  const inherited = options[option] && !env.KEEPER_PROCESS ? {} : pairs(variable, env[variable])
  return { ...inherited, ...texts(option, options[option] || {}) }
}

function tlsFrom(env: NodeJS.ProcessEnv): TlsFiles | undefined {
  const { KEEPER_CACERT: ca, KEEPER_CERT: cert, KEEPER_KEY: key, KEEPER_TLS_SERVER_NAME: serverName } = env
  const tls = { ...(ca && { ca }), ...(cert && { cert }), ...(key && { key }), ...(serverName && { serverName }) }
  return Object.keys(tls).length > 0 || env.KEEPER_TLS === 'on' ? tls : undefined
}

function tlsOf(given: TlsFiles | undefined): TlsFiles | undefined {
  if (!given) return undefined
  const tls: { -readonly [Name in keyof TlsFiles]: string } = {}
  for (const name of ['ca', 'cert', 'key'] as const) {
    const file = given[name]
    if (file !== undefined) tls[name] = fileOf(`tls: ${name}`, pathOf(file))
  }
  const serverName = textOf('tls: serverName', given.serverName)
  if (serverName) tls.serverName = serverName
  if ((tls.cert === undefined) !== (tls.key === undefined))
    throw invalidArgument('tls: cert and key go together (KEEPER_CERT, KEEPER_KEY)')
  return tls
}

/** Converts a file URL or a Buffer to a path, because node:fs also takes those. Other values pass unchanged. */
function pathOf<Value>(value: Value): Value | string {
  if (value instanceof URL && value.protocol === 'file:') return fileURLToPath(value)
  return Buffer.isBuffer(value) ? value.toString() : value
}

/** Resolves `stateDir`. A value that is not a path gives false and a warning, because the folder is optional. */
function stateDirOf(given: string | false | undefined, logger: Logger): string | false | undefined {
  const dir = pathOf(given)
  if (dir === undefined || typeof dir === 'string') return fileOf('stateDir', dir)
  if (dir) logger.warn({}, `keeper: last good values are not kept: stateDir is ${shown(dir)}, not a path`)
  return false
}

function textOf<Value extends string | undefined>(option: string, value: Value): Value {
  if (value !== undefined && typeof value !== 'string') throw invalidArgument(`${option} is ${shown(value)}, not text`)
  return value
}

/** Checks a file name. Throws if the value is the file's content, and does not print it. */
function fileOf<Value extends string | undefined>(option: string, value: Value): Value {
  const fault = fileNameTrouble(option, textOf(option, value) ?? '')
  if (fault) throw invalidArgument(fault)
  return value
}

/** Checks that all values are strings, because plain JavaScript may pass numbers or unset variables. */
function texts(option: string, map: object): Readonly<Record<string, string>> {
  checkObject(option, map)
  for (const [name, value] of Object.entries(map))
    if (typeof value !== 'string') throw invalidArgument(`${option}: ${name} is ${shown(value)}, not text`)
  return { ...map }
}

function segment(option: string, value: string | undefined): string {
  textOf(option, value)
  if (!value)
    throw invalidArgument(`${option} is missing: give it to Keeper.join or set KEEPER_${option.toUpperCase()}`)
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is refused
  if (/[/\u0000-\u001f\u007f]/.test(value))
    throw invalidArgument(`${option} ${JSON.stringify(value)} has a slash or control character`)
  return value
}

const instanceOf = (value: string | undefined): string =>
  value === undefined || value === '' ? '' : segment('instance', value)

function lastGoodKey(given: string | undefined, env: NodeJS.ProcessEnv): Uint8Array | undefined {
  if (given !== undefined) return parseLastGoodKey(given, 'lastGoodKey')
  const { KEEPER_LAST_GOOD_KEY: text } = env
  return text ? parseLastGoodKey(text, 'KEEPER_LAST_GOOD_KEY') : undefined
}

const list = (text: string | undefined): string[] =>
  (text ?? '').split(',').flatMap((part) => (part.trim() === '' ? [] : [part.trim()]))

/** Returns the usable endpoints from a list or a comma-separated string. Warns of invalid ones, or throws. */
function endpointsOf(given: readonly string[] | string | undefined, logger: Logger): readonly string[] {
  if (given !== undefined && typeof given !== 'string' && !Array.isArray(given))
    throw invalidArgument(`endpoints is ${shown(given)}, not a list of host:port`)
  const endpoints = typeof given === 'object' ? given.map((one) => String(one).trim()) : list(given)
  if (endpoints.length === 0) return ['127.0.0.1:7400']
  if (endpoints.length > limits.endpointsMax)
    throw invalidArgument(`${endpoints.length} endpoints: at most ${limits.endpointsMax}`)
  const usable = endpoints.filter(isEndpoint)
  for (const endpoint of endpoints.filter((one) => !isEndpoint(one))) {
    const text = `endpoint ${shown(endpoint)} is not host:port (KEEPER_ENDPOINTS: several are separated by commas)`
    // A malformed endpoint is an error. One with only a bad host or port is skipped, unless no usable one is left.
    if (usable.length === 0 || !/^[^\s/,]+:\d{1,5}$/.test(endpoint)) throw invalidArgument(text)
    logger.warn({ endpoint }, `keeper: ${text}`)
  }
  return usable
}

function isEndpoint(endpoint: string): boolean {
  const [, host, port] = /^(\[[^\]\s]+\]|[^\s/,;:@?#[\]]+):(\d{1,5})$/.exec(endpoint) ?? []
  const isHost = host?.startsWith('[') ? isIPv6(host.slice(1, -1)) : host !== undefined
  return isHost && Number(port) >= 1 && Number(port) <= 65_535
}

function pairs(variable: string, text: string | undefined): Record<string, string> {
  const entries = list(text).map((pair): [string, string] => {
    const at = pair.indexOf('=')
    if (at <= 0) throw invalidArgument(`${variable}: ${JSON.stringify(pair)} is not name=value`)
    return [pair.slice(0, at).trim(), pair.slice(at + 1).trim()]
  })
  return Object.fromEntries(entries)
}

/** Parses the join timeout. A value too large for a timer means no limit. */
function joinTimeoutMs(value: number | string | undefined): number | undefined {
  if (value === undefined || value === '') return undefined
  const isLong = Number(value) > limits.timerMsMax
  return isLong ? Number.POSITIVE_INFINITY : milliseconds('joinTimeoutMs', value, limits.joinTimeoutMs)
}

function milliseconds(option: string, value: number | string | undefined, fallback: number): number {
  const number = value === undefined || value === '' ? fallback : Number(value)
  if (!(number >= 0 && number <= limits.timerMsMax))
    throw invalidArgument(`${option}: ${value} is not a number of milliseconds`)
  return Math.floor(number)
}
