import type { ServiceDefinition } from '@grpc/grpc-js'
import type { Calls } from './calls.js'

/** Receives the input of one session stream. */
export interface StreamHandler {
  /** One message's bytes, without gRPC's prefix. A thrown KeeperError ends the stream with it. */
  onFrame(bytes: Uint8Array): void
  /** The stream is over: by the peer, a reset, or the network. Called once. */
  onClosed(): void
}

/** A gRPC service, or a part of its methods: several features may serve one definition. */
export interface Service {
  readonly definition: ServiceDefinition
  readonly handlers: (calls: Calls) => object
}
