import cluster from 'node:cluster'
import { hostname } from 'node:os'
import { Client } from './core/client.js'
import type { Memory } from './core/client-deps.js'
import type { Connection } from './core/connection.js'
import { forLabels, isDeployed, isOfEndpoints } from './core/origin.js'
import { processValues } from './core/process-values.js'
import { Saver } from './core/saver.js'
import { waitWhileResponsive } from './core/timeouts.js'
import { captureProfile } from './edge/capture-profile.js'
import { grpcTransport } from './edge/grpc-transport.js'
import { readLastGoodKey } from './edge/last-good-seal.js'
import { fileStore, type LastGoodStore, noStore } from './edge/last-good-store.js'
import { offerStacks } from './edge/offer-stacks.js'
import { ownName } from './edge/own-name.js'
import { processUsage } from './edge/process-usage.js'
import { defaultStateDir } from './edge/state-dir.js'
import { holdProcess, systemRuntime } from './edge/system-runtime.js'
import { KeeperClientError, messageOf } from './errors.js'
import type { KeeperParts } from './keeper-parts.js'
import { limits } from './limits.js'
import type { Logger } from './logger.js'
import { type JoinOptions, type ResolvedOptions, resolveOptions } from './options.js'
import type { CancelTimer, Runtime } from './runtime.js'
import { MaskingLogger } from './secrets/masking-logger.js'
import { isNamedTwice, shareClient } from './sharing.js'
import type { CaptureProfile } from './telemetry/profiler.js'
import type { Usage } from './telemetry/sampler.js'
import type { Transport } from './transport.js'
import { warnOfUndialable } from './undialable.js'
import { version as sdkVersion } from './version.js'
import { type Place, takePlace } from './workers/place.js'

/** The dependencies of `join`, which tests and the simulator replace. */
export interface JoinParts {
  readonly runtime: Runtime
  readonly transport: Transport
  readonly store: LastGoodStore
  readonly takeUsage?: () => Usage | undefined
  readonly captureProfile?: CaptureProfile
  readonly offersStacks?: boolean
  readonly newClient?: Place['newClient']
}

/** Joins with the machine's clock, files and sockets. */
export async function joinOverGrpc(given: JoinOptions): Promise<KeeperParts> {
  const resolved = resolveOptions(given, process.env)
  resolved.signal?.throwIfAborted()
  const options = resolved.instance === '' ? { ...resolved, instance: await ownName(resolved) } : resolved
  return shareClient(options, () => joinAlone(options))
}

/** Joins with a new client, when no other module of this process has one to share. */
async function joinAlone(options: ResolvedOptions): Promise<KeeperParts> {
  const release = holdProcess()
  const runtime = systemRuntime()
  const { program, profiling } = options
  // With `program`, this process supervises another one. Usage and profiles are then those of that program.
  const usage = program ? { take: () => program.usage(), close() {} } : processUsage()
  const capture = program ? program.profile : captureProfile
  const stacks = options.stacks && profiling && !program ? offerStacks(options) : undefined
  let place: Place | undefined
  const close = async () => {
    await place?.close()
    stacks?.close()
    release()
    usage.close()
    runtime.close()
  }
  try {
    // The program of an agent joins by itself.
    place = program && isDeployed(options.labels) ? undefined : await takePlace(options)
    const store = await openStore(options)
    const parts = await join(options, {
      ...(place && { newClient: place.newClient }),
      runtime,
      transport: grpcTransport(options.tls, options.token, options.endpoints),
      store,
      takeUsage: usage.take,
      offersStacks: stacks !== undefined,
      ...(profiling && capture && { captureProfile: capture }),
    })
    if (stacks) {
      stacks.prefer(parts.client.connection.endpoint)
      parts.client.watch(({ state, endpoint }) => stacks.prefer(state === 'live' ? endpoint : undefined))
    }
    return { ...parts, end: () => parts.end().finally(close) }
  } catch (error) {
    await close()
    throw error
  }
}

