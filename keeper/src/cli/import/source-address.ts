import { parseHostPort } from '../../base/address.js'
import { invalidArgument } from '../../base/errors.js'

export interface SourceAddress {
  /** As it was given. */
  readonly text: string
  readonly scheme: 'http' | 'https'
  /** `host:port`, one at least. */
  readonly hosts: readonly string[]
  /** The segments of the path: `['push', 'room']`. */
  readonly path: readonly string[]
  /** The path ends with a slash, so its contents are imported without its own name. */
  readonly isContent: boolean
}

/** `HOST[:PORT][,HOST…][/path]`. Throws E_INVALID_ARGUMENT. */
export function parseSourceAddress(text: string, defaultPort: number): SourceAddress {
  const bare = text.replace(/(^|,)[a-z]+:\/\//g, '$1')
  const at = bare.indexOf('/')
  const [hosts, path] = at < 0 ? [bare, ''] : [bare.slice(0, at), bare.slice(at + 1)]
  if (hosts.includes('@')) throw invalidArgument('an address takes no login: give --user and --password')
  const all = hosts.split(',').map((host) => (/:\d+$/.test(host) ? host : `${host}:${defaultPort}`))
  for (const host of all) parseHostPort(host)
  const segments = path.split('/').filter((segment) => segment !== '')
  if (segments.includes('..') || segments.includes('.'))
    throw invalidArgument(`expected HOST:PORT/path without dots, got "${text}"`)
  const scheme = text.startsWith('https://') ? 'https' : 'http'
  return { text: bare, scheme, hosts: all, path: segments, isContent: path === '' || path.endsWith('/') }
}

/** The number of leading segments to remove from each name. As in rsync, `/push` keeps the folder's name and `/push/` drops it. */
export const droppedOf = ({ path, isContent }: SourceAddress): number => (isContent ? path.length : path.length - 1)
