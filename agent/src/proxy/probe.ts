/** Health probes over TCP or HTTP. Agents and `keeper exec` share them. */

import { lookup } from 'node:dns'
import { get } from 'node:http'
import { connect, type NetConnectOpts, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { reasonOf } from '../errors.js'
import { Recoverable } from '../files/file-rules.js'
import { limits } from '../limits.js'
import { reachOf } from '../system/reach.js'
import { tcpListeners } from '../system/sockets.js'

export interface Listener {
  readonly host: string
  /** Where else it may listen, if `host` takes no connection. Only the addresses of this machine among them count. */
  readonly otherHosts?: readonly string[]
  readonly port: number
}

export interface ProbeTarget extends Listener {
  /** The target as the user wrote it, for messages. */
  readonly name: string
  /** The path for an HTTP GET. Without it the probe only opens a TCP connection. */
  readonly path?: string | undefined
  /** A host at which discovery lists the port. The program must listen there too. */
  readonly listedAt?: string | undefined
}

/** As `AbortSignal.timeout`, but disposable. `AbortSignal.timeout` would wake the agent later, and build an unused error. */
export function deadlineIn(ms: number): Disposable & { readonly signal: AbortSignal } {
  const controller = new AbortController()
  const timer = setTimeout(() => controller.abort(), ms).unref()
  return { signal: controller.signal, [Symbol.dispose]: () => clearTimeout(timer) }
}

/** Resolves within `limits.probeMs` with the reason why the program is not up, or undefined. It reads no body. */
export async function probe({ name, path, listedAt, ...listener }: ProbeTarget): Promise<string | undefined> {
  using deadline = deadlineIn(limits.probeMs)
  const { signal } = deadline
  let socket: Socket | undefined
  try {
    socket = await connectTo(listener, signal)
    const reach = listedAt === undefined ? undefined : reachOf(await tcpListeners(), listedAt, listener.port)
    if (reach?.is === 'unreachable') return reach.reason
    if (!path) return undefined
    const status = await statusOf(socket, listener, path, signal)
    return status >= 200 && status < 300 ? undefined : `${name} answers ${status}`
  } catch (error) {
    return `${name} does not answer${signal.aborted ? ` within ${limits.probeMs / 1_000} s` : `: ${reasonOf(error)}`}`
  } finally {
    socket?.destroy()
  }
}

/** The address at which the program takes connections; `host` if there is none. */
export async function hostListening(listener: Listener): Promise<string> {
  const socket = await connectTo(listener, AbortSignal.timeout(limits.probeMs)).catch(() => undefined)
  const host = socket?.remoteAddress ?? listener.host
  socket?.destroy()
  return host
}

/** Connects to the first host that takes the connection. Rejects with the error of `host`. */
export async function connectTo({ host, otherHosts = [], port }: Listener, signal: AbortSignal): Promise<Socket> {
  try {
    return await open({ host, port, signal })
  } catch (error) {
    for (const other of otherHosts)
      for (const address of await resolved(other, signal)) {
        // Binding fails for an address of another machine, where another process could answer for a dead one.
        const socket = await open({ host: address, localAddress: address, port, signal }).catch(() => undefined)
        if (socket) return socket
      }
    throw error
  }
}

function open(options: NetConnectOpts): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket: Socket = connect(options, () => resolve(socket)).on('error', reject)
  })
}

/** The IP addresses of a host; none if the lookup fails, or `signal` aborts first. */
function resolved(host: string, signal: AbortSignal): Promise<string[]> {
  if (signal.aborted) return Promise.resolve([])
  return new Promise((resolve) => {
    signal.addEventListener('abort', () => resolve([]))
    lookup(host, { all: true }, (error, found) => resolve(error ? [] : found.map(({ address }) => address)))
  })
}

function statusOf(socket: Socket, { host, port }: Listener, path: string, signal: AbortSignal): Promise<number> {
  return new Promise((resolve, reject) => {
    get({ host, port, path, signal, createConnection: () => socket }, ({ statusCode = 0 }) => resolve(statusCode))
      .on('error', reject)
      .on('close', () => reject(new Error('it closed the connection')))
  })
}

/** As `probe`, but it retries, and fails only after `limits.probeFailures` attempts. */
export async function confirmUp(target: ProbeTarget, signal: AbortSignal): Promise<string | undefined> {
  for (let tries = 1; ; tries++) {
    const reason = await probe(target)
    if (reason === undefined || tries === limits.probeFailures) return reason
    await sleep(limits.probeMs, undefined, { signal })
  }
}

/** The program fails its probe after a reload. The cause may be a stall or an outage, which can end by itself. */
export class NotUp extends Recoverable {
  constructor(message: string, target: ProbeTarget) {
    super(message, async (signal) => {
      do await sleep(limits.retryMs, undefined, { signal })
      while (await probe(target))
      signal.throwIfAborted()
    })
  }
}

export const endsProgram = (signal: string): boolean => ['SIGTERM', 'SIGINT', 'SIGQUIT'].includes(signal)

/** Probes a program at a fixed interval. It reports each success, and the failure that makes the program unhealthy. */
export class Prober {
  /** Why the last probes failed; empty while the program is healthy. */
  fault = ''
  readonly #target: ProbeTarget
  readonly #report: (fault: string) => void
  readonly #timer: NodeJS.Timeout
  #failures = 0
  #isStopped = false

  constructor(target: ProbeTarget, report: (fault: string) => void) {
    this.#target = target
    this.#report = report
    this.#timer = setInterval(() => void this.ask(), limits.probeEveryMs).unref()
  }

  async ask(): Promise<void> {
    const reason = await probe(this.#target)
    if (this.#isStopped) return
    this.#failures = reason === undefined ? 0 : this.#failures + 1
    // A failure is reported only once, when the count reaches the limit.
    if (reason !== undefined && this.#failures !== limits.probeFailures) return
    this.fault = reason ?? ''
    this.#report(this.fault)
  }

  stop(): void {
    this.#isStopped = true
    clearInterval(this.#timer)
  }
}