/** Joins with the given dependencies. Rejects as `Keeper.join` does, after it has closed the client. */
export async function join(options: ResolvedOptions, parts: JoinParts): Promise<KeeperParts> {
  const { runtime, transport, store, takeUsage, captureProfile } = parts
  const log = new MaskingLogger(options.logger)
  warnOfUndialable(options.addresses, log)
  const memory = forLabels((await store.load()) ?? emptyMemory, options.labels, log)
  const hasJoined = isOfEndpoints(memory, options.endpoints)
  if (memory.origin && !hasJoined) {
    const { endpoints } = memory.origin
    log.warn(
      { endpoints },
      `keeper: the last good values are from the keepers at ${endpoints}: this start needs a keeper`,
    )
  }
  const saver: Saver = new Saver({
    runtime,
    log,
    loaded: memory,
    memory: () => client.memory,
    write: async (next) => (client.fencedOut ? undefined : store.save(next)),
  })
  const goodChanged = store === noStore ? () => {} : () => saver.changed()
  // A supervisor fills in the values of its program itself, when it renders the files.
  const fill = options.program ? undefined : processValues(options.instance, process.env)
  const { newClient = (deps) => new Client(deps) } = parts
  const client: Client = newClient({
    takeUsage,
    captureProfile,
    runtime,
    transport,
    log,
    memory,
    fill: (version) => log.learn(fill?.(version) ?? version),
    shown: (error) => log.shown(error),
    goodChanged,
    catchUp: (names, then) => saver.catchUp(names, then),
    // The `+` suffixes announce capabilities. The keepers store this text, so they know them after the session ends.
    sdk: `${sdk}${options.program ? ' +program' : ''}${parts.offersStacks ? ' +stacks' : ''}`,
    ...identityDeps(options, runtime),
  })
  const stopLogging = client.watch(connectionLogger(log))
  const end = async () => {
    stopLogging()
    await saver.flush()
  }
  try {
    const { signal, joinTimeoutMs: timeoutMs } = options
    const isAgents = options.program !== undefined && isDeployed(options.labels)
    const waiting = joined(client, { timeoutMs, signal, hasJoined, isAgents, runtime, log })
    client.start()
    await waiting
    return { client, runtime, end, programMemory: store.program }
  } catch (error) {
    stopLogging()
    await client.leave('could not join')
    throw error
  }
}

const emptyMemory: Memory = { clusterId: '', endpoint: undefined, good: new Map() }

const sdk = `@keeper/sdk ${sdkVersion} node ${process.versions.node}`

function identityDeps(options: ResolvedOptions, runtime: Runtime) {
  const { cluster, role, instance, labels, addresses, version, namespace, endpoints, ttlMs } = options
  const resumed = options.program?.resume?.()
  const incarnation = resumed?.incarnation ?? Buffer.from(runtime.randomBytes(16)).toString('hex')
  const machine = { host: hostname(), pid: process.pid }
  return {
    namespace,
    endpoints,
    ttlMs,
    identity: { cluster, role, instance, incarnation, labels, addresses, version, ...machine },
    isNamedTwice: () => isNamedTwice(options),
    resumed,
    yields: () => options.program?.yields?.() === true,
    isCompanion: options.program?.isCompanion === true,
    isSupervisor: options.program !== undefined,
    confirmed: () => options.program?.confirmed?.(),
  }
}

async function openStore({ stateDir, logger, ...identity }: ResolvedOptions): Promise<LastGoodStore> {
  if (stateDir === false) return noStore
  const { lastGoodKey, lastGoodKeyFile } = identity
  const key = lastGoodKey ?? (lastGoodKeyFile === undefined ? undefined : await readLastGoodKey(lastGoodKeyFile))
  try {
    const folder = stateDir ?? (await defaultStateDir(process.env))
    const store = fileStore(folder, identity, logger, key)
    if (!cluster.isWorker && identity.execPid === undefined) return store
    // A primary and `keeper exec` follow other configs, so they would overwrite those of their workers.
    const instance = `${identity.instance}/${cluster.isWorker ? 'workers' : 'program'}`
    const own = fileStore(folder, { ...identity, instance }, logger, key)
    return { ...own, load: async () => (await own.load()) ?? (await store.load()) }
  } catch (error) {
    logger.warn({ error }, `keeper: last good values are not kept: ${messageOf(error)}`)
    return noStore
  }
}

/** Returns a listener that logs one line when the connection is lost, restored or fenced. */
function connectionLogger(log: Logger): (connection: Connection) => void {
  let before = 'joining'
  return ({ state, revision, endpoint, error }) => {
    const running = revision === undefined ? '' : `, running on r${revision}`
    const fields = { state, endpoint, revision, reason: error?.message }
    if (state === 'away') log.warn(fields, `keeper away${running}`)
    if (state === 'live' && before === 'away') log.info(fields, `keeper back${running}`)
    if (state === 'fenced') log.warn(fields, `keeper: ${error?.message}${running}`)
    before = state
  }
}

