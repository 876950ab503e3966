import { createHash } from 'node:crypto'
import type { KvHandlers, KvTxnRequest__Output } from '@keeper/proto'
import { services } from '@keeper/proto'
import { type Caller, type Calls, id64, uint } from '../../session/grpc/calls.js'
import { ANONYMOUS } from '../../session/rights.js'
import type { RequestId } from '../../store/types.js'
import type { Feature, Platform } from '../feature.js'
import { type KvRequester, KvRequests } from './requests.js'
import { watchKeys } from './watch.js'

/** The user key-value store, over gRPC. Sessions reach it through `createRequestExecutor`. */
export const kvFeature = (platform: Platform): Feature => ({
  services: [{ definition: services.kv, handlers: (calls) => kvService(platform, calls) }],
  sessions: { calls: { 'kv.watch': (_session, request, stream) => watchKeys(platform, request, stream, stream) } },
})

/** keeper.v1.Kv: the users' own keys, one request at a time. */
function kvService(context: Platform, calls: Calls): KvHandlers {
  const requests = new KvRequests(context.member)
  return {
    Range: calls.unary((request, { signal }) => requests.range(request, signal)),
    Txn: calls.unary((request, caller) => {
      const { compares = [], success = [], failure = [] } = request.txn ?? {}
      return requests.txn({ compares, success, failure }, { ...requesterOf(caller), ...requestIdOf(request, caller) })
    }),
    Watch: calls.serverStream((request, sink, caller) => watchKeys(context, request, sink, caller)),
    Compact: calls.unary(async (request, caller) => {
      await requests.compact(uint('revision', request.revision), requesterOf(caller))
      return {}
    }),
    LeaseGrant: calls.unary(async (request, caller) => {
      const { id = '0', ttlSeconds = 0 } = await requests.leaseGrant(request, requesterOf(caller))
      return { id, ttlSeconds }
    }),
    LeaseRevoke: calls.unary(async (request, caller) => {
      await requests.leaseRevoke(request.id, requesterOf(caller))
      return {}
    }),
    LeaseKeepAlive: calls.unary(({ id }) => requests.leaseKeepAlive(id)),
  }
}

/**
 * Derives the request id of a unary transaction. The session id is hashed, so that it cannot collide with a real
 * session. The caller does not prove its session, and could otherwise pre-empt the next request of another session.
 */
function requestIdOf(request: KvTxnRequest__Output, { principal }: Caller): { requestId?: RequestId } {
  const given = id64('session_id', request.sessionId)
  const sequence = uint('sequence', request.sequence)
  // Without a session id and a sequence number, a retry cannot be recognised.
  if (given === 0n || sequence === 0) return {}
  const owner = principal === ANONYMOUS ? '' : ` ${principal}`
  return { requestId: { session: sessionOf(`unary ${given}${owner}`), sequence, lowWater: 0 } }
}

/** A request with a client request id gets a pseudo-session of its own. */
const requesterOf = ({ principal, request }: Caller): KvRequester => ({
  principal,
  ...(request && {
    requestId: { session: sessionOf(`request ${request.method} ${request.id}`), sequence: 1, lowWater: 0 },
  }),
})

const sessionOf = (text: string): bigint => createHash('sha256').update(text).digest().readBigUInt64BE()
