/**
 * Gives the command line's connections receive windows that grow. grpc-js offers only a fixed window. A large one would
 * put its pings behind megabytes on a slow link, and their timeout would end the call. It has no public way to reach a
 * connection either, so this file wraps `http2.connect`, and recognises its own connections by a mark in their options.
 */

import http2, { type ClientHttp2Session, type ClientSessionOptions } from 'node:http2'
import type { ChannelOptions } from '@grpc/grpc-js'
import { ReceiveWindow } from '@keeper/proto/wire'
import { limits } from '../base/limits.js'

/** A limit of session memory that means none, as the default of grpc-js does, and that no other caller uses. */
const MARK = Number.MAX_SAFE_INTEGER - 1

let isWrapped = false

/** Returns the options of a channel whose windows grow. */
export function growingWindows(): ChannelOptions {
  if (!isWrapped) wrapConnect()
  isWrapped = true
  return { 'grpc-node.max_session_memory': MARK }
}

function wrapConnect(): void {
  const { connect } = http2
  http2.connect = ((authority: string, options?: ClientSessionOptions, listener?: () => void): ClientHttp2Session => {
    const session = connect(authority, options, listener)
    if (options?.maxSessionMemory === MARK) countAnswers(session)
    return session
  }) as typeof connect
}

function countAnswers(session: ClientHttp2Session): void {
  const window = new ReceiveWindow(session, limits.answerWindowBytesMax)
  const request = session.request.bind(session)
  session.request = (...args) =>
    request(...args).on('data', (chunk: Buffer) => window.received(chunk.length, performance.now()))
}
