/** The only decoder of role files. It fills in the defaults. */

import type { Program } from '@keeper/agent'
import { SECRETS_MARK } from '@keeper/agent/mask'
import { decodeText } from '../base/codec.js'
import { limits } from '../base/limits.js'
import type { StoreReader } from '../store/types.js'
import { readPaths, readRecord } from './read.js'
import type { ConfigRecord } from './records/config.js'
import { secretPlaceholder } from './records/secret.js'
import { DEFAULT_NAMESPACE } from './records.js'

const ROLE_FILES = '_keeper/roles/'

export const roleFileName = (role: string): string => `${ROLE_FILES}${role}`

/** The role whose file a config is; undefined for any other config. */
export const roleOfFile = (config: string): string | undefined =>
  config.startsWith(ROLE_FILES) ? config.slice(ROLE_FILES.length) : undefined

/** `3`, `10%` or `zone=bj,rack=7`. */
export type RolloutStep = number | string

/** When a job runs, and the bounds of a run. */
export interface Schedule {
  readonly cron: string
  readonly timeZone: string
  /** The timeout of each attempt. */
  readonly timeoutMs?: number | undefined
  readonly retries: number
}

export interface DeploySpec {
  readonly program: Program
  readonly count: number
  /** Labels that a host must have. */
  readonly hosts: Readonly<Record<string, string | number | boolean>>
  /** The host labels, such as `zone`, across whose values the instances are spread. */
  readonly apart: readonly string[]
  readonly hostLostMs: number
  /** An agent restarts a process that has been unhealthy for this long; undefined means never. */
  readonly restartAfterMs: number | undefined
  /** Set for a job. */
  readonly schedule: Schedule | undefined
}

/** The bounds for one of the program's own metrics. */
export interface Expectation {
  readonly metric: string
  readonly below?: number
  readonly above?: number
}

/** The selectors of the counters by which a role's error rate is known. */
export interface ErrorSelectors {
  readonly failed: string
  readonly all: string
}

export const keyOfSelectors = ({ failed, all }: ErrorSelectors): string => `${failed} ${all}`

export interface RoleSpec {
  /** Undefined: every instance is active. */
  readonly slots: number | undefined
  readonly whenCutOff: 'stop' | 'keep'
  readonly startMs: number
  readonly drainMs: number
  readonly stopMs: number
  /** The restart budget: how many processes may be missing; at least 1. */
  readonly away: number
  readonly isAwayStated: boolean
  /** Share of the processes that are profiled at a time. Undefined means one process, and 0 means `profile: off`. */
  readonly profileShare: number | undefined
  /** True if the file has `rollout`. Without it, only a new program is rolled out in steps. */
  readonly hasRollout: boolean
  /** False if a change that reaches the role never goes back by itself. */
  readonly takesBack: boolean
  readonly steps: readonly RolloutStep[]
  readonly watchMs: number
  readonly expect: readonly Expectation[]
  readonly errors: ErrorSelectors | undefined
  /** True if the program reads all keys of its configs only at its start. */
  readonly isStartOnly: boolean
  readonly deploy: DeploySpec | undefined
}

export const roleDefaults = {
  startMs: 60_000,
  drainMs: 30_000,
  stopMs: 15_000,
  hostLostMs: 600_000,
  watchMs: 600_000,
} as const

/** The longest time that the restart of one process may take. */
export const restartMsOf = ({ drainMs, stopMs, startMs }: RoleSpec): number => drainMs + stopMs + startMs

/** True if agents should run this instance of the role. Those are named `ROLE-0` to `ROLE-(count - 1)`. */
export function isDeployed(path: string, { deploy }: Pick<RoleSpec, 'deploy'>): boolean {
  if (!deploy) return false
  const [, role, instance = ''] = path.split('/')
  const [, prefix, number] = /^(.*)-(0|[1-9]\d*)$/s.exec(instance) ?? []
  return prefix === role && Number(number) < deploy.count
}

/** The JSON of a role file. A file from before role files had a schema may hold anything. */
interface RoleFile {
  readonly slots?: unknown
  readonly whenCutOff?: unknown
  readonly onChange?: unknown
  readonly takeBack?: unknown
  readonly start?: unknown
  readonly drain?: unknown
  readonly stop?: unknown
  readonly away?: number | string
  readonly profile?: string
  readonly rollout?: { readonly steps?: readonly RolloutStep[]; readonly watch?: number }
  readonly expect?: Readonly<Record<string, Omit<Expectation, 'metric'>>>
  readonly errors?: Partial<ErrorSelectors>
  readonly deploy?: Program & {
    readonly count?: number
    readonly place?: Partial<Pick<DeploySpec, 'hosts' | 'apart'>> & { readonly hostLost?: number }
    readonly restartAfter?: number
    readonly stacks?: boolean
    readonly at?: string
    readonly timeZone?: string
    readonly timeout?: number
    readonly retries?: number
  }
}

/** Resolves an amount. A number is returned as it is. A share such as `10%` is applied to `total`, not rounded. */
export const amountOf = (amount: number | string, total: number): number =>
  String(amount).endsWith('%') ? (Number.parseFloat(String(amount)) * total) / 100 : Number(amount)

