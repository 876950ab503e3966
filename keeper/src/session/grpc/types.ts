import type { ServiceDefinition } from '@grpc/grpc-js'
import type { Calls } from './calls.js'

export interface StreamHandler {
  /** Receives one message's bytes, without gRPC's prefix. If it throws a KeeperError, that error ends the stream. */
  onFrame(bytes: Uint8Array): void
  /** Called once, when the peer, a reset or a network failure ends the stream. */
  onClosed(): void
}

/** A gRPC service, or a part of its methods: several features may serve one definition. */
export interface Service {
  readonly definition: ServiceDefinition
  readonly handlers: (calls: Calls) => object
}
