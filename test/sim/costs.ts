/** Milliseconds for which each kind of work keeps a keeper's event loop busy. */
export interface Costs {
  /** A new connection, with its HTTP/2 session. */
  readonly accept: number
  readonly close: number
  /** The first frame of a stream. */
  readonly hello: number
  /** Each later frame from a client, and each frame to one. */
  readonly frame: number
  /** An operator's call. */
  readonly call: number
  /** A batch of messages from another member. */
  readonly peerMessage: number
  /** An applied entry, without its records. */
  readonly entry: number
  /** Each record that an applied entry writes or deletes. Every member pays it. */
  readonly record: number
}

/**
 * The costs when each client stands for `scale` real ones, so that a small crowd is as much work as a large one. At 1, a join costs
 * three keepers 5 to 6 ms together. Raft's own work does not grow with a crowd, so it is not scaled.
 */
export const costsAt = (scale: number): Costs => ({
  accept: 1 * scale,
  close: 0.3 * scale,
  hello: 0.5 * scale,
  frame: 0.08 * scale,
  record: 0.25 * scale,
  call: 1,
  peerMessage: 0.1,
  entry: 0.1,
})
