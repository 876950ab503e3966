/** The first request of a connection: it opens a session, or resumes one. */

import { createHash, timingSafeEqual } from 'node:crypto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { AdmissionQueue } from '../../session/hub/admission-queue.js'
import type { Attached } from '../../store/tree/types.js'
import type { Platform } from '../feature.js'
import { leaseSecondsOf } from './liveness.js'
import { beginTree, proposeTree } from './propose.js'
import type { JuteReader, JuteWriter } from './wire.js'

const PASSWORD_BYTES = 16

export interface ConnectRequest {
  readonly lastZxid: number
  readonly timeoutMs: number
  /** The session to resume; 0n requests a new one. */
  readonly session: bigint
  readonly password: Uint8Array
  /** True if the request has the read-only flag. Clients that omit it refuse an answer that has it. */
  readonly hasReadOnly: boolean
}

export interface Granted extends Attached {
  readonly timeoutMs: number
  readonly password: Uint8Array
  /** A monotonic time before the lease was granted or renewed. */
  readonly renewedAt: number
}

export interface HandshakeContext extends Pick<Platform, 'member' | 'clock' | 'random'> {
  readonly timeoutMsMax: number
  readonly queue: AdmissionQueue
  /** Sessions that this member lets expire, because their clients may no longer delete their ephemeral nodes. */
  readonly barred: Set<bigint>
}

export function readConnect(from: JuteReader): ConnectRequest {
  // Skip the protocol version.
  from.int()
  return {
    lastZxid: from.long(),
    timeoutMs: from.int(),
    session: from.id(),
    password: from.buffer() ?? new Uint8Array(),
    hasReadOnly: from.remaining > 0,
  }
}

/** Writes the connect response. Without `granted`, it says that the session has expired. */
export function writeConnected(to: JuteWriter, request: ConnectRequest, granted: Granted | undefined): void {
  const { timeoutMs = 0, session = 0n, password = new Uint8Array(PASSWORD_BYTES) } = granted ?? {}
  to.begin().int(0).int(timeoutMs).id(session).buffer(password)
  if (request.hasReadOnly) to.boolean(false)
  to.end()
}

const hashOf = (password: Uint8Array): Buffer => createHash('sha256').update(password).digest()

/** Queues a call of `grantSession`, which costs a Raft write. The wait is long: the protocol has no "retry after". */
export function admit(
  context: HandshakeContext,
  request: ConnectRequest,
  hasGivenUp: () => boolean,
): Promise<Granted | undefined> {
  return new Promise((resolve, reject) => {
    context.queue.add({
      isReturning: request.session !== 0n,
      maxWaitMs: 0.8 * limits.zkConnectMs,
      hasGivenUp,
      enter: () => {
        const granted = grantSession(context, request)
        resolve(granted)
        return granted.then(Boolean, () => false)
      },
      refuse: () => reject(new KeeperError('E_TOO_MANY', 'more clients connect at once than this keeper admits')),
    })
  })
}

/**
 * Opens or resumes a session. Resolves undefined if the session has ended or the password is wrong. Rejects if the
 * client should try another server: E_FUTURE_REVISION, E_TOO_MANY, E_TREE_CLOSED, or the error of a proposal.
 */
async function grantSession(context: HandshakeContext, request: ConnectRequest): Promise<Granted | undefined> {
  const { member } = context
  if (member.status().leader === 0) throw new KeeperError('E_UNAVAILABLE', 'there is no leader')
  await beginTree(context)
  // The client may come from a member that is ahead of this one.
  if (request.session !== 0n || request.lastZxid > member.store.tree.zxid) await member.linearizableRead()
  // Throws E_TREE_CLOSED while a migration has closed the whole tree.
  if (member.store.tree.isFullyClosed()) member.store.tree.expectOpen('/')
  if (request.lastZxid > member.store.tree.zxid)
    throw new KeeperError(
      'E_FUTURE_REVISION',
      `the client has seen zxid 0x${request.lastZxid.toString(16)} of another ensemble: restart the client, or run keeper import zookeeper --tree`,
    )
  return request.session === 0n ? open(context, request) : resume(context, request)
}

async function open(context: HandshakeContext, request: ConnectRequest): Promise<Granted> {
  if (context.member.store.tree.size().sessions >= limits.zkSessionsMax)
    throw new KeeperError('E_TOO_MANY', `there are ${limits.zkSessionsMax} ZooKeeper sessions already`)
  const timeoutMs = Math.min(Math.max(request.timeoutMs, limits.zkTimeoutMsMin), context.timeoutMsMax)
  const password = context.random.bytes(PASSWORD_BYTES)
  const renewedAt = context.clock.monotonic()
  const { attached } = await proposeTree(context, 'system', {
    kind: 'open',
    timeoutMs,
    ttlSeconds: leaseSecondsOf(timeoutMs),
    passwordHash: hashOf(password),
  })
  return { ...(attached as Attached), timeoutMs, password, renewedAt }
}

async function resume(context: HandshakeContext, { session, password }: ConnectRequest): Promise<Granted | undefined> {
  const { member, clock } = context
  const known = member.store.tree.session(session)
  if (!known || context.barred.has(session) || !timingSafeEqual(hashOf(password), known.passwordHash)) return undefined
  const renewedAt = clock.monotonic()
  // `renewLeases` returns the leases that it could not renew.
  if ((await member.renewLeases('system', [session])).length > 0) return undefined
  const { attached } = await proposeTree(context, 'system', { kind: 'attach', session })
  return { ...(attached as Attached), timeoutMs: known.timeoutMs, password, renewedAt }
}
