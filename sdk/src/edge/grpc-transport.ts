import type { SecureClientSessionOptions } from 'node:http2'
import {
  type ClientFrame,
  clientFrame,
  type ServerFrame__Output,
  serverFrame,
  status as statusCodec,
  type TlsFiles,
  type TokenSource,
  tokenHeader,
} from '@keeper/proto/wire'
import { errorOfStatus, KeeperClientError, messageOf } from '../errors.js'
import type { ClientStream, StreamEvents, Transport } from '../transport.js'
import { Credentials } from './credentials.js'
import { type CallEvents, type CallOutcome, GrpcCall, GrpcStatus } from './grpc-call.js'
import { MessageFault } from './message-reader.js'
import { setImmediate } from './timers.js'
import { TlsDiagnosis, tlsOptions } from './tls.js'

/** The trailer with the keeper's own Status. */
const errorTrailer = 'keeper-error-bin'

const attach = '/keeper.v1.Sessions/Attach'

/**
 * The gRPC transport to keepers, with TLS if `tls` is set. `given` lists the configured endpoints. Throws
 * E_INVALID_ARGUMENT for unusable files.
 */
export function grpcTransport(
  tls: TlsFiles | undefined,
  source: TokenSource = {},
  given: readonly string[] = [],
): Transport {
  const credentials = new Credentials(tls, source)
  const diagnosis = new TlsDiagnosis(tls)
  const open = (endpoint: string, events: StreamEvents) => {
    const credential = credentials.next()
    const onFrame = (frame: ServerFrame__Output) => {
      if (frame.welcome) credentials.accepted(credential)
      diagnosis.markReachable(endpoint)
      events.onFrame(frame)
    }
    const onClosed = (error: KeeperClientError | undefined) => events.onClosed(diagnosis.explain(endpoint, error))
    const options = tlsOptions(credential.context, tls?.serverName, endpoint, given)
    return new GrpcStream(endpoint, options, { ...events, onFrame, onClosed }, credential.token)
  }
  return { open, isRenewed: () => credentials.isRenewed() }
}

class GrpcStream implements ClientStream {
  readonly #call: GrpcCall | undefined

  constructor(
    endpoint: string,
    tls: SecureClientSessionOptions | undefined,
    events: StreamEvents,
    token: string | undefined,
  ) {
    const callEvents: CallEvents = {
      onConnected: () => events.onConnected?.(),
      onReached: () => events.onReached?.(),
      onMessage: (message) => events.onFrame(frameOf(message)),
      onSent: () => events.onSent?.(),
      onEnded: (outcome) => events.onClosed(errorOf(outcome)),
    }
    try {
      this.#call = new GrpcCall(endpoint, attach, tls, callEvents, tokenHeader(token, endpoint, tls !== undefined))
    } catch (cause) {
      const error = new KeeperClientError('E_CONNECTION', `${endpoint}: ${messageOf(cause)}`, { endpoint }, { cause })
      setImmediate(() => events.onClosed(error))
    }
  }

  send(frame: ClientFrame): void {
    this.#call?.send(clientFrame.encode(frame))
  }

  end(): void {
    this.#call?.end()
  }

  cancel(): void {
    this.#call?.cancel()
  }
}

function frameOf(message: Buffer): ServerFrame__Output {
  try {
    return serverFrame.decode(message)
  } catch (cause) {
    throw new MessageFault('garbage', `no frame of a keeper: ${messageOf(cause)}`, { cause })
  }
}

/** The error of a call: the keeper's Status from the trailer, or else gRPC's status. Undefined for OK. */
function errorOf({ status, message, trailers, cause }: CallOutcome): KeeperClientError | undefined {
  if (status === GrpcStatus.ok) return undefined
  const trailer = trailers[errorTrailer]
  try {
    if (typeof trailer === 'string') return errorOfStatus(statusCodec.decode(Buffer.from(trailer, 'base64')))
  } catch {
    // A malformed trailer falls back to gRPC's status and message.
  }
  return new KeeperClientError(codes[status] ?? 'E_CONNECTION', message, {}, { cause })
}

const codes: Readonly<Record<number, string>> = {
  [GrpcStatus.internal]: 'E_FRAME_GARBAGE',
  [GrpcStatus.resourceExhausted]: 'E_TOO_LARGE',
  [GrpcStatus.permissionDenied]: 'E_PERMISSION',
}
