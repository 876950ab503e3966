import type { Socket } from 'node:net'
import { Duplex } from 'node:stream'
import { connect } from 'node:tls'
import { HttpsProxyAgent } from 'https-proxy-agent'

/**
 * Reaches a server through a proxy. Node fails a request whose socket has unread bytes in the kernel, and a near
 * server answers the TLS hello that early. So TLS runs over a stream, which gets no bytes before the request has begun.
 */
export class TunnelAgent extends HttpsProxyAgent<string> {
  override async connect(...[request, options]: Parameters<HttpsProxyAgent<string>['connect']>): Promise<Socket> {
    const tunnel = await super.connect(request, { ...options, secureEndpoint: false })
    const isRefused = !tunnel.writable
    if (isRefused || !options.secureEndpoint) return tunnel
    // @ts-expect-error Node takes a pair of its own streams, but its types list only web streams.
    return connect({ ...options, socket: Duplex.from({ readable: tunnel, writable: tunnel }) })
  }
}
