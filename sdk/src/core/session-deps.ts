import type { Hello, Push__Output, ServerFrame__Output, Welcome__Output } from '@keeper/proto/wire'
import type { KeeperClientError } from '../errors.js'
import type { SlotHolding } from '../program-link.js'
import type { Runtime } from '../runtime.js'
import type { Transport } from '../transport.js'
import type { EndpointRing } from './endpoints.js'

/** What another process needs to go on with a session. */
export type Resumable = Pick<SlotHolding, 'session' | 'ttlMs' | 'confirmedAgoMs'>

export interface SessionDeps {
  readonly runtime: Runtime
  readonly transport: Transport
  readonly endpoints: EndpointRing
  /** All of hello but the id and secret of the session. */
  hello(): Hello
  onWelcome(welcome: Welcome__Output, endpoint: string): void
  /** A welcomed stream was lost. */
  onAway(error: KeeperClientError): void
  /** An attempt ended without welcome. */
  onFailed(error: KeeperClientError): void
  /** A newer process took over: there will be no further attempt. */
  onFenced(error: KeeperClientError): void
  onPush(push: Push__Output, clusterId: string): void
  onFrame(frame: ServerFrame__Output): void
  /** Do requests wait for an answer? */
  isAsking(): boolean
  /** Does this process hold, or wait for, something that it must give up at `aliveUntilMs`? */
  isHolding(): boolean
  /** `aliveUntilMs` grew. */
  onConfirmed(): void
  onBeat(): void
  readonly resumed?: Resumable | undefined
}
