import { type Method, Serves, type Welcome } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import type { ClientFrameKind, FrameHandler, SessionFeature } from '../feature.js'
import type { CallHandler, CallHandlers } from '../stream/calls.js'
import type { Session } from '../stream/session.js'
import { maskFreeText } from '../wire/free-text.js'
import type { CheckedHello } from './hello.js'

/** Dispatches each frame, call and session event to the registered features. */
export class SessionFeatures implements Required<Omit<SessionFeature, 'frames' | 'calls' | 'maskOf' | 'ofCompanions'>> {
  readonly #all: SessionFeature[] = []
  readonly #handlers = new Map<string, FrameHandler>()
  #calls: CallHandlers = {}

  /** Registers a feature. Throws E_INTERNAL if another feature already handles one of its frames or calls. */
  add(feature: SessionFeature): void {
    for (const [kind, handler] of Object.entries(feature.frames ?? {})) {
      if (this.#handlers.has(kind)) throw new KeeperError('E_INTERNAL', `two features handle ${kind} frames`)
      this.#handlers.set(kind, handler)
    }
    for (const method of Object.keys(feature.calls ?? {}))
      if (method in this.#calls) throw new KeeperError('E_INTERNAL', `two features answer ${method}`)
    this.#calls = { ...this.#calls, ...feature.calls }
    this.#all.push(feature)
  }

  handlerOf(kind: ClientFrameKind, session: Session): FrameHandler | undefined {
    const isIgnored = session.isCompanion && !this.#all.some(({ ofCompanions }) => ofCompanions?.includes(kind))
    return isIgnored ? () => {} : this.#handlers.get(kind)
  }

  #serving({ isCompanion }: Session): readonly SessionFeature[] {
    return isCompanion ? this.#all.filter(({ ofCompanions }) => ofCompanions) : this.#all
  }

  callOf<M extends Method>(method: M): CallHandler<M> | undefined {
    const handler: CallHandler<M> | undefined = this.#calls[method]
    if (!handler) return undefined
    return (session, body, stream) => {
      this.mask(session, body)
      return handler(session, body, stream)
    }
  }

  opened(session: Session, hello: CheckedHello): Partial<Welcome> {
    try {
      const parts = this.#serving(session).map((feature) => feature.opened?.(session, hello) ?? {})
      // `serves` is a bit mask of what this keeper supports. Each feature contributes its own bits.
      const serves = parts.reduce<number>(
        (bits, part) => bits | Number(part.serves ?? 0),
        Serves.typed | Serves.verdicts,
      )
      return Object.assign({}, ...parts, { serves })
    } catch (thrown) {
      // The features before the one that threw may already hold state for the session.
      this.ended(session)
      throw thrown
    }
  }

  writable(session: Session): void {
    for (const feature of this.#serving(session)) feature.writable?.(session)
  }

  detached(session: Session): void {
    for (const feature of this.#serving(session)) feature.detached?.(session)
  }

  ended(session: Session): void {
    for (const feature of this.#serving(session)) feature.ended?.(session)
  }

  /** Masks the free text of a message of a process, in place. */
  mask({ namespace, labels }: Pick<Session, 'namespace' | 'labels'>, message: object): void {
    maskFreeText(message, () => this.#all.find((feature) => feature.maskOf)?.maskOf?.(namespace, labels))
  }
}
