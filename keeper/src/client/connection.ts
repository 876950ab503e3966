import type { TlsFiles } from '@keeper/proto'
import { parseHostPort } from '../base/address.js'
import { invalidArgument, type KeeperError } from '../base/errors.js'
import type { ClientOptions } from './client.js'

/** The global options that say where the keepers are, and who the client is. */
export interface ConnectionOptions {
  endpoints: string
  cacert?: string | undefined
  cert?: string | undefined
  key?: string | undefined
  tls?: boolean | undefined
  tlsServerName?: string | undefined
  tokenFile?: string | undefined
}

/** The environment variable that gives each option its default. */
export const connectionVariables: Readonly<Record<keyof ConnectionOptions, string>> = {
  endpoints: 'KEEPER_ENDPOINTS',
  cacert: 'KEEPER_CACERT',
  cert: 'KEEPER_CERT',
  key: 'KEEPER_KEY',
  tls: 'KEEPER_TLS',
  tlsServerName: 'KEEPER_TLS_SERVER_NAME',
  tokenFile: 'KEEPER_TOKEN_FILE',
}

export interface ConnectionSettings extends ClientOptions {
  readonly endpoints: readonly string[]
  /** For a site with a token: returns an error if this address must not get the token. */
  readonly refusalOf?: (address: string) => KeeperError | undefined
}

/** Throws E_INVALID_ARGUMENT. */
export const connectionOf = (options: ConnectionOptions, token: string | undefined): ConnectionSettings => ({
  endpoints: parseEndpoints(options.endpoints),
  tls: tlsFiles(options),
  token: token || undefined,
  tokenFile: options.tokenFile,
})

/** Returns the TLS settings from the global options, or undefined for a connection without TLS. */
export function tlsFiles({ cacert, cert, key, tls, tlsServerName }: ConnectionOptions): TlsFiles | undefined {
  if ((cert === undefined) !== (key === undefined))
    throw invalidArgument('--cert and --key go together. For a command with a --key of its own, set KEEPER_KEY')
  if (cacert === undefined && cert === undefined && tlsServerName === undefined && !tls) return undefined
  return {
    ...(tlsServerName === undefined ? {} : { serverName: tlsServerName }),
    ...(cacert === undefined ? {} : { ca: cacert }),
    ...(cert === undefined || key === undefined ? {} : { cert, key }),
  }
}

/** Parses `127.0.0.1:7400,host:7400`. Throws E_INVALID_ARGUMENT. */
export function parseEndpoints(text: string): string[] {
  const endpoints = text
    .split(',')
    .map((part) => part.trim())
    .filter(Boolean)
  for (const endpoint of endpoints) parseHostPort(endpoint)
  if (endpoints.length === 0) throw invalidArgument('--endpoints: expected host:port[,host:port…]')
  return endpoints
}
