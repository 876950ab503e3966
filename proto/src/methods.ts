/** The request and response types of each service and method, so that a misspelled name does not compile. */

import type { Long } from '@grpc/proto-loader'
import type { Methods } from './gen/methods.js'
import type { services } from './services.js'

/** The services with ordinary RPCs. `sessions` is left out, because it has only the session stream. */
export type ServiceName = Exclude<keyof typeof services, 'sessions'>

export type CallKind = 'unary' | 'serverStream' | 'clientStream' | 'bidi'

export type MethodOf<Service extends ServiceName, Kind extends CallKind = CallKind> = string &
  keyof {
    [Method in keyof Methods[Service] as Methods[Service][Method] extends { kind: Kind } ? Method : never]: unknown
  }

type Part<
  Service extends ServiceName,
  Method,
  Name extends 'request' | 'response',
> = Method extends keyof Methods[Service]
  ? Methods[Service][Method] extends Record<Name, infer Message extends object>
    ? Message
    : never
  : never

export type RequestOf<Service extends ServiceName, Method> = Sendable<Part<Service, Method, 'request'>>
export type ResponseOf<Service extends ServiceName, Method> = Part<Service, Method, 'response'>

type Scalar = string | number | boolean | null | undefined | Uint8Array | Long

/** A message as the encoder takes it: a field may be undefined, and a list read-only. */
export type Sendable<Message> = { readonly [Field in keyof Message]?: SendableValue<Message[Field]> | undefined }

type SendableValue<Value> = Value extends Scalar
  ? Value
  : Value extends readonly (infer Item)[]
    ? readonly SendableValue<Item>[]
    : Sendable<Value>

/**
 * `Given`, if `Message` has all its fields, at every depth. The encoder silently drops unknown fields, and TypeScript
 * detects them only in literals: not in spreads, variables or callback results. Use it as the type of a parameter:
 *
 *     function send<Given extends Sendable<Message>>(message: Exact<Given, Message>)
 */
export type Exact<Given, Message> = Given & NoInfer<Refusal<UnknownFields<Given, Message>>>

/** A type that no argument satisfies if there are unknown `Fields`. The compiler's error then names them. */
type Refusal<Fields> = [Fields] extends [never] ? unknown : { readonly unknownField: Fields }

type UnknownFields<Given, Message> = Given extends Scalar
  ? never
  : Given extends readonly (infer Item)[]
    ? UnknownFields<Item, Extract<Message, readonly unknown[]>[number]>
    : IsOpaque<Given> extends true
      ? 'any field of an untyped object'
      : UnknownIn<Given, NonNullable<Message>>

type UnknownIn<Given, Message> = {
  [Field in keyof Given]-?: Field extends keyof Message ? UnknownFields<Given[Field], Message[Field]> : Field
}[keyof Given]

/** True for `object`, false for `{}`. */
type IsOpaque<Given> = [keyof Given] extends [never] ? (string extends Given ? false : true) : false
