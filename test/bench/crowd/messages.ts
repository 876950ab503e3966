/** What the bench and a generator say to each other. `sdk/go/internal/bench/generator` has the same fields. */

import type { ClientKind } from '../clients/client.js'

/** `go` is the Go SDK, or a peer's usual client in Go. `node` is the Node SDK. */
export const clients = ['lean', 'go', 'node'] as const
export type Client = (typeof clients)[number]

/** What a generator is told at its start. */
export interface CrowdSpec {
  readonly kind: ClientKind
  readonly client: Client
  readonly endpoints: readonly string[]
  /** With TLS: the file with the servers' authority. */
  readonly ca: string | undefined
  /** The built tree whose Node SDK joins. */
  readonly tree: string
  /** The number of its first session. */
  readonly first: number
  readonly count: number
  /** A failed join starts again after so long; never when it is 0. */
  readonly retryMs: number
}

/** `mark` sets the counts to 0. `go` starts all joins. Each order is answered with a report. */
export interface Order {
  readonly do: 'go' | 'mark' | 'report'
}

/** What happened since the mark. Times are Unix milliseconds. */
export interface Counts {
  /** When each join was complete. */
  joinedAt: number[]
  /** Failed joins by their error. */
  failures: Record<string, number>
  /** Hellos sent to Keeper, connect requests to ZooKeeper, lease grants to etcd. */
  hellos: number
  connections: number
  /** When each session that had lost its keeper was first welcomed again. */
  backAt: number[]
  /** The last welcome or new value. */
  lastWelcomeAt: number
  lastValueAt: number
  /** Welcomes that did not resume the earlier session. */
  lost: number
  /** Sessions that got a new value. */
  updated: number
  /** Values that came to one session more than once. The Go generator cannot count them. */
  sentTwice?: number
}

export interface Report extends Counts {
  /** Joined sessions that have a keeper, by its endpoint. */
  readonly at: Readonly<Record<string, number>>
}

export type Answer = { readonly kind: 'ready' } | { readonly kind: 'report'; readonly report: Report }

/** The sessions of one subject in a Node generator. */
export interface Sessions {
  /** Resolves when the session has joined. */
  join(index: number): Promise<void>
  /** The endpoint of each joined session that has a server. */
  endpoints?(): string[]
  mark?(): void
}

export const noCounts = (): Counts => ({
  joinedAt: [],
  failures: {},
  hellos: 0,
  connections: 0,
  backAt: [],
  lastWelcomeAt: 0,
  lastValueAt: 0,
  lost: 0,
  updated: 0,
  sentTwice: 0,
})
