import type { ClientFrame, ServerFrame__Output } from '@keeper/proto/wire'
import type { KeeperClientError } from './errors.js'

/** The events of a stream. None fires from within `open` or `send`, and none after `onClosed`. */
export interface StreamEvents {
  /** The TCP connection is established. It may still be in the backlog of the keeper's host. */
  onConnected?(): void
  /** The keeper has accepted the connection, but has not answered the hello yet. */
  onReached?(): void
  onFrame(frame: ServerFrame__Output): void
  /** The socket has all frames that were sent. */
  onSent?(): void
  /** The stream is gone: ended by the keeper (no error), or broken. */
  onClosed(error: KeeperClientError | undefined): void
}

/** One attached stream. All calls are synchronous; a closed stream ignores them. */
export interface ClientStream {
  send(frame: ClientFrame): void
  /** No more frames will be sent; what was sent still goes out, then `onClosed`. */
  end(): void
  /** Aborts the stream. No event follows. */
  cancel(): void
}

/** Opens streams to keepers: over gRPC, in memory, or simulated. */
export interface Transport {
  open(endpoint: string, events: StreamEvents): ClientStream
  /** True if the files have another token or certificate than the live stream. The caller must then connect again. */
  isRenewed?(): boolean
}
