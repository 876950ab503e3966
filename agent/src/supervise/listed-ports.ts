/**
 * Finds a port that callers could reach before, and cannot reach now. A port may be on loopback on purpose, as for a health check or a local proxy. So it is a
 * fault only if an earlier process of the instance was reachable there.
 */

import { keyOf } from '../state/last-good.js'
import type { Launch, PortPast, Saved } from '../state/saved-state.js'
import { reachOf } from '../system/reach.js'
import type { TcpListener } from '../system/sockets.js'

/** Returns the fault of a process that is up, and updates `saved.listedPorts`. `tell` gets the findings that are not faults. */
export function judgePorts(
  saved: Pick<Saved, 'listedPorts'>,
  { order, ports, address }: Pick<Launch, 'order' | 'ports' | 'address'>,
  listeners: readonly TcpListener[],
  tell: (text: string) => void,
): string | undefined {
  const version = keyOf(order.program)
  const next: Record<string, PortPast> = {}
  let fault: string | undefined
  for (const [name, port] of Object.entries(ports)) {
    const past = saved.listedPorts?.[name] ?? {}
    const reach = reachOf(listeners, address, port)
    next[name] = reach.is === 'reachable' ? { ...past, reachedAt: address } : past
    if (reach.is !== 'unreachable') continue
    // An undo may bring back a version that was never reachable.
    if (past.localVersion === version) next[name] = { localVersion: version }
    else if (past.reachedAt === address)
      fault ??= `${reach.reason}. Listen on KEEPER_ADDRESS, or rename ports.${name} if no other host needs it`
    else {
      next[name] = { localVersion: version }
      tell(reach.reason)
    }
  }
  saved.listedPorts = next
  return fault
}
