import type { ClientFrame__Output, Welcome } from '@keeper/proto'
import type { CheckedHello } from './hub/hello.js'
import type { CallHandlers } from './stream/calls.js'
import type { Session } from './stream/session.js'
import type { Masking } from './wire/free-text.js'

export type ClientFrameKind = Exclude<ClientFrame__Output['kind'], undefined>

/** Handles one frame of an open session. An error that it throws ends the stream. */
export type FrameHandler = (session: Session, frame: ClientFrame__Output) => void

/** What a feature does on the session streams of this member. The hub waits for none of these calls. */
export interface SessionFeature {
  /** The frames that it takes of a companion session. Without any, it never learns of one. */
  readonly ofCompanions?: readonly ClientFrameKind[]
  /** Each kind of frame belongs to one feature. */
  readonly frames?: Partial<Record<ClientFrameKind, FrameHandler>>
  /** The calls that this feature answers, by method. Each method belongs to one feature. */
  readonly calls?: CallHandlers
  /**
   * Called when a session gets a stream at this member, also on a resume. Returns this feature's fields for the
   * `Welcome` frame, which is sent afterwards. A thrown error refuses the session, and `ended` is called.
   */
  opened?(session: Session, hello: CheckedHello): Partial<Welcome>
  /** The stream is writable: called after the welcome, and each time a full stream has drained. */
  writable?(session: Session): void
  /** The stream has ended. The session stays alive and may resume on another stream, as a new `Session` object. */
  detached?(session: Session): void
  /** The session has ended, or a newer stream took it over, here or at another member. This is the last call. */
  ended?(session: Session): void
  /** The mask of a process's secrets. The hub applies it to frames and calls before any feature sees them. */
  maskOf?(namespace: string, labels: Session['labels']): Masking
}
