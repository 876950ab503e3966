import type { Hello, Push__Output, ServerFrame__Output, Welcome__Output } from '@keeper/proto/wire'
import type { SlotHolding } from '../control/role-policy.js'
import type { KeeperClientError } from '../errors.js'
import type { Runtime } from '../runtime.js'
import type { Transport } from '../transport.js'
import type { EndpointRing } from './endpoints.js'

/** The state that another process needs to resume a session. */
export type Resumable = Pick<SlotHolding, 'session' | 'ttlMs' | 'confirmedAgoMs'>

export interface SessionDeps {
  readonly runtime: Runtime
  readonly transport: Transport
  readonly endpoints: EndpointRing
  /** Builds the hello, without the session's id and secret. */
  hello(): Hello
  onWelcome(welcome: Welcome__Output, endpoint: string): void
  onDisconnect(error: KeeperClientError): void
  /** An attempt ended without welcome. */
  onFailed(error: KeeperClientError): void
  /** A newer process took over: there will be no further attempt. */
  onFenced(error: KeeperClientError): void
  /** Returns true if it has sent a receipt, which must leave the process before `onPush`. */
  beforePush(push: Push__Output): boolean
  /** `isAnnounced` is the result of `beforePush`. */
  onPush(push: Push__Output, clusterId: string, isAnnounced: boolean): void
  onFrame(frame: ServerFrame__Output): void
  hasPendingRequest(): boolean
  /** Whether this process holds or waits for a slot or lock, which it loses at `aliveUntilMs`. */
  isHolding(): boolean
  /** A confirmed heartbeat has extended `aliveUntilMs`. */
  onConfirmed(): void
  onBeat(): void
  readonly resumed?: Resumable | undefined
}
