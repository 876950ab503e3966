import { limits } from './limits.js'
import { readProc } from './platform.js'

/** Connection limits of this process, derived from its file descriptor limit. */
export interface ConnectionShares {
  readonly sessions: number
  /** Connections to the gRPC port: sessions, clients that are being refused, and the command line. */
  readonly grpc: number
  readonly http: number
}

/**
 * Divides the file descriptor limit between the ports. It first sets some descriptors aside for files and peer
 * connections. Otherwise a keeper with too many clients could not open its own files.
 */
export function connectionShares(descriptors: number): ConnectionShares {
  const free = descriptors - Math.min(limits.descriptorsKept, Math.floor(descriptors / 2))
  const http = Math.min(limits.httpConnectionsMax + limits.httpRefusalsMax, Math.floor(free / 4))
  const rest = free - http
  return {
    // Sessions are part of `grpc`. The other fifth is for the command line and for clients that are being refused.
    sessions: Math.min(limits.sessionsMax, Math.floor(rest * 0.8)),
    grpc: Math.min(limits.connectionsMax, rest),
    http,
  }
}

/** The limit of this process (`ulimit -n`); infinite where the system does not say. */
export function descriptorsMax(): number {
  const found = /^Max open files\s+(\d+)/m.exec(readProc('self/limits') ?? '')
  return found ? Number(found[1]) : Number.POSITIVE_INFINITY
}

export const ownShares: ConnectionShares = connectionShares(descriptorsMax())
