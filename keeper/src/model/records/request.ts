import type { ErrorCode } from '../../base/errors.js'

/** Identifies a client's change request, which may be retried at another member after a lost response. */
export interface ClientRequest {
  /** Chosen by the client, a new one for each request. */
  readonly id: string
  /** The gRPC method that it calls. */
  readonly method: string
  /** The store's revision that the user saw before confirming: see `requireAsSeen`. */
  readonly seenRevision?: number | undefined
}

/** `/<ns>/request/<id>`: the result of a request, written in the transaction that executed it. */
export interface RequestRecord {
  readonly v: 1
  readonly method: string
  readonly wallMs: number
  /** The response, without its revision. The response's revision is the one at which this record was written. */
  readonly answer: unknown
  /** Set in place of an answer when the request was refused. */
  readonly refused?: { readonly code: ErrorCode; readonly message: string; readonly details: Record<string, unknown> }
}
