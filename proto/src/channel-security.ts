/** TLS as a gRPC channel has it. */

import { type ChannelCredentials, type ChannelOptions, credentials } from '@grpc/grpc-js'
import { placeOf } from './dial.js'
import { expecting, secureContext, type TlsFiles } from './tls.js'

export interface ChannelSecurity {
  readonly credentials: ChannelCredentials
  readonly options: ChannelOptions
}

/** How a channel to an endpoint is secured; not at all without files. Throws what reading them throws, and for a certificate without a key. */
export function channelSecurity(endpoint: string, files: TlsFiles | undefined): ChannelSecurity {
  if (!files) return { credentials: credentials.createInsecure(), options: {} }
  const name = files.serverName ?? placeOf(endpoint).host
  // gRPC would send an address as the name of a server, which is no name: Node warns of it
  const { servername = 'keeper', checkServerIdentity } = expecting(name)
  return {
    credentials: credentials.createFromSecureContext(secureContext(files), { checkServerIdentity }),
    options: { 'grpc.ssl_target_name_override': servername },
  }
}
