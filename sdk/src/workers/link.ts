/** The local socket between the lead of an instance and each of its workers. sdk/README.md has the design. */

import type { Socket } from 'node:net'
import { createInterface } from 'node:readline'
import { deserialize, serialize } from 'node:v8'
import type { ClientFrame, HeldConfig, Life, ServerFrame__Output } from '@keeper/proto/wire'
import type { Resumed } from '../core/client-deps.js'
import type { Transport } from '../transport.js'

/** The whole state of one worker. */
export interface WorkerReport {
  readonly pid: number
  /** The state of each config is about `offered`, the hash of the newest value that the worker was sent. */
  readonly configs: readonly (HeldConfig & { readonly name: string; readonly offered: string })[]
  readonly life: Life
}

/** What a worker needs to succeed its lead. Without `resumed` it opens a new session. */
export interface Succession {
  readonly pids: readonly number[]
  readonly resumed?: Resumed | undefined
}

export interface ToLead extends Pick<ClientFrame, 'telemetry'> {
  readonly report?: WorkerReport
  readonly leaves?: true
}

export interface ToWorker extends Pick<ServerFrame__Output, 'assignment'> {
  readonly succession?: Succession
  /** `hidden`: its drain may begin. `released`: the answer to `leaves`. */
  readonly event?: 'sample' | 'hidden' | 'fenced' | 'released'
}

export type Send<Message> = (message: Message) => void

/** Exchanges messages, one a line. A failure closes the socket. */
export function link<In, Out>(socket: Socket, receive: Send<In>): Send<Out> {
  createInterface({ input: socket.unref().on('error', () => {}) })
    .on('error', () => {})
    .on('line', (line) => line.endsWith('.') && receive(deserialize(Buffer.from(line, 'base64'))))
  // The dot tells a whole message from one that a kill has cut short.
  return (message) => socket.writable && socket.write(`${serialize(message).toString('base64')}.\n`)
}

/** Sees the frames of a session. `sent` returns the frame to send in place of the given one, if any. */
export interface Tap {
  sent(frame: ClientFrame): ClientFrame | undefined
  received(frame: ServerFrame__Output): void
}

export const tapped = (transport: Transport, tap: Tap): Transport => ({
  isRenewed: () => transport.isRenewed?.() === true,
  open(endpoint, events) {
    const onFrame = (frame: ServerFrame__Output): void => {
      tap.received(frame)
      events.onFrame(frame)
    }
    const stream = transport.open(endpoint, { ...events, onFrame })
    const send = (frame: ClientFrame | undefined): void => frame && stream.send(frame)
    return { send: (frame) => send(tap.sent(frame)), end: () => stream.end(), cancel: () => stream.cancel() }
  },
})
