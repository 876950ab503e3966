import type { ClientFrame__Output, Welcome } from '@keeper/proto'
import type { CheckedHello } from './hub/hello.js'
import type { CallHandlers } from './stream/calls.js'
import type { Session } from './stream/session.js'
import type { LedgerEntry } from './types.js'
import type { Masking } from './wire/free-text.js'

export type FrameKind = Exclude<ClientFrame__Output['kind'], undefined>

/** Handles one frame of an open session. An error that it throws ends the stream. */
export type FrameHandler = (session: Session, frame: ClientFrame__Output) => void

/** What a feature does on the session streams of this member. The hub waits for none of these calls. */
export interface SessionFeature {
  /** Each kind of frame belongs to one feature. */
  readonly frames?: Partial<Record<FrameKind, FrameHandler>>
  /** Calls that it answers, by method. Each method belongs to one feature. */
  readonly calls?: CallHandlers
  /**
   * A session has a stream here, its first or a later one. Gives the feature's fields of the welcome, which is not sent
   * yet. An error that it throws refuses the session; `ended` follows.
   */
  opened?(session: Session, hello: CheckedHello): Partial<Welcome>
  /** The stream takes frames: called after the welcome, and each time a full stream has drained. */
  writable?(session: Session): void
  /** The stream is over. The session lives on and may come back by another stream, as another `Session`. */
  detached?(session: Session): void
  /** The session is over, or a newer stream took it over, here or at another member. Nothing follows. */
  ended?(session: Session): void
  /** Which configs the process runs with. The session's final state keeps them. */
  configs?(session: Session): readonly LedgerEntry[]
  /** The secrets of a process. The hub takes them out of its frames and calls before any feature sees those. */
  maskOf?(namespace: string, labels: Session['labels']): Masking
}
