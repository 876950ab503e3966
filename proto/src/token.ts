import { readCredentialFile } from './credential-file.js'
import { parseEndpoint } from './dial.js'

/** A token, or the file that holds one. The file is read for each connection. */
export interface TokenSource {
  readonly token?: string | undefined
  readonly tokenFile?: string | undefined
}

/** The prefix of every token from `keeper token create`. It lets secret scanners find a leaked token. */
export const TOKEN_PREFIX = 'kpr_'

/** Returns the token, if one is set. Throws for an unreadable file or a malformed token; no error contains it. */
export function readToken({ token, tokenFile }: TokenSource): string | undefined {
  if (tokenFile?.trim().startsWith(TOKEN_PREFIX)) throw new Error('expected the name of a file, got a token itself')
  const text = tokenFile === undefined ? token : textOf(readCredentialFile(tokenFile))
  if (text === undefined) return undefined
  if (typeof text === 'string' && /^[\x21-\x7e]{1,512}$/.test(text.trim())) return text.trim()
  throw new Error(`${tokenFile ?? 'it'} holds no token: expected one word, as \`keeper token create\` prints it`)
}

/** Decodes a token file. It accepts UTF-16 (its BOM begins with 0xff), because PowerShell's `>` writes that. */
const textOf = (bytes: Buffer): string => bytes.toString(bytes[0] === 0xff ? 'utf16le' : 'utf8')

export const isLoopback = (host: string): boolean => /^(?:localhost|::1|(?:::ffff:)?127(?:\.\d{1,3}){3})$/i.test(host)

/** The `authorization` header. The token is sent only over TLS or to a loopback address, so others cannot read it. */
export const tokenHeader = (token: string | undefined, endpoint: string, isTls: boolean): { authorization?: string } =>
  token !== undefined && (isTls || isLoopback(parseEndpoint(endpoint).host)) ? { authorization: `Bearer ${token}` } : {}
