import * as grpc from '@grpc/grpc-js'
import { type ChannelSecurity, channelSecurity, type TlsFiles } from '@keeper/proto'
import { KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import { growingWindows } from './growing-windows.js'

/** Throws E_INVALID_ARGUMENT if the TLS files cannot be used. */
export function openChannel(endpoint: string, tls: TlsFiles | undefined): grpc.Client {
  const { credentials, options } = securityOf(endpoint, tls)
  return new grpc.Client(endpoint, credentials, {
    ...options,
    ...growingWindows(),
    'grpc.max_receive_message_length': limits.treeBytesMax,
    'grpc.enable_http_proxy': 0,
    // A new client must not inherit the backoff of an earlier one in this process.
    'grpc.use_local_subchannel_pool': 1,
    'grpc.initial_reconnect_backoff_ms': 100,
    'grpc.max_reconnect_backoff_ms': 1_000,
  })
}

function securityOf(endpoint: string, tls: TlsFiles | undefined): ChannelSecurity {
  try {
    return channelSecurity(endpoint, tls)
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause)
    throw new KeeperError('E_INVALID_ARGUMENT', `--cacert, --cert, --key: ${reason}`, {}, { cause })
  }
}

/** True if the channel connects before the deadline. False as soon as the first attempt fails. */
export async function isReady(channel: ReturnType<grpc.Client['getChannel']>, deadline: number): Promise<boolean> {
  for (;;) {
    const state = channel.getConnectivityState(true)
    if (state === grpc.connectivityState.READY) return true
    if (state === grpc.connectivityState.TRANSIENT_FAILURE) return false
    const late = await new Promise<Error | undefined>((done) => channel.watchConnectivityState(state, deadline, done))
    if (late) return false
  }
}
