/**
 * Opens the sockets from keepers, agents and the SDK to a keeper. Node runs two DNS lookups at a time and cannot cancel
 * one. Repeated dials of one slow name would therefore delay every other name in the process.
 */

import dns, { type LookupAddress, type LookupOptions } from 'node:dns'
import { connect as connectTcp, isIP, type LookupFunction, type Socket } from 'node:net'
import * as timers from 'node:timers'
import { type ConnectionOptions, connect as connectTls } from 'node:tls'

// Captured at load, because the tests of a service may fake the timers later.
const { setTimeout, clearTimeout } = timers

/** How long a lookup may take before dials use the last good addresses. It is below every connect timeout. */
const LOOKUP_WAIT_MS = 200

type Addresses = [LookupAddress, ...LookupAddress[]]

/** Resolves a host name. Rejects when the name has no addresses. */
export type Resolve = (host: string, options: LookupOptions) => Promise<Addresses>

/** A socket `lookup` with one query in flight per name. A slow or failed query gives the last good addresses. */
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

/** Splits `host:port`, and removes the brackets of an IPv6 address. */
export function parseEndpoint(endpoint: string): { host: string; port: number } {
  const at = endpoint.lastIndexOf(':')
  return { host: endpoint.slice(0, at).replace(/^\[|\]$/g, ''), port: Number(endpoint.slice(at + 1)) }
}

/** Connects by TCP, or by TLS with `tls`. The certificate must name `host`, whichever address is used. */
export function openSocket({ host, port }: { host: string; port: number }, tls?: ConnectionOptions): Socket {
  if (!tls) return connectTcp({ host, port, lookup })
  return connectTls({ host, port, lookup, ...(isIP(host) === 0 && { servername: host }), ...tls })
}