function specOf(file: RoleFile): RoleSpec {
  const ms = (value: unknown): number => (typeof value === 'number' && value > 0 ? value : 0)
  const deploy = deployOf(file)
  const { away = '10%', profile, rollout } = file
  const { failed, all } = file.errors ?? {}
  return {
    slots: typeof file.slots === 'number' ? file.slots : undefined,
    whenCutOff: file.whenCutOff === 'keep' ? 'keep' : 'stop',
    startMs: ms(file.start) || roleDefaults.startMs,
    drainMs: ms(file.drain) || roleDefaults.drainMs,
    stopMs: ms(file.stop) || roleDefaults.stopMs,
    isAwayStated: file.away !== undefined,
    away: Math.max(1, Math.floor(amountOf(away, deploy?.count ?? 0))),
    profileShare: profile === undefined ? undefined : profile === 'off' ? 0 : amountOf(profile, 1),
    hasRollout: rollout !== undefined,
    takesBack: file.takeBack !== false,
    steps: rollout?.steps ?? [1],
    watchMs: rollout?.watch ?? roleDefaults.watchMs,
    expect: expectationsOf(file),
    errors: typeof failed === 'string' && typeof all === 'string' ? { failed, all } : undefined,
    isStartOnly: file.onChange === 'restart' || deploy?.program.onChange === 'restart',
    deploy,
  }
}

const expectationsOf = ({ expect }: RoleFile): Expectation[] =>
  Object.entries(expect ?? {})
    .filter(([, bounds]) => typeof bounds?.below === 'number' || typeof bounds?.above === 'number')
    .map(([metric, bounds]) => ({ ...bounds, metric }))

function deployOf({ deploy }: RoleFile): DeploySpec | undefined {
  if (!deploy || !Array.isArray(deploy.command)) return undefined
  const {
    count = 1,
    place,
    restartAfter,
    at,
    timeZone = 'UTC',
    timeout,
    retries = 0,
    data,
    stacks,
    ...program
  } = deploy
  // The SDK reads `stacks` from its environment.
  const added = {
    ...(stacks === true && { KEEPER_STACKS: 'on' }),
    ...(envPlaceholdersOf(program).length > 0 && { [SECRETS_MARK]: true }),
  }
  const env = Object.keys(added).length > 0 && { env: { ...program.env, ...added } }
  const version = program.version !== undefined && { version: String(program.version) }
  return {
    program: { ...program, ...(data === true && { data }), command: program.command.map(String), ...version, ...env },
    count: Math.min(count, limits.deployCountMax),
    hosts: place?.hosts ?? {},
    apart: place?.apart ?? ['zone', 'host'],
    hostLostMs: place?.hostLost ?? roleDefaults.hostLostMs,
    restartAfterMs: restartAfter,
    schedule: at === undefined ? undefined : { cron: at, timeZone, timeoutMs: timeout, retries },
  }
}

export const envPlaceholdersOf = ({ env }: Program): { readonly text: string; readonly name: string }[] =>
  Object.values(env ?? {}).flatMap((value) =>
    Array.from(String(value).matchAll(secretPlaceholder), ([text, name = '']) => ({ text, name })),
  )

/** The pointers at which `deploy.env` of a role file names a secret. Empty for any other config. */
export const envPointersOf = ({ name, secrets = [] }: ConfigRecord, secret?: string): string[] =>
  secrets
    .filter((use) => roleOfFile(name) !== undefined && use.name === (secret ?? use.name))
    .flatMap(({ pointers }) => pointers.filter((pointer) => pointer.startsWith('/deploy/env/')))

const withoutFile = specOf({})

/** Cache by the hash of the file's value, because every report of a process reads its role. */
const decoded = new Map<string, RoleSpec>()

/** What one revision of a role file says; the defaults for a file that is absent or removed, except for its slots. */
export function decodeRole(config: ConfigRecord | undefined, blob: (hash: string) => Uint8Array | undefined): RoleSpec {
  const hash = config?.variants[0]?.hash
  if (hash === undefined) return config?.slots ? { ...withoutFile, slots: config.slots } : withoutFile
  const known = decoded.get(hash)
  const bytes = known ? undefined : blob(hash)
  if (!bytes) return known ?? withoutFile
  const spec = specOf(JSON.parse(decodeText(bytes)) ?? {})
  if (decoded.size >= limits.rolesDecodedMax) decoded.clear()
  decoded.set(hash, spec)
  return spec
}

export const readRole = (store: StoreReader, role: string): RoleSpec =>
  decodeRole(readRecord(store, DEFAULT_NAMESPACE, 'config', roleFileName(role))?.record, (hash) => store.blob(hash))

/** `push/room/room-0` and so on. */
export const deployedPaths = (role: string, count: number): string[] =>
  Array.from({ length: count }, (_, number) => `${role}/${role.split('/')[1]}-${number}`)

export const readRoleNames = (store: StoreReader): string[] =>
  readPaths(store, DEFAULT_NAMESPACE, 'config', '_keeper', 'roles').flatMap((config) => roleOfFile(config) ?? [])

/** True if the agent opens the session for the program. The keys `up`, `render` and `pprof` mean that it has no SDK. */
export const isProxied = (program: Partial<Program> | undefined): boolean =>
  (program?.up ?? program?.render ?? program?.pprof) !== undefined

/**
 * True if every change of a config is start-only for a session of the role. An agent's session is left out if the
 * agent asks for the restarts itself, when a rendered file changes.
 */
export const isAllStartOnly = ({ isStartOnly, deploy }: RoleSpec, isAgentsSession: boolean): boolean =>
  isStartOnly && !(isAgentsSession && deploy?.program.onChange === 'restart')

const restartingKeys: ReadonlySet<string> = new Set(['command', 'artefact', 'env', 'ports', 'user', 'limits', 'data'])

/** The part of a program whose change restarts processes, as text. */
export const programOf = (program: Program | undefined): string =>
  JSON.stringify(Object.entries(program ?? {}).filter(([key]) => restartingKeys.has(key)))
