/** Tells from the listening sockets whether callers reach a program where discovery lists it. It opens no connection. */

import { isIPv6, SocketAddress } from 'node:net'
import { networkInterfaces } from 'node:os'
import type { TcpListener } from './sockets.js'

export type Reach =
  /** `unused`: nothing listens on the port. */
  { readonly is: 'unused' | 'reachable' } | { readonly is: 'unreachable'; readonly reason: string }

const isLoopback = (host: string): boolean => /^(?:127\.[\d.]+|::1|localhost)$/.test(host)

const isOwn = (host: string): boolean =>
  isLoopback(host) || Object.values(networkInterfaces()).some((all) => all?.some(({ address }) => address === host))

/** Whether a socket that is bound to `bound` takes the connections to `listed`. */
function takes(bound: string, listed: string): boolean {
  if (bound === '::' || bound === listed || listed === 'localhost') return true
  if (bound === '0.0.0.0') return !isIPv6(listed)
  // A name, or an address behind NAT, may lead to any interface but loopback.
  return !isLoopback(bound) && !isOwn(listed)
}

/** Judges a port that discovery lists at `host`. */
export function reachOf(listeners: readonly TcpListener[], host: string, port: number): Reach {
  const listed = isIPv6(host) ? new SocketAddress({ address: host, family: 'ipv6' }).address : host
  const bound = [...new Set(listeners.filter((one) => one.port === port).map((one) => one.host))].sort()
  if (bound.length === 0) return { is: 'unused' }
  if (bound.some((one) => takes(one, listed))) return { is: 'reachable' }
  const reason = `port ${port} is unreachable at its listed address ${host}: it listens only on ${bound.join(', ')}`
  return { is: 'unreachable', reason }
}
