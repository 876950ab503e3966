import { type ChannelCredentials, type ChannelOptions, credentials } from '@grpc/grpc-js'
import { parseEndpoint } from './dial.js'
import { expecting, secureContext, type TlsFiles } from './tls.js'

export interface ChannelSecurity {
  readonly credentials: ChannelCredentials
  readonly options: ChannelOptions
}

/** Builds the credentials: plaintext without `files`. Throws for an unreadable file or a certificate without a key. */
export function channelSecurity(endpoint: string, files: TlsFiles | undefined): ChannelSecurity {
  if (!files) return { credentials: credentials.createInsecure(), options: {} }
  const name = files.serverName ?? parseEndpoint(endpoint).host
  // gRPC would send an IP address as the SNI name, and Node warns about that. So a placeholder is sent.
  const { servername = 'keeper', checkServerIdentity } = expecting(name)
  return {
    credentials: credentials.createFromSecureContext(secureContext(files), { checkServerIdentity }),
    options: { 'grpc.ssl_target_name_override': servername },
  }
}
