/**
 * Opens the sockets from keepers, agents and the SDK to a keeper. Node runs two name look-ups at a time and cannot cancel
 * one. Repeated dials of one slow name would therefore delay every other name in the process.
 */

import dns, { type LookupAddress, type LookupOptions } from 'node:dns'
import { connect as connectTcp, isIP, type LookupFunction, type Socket } from 'node:net'
import * as timers from 'node:timers'
import { type ConnectionOptions, connect as connectTls } from 'node:tls'

// Taken at load, because the tests of a service may fake the timers later.
const { setTimeout, clearTimeout } = timers

/** How long a look-up may take before dials use the last good addresses. Below every timeout for a connection. */
const LOOKUP_WAIT_MS = 200

type Addresses = [LookupAddress, ...LookupAddress[]]

/** Asks the system for the addresses of a name. Rejects when it has none. */
export type Resolve = (host: string, options: LookupOptions) => Promise<Addresses>

/** A `lookup` for sockets with one look-up in flight for each name. A slow or failed one gives the last good addresses. */
export function sharedLookup(resolve: Resolve): LookupFunction {
  const inFlight = new Map<string, Promise<Addresses>>()
  const lastGood = new Map<string, Addresses>()

  const start = (host: string, options: LookupOptions): Promise<Addresses> =>
    new Promise((answer, fail) => {
      const known = lastGood.get(host)
      const timer = known && setTimeout(() => answer(known), LOOKUP_WAIT_MS)
      resolve(host, options)
        .then((found) => {
          lastGood.set(host, found)
          return found
        })
        .finally(() => {
          clearTimeout(timer)
          inFlight.delete(host)
        })
        .then(answer, (error: unknown) => (known ? answer(known) : fail(error)))
    })

  return (host, options, done) => {
    const addresses = inFlight.get(host) ?? start(host, options)
    inFlight.set(host, addresses)
    addresses.then(
      (found) => (options.all ? done(null, found) : done(null, found[0].address, found[0].family)),
      (error: NodeJS.ErrnoException) => done(error, []),
    )
  }
}

const lookup = sharedLookup(
  (host, options) =>
    new Promise((resolve, reject) =>
      dns.lookup(host, { ...options, all: true }, (error, found) =>
        error ? reject(error) : resolve(found as Addresses),
      ),
    ),
)

/** Host, without the brackets of an IPv6 address, and port. */
export function placeOf(endpoint: string): { host: string; port: number } {
  const at = endpoint.lastIndexOf(':')
  return { host: endpoint.slice(0, at).replace(/^\[|\]$/g, ''), port: Number(endpoint.slice(at + 1)) }
}

/** Connects by TCP, or by TLS with `tls`. The certificate must name `host`, whichever address is used. */
export function openSocket({ host, port }: { host: string; port: number }, tls?: ConnectionOptions): Socket {
  if (!tls) return connectTcp({ host, port, lookup })
  return connectTls({ host, port, lookup, ...(isIP(host) === 0 && { servername: host }), ...tls })
}