/** Errors that a retry cannot fix, because the process's own identity or credentials are the cause. */
const fatalCodes: ReadonlySet<string> = new Set([
  'E_BAD_NAME',
  'E_INVALID_ARGUMENT',
  'E_PERMISSION',
  'E_UNAUTHENTICATED',
  'E_FENCED',
])

interface JoinedOptions {
  /** Infinity: no limit. Undefined: the default, which does not count time in a keeper's queue. */
  readonly timeoutMs: number | undefined
  readonly signal: AbortSignal | undefined
  /** An earlier run has joined these keepers, so there are last good values to start from. */
  readonly hasJoined: boolean
  /** True if an agent joins for its program. Keepers that are too old then count as absent, so that the program keeps running. */
  readonly isAgents: boolean
  readonly log: Logger
  readonly runtime: Runtime
}

/**
 * Resolves when `client` may run: it is welcomed, or it starts from last good values. Rejects with a KeeperClientError
 * if neither happens in time, or with the signal's reason. It leaves no timer or listener behind.
 */
function joined(client: Client, options: JoinedOptions): Promise<void> {
  const { timeoutMs = limits.joinTimeoutMs, signal, hasJoined, isAgents, runtime } = options
  return new Promise<void>((resolve, reject) => {
    let cancel = () => {}
    let tooOld: KeeperClientError | undefined
    const finish = (then: () => void) => {
      stop()
      cancel()
      signal?.removeEventListener('abort', onAbort)
      then()
    }
    const startOffline = () =>
      finish(() => {
        client.startDisconnected()
        resolve()
      })
    const giveUp = (error: unknown) => finish(() => reject(error))
    const check = ({ state, error }: Connection) => {
      if (error?.code === 'E_UNSUPPORTED') tooOld = error
      if (state === 'live') finish(resolve)
      else if (error && (fatalCodes.has(error.code) || (client.everyEndpointIsTooOld && !isAgents))) giveUp(error)
      else if (hasJoined && client.everyEndpointFailed) startOffline()
    }
    const onAbort = () => giveUp(signal?.reason)
    const stop = client.watch(check)
    signal?.addEventListener('abort', onAbort, { once: true })
    if (signal?.aborted) return onAbort()
    // A timeout too long for a timer means no limit.
    if (timeoutMs > limits.timerMsMax) return
    const fail = (waitedMs: number) => giveUp(tooOld ?? noKeeper(client.connection.error, waitedMs))
    if (hasJoined) cancel = runtime.setTimer(timeoutMs, startOffline)
    else if (options.timeoutMs === undefined) cancel = expireOutsideQueue(client, options, fail)
    else cancel = runtime.setTimer(timeoutMs, () => fail(timeoutMs))
  })
}

/** Calls `expire` when the process has not been in a keeper's queue for `joinTimeoutMs`. */
function expireOutsideQueue(
  { session }: Client,
  { runtime, log }: JoinedOptions,
  expire: (waitedMs: number) => void,
): CancelTimer {
  const beganAtMs = runtime.monotonicMs()
  const check = (): void => {
    const { endpoint, inQueueAtMs } = session
    const leftMs = inQueueAtMs + limits.joinTimeoutMs - runtime.monotonicMs()
    const seconds = Math.round((runtime.monotonicMs() - beganAtMs) / 1000)
    if (leftMs > 0) {
      log.warn({ endpoint }, `keeper: still joining after ${seconds} s, waiting for ${endpoint}`)
      cancel = waitWhileResponsive(runtime, Math.max(leftMs, 1_000), check)
    } else expire(seconds * 1000)
  }
  let cancel = waitWhileResponsive(runtime, limits.joinTimeoutMs, check)
  return () => cancel()
}

function noKeeper(cause: KeeperClientError | undefined, timeoutMs: number): KeeperClientError {
  const why = cause ? `: ${cause.message}` : ''
  const text = `no keeper answered within ${timeoutMs} ms, and there are no last good values to start from${why}`
  return new KeeperClientError(cause?.code === 'E_TLS' ? 'E_TLS' : 'E_CONNECTION', text, {}, { cause })
}
