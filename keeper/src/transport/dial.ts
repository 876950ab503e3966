import { isIP, type Socket } from 'node:net'
import { openSocket, tlsTrouble } from '@keeper/proto'
import { parseHostPort } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import { encodeText } from '../base/codec.js'
import { asKeeperError, KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import type { Certificates } from '../base/tls.js'
import { PeerConnection } from './connection.js'
import { frame, type PeerFrame } from './frames.js'
import {
  type Challenge,
  fields,
  type Hello,
  helloFrame,
  peerProtocol,
  readChallenge,
  readWelcome,
  type Welcome,
} from './handshake.js'

export interface DialOptions {
  readonly address: string
  readonly clock: Clock
  /** Timeout for the TCP connection alone. If absent, only `timeoutMs` applies. */
  readonly connectTimeoutMs?: number | undefined
  /** Timeout until the welcome or reply arrives. Default: `limits.peerDialTimeoutMs`. */
  readonly timeoutMs?: number | undefined
  /** Between keepers both sides show a certificate that `ca` signed. */
  readonly tls?: Certificates | undefined
  readonly signal?: AbortSignal | undefined
}

/** The TCP connect timeout. It grows with the election timeout, which is longer for distant members. */
export const connectTimeoutMs = (electionTimeoutMs = 0): number =>
  Math.max(limits.peerConnectTimeoutMs, electionTimeoutMs / 2)

/** The handshake timeout. With TLS a handshake takes four round trips, each up to half an election timeout. */
export const dialTimeoutMs = (electionTimeoutMs = 0): number =>
  Math.min(limits.peerDialTimeoutMaxMs, Math.max(limits.peerDialTimeoutMs, 2 * electionTimeoutMs))

/**
 * Calls `onTimeout` if the TCP connection is not established within `connectTimeoutMs`, if that is set. TCP's own
 * retries (1 s, 2 s, 4 s, …) would find a healed network late. The timeout starts after the DNS lookup. A stall of
 * this process does not cause a timeout.
 */
export function armConnectTimeout(
  socket: Pick<Socket, 'connecting' | 'once'>,
  { address, clock, connectTimeoutMs }: Pick<DialOptions, 'address' | 'clock' | 'connectTimeoutMs'>,
  onTimeout: () => void,
): void {
  if (connectTimeoutMs === undefined) return
  const check = () => {
    if (socket.connecting) onTimeout()
  }
  // The extra zero timer lets a pending `connect` event run first.
  const wait = () => void clock.setTimer(connectTimeoutMs, () => clock.setTimer(0, check))
  if (isIP(parseHostPort(address).host)) wait()
  else socket.once('lookup', wait)
}

/**
 * Returns E_TLS in place of `error` if the peer expects TLS. It probes the port, because a TLS port closes a plaintext
 * connection without a message.
 */
async function diagnoseTls({ address, tls }: DialOptions, error: KeeperError): Promise<KeeperError> {
  // Probe only if this side used no TLS, and the peer closed the connection without a socket error.
  if (tls || error.code !== 'E_CONNECTION' || error.cause !== undefined) return error
  const tlsFault = await tlsTrouble(address, undefined, limits.peerDialTimeoutMs)
  return tlsFault === undefined ? error : new KeeperError('E_TLS', tlsFault)
}

/** Connects, answers the challenge with `first(challenge)`, and resolves with the next frame. */
function open(options: DialOptions, first: (challenge: Challenge) => Buffer): Promise<[PeerConnection, PeerFrame]> {
  const { address, clock, signal, tls, timeoutMs = limits.peerDialTimeoutMs } = options
  return new Promise((resolve, reject) => {
    let challenged = false
    const cleanUp = () => {
      cancel()
      signal?.removeEventListener('abort', onAbort)
    }
    const socket = openSocket(parseHostPort(address), tls && { cert: tls.cert, key: tls.key, ca: tls.trust ?? tls.ca })
    const connection = new PeerConnection(socket, clock, {
      onFrame: (found) => {
        if (challenged) {
          cleanUp()
          // The same chunk may contain more frames, which must wait for the caller's handler.
          connection.pause()
          return resolve([connection, found])
        }
        challenged = true
        if (found.kind !== 'challenge') throw new KeeperError('E_FRAME_ORDER', `${found.kind} before a challenge`)
        connection.send(first(readChallenge(found.body)))
      },
      onClosed: (error) => {
        cleanUp()
        // A close before the challenge may mean that the peer expects TLS.
        if (challenged) reject(error)
        else void diagnoseTls(options, error).then(reject)
      },
    })
    const onAbort = () => connection.close(new KeeperError('E_STOPPED', 'no longer wanted'))
    const onTimeout = (why: string) => connection.close(new KeeperError('E_TIMEOUT', `${address} ${why}`))
    const cancel = clock.setTimer(timeoutMs, () => onTimeout('does not answer as a keeper does'))
    armConnectTimeout(socket, options, () => onTimeout('does not answer'))
    if (signal?.aborted) onAbort()
    else signal?.addEventListener('abort', onAbort, { once: true })
  })
}

/**
 * Connects and handshakes. Call `handOver` on the result at once. Rejects with E_CONNECTION, E_TIMEOUT or the
 * peer's error, and with the error that `refusalOf` finds in the welcome.
 */
export async function dial(
  options: DialOptions,
  hello: (challenge: Challenge) => Hello,
  refusalOf?: (welcome: Welcome) => KeeperError | undefined,
): Promise<{ connection: PeerConnection; welcome: Welcome }> {
  const [connection, found] = await open(options, (challenge) => helloFrame(hello(challenge)))
  try {
    if (found.kind !== 'welcome') throw new KeeperError('E_FRAME_ORDER', `${found.kind} instead of a welcome`)
    const welcome = readWelcome(found.body)
    const refusal = refusalOf?.(welcome)
    if (refusal) throw refusal
    return { connection, welcome }
  } catch (thrown) {
    connection.close(asKeeperError(thrown))
    throw thrown
  }
}

/** Sends one request to the process at an address, which need not be a member. Rejects like `dial`. */
export async function askAddress(options: DialOptions, topic: string, body: object): Promise<Record<string, unknown>> {
  const question = frame('question', encodeText(JSON.stringify({ protocol: peerProtocol, topic, body })))
  const [connection, found] = await open(options, () => question)
  connection.close(new KeeperError('E_STOPPED', 'answered'))
  if (found.kind !== 'reply') throw new KeeperError('E_FRAME_ORDER', `${found.kind} instead of a reply`)
  return fields(found.body)
}
